package hearsay.ui.model.narration.claim;

import hearsay.base.text.Texts;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.recent.LinkChanges;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;

/// What the latest cut or heal of one link did to its connections, or which links of a new topology
/// are cut.
///
/// @param named the link that the text may name, with display names
/// @param isPartitioned whether the cluster has several sides
public record LinkClaim(LinkChanges.Change change, Link named, boolean isPartitioned)
    implements Claim {
  private static final Texts TEXTS = Texts.of(LinkClaim.class);

  public static LinkClaim of(LinkChanges.Change change, ClusterSnapshot now) {
    var first = change.links().getFirst();
    var isReversed =
        change.links().size() > 1 && NodeNames.ORDER.compare(first.from(), first.to()) > 0;
    var named = now.withDisplayNames(isReversed ? first.reversed() : first);
    return new LinkClaim(change, named, now.groups().size() > 1);
  }

  @Override
  public String text() {
    return switch (change.effect()) {
      case CLOSED -> connections("tcp.closed");
      case OPENED -> connections("tcp.opened");
      case ADDED_CUT ->
          TEXTS.get(
              isPartitioned ? "links.added.partition" : "links.added",
              undirectedCount(),
              NodeNames.undirected(named));
    };
  }

  private String connections(String key) {
    return TEXTS.get(
        key,
        change.links().size(),
        NodeNames.printable(named.from()),
        NodeNames.printable(named.to()));
  }

  private long undirectedCount() {
    return change.links().stream().map(Link::undirected).distinct().count();
  }

  @Override
  public List<String> nodes() {
    return undirectedCount() == 1 ? Mentions.ends(change.links()) : List.of();
  }
}
