package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.StampedOperation;
import hearsay.journal.description.OperationLabel;
import hearsay.journal.description.Replicas;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The vector and the buffer on the card of an operation-based counter.
///
/// @param operations the first few of the released operations, and then of the buffered ones
/// @param released how many operations have just been delivered from the buffer
/// @param slide see [BufferRelease#slide]
/// @param note what the oldest buffered operation needs, or else why the buffer shows nothing
public record BufferContent(
    String vector,
    List<OperationLabel> operations,
    int released,
    int buffered,
    double slide,
    String note) {
  private static final Texts STATE = Texts.of(BufferContent.class, "state");

  private static final int MAX_LISTED = 4;

  /// Returns null for other rules, and for a node that is down, whose buffer is lost.
  static @Nullable BufferContent of(NodeSnapshot node, Replicas replicas, CardMarks marks) {
    var all = replicas.broadcasts().orElse(null);
    if (all == null || !node.isRunning() || marks.isStateHidden()) {
      return null;
    }
    Function<StampedOperation, OperationLabel> label = it -> OperationLabel.of(it, all, replicas);
    var buffer = all.buffer(node);
    var release = marks.releases().getOrDefault(node.name(), BufferRelease.NONE);
    var note = STATE.get(all.order() == DeliveryOrder.ARRIVAL ? "buffer.none" : "buffer.empty");
    if (!release.operations().isEmpty()) {
      note = STATE.get("buffer.released");
    } else if (!buffer.buffered().isEmpty()) {
      var awaited = all.awaited(node, buffer.buffered().getFirst());
      note =
          awaited.isEmpty()
              ? ""
              : STATE.get("buffer.until", label.apply(awaited.getFirst()).name());
    }
    return new BufferContent(
        OperationLabel.vector(buffer.vector(), all),
        Stream.concat(release.operations().stream(), buffer.buffered().stream())
            .limit(MAX_LISTED)
            .map(label)
            .toList(),
        release.operations().size(),
        buffer.buffered().size(),
        release.slide(),
        note);
  }

  /// Returns a copy that does not name the operation that the buffer needs.
  BufferContent withoutAwaited() {
    return buffered == 0
        ? this
        : new BufferContent(
            vector, operations, released, buffered, slide, STATE.get("buffer.count", buffered));
  }

  /// The badge of a disc, which has no room for the buffer; empty if nothing is buffered.
  public String countText() {
    return buffered == 0 ? "" : STATE.get("buffer.count", buffered);
  }

  public String description() {
    var listed = operations.stream().skip(released).map(OperationLabel::text).toList();
    var held = listed.isEmpty() ? countText() : countText() + ": " + String.join("; ", listed);
    return Stream.of(STATE.get("vector") + " " + vector, held, note)
        .filter(part -> !part.isEmpty())
        .distinct()
        .collect(Collectors.joining(", "));
  }
}
