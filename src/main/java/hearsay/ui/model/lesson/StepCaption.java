package hearsay.ui.model.lesson;

import hearsay.teach.lesson.play.PlayedStep;
import hearsay.ui.model.message.Captions;
import java.util.Optional;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;

/// Names each step of a lesson in the message bar while it plays. Application thread only.
public final class StepCaption {
  private final Captions captions;
  private final ReadOnlyBooleanWrapper hasNext = new ReadOnlyBooleanWrapper();
  private Optional<PlayedStep> shown = Optional.empty();
  private String text = "";

  StepCaption(Captions captions) {
    this.captions = captions;
  }

  /// Whether another step follows the one that is playing, so that *Next* can hurry to it.
  public ReadOnlyBooleanProperty hasNextProperty() {
    return hasNext.getReadOnlyProperty();
  }

  void show(Optional<PlayedStep> step) {
    if (!step.equals(shown)) {
      shown = step;
      captions.withdraw(text);
      text = step.map(PlayedStep::text).orElse("");
      captions.showText(text);
      hasNext.set(step.filter(it -> it.number() < it.count()).isPresent());
    }
  }
}
