package hearsay.ui.graph.inside;

import static java.util.stream.Collectors.joining;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The lower part of an opened card: the peers and the timer, which end the memory's box, and the
/// disk's box. The card draws the memory's box, down to `CardMetrics.memoryHeight`.
///
/// @param peers the first peers of the node's list
/// @param morePeers the number of the others
/// @param peersNote what stands in place of the peers, such as "no peers yet"; else empty
/// @param disk null for a node of another process or of a trace, whose inside is unknown
public record NodePanel(
    List<Peer> peers,
    int morePeers,
    String peersNote,
    NodeTimer timer,
    @Nullable NodeDisk disk,
    ShortNames names)
    implements Panel {
  static final Texts NODE = Texts.of(NodePanel.class, "node");

  public NodePanel {
    peers = List.copyOf(peers);
  }

  /// An entry of the peer list.
  ///
  /// @param colour the index of the peer's colour
  /// @param isSuspected whether the node's own failure detector suspects the peer or has given it
  ///   up
  public record Peer(String name, int colour, boolean isSuspected) {}

  @Override
  public void paint(Surface surface, Box box, Palette palette, double smallest) {
    new NodePainter(box, smallest, NodePainter.DiskButton.NONE).paint(this, surface, palette);
  }

  @Override
  public String text() {
    var names =
        Stream.concat(
                peers.stream()
                    .map(it -> it.isSuspected ? NODE.get("peer.suspected", it.name) : it.name),
                morePeers == 0 ? Stream.empty() : Stream.of("+" + morePeers))
            .collect(joining(", "));
    return Stream.of(
            peers.isEmpty() ? peersNote : NODE.get("peers") + ": " + names,
            timer.text(),
            disk == null ? "" : disk.text())
        .filter(part -> !part.isEmpty())
        .collect(joining(". "));
  }
}
