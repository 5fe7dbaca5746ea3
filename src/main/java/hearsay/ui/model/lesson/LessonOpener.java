package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import hearsay.run.RunController;
import hearsay.run.Scene;
import hearsay.teach.lesson.Lesson;
import hearsay.ui.model.lesson.Attempts.Start;
import hearsay.ui.model.lesson.Attempts.Variants;
import hearsay.ui.model.lesson.LessonLoader.Loaded;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.work.SavedAttempt;
import hearsay.ui.model.work.SavedAttempt.Seed;
import hearsay.ui.model.work.StudentWork;
import java.nio.file.Path;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/// Opens lessons: it chooses the attempt and its variant, reads the lesson and starts its cluster.
/// [Lessons] then plays it. Application thread only.
public final class LessonOpener {
  private static final Texts TEXTS = Texts.of(LessonOpener.class);

  private final Lessons lessons;
  private final RunController run;
  private final ModeSwitch modes;
  private final ClusterChoice choice;
  private final Captions captions;
  private final Notices notices;
  private final StudentWork work;
  private final LessonLoader loader;

  /// The value of `--seed`, if it was given.
  private @Nullable Seed assigned;

  LessonOpener(
      Lessons lessons,
      RunController run,
      ModeSwitch modes,
      ClusterChoice choice,
      Captions captions,
      Notices notices,
      StudentWork work) {
    this.lessons = lessons;
    this.run = run;
    this.modes = modes;
    this.choice = choice;
    this.captions = captions;
    this.notices = notices;
    this.work = work;
    loader = new LessonLoader(run, work, notices::add);
  }

  public Attempts attempts() {
    return new Attempts(work.get(), assigned);
  }

  /// Gives every lesson that is opened from now on the variant of this seed.
  ///
  /// @param typed what the seed was derived from, such as a student's name; may be empty
  public void assign(long seed, String typed) {
    assigned = new Seed(seed, true, typed);
  }

  /// Opens the lesson with a [Lessons#key] where it was left, which may be its summary.
  public void resume(String key) {
    load(key, (attempts, variants) -> attempts.resume(key, System.nanoTime(), variants), () -> {});
  }

  /// Opens the lesson in a file where it was left, or reports its errors.
  public void open(Path path) {
    resume(Attempts.key(path));
  }

  /// Asks the missed pages of the lesson with a [Lessons#key] again, in its next variant.
  public void review(String key) {
    load(key, (attempts, variants) -> attempts.review(key, System.nanoTime(), variants), () -> {});
  }

  /// Opens an attempt with the version of its lesson that the student answered.
  public void openEarlier(SavedAttempt attempt) {
    run.submit(() ->
        attempts()
            .text(attempt)
            .ifPresent(text -> loader.loadEarlier(attempt, text, this::request)));
  }

  /// Starts a new attempt at the open lesson. It has the next variant, unless that was assigned.
  public void restart() {
    var current = lessons.loaded();
    if (current == null) {
      return;
    }
    Runnable same = () -> request(current.from(Start.fresh(current.seed())));
    if (current.text().isEmpty()) {
      same.run();
    } else {
      loader.load(
          current.key(),
          attempts(),
          (attempts, variants) -> attempts.after(current.seed(), variants),
          this::request,
          same);
    }
  }

  /// Like [#restart], but asks first.
  public void askToRestart() {
    choice
        .confirmation()
        .ask(TEXTS.phrase("lesson.again"), TEXTS.phrase("lesson.again.yes"), this::restart);
  }

  /// Starts the cluster that a lesson needs, and then starts that lesson on its first page.
  public void start(Lesson wanted) {
    var start = Start.fresh(attempts().seed(System.nanoTime()));
    request(new Loaded(wanted.id(), start, wanted, "", null));
  }

  /// Opens the variant of a lesson that `seed` selected, on the running cluster, which must already
  /// have its setup. If a kept attempt has another variant, that is opened instead. It reads the
  /// lesson again, so it is for use before the window opens.
  ///
  /// @param file null for a bundled lesson
  public void play(Lesson wanted, @Nullable Path file, long seed) {
    var key = file == null ? wanted.id() : Attempts.key(file);
    var variants = attempts().variants(key);
    work.addAll(attempts().displaced(key, variants));
    var start = attempts().seenBy(key, variants).resume(key, seed, variants);
    boolean isSameVariant = start.seed().value() == seed;
    var first =
        new Loaded(
            key, start, wanted, variants.apply(seed).text(), LessonLoader.watch(key, start.seed()));
    modes.startLesson(
        () -> LabSettings.DEFAULT.start().cluster().withSeed(run.settings().seed()),
        () -> {
          lessons.enter(first);
          if (isSameVariant) {
            playNow(first);
          } else {
            load(key, (_, _) -> start, lessons::close);
          }
        });
  }

  private void load(String key, BiFunction<Attempts, Variants, Start> choice, Runnable otherwise) {
    run.submit(() -> {
      var attempts = attempts();
      loader.load(
          key,
          attempts,
          choice,
          this::request,
          () -> {
            leadPast(key);
            attempts.answered(key).findFirst().ifPresent(it -> offerEarlier("lesson.unopened", it));
            otherwise.run();
          });
    });
  }

  /// *Continue* must not return to a lesson that cannot be opened.
  private void leadPast(String key) {
    var place = work.get().place();
    if (place.otherLesson().equals(key)) {
      work.add(place.withOtherLesson(""));
    }
  }

  /// Offers answers that the lesson as it is now cannot show. Released settings kept no lesson.
  private void offerEarlier(String why, SavedAttempt attempt) {
    notices.add(
        attempts().text(attempt).isPresent()
            ? new Notice(
                TEXTS.phrase(why),
                TEXTS.phrase("lesson.earlier.open"),
                () -> openEarlier(attempt),
                true)
            : Notice.info(TEXTS.phrase(why), TEXTS.phrase("lesson.earlier.file")));
  }

  /// A lesson ends the runner of a custom rule, and only the user may start one. So a built-in rule
  /// takes its place in the setup to return to.
  void request(Loaded wanted) {
    modes.startLesson(() -> choice.builtIn().withManual(false), () -> begin(wanted));
  }

  /// Starts a lesson's cluster.
  private void begin(Loaded wanted) {
    lessons.enter(wanted);
    var lesson = wanted.lesson();
    long seed = modes.get().lesson().orElseThrow().previous().seed();
    choice.start(
        Scene.Kind.LESSON,
        lesson.setup().withSeed(lesson.clusterSeed(seed)).withManual(lesson.startsManual()),
        () -> playNow(wanted));
  }

  /// Plays a lesson on the running cluster, and says what has become of earlier answers.
  private void playNow(Loaded wanted) {
    var checkpoint = wanted.start().checkpoint();
    var continued = wanted.start().continued();
    var answered = attempts().answered(wanted.key()).findFirst();
    if (continued != null && continued.hasWork()) {
      captions.showText(TEXTS.phrase("lesson.continued"));
    } else if (answered.isPresent() && wanted.start().hidesAnswers()) {
      offerEarlier("lesson.changed", answered.get());
    } else if (answered.isPresent() && (checkpoint == null || checkpoint.review().isEmpty())) {
      captions.showText(TEXTS.phrase("lesson.earlier"));
    }
    lessons.play(wanted);
  }

  /// Drops an assigned seed that names the student.
  void forgetStudent() {
    if (assigned != null && !assigned.typed().isEmpty()) {
      assigned = null;
    }
  }

  void onFrame() {
    loader.onFrame();
  }
}
