package hearsay.ui.spacetime;

import hearsay.base.text.Texts;
import hearsay.journal.spacetime.DiagramClocks.Stamped;
import hearsay.journal.spacetime.DiagramIndex;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.spacetime.FrameFilter;
import hearsay.ui.model.narration.clock.ClockText;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import java.util.List;
import java.util.Optional;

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
            .map(clocks ->
                new Writer(new ClockText(index, clocks, labels == EventLabels.VECTOR))
                    .explain(selection, measure))
        : Optional.empty();
  }

  /// Returns the text while a lesson's question is open: the rule, but nothing about an event.
  static Optional<ClockExplanation> duringQuestion(
      DiagramIndex index, FrameFilter filter, EventLabels labels) {
    var headline = Presentation.placeholder("clocks.locked").toString();
    return of(index, filter, labels, Selection.NONE, Measure.NONE)
        .map(rule -> new ClockExplanation(headline, rule.detail()));
  }

  private record Writer(ClockText text) {
    ClockExplanation explain(Selection selection, Measure measure) {
      var clocks = text.clocks();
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
      return selected
          .map(it -> new ClockExplanation(text.headline(it), text.working(it)))
          .orElseGet(() -> new ClockExplanation(TEXTS.get("clock.hint"), text.rule()));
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
            TEXTS.get("clock.before", text.action(low), text.action(high)),
            TEXTS.get("clock.before.why", lowVector, highVector, lowTime, highTime));
      }
      return new ClockExplanation(
          TEXTS.get("clock.concurrent", text.action(low), text.action(high)),
          TEXTS.get(
              lowTime.equals(highTime) ? "clock.concurrent.equal" : "clock.concurrent.why",
              lowVector,
              highVector,
              lowTime,
              highTime));
    }

    private List<String> nodes() {
      return text.index().lifetimes().nodes();
    }
  }
}
