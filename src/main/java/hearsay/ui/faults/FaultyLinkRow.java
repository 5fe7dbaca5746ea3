package hearsay.ui.faults;

import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.text.FaultText;

/// A row in the list of faulty links.
record FaultyLinkRow(Link link, String title, String text) {
  static FaultyLinkRow of(LinkSnapshot faulty, ClusterSnapshot now) {
    var link = faulty.link();

    return new FaultyLinkRow(
        link,
        now.names().in(now.withDisplayNames(link).toString()),
        FaultText.of(faulty.faults(), now.clockRate()));
  }
}
