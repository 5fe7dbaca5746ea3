package hearsay.ui.model.lesson;

import hearsay.journal.Journal;
import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.Lesson;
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
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.StringProperty;
import org.jspecify.annotations.Nullable;

/// Treats a lesson's question about one label, such as `vector(n3)`, as a practice problem. Empty
/// boxes on the diagram can be filled in, and a wrong answer is diagnosed. The boxes then stay,
/// with their marks. Only the answer itself is graded. Application thread only.
public final class LessonBoxes {
  private final Supplier<@Nullable Journal> journal;
  private final Runnable submit;
  private final ReadOnlyObjectWrapper<@Nullable TypedBoxes> open = new ReadOnlyObjectWrapper<>();
  private final Map<Integer, Optional<Marking>> diagnoses = new HashMap<>();

  /// For each kind of label, the journal position up to which the diagram has shown it.
  private final Map<EventLabels, Long> shownUntil = new EnumMap<>(EventLabels.class);

  /// The journal that those positions refer to. `start over` begins another.
  private @Nullable Journal shownRun;

  /// The boxes of the furthest page, which outlast its question.
  private @Nullable TypedBoxes latest;

  private int page = -1;
  private int askedBox;

  /// The texts with which the boxes were opened.
  private List<String> given = List.of();

  LessonBoxes(Supplier<@Nullable Journal> journal, Runnable submit) {
    this.journal = journal;
    this.submit = submit;
  }

  /// The boxes on the diagram; null if there are none.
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
    shownRun = null;
    page = -1;
    latest = null;
    open.set(null);
  }

  /// Must be called before the views show `playing`.
  void follow(View.Playing playing) {
    var run = journal.get();
    if (!Objects.equals(run, shownRun)) {
      shownRun = run;
      shownUntil.clear();
    }
    var visits = playing.progress().visits();
    if (page != playing.progress().furthestPage()) {
      page = playing.progress().furthestPage();
      latest = null;
    }
    var current = playing.lesson().pages().get(page);
    // Boxes and diagnoses refer to the events of the diagram.
    var label =
        playing.lesson().figure() == Lesson.Figure.SPACE_TIME
                && current.task() instanceof Page.Task.Question it
            ? it.answer().label().orElse(null)
            : null;
    boolean hasBoxes =
        label != null
            && current.labels() == EventLabels.BOXES
            && playing.progress().phase() == Phase.ASKING;
    if (hasBoxes && label != null && latest == null) {
      exercise(label).ifPresent(exercise -> openBoxes(exercise, label));
    }
    if (run != null) {
      new ShownPage(playing).labels().ifPresent(kind -> shownUntil.put(kind, run.end()));
    }
    var answer = visits.get(page).answer();
    var outcome = visits.get(page).outcome();
    if (label != null && answer != null && outcome != null) {
      diagnoses.computeIfAbsent(page, _ -> mark(label, answer.prediction(), outcome.key().right()));
    }
    var phase = playing.progress().phase();
    // Marked boxes show every label, which the lesson may keep for a later question.
    boolean isMarked =
        phase == Phase.REVEALED
            && latest != null
            && latest.isFinal()
            && current.revealedLabels() == latest.exercise().labels();
    open.set(hasBoxes || isMarked ? latest : null);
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
    given = boxes.texts();
  }

  private Optional<Exercise> exercise(Expression.Label label) {
    return Optional.ofNullable(journal.get())
        .filter(it -> Exercise.hasTopic(label.kind(), it.latest()))
        .flatMap(it -> Exercise.of(it, it.end(), label.kind()))
        .filter(it -> it.lastBox(label.node()).isPresent());
  }

  /// Checks the answer together with the other boxes that can be read, and returns any mistake.
  private Optional<Marking> mark(Expression.Label label, Value answer, Value right) {
    var exercise = exercise(label).orElse(null);
    if (exercise == null) {
      return Optional.empty();
    }
    int asked = exercise.lastBox(label.node()).orElseThrow();
    if (!exercise.boxes().get(asked).answer().equals(right)) {
      return Optional.empty();
    }
    var texts = new ArrayList<>(Collections.nCopies(exercise.boxes().size(), ""));
    var typed = latest == null ? List.<String>of() : latest.texts();
    var own = new ArrayList<>(texts);
    for (int box = 0; box < Math.min(texts.size(), typed.size()); box++) {
      if (box != askedBox && exercise.canRead(typed.get(box))) {
        texts.set(box, typed.get(box));
        own.set(box, typed.get(box).equals(given.get(box)) ? "" : typed.get(box));
      }
    }
    boolean hasWorking = own.stream().anyMatch(text -> !text.isEmpty());
    own.set(asked, answer.label());
    texts.set(asked, answer.label());
    var marking = exercise.check(texts);
    // A right answer without working is best shown by the diagram's own labels.
    if (latest != null && (hasWorking || marking.hasMistake())) {
      latest = TypedBoxes.marked(exercise, own, marking);
    }
    return Optional.of(marking).filter(Marking::hasMistake);
  }
}
