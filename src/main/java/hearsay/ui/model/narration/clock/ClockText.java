package hearsay.ui.model.narration.clock;

import hearsay.base.text.Texts;
import hearsay.journal.causality.Timestamp;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.DiagramClocks;
import hearsay.journal.spacetime.DiagramClocks.Stamped;
import hearsay.journal.spacetime.DiagramEvent;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.journal.spacetime.LabelText;
import hearsay.journal.spacetime.NodeMark;
import hearsay.ui.model.narration.claim.Claim;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.narration.claim.LabelledEvent;
import hearsay.ui.model.narration.claim.LabelledEvent.Role;
import hearsay.ui.model.narration.claim.LabelledEvent.Words;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Says how an event got its time. The message bar does so for the latest event, and the text below
/// the diagram for the selected one.
public record ClockText(DiagramIndex index, DiagramClocks clocks, boolean isVector) {
  private static final Texts TEXTS = Texts.of(ClockText.class);

  /// Describes the last event before `now`; empty unless the labels are clocks, versions or empty
  /// boxes.
  public static Optional<LabelledEvent> latest(
      DiagramIndex index,
      FrameFilter filter,
      EventLabels labels,
      boolean isBlank,
      ClusterSnapshot now) {
    if (!labels.isClock() && !isBlank) {
      return labels == EventLabels.VERSION ? version(index, filter, now) : Optional.empty();
    }
    var kind =
        labels == EventLabels.BOXES || labels == EventLabels.NONE ? index.usualVectors() : labels;
    var isRoutine = filter == FrameFilter.ALL && !now.isManual();
    return index
        .clocks(filter)
        .map(clocks -> new ClockText(index, clocks, kind == EventLabels.VECTOR))
        .map(text ->
            text.describeLatest(
                now.position(),
                isBlank,
                kind.isClock() ? Role.REPLACES_DATA : Role.HIDES_DATA,
                isRoutine));
  }

  /// Describes the last event before `now` for a diagram that has no labels, and so no values.
  public static Optional<LabelledEvent> latestUnlabelled(
      DiagramIndex index, FrameFilter filter, ClusterSnapshot now) {
    return index
        .clocks(filter)
        .map(clocks -> new ClockText(index, clocks, false).unlabelled(now, filter));
  }

  private LabelledEvent unlabelled(ClusterSnapshot now, FrameFilter filter) {
    var last = clocks.lastBefore(now.position());
    var name = last.map(it -> it.event().name()).filter(it -> !it.isEmpty());
    return new LabelledEvent(
        last.map(it -> it.event().last()).orElse(-1L),
        new Words(last.map(this::unlabelledAction).orElseGet(() -> TEXTS.get("clock.none"))),
        new Words(name.map(it -> TEXTS.get("clock.named", it)).orElse("")),
        new Words(TEXTS.get("clock.no_event")),
        "",
        Role.REPLACES_DATA,
        filter == FrameFilter.ALL && !now.isManual());
  }

  /// Omits a local event's name, because the line below the headline states it.
  private String unlabelledAction(Stamped stamped) {
    var mark = stamped.event().mark();
    return mark != null && mark.kind() == NodeMark.Kind.LOCAL
        ? plainAction(index, stamped.event())
        : action(stamped);
  }

  private static Optional<LabelledEvent> version(
      DiagramIndex index, FrameFilter filter, ClusterSnapshot now) {
    return index
        .clocks(filter)
        .flatMap(clocks -> clocks.lastBefore(now.position()))
        .map(Stamped::event)
        .filter(event -> event.mark() == null || event.mark().kind() != NodeMark.Kind.LOCAL)
        .map(event -> {
          var label = new LabelText(index, filter, EventLabels.VERSION).of(event).getFirst();
          var words = new Words(TEXTS.get("clock.version", index.title(event.node()), label));
          return new LabelledEvent(event.last(), words, words, words, "", Role.ADDS_TO_DATA, false);
        });
  }

  private LabelledEvent describeLatest(
      long position, boolean isBlank, Role role, boolean isRoutine) {
    var last = clocks.lastBefore(position);
    var headline = last.map(it -> isBlank ? plainAction(index, it.event()) : headline(it));
    return new LabelledEvent(
        last.map(it -> it.event().last()).orElse(-1L),
        new Words(headline.orElseGet(() -> TEXTS.get("clock.none"))),
        new Words(
            isBlank
                ? TEXTS.get("clock.blank")
                : last.map(this::working).orElseGet(() -> TEXTS.get("clock.start"))),
        new Words(TEXTS.get(isBlank ? "clock.no_box" : "clock.unchanged")),
        isBlank ? "" : rule(),
        role,
        isRoutine);
  }

