package hearsay.ui.inspector;

import hearsay.journal.snapshot.ClusterSnapshot;

/// Traffic totals over all links, computed in one pass because a large mesh has many links.
///
/// @param severed the number of cut links, counting each direction separately
/// @param effective the number of messages that changed their receiver's state or buffer
/// @param unsent the number of messages dropped before they reached a socket
record LinkTotals(
    long severed,
    long sockets,
    long sent,
    long delivered,
    long effective,
    long lost,
    long unsent,
    long bytes) {

  static LinkTotals of(ClusterSnapshot snapshot) {
    var severed = 0L;
    var sockets = 0L;
    var sent = 0L;
    var delivered = 0L;
    var effective = 0L;
    var lost = 0L;
    var unsent = 0L;
    var bytes = 0L;
    for (var link : snapshot.links().values()) {
      var traffic = link.traffic();
      severed += link.faults().isSevered() ? 1 : 0;
      sockets += link.openSockets();
      sent += traffic.framesSent();
      delivered += traffic.framesDelivered();
      effective += traffic.framesUseful();
      lost += traffic.framesLost();
      unsent += traffic.framesUnsent();
      bytes += traffic.bytesSent();
    }
    return new LinkTotals(severed, sockets, sent, delivered, effective, lost, unsent, bytes);
  }
}
