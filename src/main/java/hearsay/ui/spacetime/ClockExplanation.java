package hearsay.ui.spacetime;

import hearsay.base.text.Texts;
import hearsay.journal.analysis.EventLabels;
import hearsay.journal.analysis.Timestamp;
import hearsay.journal.spacetime.Arrow;
import hearsay.journal.spacetime.DiagramClocks;
import hearsay.journal.spacetime.DiagramClocks.Stamped;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.journal.spacetime.LabelText;
import hearsay.ui.model.lesson.OpenQuestion;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The text below the diagram: how a selected event got its time, or what two events' times prove.
record ClockExplanation(String headline, String detail) {
  private static final Texts TEXTS = Texts.of(ClockExplanation.class);

  /// Returns the explanation, or empty unless the labels are clocks.
  static Optional<ClockExplanation> of(
      DiagramIndex index,
      FrameFilter filter,
      EventLabels labels,
      Selection selection,
      Measure measure) {
    return labels.isClock()
        ? index
            .clocks(filter)
            .map(
                clocks ->
                    new Writer(index, clocks, labels == EventLabels.VECTOR)
                        .explain(selection, measure))
        : Optional.empty();
  }

  /// Returns the text while a lesson's question is open: the rule, but nothing about an event.
  static Optional<ClockExplanation> duringQuestion(
      DiagramIndex index, FrameFilter filter, EventLabels labels) {
    var headline = OpenQuestion.message("clocks.locked").toString();
    return of(index, filter, labels, Selection.NONE, Measure.NONE)
        .map(rule -> new ClockExplanation(headline, rule.detail()));
  }

  private record Writer(DiagramIndex index, DiagramClocks clocks, boolean isVector) {
    ClockExplanation explain(Selection selection, Measure measure) {
      if (measure instanceof Measure.Between(var distance)) {
        var one = clocks.at(distance.from());
        var other = clocks.at(distance.to());
        if (one.isPresent() && other.isPresent() && !one.equals(other)) {
          return compare(one.get(), other.get());
        }
      }
      var selected =
          switch (selection) {
            case Selection.Event(var position) -> clocks.at(position);
            case Selection.Frame frame -> clocks.at(frame.sentPosition());
            case Selection.None _, Selection.Node _, Selection.Direction _ ->
                Optional.<Stamped>empty();
          };
      var rule = TEXTS.get(isVector ? "clock.rule.vector" : "clock.rule.lamport");
      var buffers = index.waits().isEmpty() ? "" : " " + TEXTS.get("clock.rule.buffer");
      var kind = isVector ? EventLabels.VECTOR : EventLabels.LAMPORT;
      var vectors =
          (" " + new LabelText(index, FrameFilter.UPDATES, kind).caveatReason()).stripTrailing();
      return selected
          .map(
              it ->
                  new ClockExplanation(
                      action(it) + ": " + text(it.time()), arithmetic(it) + followUps(it)))
          .orElseGet(() -> new ClockExplanation(TEXTS.get("clock.hint"), rule + buffers + vectors));
    }

    /// Gives the times of the events that an arrival causes, which are selected together with it.
    private String followUps(Stamped arrival) {
      var later =
          clocks.followUps(arrival).stream()
              .map(it -> action(it) + ": " + text(it.time()))
              .toList();
      return later.isEmpty() ? "" : " " + TEXTS.get("clock.follow_ups", String.join("; ", later));
    }

    private String action(Stamped stamped) {
      var event = stamped.event();
      var node = index.title(event.node());
      var mark = event.mark();
      if (mark != null && !mark.text().isEmpty() && event.position() == mark.position()) {
        return TEXTS.get("clock.local", node, mark.text());
      }
      if (!event.received().isEmpty()) {
        return TEXTS.get("clock.receives", node, name(event.received().getFirst()));
      }
      return event.sent().isEmpty()
          ? node
          : TEXTS.get("clock.sends", node, name(event.sent().getFirst()));
    }

    private static String name(Arrow arrow) {
      return arrow.name().isEmpty() ? TEXTS.get("clock.message") : arrow.name();
    }

    private String arithmetic(Stamped stamped) {
      var tick = stamped.tick();
      var node = index.title(tick.node());
      var inputs = Stream.concat(Stream.of(tick.before()), tick.received().stream()).toList();
      var operands = inputs.stream().map(this::text).collect(Collectors.joining(", "));
      if (!isVector) {
        return TEXTS.get(
            tick.received().isEmpty() ? "clock.lamport.local" : "clock.lamport.receive",
            operands,
            text(tick.time()));
      }
      var maximum = Timestamp.maximum(inputs, nodes());
      var sum = maximum.stream().mapToLong(Long::longValue).sum();
      if (sum + 1 != tick.time().vector(nodes()).stream().mapToLong(Long::longValue).sum()) {
        return TEXTS.get("clock.given");
      }
      return tick.received().isEmpty()
          ? TEXTS.get("clock.vector.local", operands, node)
          : TEXTS.get("clock.vector.receive", operands, Timestamp.text(maximum), node);
    }

    private ClockExplanation compare(Stamped one, Stamped other) {
      var isSwapped = other.time().lamport() < one.time().lamport();
      var low = isSwapped ? other : one;
      var high = isSwapped ? one : other;
      var lowVector = low.time().vectorText(nodes());
      var highVector = high.time().vectorText(nodes());
      var lowTime = Long.toString(low.time().lamport());
      var highTime = Long.toString(high.time().lamport());
      if (low.time().isBefore(high.time())) {
        return new ClockExplanation(
            TEXTS.get("clock.before", action(low), action(high)),
            TEXTS.get("clock.before.why", lowVector, highVector, lowTime, highTime));
      }
      return new ClockExplanation(
          TEXTS.get("clock.concurrent", action(low), action(high)),
          TEXTS.get(
              lowTime.equals(highTime) ? "clock.concurrent.equal" : "clock.concurrent.why",
              lowVector,
              highVector,
              lowTime,
              highTime));
    }

    private String text(Timestamp time) {
      return isVector ? time.vectorText(nodes()) : Long.toString(time.lamport());
    }

    private List<String> nodes() {
      return index.lifetimes().nodes();
    }
  }
}
