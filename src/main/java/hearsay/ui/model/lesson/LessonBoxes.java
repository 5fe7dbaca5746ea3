package hearsay.ui.model.lesson;

import hearsay.journal.Journal;
import hearsay.journal.analysis.EventLabels;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.practice.Exercise;
import hearsay.teach.practice.Marking;
import hearsay.ui.model.lesson.Lessons.View;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/// Treats a lesson's question about one label, such as `vector(n3)`, as a practice problem. Empty
/// boxes on the diagram can be filled in, and a wrong answer is diagnosed. Only the answer itself
/// is graded. Application thread only.
public final class LessonBoxes {
  private final Supplier<@Nullable Journal> journal;
  private final Runnable submit;
  private final ReadOnlyObjectWrapper<@Nullable TypedBoxes> open = new ReadOnlyObjectWrapper<>();
  private final Map<Integer, Optional<Marking>> diagnoses = new HashMap<>();

  /// For each kind of label, the journal position up to which the diagram has shown it.
  private final Map<EventLabels, Long> shownUntil = new EnumMap<>(EventLabels.class);

  /// The boxes of the furthest page, which outlast its question.
  private @Nullable TypedBoxes latest;

  private int page = -1;
  private int askedBox;

  LessonBoxes(Supplier<@Nullable Journal> journal, Runnable submit) {
    this.journal = journal;
    this.submit = submit;
  }

  /// The boxes of the open question; null if it has none.
  public ReadOnlyObjectProperty<@Nullable TypedBoxes> openProperty() {
    return open.getReadOnlyProperty();
  }

  /// The text of the box that the open question asks for.
  public Optional<StringProperty> askedText() {
    return Optional.ofNullable(open.get()).map(boxes -> boxes.textProperty(askedBox));
  }

  /// Returns what went wrong in the answer on a page, if that can be told.
  public Optional<Marking> diagnosis(int answeredPage) {
    return diagnoses.getOrDefault(answeredPage, Optional.empty());
  }

  /// Takes the boxes off the diagram until the next [#follow].
  void hide() {
    open.set(null);
  }

  void reset() {
    diagnoses.clear();
    shownUntil.clear();
    page = -1;
    latest = null;
    open.set(null);
  }

  /// Must be called before the views show `playing`.
  void follow(View.Playing playing) {
    var visits = playing.progress().visits();
    if (page != visits.size() - 1) {
      page = visits.size() - 1;
      latest = null;
    }
    var current = playing.lesson().pages().get(page);
    var label =
        current.task() instanceof Page.Task.Question it ? it.answer().label().orElse(null) : null;
    boolean hasBoxes =
        label != null
            && current.labels() == EventLabels.BOXES
            && playing.progress().phase() == Phase.ASKING;
    if (hasBoxes && label != null && latest == null) {
      exercise(label).ifPresent(exercise -> openBoxes(exercise, label));
    }
    open.set(hasBoxes ? latest : null);
    var run = journal.get();
    if (run != null) {
      new ShownPage(playing).labels().ifPresent(kind -> shownUntil.put(kind, run.end()));
    }
    var answer = visits.getLast().answer();
    var outcome = visits.getLast().outcome();
    if (label != null && answer != null && outcome != null && !outcome.isRight()) {
      diagnoses.computeIfAbsent(
          page,
          _ ->
              exercise(label)
                  .flatMap(it -> diagnose(it, label, answer.prediction(), outcome.key().right())));
    }
  }

  /// Boxes whose labels the student has already seen are filled in.
  private void openBoxes(Exercise exercise, Expression.Label label) {
    askedBox = exercise.lastBox(label.node()).orElseThrow();
    var boxes = new TypedBoxes(exercise, submit);
    for (int box = 0; box < askedBox; box++) {
      var event = exercise.boxes().get(box);
      if (event.position() < shownUntil.getOrDefault(label.kind(), 0L)) {
        boxes.textProperty(box).set(event.answer().label());
      }
    }
    latest = boxes;
  }

  private Optional<Exercise> exercise(Expression.Label label) {
    return Optional.ofNullable(journal.get())
        .filter(it -> Exercise.hasTopic(label.kind(), it.latest()))
        .flatMap(it -> Exercise.of(it, it.end(), label.kind()))
        .filter(it -> it.lastBox(label.node()).isPresent());
  }

  /// Checks the answer together with those earlier boxes that can be read.
  private Optional<Marking> diagnose(
      Exercise exercise, Expression.Label label, Value answer, Value right) {
    int asked = exercise.lastBox(label.node()).orElseThrow();
    var texts = new ArrayList<>(Collections.nCopies(exercise.boxes().size(), ""));
    var typed = latest == null ? List.<String>of() : latest.texts();
    for (int box = 0; box < Math.min(asked, typed.size()); box++) {
      texts.set(box, exercise.canRead(typed.get(box)) ? typed.get(box) : "");
    }
    texts.set(asked, answer.text());
    return Optional.of(exercise.check(texts))
        .filter(it -> it.hasMistake() && exercise.boxes().get(asked).answer().equals(right));
  }
}