  /// Reports a partition without the values of its sides, which are not their times.
  public record Partitioned() implements Claim {
    @Override
    public String text() {
      return TEXTS.get("clock.partitioned");
    }

    @Override
    public Kind kind() {
      return Kind.PARTITIONED;
    }
  }

  /// Reports a restart without the value that the node restarts at, which is not its time.
  public static Claim restarted(String node) {
    return new ClusterClaim.Restarted(node, TEXTS.phrase("clock.restarted", node));
  }

  public String rule() {
    var rule = TEXTS.get(isVector ? "clock.rule.vector" : "clock.rule.lamport");
    var buffers = index.waits().isEmpty() ? "" : " " + TEXTS.get("clock.rule.buffer");
    var kind = isVector ? EventLabels.VECTOR : EventLabels.LAMPORT;
    var caveat = new LabelText(index, FrameFilter.UPDATES, kind).caveatReason();
    return (rule + buffers + " " + caveat).stripTrailing();
  }

  /// Returns the event and its time. A Lamport time is short enough to have its arithmetic too.
  public String headline(Stamped stamped) {
    var operands = operands(stamped);
    var before = stamped.tick().received().isEmpty() ? operands : "max(" + operands + ")";
    return action(stamped) + ": " + (isVector ? "" : before + " + 1 = ") + text(stamped.time());
  }

  /// Explains the [#headline], and gives the times of the events that an arrival causes.
  public String working(Stamped stamped) {
    var later =
        clocks.followUps(stamped).stream().map(it -> action(it) + ": " + text(it.time())).toList();
    return arithmetic(stamped)
        + (later.isEmpty() ? "" : " " + TEXTS.get("clock.follow_ups", String.join("; ", later)));
  }

  public String action(Stamped stamped) {
    var event = stamped.event();
    var mark = event.mark();
    return mark != null
            && !mark.text().isEmpty()
            && mark.kind() != NodeMark.Kind.SEND
            && event.position() == mark.position()
        ? TEXTS.get("clock.local", index.title(event.node()), mark.text())
        : plainAction(index, event);
  }

  /// Leaves out the marker, which may tell what a buffer did or what a read returned.
  public static String plainAction(DiagramIndex index, DiagramEvent event) {
    var node = index.title(event.node());
    var mark = event.mark();
    if (!event.received().isEmpty()) {
      return TEXTS.get("clock.receives", node, name(event.received().getFirst()));
    } else if (mark != null && mark.kind() == NodeMark.Kind.SEND) {
      return TEXTS.get("clock.sends", node, mark.text());
    }
    return event.sent().isEmpty()
        ? TEXTS.get("clock.event", node)
        : TEXTS.get("clock.sends", node, name(event.sent().getFirst()));
  }

  private static String name(Arrow arrow) {
    return arrow.name().isEmpty() ? TEXTS.get("clock.message") : arrow.name();
  }

  private String arithmetic(Stamped stamped) {
    var tick = stamped.tick();
    var node = index.title(tick.node());
    if (!isVector) {
      return TEXTS.get(
          tick.received().isEmpty() ? "clock.lamport.local" : "clock.lamport.receive", node);
    }
    var maximum = Timestamp.maximum(inputs(stamped), nodes());
    var sum = maximum.stream().mapToLong(Long::longValue).sum();
    if (sum + 1 != tick.time().vector(nodes()).stream().mapToLong(Long::longValue).sum()) {
      return TEXTS.get("clock.given");
    }
    return tick.received().isEmpty()
        ? TEXTS.get("clock.vector.local", operands(stamped), node)
        : TEXTS.get("clock.vector.receive", operands(stamped), Timestamp.text(maximum), node);
  }

  private static List<Timestamp> inputs(Stamped stamped) {
    var tick = stamped.tick();
    return Stream.concat(Stream.of(tick.before()), tick.received().stream()).toList();
  }

  private String operands(Stamped stamped) {
    return inputs(stamped).stream().map(this::text).collect(Collectors.joining(", "));
  }

  private String text(Timestamp time) {
    return isVector ? time.vectorText(nodes()) : Long.toString(time.lamport());
  }

  private List<String> nodes() {
    return index.lifetimes().nodes();
  }
}
