package hearsay.ui.model.lesson;

import hearsay.teach.practice.Difficulty;
import hearsay.teach.practice.Handout;
import hearsay.teach.practice.Marking;
import hearsay.teach.practice.Problem;
import hearsay.teach.practice.Topic;
import hearsay.ui.model.settings.UserActivity;
import hearsay.ui.model.task.BackgroundWork;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.jspecify.annotations.Nullable;

/// View model of practice: the open problem, what has been typed, and how many problems have been
/// solved. Leaving practice keeps the problem. Application thread only.
public final class Practice {
  public enum Mode {
    CLOSED,
    SOLVING,
    /// The window plays the problem's story.
    WATCHING
  }

  /// A problem with the student's boxes.
  public record Attempt(Handout handout, TypedBoxes boxes) {}

  private record Kind(Topic topic, Difficulty difficulty) {}

  private final UserActivity activity;
  private final BackgroundWork work = new BackgroundWork();
  private final ReadOnlyObjectWrapper<Mode> mode = new ReadOnlyObjectWrapper<>(Mode.CLOSED);
  private final ReadOnlyObjectWrapper<@Nullable Attempt> attempt = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyObjectWrapper<@Nullable Marking> marking = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyStringWrapper failure = new ReadOnlyStringWrapper("");
  private Topic topic = Topic.LAMPORT;
  private Difficulty difficulty = Difficulty.MEDIUM;

  /// The problems that [#another] shows before it draws random ones.
  private Iterator<Problem> series = Collections.emptyIterator();

  /// The latest problem of each topic and difficulty, so that a look at another loses no answers.
  private final Map<Kind, Attempt> kept = new HashMap<>();

  /// The IDs of the problems that the student has watched, or has been shown a mistake in.
  private final Set<String> helped = new HashSet<>();

  /// Counts the requests for a problem, of which only the latest is shown.
  private int requests;

  Practice(UserActivity activity) {
    this.activity = activity;
  }

  public ReadOnlyObjectProperty<Mode> modeProperty() {
    return mode.getReadOnlyProperty();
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

  public Topic topic() {
    return topic;
  }

  public Difficulty difficulty() {
    return difficulty;
  }

  /// Returns how many different problems of a topic were solved without help.
  public long solved(Topic wanted) {
    return activity.solvedProblems().stream()
        .filter(id -> id.startsWith(wanted.keyword() + " "))
        .count();
  }

  /// Shows the open problem again, or a new one if there is none.
  public void open() {
    if (requests == 0) {
      another();
    }
    mode.set(Mode.SOLVING);
  }

  /// Shows the unsolved problem of a topic again, or else a new one.
  public void open(Topic wanted) {
    choose(wanted, difficulty);
  }

  public void choose(Topic wanted, Difficulty size) {
    var earlier = kept.get(new Kind(wanted, size));
    if (earlier == null) {
      open(wanted, size, Problem.randomSeed(), 1);
      return;
    }
    if (!earlier.equals(attempt.get())) {
      topic = wanted;
      difficulty = size;
      series = Collections.emptyIterator();
      requests++;
      show(earlier);
    }
    mode.set(Mode.SOLVING);
  }

  /// Opens the first problem of a [Problem#series].
  public void open(Topic wanted, Difficulty size, String seed, int count) {
    topic = wanted;
    difficulty = size;
    series = Problem.series(topic, difficulty, seed, count).iterator();
    another();
    mode.set(Mode.SOLVING);
  }

  /// Opens a teacher's story.
  public void open(Handout handout) {
    topic = handout.exercise().topic().orElse(topic);
    requests++;
    show(attemptAt(handout));
    mode.set(Mode.SOLVING);
  }

  public void another() {
    var problem =
        series.hasNext() ? series.next() : Problem.of(topic, difficulty, Problem.randomSeed());
    int request = ++requests;
    show(null);
    work.add(
        problem.seed(),
        _ -> {
          var handout = Handout.of(problem);
          return () -> {
            if (request == requests) {
              var next = attemptAt(handout);
              kept.put(new Kind(topic, difficulty), next);
              show(next);
            }
          };
        },
        cause -> failure.set(BackgroundWork.reason(cause)));
  }

  private Attempt attemptAt(Handout handout) {
    return new Attempt(handout, new TypedBoxes(handout.exercise(), this::check));
  }

  private void show(@Nullable Attempt next) {
    failure.set("");
    marking.set(null);
    attempt.set(next);
  }

  public void check() {
    var open = attempt.get();
    if (open == null) {
      return;
    }
    var result = open.boxes.check();
    if (result.hasMistake()) {
      problemId().ifPresent(helped::add);
    } else if (result.isSolved()) {
      kept.values().remove(open);
      problemId().filter(id -> !helped.contains(id)).ifPresent(activity.solvedProblems()::add);
    }
    marking.set(null); // so that an equal result is announced again
    marking.set(result);
  }

  /// Returns the ID of the open problem, unless it is a teacher's story.
  private Optional<String> problemId() {
    return Optional.ofNullable(attempt.get()).map(it -> it.handout.problem()).map(Problem::id);
  }

  /// Whether the open problem was generated, but is not among those solved without help.
  public boolean isUncounted() {
    return problemId().filter(id -> !activity.solvedProblems().contains(id)).isPresent();
  }

  public void watch() {
    if (attempt.get() != null) {
      problemId().ifPresent(helped::add);
      mode.set(Mode.WATCHING);
    }
  }

  public void close() {
    mode.set(Mode.CLOSED);
  }

  public boolean isLoading() {
    return !work.statusProperty().get().isEmpty();
  }

  void onFrame() {
    work.onFrame();
  }
}
