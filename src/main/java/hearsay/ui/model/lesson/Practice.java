package hearsay.ui.model.lesson;

import hearsay.teach.lesson.expression.Value;
import hearsay.teach.practice.Difficulty;
import hearsay.teach.practice.Handout;
import hearsay.teach.practice.Marking;
import hearsay.teach.practice.PracticeTopic;
import hearsay.teach.practice.Problem;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.task.BackgroundWork;
import hearsay.ui.model.work.Entry;
import hearsay.ui.model.work.SavedProblem;
import hearsay.ui.model.work.StudentWork;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.jspecify.annotations.Nullable;

/// View model of practice: the open problem, what has been typed, and how many problems have been
/// solved. The answers to generated problems are stored. Application thread only.
public final class Practice {

  /// A problem with the student's boxes.
  public record Attempt(Handout handout, TypedBoxes boxes) {}

  private final StudentWork stored;
  private final ModeSwitch modes;
  private final BackgroundWork work = new BackgroundWork();
  private final ReadOnlyObjectWrapper<@Nullable Attempt> attempt = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyObjectWrapper<@Nullable Marking> marking = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyStringWrapper failure = new ReadOnlyStringWrapper("");
  private PracticeTopic topic = PracticeTopic.LAMPORT;
  private Difficulty difficulty = Difficulty.EASY;

  /// The problems that [#another] shows before it draws random ones.
  private Iterator<Problem> series = Collections.emptyIterator();

  /// Whether the student has watched the open problem before solving it, or has been shown a
  /// mistake in it.
  private boolean isHelped;

  /// Names this opening of the problem in the store.
  private String id = Entry.newId();

  /// Whether the store has this opening as solved, which no later change takes back.
  private boolean isClosed;

  /// Counts the requests for a problem, of which only the latest is shown.
  private int requests;

  Practice(StudentWork stored, ModeSwitch modes) {
    this.modes = modes;
    this.stored = stored;
  }

  /// The open problem; null while it is being prepared.
  public ReadOnlyObjectProperty<@Nullable Attempt> attemptProperty() {
    return attempt.getReadOnlyProperty();
  }

  /// The result of the last check of the open problem; null if there was none.
  public ReadOnlyObjectProperty<@Nullable Marking> markingProperty() {
    return marking.getReadOnlyProperty();
  }

  /// Why the problem could not be prepared; otherwise empty.
  public ReadOnlyStringProperty failureProperty() {
    return failure.getReadOnlyProperty();
  }

  public PracticeTopic topic() {
    return topic;
  }

  public Difficulty difficulty() {
    return difficulty;
  }

  /// Returns how many different problems of a topic were solved without help.
  public long solved(PracticeTopic wanted) {
    return recent(wanted)
        .filter(SavedProblem::isSolvedUnaided)
        .map(SavedProblem::problem)
        .distinct()
        .count();
  }

  /// Drops the open problem and its answers.
  void forget() {
    requests++;
    series = Collections.emptyIterator();
    show(null);
  }

  /// Shows the open problem again. If there is none yet, it returns to the last topic.
  public void open() {
    if (attempt.get() == null && !isLoading()) {
      open(
          stored
              .get()
              .problems()
              .findFirst()
              .flatMap(it -> PracticeTopic.parse(it.topic()))
              .orElse(topic));
    }
    modes.practise(null);
  }

  /// Shows the last problem of a topic again or, if that is solved, a new one as difficult. A topic
  /// begins with an easy one.
  public void open(PracticeTopic wanted) {
    choose(
        wanted,
        recent(wanted)
            .findFirst()
            .flatMap(it -> Difficulty.parse(it.difficulty()))
            .orElse(Difficulty.EASY));
  }

  /// Shows the last problem of this kind again or, if that is solved, a new one.
  public void choose(PracticeTopic wanted, Difficulty size) {
    if (wanted != topic || size != difficulty || problem().isEmpty() || isSolved()) {
      topic = wanted;
      difficulty = size;
      series = Collections.emptyIterator();
      recent(wanted)
          .filter(it -> it.difficulty().equals(size.keyword()))
          .findFirst()
          .filter(it -> !it.isSolved())
          .ifPresentOrElse(it -> open(wanted, size, it.seed(), 1), this::another);
    }
    modes.practise(null);
  }

