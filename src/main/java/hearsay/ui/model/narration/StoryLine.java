package hearsay.ui.model.narration;

import hearsay.engine.crdt.CounterRule;
import hearsay.journal.Journal;
import hearsay.journal.analysis.LatestUpdates;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// View model of the narration line, which shows the first of these that applies: the status of a
/// request, the sum after a healed partition, the arithmetic of a recent delivery, or how the
/// latest update spread. Application thread only.
public final class StoryLine {
  private final Supplier<Journal> journal;
  private final ReadOnlyObjectWrapper<StoryText> text = new ReadOnlyObjectWrapper<>(StoryText.NONE);
  private final ReadOnlyObjectWrapper<CostText> cost = new ReadOnlyObjectWrapper<>(CostText.NONE);
  private final ReadOnlyBooleanWrapper headline = new ReadOnlyBooleanWrapper();
  private final ReadOnlyBooleanWrapper merging = new ReadOnlyBooleanWrapper();
  private final ArrivalNarrator arrivals = new ArrivalNarrator();
  private final RequestNarrator requests;
  private LatestUpdates updates = new LatestUpdates();
  private StoryText summary = StoryText.NONE;
  private boolean isMerged;

  /// Whether the summary states a final result, which takes precedence over single deliveries.
  private boolean isResult;

  public StoryLine(Supplier<Journal> journal) {
    this.journal = journal;
    requests = new RequestNarrator(journal);
  }

  public ReadOnlyObjectProperty<StoryText> textProperty() {
    return text.getReadOnlyProperty();
  }

  /// The cost of spreading the latest update; empty until the update has reached all nodes.
  public ReadOnlyObjectProperty<CostText> costProperty() {
    return cost.getReadOnlyProperty();
  }

  /// Whether the text is the outcome of a healed partition.
  public ReadOnlyBooleanProperty headlineProperty() {
    return headline.getReadOnlyProperty();
  }

  /// Whether the text describes a step or the result of the merge after a healed partition.
  public ReadOnlyBooleanProperty mergingProperty() {
    return merging.getReadOnlyProperty();
  }

  public void onFrame(ShownMoment showing) {
    summarize(showing);
    var arrival = arrivals.onFrame(showing).filter(_ -> !isResult);
    var line = requests.onFrame(showing).or(() -> arrival).map(StoryText::plain).orElse(summary);
    var isHealed = showing.snapshot().partitionMerge() != null;
    headline.set(isMerged && line.equals(summary));
    merging.set(isMerged || (isHealed && !line.equals(summary)));
    if (!line.equals(text.get())) {
      text.set(line);
    }
  }

  private void summarize(ShownMoment showing) {
    if (showing.isJump()) {
      updates = LatestUpdates.before(journal.get(), showing.snapshot().position());
    } else if (showing.fresh().isEmpty()) {
      return;
    } else {
      showing.fresh().forEach(entry -> updates.accept(entry, showing.snapshot()));
    }
    var found =
        showing.isLive()
            ? updates.spreads()
            : updates.spreadsAt(journal.get(), showing.snapshot().position());
    var took = CostText.of(found, showing.snapshot());
    if (!took.equals(cost.get())) {
      cost.set(took);
    }
    var now = showing.snapshot();
    var merged = MergeText.headline(now).map(StoryText::plain);
    summary =
        merged
            .or(() -> updates.externalUpdates().map(brought -> StoryText.of(brought, now)))
            .orElseGet(() -> StoryText.of(found, now));
    isResult =
        now.rule() == CounterRule.PN
            && (merged.isPresent() || (found.size() > 1 && now.isAgreed()));
    isMerged = merged.isPresent();
  }
}
