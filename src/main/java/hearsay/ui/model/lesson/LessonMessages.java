package hearsay.ui.model.lesson;

import hearsay.teach.lesson.Lesson;
import hearsay.ui.model.lesson.Lessons.View;
import javafx.beans.property.BooleanProperty;
import javafx.beans.value.ObservableValue;

/// Switches *All messages* on for a lesson that is about them, and restores the user's choice
/// afterwards. Application thread only.
public final class LessonMessages {
  private final BooleanProperty allMessages;
  private boolean isOverriding;
  private boolean usersChoice;

  public LessonMessages(ObservableValue<View> view, BooleanProperty allMessages) {
    this.allMessages = allMessages;
    view.subscribe(this::follow);
  }

  private void follow(View view) {
    var isWanted =
        view instanceof View.Playing(var lesson, _)
            && lesson.figure() == Lesson.Figure.ALL_MESSAGES;
    if (isWanted != isOverriding) {
      isOverriding = isWanted;
      usersChoice = isWanted ? allMessages.get() : usersChoice;
      allMessages.set(isWanted || usersChoice);
    }
  }
}
