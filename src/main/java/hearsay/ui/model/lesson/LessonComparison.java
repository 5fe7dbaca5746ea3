package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Form;
import hearsay.teach.lesson.Page.Option;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.AnswerKey;
import hearsay.teach.lesson.play.LessonRun;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Progress;
import hearsay.teach.lesson.record.WhatIf;
import hearsay.teach.lesson.vote.ClassVote;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.recording.Recordings;
import hearsay.ui.model.setup.Comparison;
import hearsay.ui.model.task.BackgroundWork;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Chooses the cluster state to show with a lesson page: the live state, the state on an earlier
/// page, or a what-if scenario. A what-if scenario is a simulation in which a wrong answer would be
/// right. It runs in the background, and its final state appears beside the real cluster.
/// Application thread only.
public final class LessonComparison {
  private static final Texts TEXTS = Texts.of(LessonComparison.class);
  private static final Logger LOG = LoggerFactory.getLogger(LessonComparison.class);

  /// The random seed of what-if scenarios. The outcome of a lesson does not depend on this seed.
  private static final long SEED = 1;

  private final Timeline timeline;
  private final Recordings recordings;
  private final Comparison comparison;
  private final Consumer<Runnable> press;
  private final ReadOnlyObjectWrapper<@Nullable Option> shown = new ReadOnlyObjectWrapper<>();

  private final BackgroundWork modelRuns = new BackgroundWork();

  /// The cluster's journal for each page that was completed since the lesson was opened.
  private final List<Journal> journals = new ArrayList<>();

  /// The number of pages that were complete when the lesson was opened.
  private int earlierPages;

  /// Counts the changes of what is shown, so that a model run can tell that it is no longer wanted.
  private final AtomicInteger changes = new AtomicInteger();

  /// The progress text that identifies the scenario's background task.
  private String progressText = "";

  public LessonComparison(
      Timeline timeline, Recordings recordings, Comparison comparison, Consumer<Runnable> press) {
    this.press = press;
    this.timeline = timeline;
    this.recordings = recordings;
    this.comparison = comparison;
  }

  /// The answer whose what-if scenario is shown; null if none is.
  public ReadOnlyObjectProperty<@Nullable Option> shownProperty() {
    return shown.getReadOnlyProperty();
  }

  /// Among this page's wrong answers that have a what-if scenario, finds the one chosen most often.
  public Optional<Option> find(View.Playing playing, ClassVote vote) {
    var progress = playing.progress();
    if (progress.shownPage() == playing.lesson().pages().size()
        || progress.shownPage() < earlierPages) {
      return Optional.empty();
    }
    var visit = progress.visits().get(progress.shownPage());
    return playing.lesson().pages().get(progress.shownPage()).task() instanceof Question question
            && question.form() == Form.CHOICE
            && visit.outcome() != null
        ? find(question.options(), visit.outcome().key(), voteCounts(question, visit, vote))
        : Optional.empty();
  }

  private static List<Integer> voteCounts(Question question, PageVisit visit, ClassVote vote) {
    if (vote.hasStarted()) {
      return vote.rounds().getLast().votes();
    }
    var answer = visit.answer();
    var chosen = answer == null ? null : answer.prediction();
    return IntStream.rangeClosed(1, question.options().size())
        .mapToObj(number -> new Value.Count(BigInteger.valueOf(number)).equals(chosen) ? 1 : 0)
        .toList();
  }

  private static Optional<Option> find(List<Option> options, AnswerKey key, List<Integer> given) {
    return IntStream.range(0, options.size())
        .filter(option -> given.get(option) > 0 && !key.rightOptions().get(option))
        .filter(option -> !options.get(option).scenario().equals(AlternativeSetup.SAME))
        .boxed()
        .min(Comparator.comparing(given::get, Comparator.reverseOrder()))
        .map(options::get);
  }

  /// Simulates and shows the what-if scenario of the most often chosen wrong answer, if any.
  public void show(View.Playing playing, ClassVote vote) {
    find(playing, vote).ifPresent(option -> show(playing, option));
  }

  private void show(View.Playing playing, Option option) {
    var page = playing.progress().shownPage();
    follow(playing.lesson(), playing.progress());
    var visit = playing.progress().visits().get(page);
    var isPast = playing.progress().isPast();
    var real = isPast ? journals.get(page - earlierPages) : timeline.journal();
    var end = Math.max(real.begin(), isPast ? visit.leftAt() : real.end());
    progressText = TEXTS.get("world.making");
    recordings.make(
        progressText,
        progress -> {
          var whatIf =
              new WhatIf(playing.lesson(), page, real.recordedUntil(end), visit.revealedAt());
          var journal = LessonRun.record(whatIf.scriptFor(option.scenario()), SEED, progress);
          return () -> {
            comparison.compare(journal, () -> TEXTS.get("world.real"), () -> TEXTS.get("world"));
            shown.set(option);
          };
        },
        TEXTS.get("world.failed"));
  }

  public void leave() {
    changes.incrementAndGet();
    if (!progressText.isEmpty() && recordings.progressProperty().get().startsWith(progressText)) {
      recordings.cancel();
    }
    if (shown.get() != null) {
      comparison.end();
      shown.set(null);
    }
  }

  /// Shows the live cluster or, for an earlier page, the state at the end of that page.
  void follow(Lesson lesson, Progress progress) {
    leave();
    while (earlierPages + journals.size() < progress.pagesCompleted()) {
      journals.add(timeline.liveRun().journal());
    }
    int page = progress.shownPage();
    if (progress.isPast() && page < earlierPages) {
      showModelRun(lesson.with(lesson.setup(), lesson.pages().subList(0, page + 1)));
    } else if (progress.isPast()) {
      showAgain(journals.get(page - earlierPages), progress.visits().get(page).leftAt());
    } else if (!timeline.isLive()) {
      timeline.showNow();
    }
  }

  /// Shows the cluster state of an earlier lesson page. If that page's cluster has since been
  /// replaced, the old cluster's journal is opened as a recording.
  private void showAgain(Journal journal, long position) {
    if (journal.equals(timeline.liveRun().journal())) {
      timeline.seek(timeline.liveRun(), position);
    } else {
      recordings.showEnd(
          () -> TEXTS.get("world.earlier"), journal.recordedUntil(position), List.of());
    }
  }

  /// A kept attempt has no journal, so its pages are played again with their model solutions.
  private void showModelRun(Lesson upToPage) {
    int wanted = changes.get();
    modelRuns.add(
        TEXTS.get("world.model"),
        _ -> {
          Journal journal;
          try {
            journal = LessonRun.record(upToPage, SEED, _ -> cancelUnless(wanted));
          } catch (CancellationException unwanted) {
            return () -> {};
          }
          Runnable show =
              () -> {
                if (changes.get() == wanted) {
                  recordings.showEnd(() -> TEXTS.get("world.model"), journal, List.of());
                }
              };
          return () -> press.accept(show); // an earlier press may still leave the lesson
        },
        failure -> LOG.warn("A lesson's model solution could not be run: {}", failure.toString()));
  }

  private void cancelUnless(int wanted) {
    if (changes.get() != wanted) {
      throw new CancellationException("another page is shown");
    }
  }

  /// Forgets the journals. The next lesson is opened with `pagesCompleted` pages behind it.
  void reset(int pagesCompleted) {
    leave();
    journals.clear();
    earlierPages = pagesCompleted;
  }

  void onFrame() {
    modelRuns.onFrame();
  }
}