  private Stream<SavedProblem> recent(PracticeTopic wanted) {
    return stored.get().problems().filter(it -> it.topic().equals(wanted.keyword()));
  }

  /// Opens the first problem of a [Problem#series].
  public void open(PracticeTopic wanted, Difficulty size, String seed, int count) {
    topic = wanted;
    difficulty = size;
    series = Problem.series(topic, difficulty, seed, count).iterator();
    another();
    modes.practise(null);
  }

  /// Opens a teacher's story.
  public void open(Handout handout) {
    topic = handout.exercise().topic().orElse(topic);
    requests++;
    show(attemptAt(handout));
    modes.practise(null);
  }

  public void another() {
    // The stream is lazy, so the search for a random problem runs in the background.
    var problems =
        series.hasNext()
            ? Stream.of(series.next())
            : Problem.random(topic, difficulty, 1, new Random());
    int request = ++requests;
    show(null);
    work.add(
        topic.title(),
        _ -> {
          var handout = Handout.of(problems.findFirst().orElseThrow());
          return () -> {
            if (request == requests) {
              show(attemptAt(handout));
            }
          };
        },
        cause -> failure.set(BackgroundWork.reason(cause)));
  }

  /// Fills in the answers that were saved for the problem, unless they have solved it.
  private Attempt attemptAt(Handout handout) {
    var boxes = new TypedBoxes(handout.exercise(), this::check);
    var earlier =
        Optional.ofNullable(handout.problem())
            .flatMap(problem ->
                recent(problem.topic())
                    .filter(it -> it.problem().equals(problem.id()))
                    .findFirst());
    isHelped = earlier.filter(SavedProblem::isHelped).isPresent();
    var answers = earlier.filter(it -> !it.isSolved()).map(SavedProblem::answers).orElse(List.of());
    for (int i = 0; i < boxes.answers().size(); i++) {
      boxes.textProperty(i).set(i < answers.size() ? answers.get(i) : "");
      boxes.textProperty(i).subscribe((_, _) -> save());
    }
    return new Attempt(handout, boxes);
  }

  private void save() {
    save(/* isSolved= */ false);
  }

  private void save(boolean isSolved) {
    var open = attempt.get();
    var problem = open == null ? null : open.handout.problem();
    if (open != null && problem != null && !isClosed) {
      isClosed = isSolved;
      stored.add(
          new SavedProblem(
              id,
              problem.topic().keyword(),
              problem.difficulty().keyword(),
              problem.seed(),
              open.boxes.answers(),
              isHelped,
              isSolved));
    }
  }

  private void show(@Nullable Attempt next) {
    failure.set("");
    marking.set(null);
    id = Entry.newId();
    isClosed = false;
    attempt.set(next);
    save();
  }

  public void check() {
    var open = attempt.get();
    if (open == null) {
      return;
    }
    var result = open.boxes.check();
    isHelped |= result.hasMistake();
    save(result.isSolved());
    stored.afterSaving(() -> {
      if (open.equals(attempt.get())) {
        marking.set(null); // so that an equal result is announced again
        marking.set(result);
      }
    });
  }

  /// Returns the open problem, unless it is a teacher's story.
  private Optional<Problem> problem() {
    return Optional.ofNullable(attempt.get()).map(it -> it.handout.problem());
  }

  private boolean isSolved() {
    var result = marking.get();
    return result != null && result.isSolved();
  }

  /// Whether answers to the open problem may need letters, for items or the names of nodes.
  public boolean takesWords() {
    var open = attempt.get();
    return open != null
        && (open.handout.exercise().boxes().getFirst().answer() instanceof Value.Cart
            || !open.handout.story().opening().names().isEmpty());
  }

  public void watch() {
    var open = attempt.get();
    if (open != null) {
      isHelped |= !isSolved();
      save();
      modes.practise(open.handout);
    }
  }

  public void close() {
    modes.leavePractice();
  }

  public boolean isLoading() {
    return !work.statusProperty().get().isEmpty();
  }

  void onFrame() {
    work.onFrame();
  }
}
