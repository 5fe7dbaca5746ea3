package hearsay.engine.net.discovery;

import hearsay.base.text.Detail;
import hearsay.engine.net.discovery.DiscoveryClient.RequestType;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.file.migration.LegacySentences;
import java.util.ArrayList;
import java.util.List;

/// Remembers what a client tells.
final class RecordingListener implements DiscoveryClient.Listener {
  private final List<RequestType> errands = new ArrayList<>();
  private final List<String> details = new ArrayList<>();
  private List<PeerAddress> peers = List.of();
  private int lists;

  @Override
  public synchronized void peers(List<PeerAddress> peers) {
    this.peers = peers;
    lists++;
  }

  @Override
  public synchronized void contacted(RequestType errand, boolean isOk, Detail detail) {
    errands.add(errand);
    details.add((isOk ? "ok: " : "failed: ") + LegacySentences.format(detail));
  }

  synchronized List<PeerAddress> peers() {
    return peers;
  }

  /// How often a list was told.
  synchronized int lists() {
    return lists;
  }

  synchronized List<RequestType> errands() {
    return List.copyOf(errands);
  }

  /// What came of the errands of one kind, in order.
  synchronized List<String> details(RequestType errand) {
    var some = new ArrayList<String>();
    for (var i = 0; i < errands.size(); i++) {
      if (errands.get(i) == errand) {
        some.add(details.get(i));
      }
    }
    return some;
  }
}
