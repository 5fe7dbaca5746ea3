package hearsay.ui.model.lesson;

import hearsay.teach.practice.Exercise;
import hearsay.teach.practice.Marking;
import hearsay.teach.practice.Marking.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;

/// What a student has typed into the boxes of a diagram, and the marks of the last check. A box
/// loses its mark when it is edited.
///
/// The pairs of the exercise follow its boxes, and their texts are the keywords of orders.
/// Application thread only.
public final class TypedBoxes {
  private final Exercise exercise;
  private final Runnable submit;
  private final List<StringProperty> texts = new ArrayList<>();
  private final List<ReadOnlyObjectWrapper<Mark>> marks = new ArrayList<>();
  private boolean isFinal;

  TypedBoxes(Exercise exercise, Runnable submit) {
    this.exercise = exercise;
    this.submit = submit;
    for (int i = 0; i < exercise.boxes().size() + exercise.pairs().size(); i++) {
      var text = new SimpleStringProperty("");
      var mark = new ReadOnlyObjectWrapper<>(Mark.OPEN);
      text.subscribe((_, _) -> mark.set(Mark.OPEN));
      texts.add(text);
      marks.add(mark);
    }
  }

  /// Returns the boxes of a lesson's answered question. An empty one shows its answer, unmarked.
  static TypedBoxes marked(Exercise exercise, List<String> typed, Marking marking) {
    var boxes = new TypedBoxes(exercise, () -> {});
    boxes.isFinal = true;
    for (int box = 0; box < typed.size(); box++) {
      var text = typed.get(box);
      // There is no second check, so no wrong box stays open.
      var mark = marking.marks().get(box) == Mark.OPEN ? Mark.WRONG : marking.marks().get(box);
      boxes.texts.get(box).set(text.isEmpty() ? exercise.boxes().get(box).answer().label() : text);
      boxes.marks.get(box).set(text.isEmpty() ? Mark.OPEN : mark);
    }
    return boxes;
  }

  /// Whether the boxes can no longer be edited.
  public boolean isFinal() {
    return isFinal;
  }

  public Exercise exercise() {
    return exercise;
  }

  public StringProperty textProperty(int box) {
    return texts.get(box);
  }

  public ReadOnlyObjectProperty<Mark> markProperty(int box) {
    return marks.get(box).getReadOnlyProperty();
  }

  /// Returns the first empty box after this one.
  public OptionalInt nextEmpty(int box) {
    return IntStream.range(box + 1, exercise.boxes().size())
        .filter(it -> texts.get(it).get().isBlank())
        .findFirst();
  }

  /// Checks the boxes of a problem, or submits the answer to a lesson's question.
  public void submit() {
    submit.run();
  }

  /// Returns the texts of the boxes, without those of the pairs.
  List<String> texts() {
    return answers().subList(0, exercise.boxes().size());
  }

  List<String> answers() {
    return texts.stream().map(StringProperty::get).toList();
  }

  Marking check() {
    var marking = exercise.check(texts(), answers().subList(exercise.boxes().size(), texts.size()));
    for (int box = 0; box < marking.marks().size(); box++) {
      marks.get(box).set(marking.marks().get(box));
    }
    return marking;
  }
}
