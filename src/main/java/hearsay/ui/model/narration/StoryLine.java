package hearsay.ui.model.narration;

import hearsay.journal.Journal;
import hearsay.journal.analysis.LatestUpdates;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// View model of the narration line, which describes the latest update. Application thread only.
public final class StoryLine {
  private final Supplier<Journal> journal;
  private final ReadOnlyObjectWrapper<StoryText> text = new ReadOnlyObjectWrapper<>(StoryText.NONE);
  private final ReadOnlyObjectWrapper<CostText> cost = new ReadOnlyObjectWrapper<>(CostText.NONE);
  private LatestUpdates updates = new LatestUpdates();

  public StoryLine(Supplier<Journal> journal) {
    this.journal = journal;
  }

  public ReadOnlyObjectProperty<StoryText> textProperty() {
    return text.getReadOnlyProperty();
  }

  /// The cost of spreading the latest update; empty until the update has reached all nodes.
  public ReadOnlyObjectProperty<CostText> costProperty() {
    return cost.getReadOnlyProperty();
  }

  public void onFrame(ShownMoment showing) {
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
    var told =
        updates
            .externalUpdates()
            .map(brought -> StoryText.of(brought, showing.snapshot()))
            .orElseGet(() -> StoryText.of(found, showing.snapshot()));
    if (!told.equals(text.get())) {
      text.set(told);
    }
  }
}
