package hearsay.ui.model.lesson;

import static java.util.Objects.requireNonNull;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.Capability;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.RunController;
import hearsay.run.Scene;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page.Task.Question;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.grade.Score;
import hearsay.teach.lesson.play.LessonPlayer;
import hearsay.teach.lesson.play.LessonStage;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.teach.lesson.vote.VoteOptions;
import hearsay.ui.model.lesson.Attempts.Start;
import hearsay.ui.model.lesson.Attempts.Variants;
import hearsay.ui.model.lesson.LessonLoader.Loaded;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Confirmation;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.UserActivity;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.work.SavedAttempt;
import hearsay.ui.model.work.SavedAttempt.Seed;
import hearsay.ui.model.work.StudentWork;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.jspecify.annotations.Nullable;

/// View model of the lesson pane: the list of lessons and the progress of the current one.
/// Application thread only.
public final class Lessons {
  private static final Texts TEXTS = Texts.of(Lessons.class);

  /// The state of the lesson pane.
  public sealed interface View {
    record Closed() implements View {}

    /// The state in which the course panel is shown.
    record Choice() implements View {}

    /// The state in which the lesson's cluster is starting.
    record Starting(Lesson lesson) implements View {}

    record Playing(Lesson lesson, Progress progress) implements View {}
  }

  /// How long [#next] is ignored after a question, a task or an answer appears. The delay prevents
  /// an accidental double press from skipping it.
  public static final long REVEAL_HOLD_NANOS = 1_000_000_000L;

  private final RunController run;
  private final ClusterChoice choice;
  private final LessonComparison comparison;
  private final Captions captions;
  private final StepCaption stepCaption;
  private final Notices notices;
  private final StudentWork work;
  private final LessonLoader loader;
  private final Confirmation confirmation;
  private final HandIn handIn = new HandIn();
  private final LessonStage stage;
  private final ModeSwitch modes;
  private final Practice practice;
  private final CourseContents contents;
  private final LessonBoxes boxes;
  private final Study study;
  private final ReadOnlyObjectWrapper<View> view = new ReadOnlyObjectWrapper<>(new View.Closed());
  private final ReadOnlyStringWrapper missing = new ReadOnlyStringWrapper("");
  private final ReadOnlyStringWrapper mistake = new ReadOnlyStringWrapper("");
  private final ReadOnlyBooleanWrapper offersRound = new ReadOnlyBooleanWrapper();

  private final ClassVotes votes = new ClassVotes();
  private final LessonReloader reloader = new LessonReloader();
  private final LessonAnswer answer = new LessonAnswer(this);
  private @Nullable LessonPlayer player;

  private boolean isListOpen;

  /// The page to which the draft answer belongs; -1 for none.
  private int draftPage = -1;

  private long pulseNanos = System.nanoTime();

  /// The time of the last frame before the current question, task or answer appeared.
  private long unheldNanos;

  /// The lesson that is starting or being played, which is null once it has been left.
  private @Nullable Loaded open;

  /// The value of `--seed`, if it was given.
  private @Nullable Seed assigned;

  /// Stores the attempt of the `player`.
  private @Nullable AttemptKeeper keeper;

  /// The progress of the open lesson when it was last kept.
  private @Nullable Progress kept;

  public Lessons(
      RunController run,
      ModeSwitch modes,
      ClusterChoice choice,
      LessonComparison comparison,
      Captions captions,
      Notices notices,
      UserActivity activity,
      StudentWork work,
      TopicScenes scenes) {
    this.notices = notices;
    this.work = work;
    this.run = run;
    this.modes = modes;
    this.comparison = comparison;
    this.captions = captions;
    stepCaption = new StepCaption(captions);
    loader = new LessonLoader(run, notices::add);
    confirmation = choice.confirmation();
    stage = new LessonStage(run, this::onReset);
    this.choice = choice;

    practice = new Practice(work, modes);
    contents = new CourseContents(activity, work, loader);
    boxes = new LessonBoxes(stage::journal, this::commit);
    study = new Study(this, scenes, work, confirmation);
    modes.modeProperty().subscribe(this::follow);
  }

  /// A lesson ends when the mode no longer includes it, and waits while it is covered.
  private void follow(WindowMode before, WindowMode now) {
    if (now.lesson().isEmpty()) {
      if (open != null) {
        leave();
      }
    } else if (isCovered() && !now.isSolving()) {
      comparison.leave();
      boxes.hide();
    } else if (before instanceof WindowMode.Viewing
        && player != null
        && player.progress().isPast()) {
      comparison.follow(lesson(), player.progress());
    }
    show();
  }

  public ReadOnlyObjectProperty<View> viewProperty() {
    return view.getReadOnlyProperty();
  }

  /// A description of the unmet goal of the current lesson step; empty if there is none.
  public ReadOnlyStringProperty missingProperty() {
    return missing.getReadOnlyProperty();
  }

  /// The feedback on a wrong action in the task on screen; empty if there is none.
  public ReadOnlyStringProperty mistakeProperty() {
    return mistake.getReadOnlyProperty();
  }

  /// Whether [#next] plays a gossip round for the task on screen.
  public ReadOnlyBooleanProperty offersRoundProperty() {
    return offersRound.getReadOnlyProperty();
  }

  /// Returns the language tag for lessons. Lessons use the window's language, so that their
  /// instructions match the button labels. Untranslated lessons fall back to English.
  public static String language() {
    return Language.current().getLanguage();
  }

  /// Returns the score that a view shows: that of this attempt, on the summary page. A class that
  /// has voted gets none, because its votes are nobody's answers.
  public Optional<Score> score(View shown) {
    return shown instanceof View.Playing(var played, var progress)
            && progress.shownPage() == played.pages().size()
            && !votes.isInUse()
        ? Optional.of(Score.of(played, progress))
        : Optional.empty();
  }

  /// Names the open lesson: the ID of a bundled lesson, or the path of a teacher's file.
  public Optional<String> key() {
    return Optional.ofNullable(open).map(Loaded::key);
  }

  /// Opens the lesson with a [#key] where it was left, which may be its summary.
  public void resume(String key) {
    load(key, (attempts, variants) -> attempts.resume(key, System.nanoTime(), variants), () -> {});
  }

  /// Asks the missed pages of the lesson with a [#key] again, in its next variant.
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

  private void load(String key, BiFunction<Attempts, Variants, Start> choice, Runnable otherwise) {
    run.submit(() -> {
      var attempts = attempts();
      loader.load(
          key,
          variants -> choice.apply(attempts, variants),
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

  /// Ends any lesson without keeping it, and forgets the student's name.
  void forget() {
    keeper = null;
    if (assigned != null && !assigned.typed().isEmpty()) {
      assigned = null; // it names the student
    }
    handIn.forget();
    answer.clear();
    close();
  }

  /// Opens a lesson of the [Course] where it was left.
  public void startBuiltIn(String id) {
    resume(id);
  }

  /// Whether the engine supports lessons. Lessons require an adjustable message delay.
  public boolean areOffered() {
    return run.abilities().supported().contains(Capability.TIME);
  }

  public StepCaption stepCaption() {
    return stepCaption;
  }

  public ClassVotes votes() {
    return votes;
  }

  public LessonReloader reloader() {
    return reloader;
  }

  public LessonComparison comparison() {
    return comparison;
  }

  public CourseContents contents() {
    return contents;
  }

  public Study study() {
    return study;
  }

  public Practice practice() {
    return practice;
  }

  public LessonBoxes boxes() {
    return boxes;
  }

  public Attempts attempts() {
    return new Attempts(work.get(), assigned);
  }

  public HandIn handIn() {
    return handIn;
  }

  public LessonAnswer answer() {
    return answer;
  }

  /// Whether a lesson is visible and running. If so, a presentation remote controls the lesson.
  public boolean isPlaying() {
    return player != null && modes.get().showsLesson();
  }

  /// Whether a lesson owns the cluster, even if its pane is not shown.
  public boolean isOpen() {
    return modes.get().lesson().isPresent();
  }

  /// Whether a lesson waits behind Practice or a recording.
  private boolean isCovered() {
    return isOpen() && !(modes.get() instanceof WindowMode.InLesson);
  }

  /// Returns the page of the open lesson, even if its pane is not shown.
  public View openView() {
    if (open == null) {
      return new View.Closed();
    }
    return player == null
        ? new View.Starting(lesson())
        : new View.Playing(lesson(), player.progress());
  }

  private Lesson lesson() {
    return requireNonNull(open).lesson();
  }

  /// Starts a new attempt at the open lesson. It has the next variant, unless that was assigned.
  public void restart() {
    var current = open;
    if (current == null) {
      return;
    }
    Runnable same = () -> request(current.from(Start.fresh(current.seed())));
    if (current.text().isEmpty()) {
      same.run();
    } else {
      var attempts = attempts();
      loader.load(current.key(), it -> attempts.after(current.seed(), it), this::request, same);
    }
  }

  /// Like [#restart], but asks first.
  public void askToRestart() {
    confirmation.ask(TEXTS.phrase("lesson.again"), TEXTS.phrase("lesson.again.yes"), this::restart);
  }

  /// A lesson ends the runner of a custom rule, and only the user may start one. So a built-in rule
  /// takes its place in the setup to return to.
  private void request(Loaded wanted) {
    modes.startLesson(() -> choice.builtIn().withManual(false), () -> begin(wanted));
  }

  /// Shows or hides the lesson pane. Hiding the pane ends a lesson only if no tasks remain.
  public void toggle() {
    run.submitStep(() -> {
      switch (modes.get()) {
        case WindowMode.Practising _ -> uncover(modes::leavePractice);
        case WindowMode.Viewing(var behind) when behind != null -> uncover(modes::closeRecording);
        case WindowMode.InLesson it -> toggleLesson(it.isHidden());
        case WindowMode.Lab _, WindowMode.Presenting _, WindowMode.Viewing _ -> {
          if (isListOpen) {
            closeList();
          } else {
            showCourse();
          }
        }
      }
    });
  }

  /// Leaves what covers the pane, and shows the pane unless something else still covers it.
  private void uncover(Runnable leave) {
    leave.run();
    run.submitStep(() -> {
      if (!isCovered() && view.get() instanceof View.Closed) {
        toggle();
      }
    });
  }

  private void toggleLesson(boolean isHidden) {
    if (!(openView() instanceof View.Playing(var lesson, var progress))) {
      close();
    } else if (isHidden && stage.isInvalidatedFor(lesson, progress)) {
      var same = requireNonNull(open);
      var checkpoint = requireNonNull(player).checkpoint();
      request(same.from(new Start(same.seed(), checkpoint, keeper == null ? null : keeper.kept())));
      run.submit(() -> captions.showText(TEXTS.phrase("lesson.meddled")));
    } else if (isHidden) {
      modes.setLessonHidden(false);
    } else if (progress.hasTaskLeft(lesson)) {
      stage.markUnwatched();
      modes.setLessonHidden(true);
      captions.showText(TEXTS.phrase("lesson.hidden"));
    } else {
      close();
    }
  }

  /// Ends the current lesson and shows the list of lessons.
  public void choose() {
    contents.tabProperty().set(CourseContents.STUDY_TAB);
    showCourse();
  }

  private void showCourse() {
    if (!areOffered()) {
      captions.showText(TEXTS.phrase("lessons.elsewhere", run.abilities().name()));
      return;
    }
    close(() -> showList(true));
    contents.load();
  }

  private void showList(boolean isOpen) {
    isListOpen = isOpen;
    show();
  }

  public void closeList() {
    showList(false);
  }

  /// Closes the lesson pane, ends the lesson and restores the earlier cluster settings.
  public void close() {
    close(this::closeList);
  }

  private void close(Runnable showPane) {
    run.submitStep(() -> {
      modes.leaveLesson();
      showPane.run();
    });
  }

  /// Returns the journal position from which the student's moves on the open task can be taken
  /// back; empty if no task is waiting for them.
  public OptionalLong takeBackFrom() {
    return player == null ? OptionalLong.empty() : player.takeBackFrom();
  }

  /// Every way out of a lesson ends here.
  private void leave() {
    keep();
    kept = null;
    keeper = null;
    stage.releaseTime();
    stepCaption.show(Optional.empty());
    draftPage = -1;
    player = null;
    open = null;
    comparison.reset(0);
    missing.set("");
    votes.reset();
    boxes.reset();
  }

  /// Gives every lesson that is opened from now on the variant of this seed.
  public void useSeed(long seed) {
    assign(seed, "");
  }

  /// Like [#useSeed], for a seed that was derived from `typed`, such as a student's name.
  public void assign(long seed, String typed) {
    assigned = new Seed(seed, true, typed);
  }

  /// Opens the lesson in a file where it was left, or reports its errors.
  public void open(Path path) {
    resume(Attempts.key(path));
  }

  /// Starts the cluster that a lesson needs, and then starts that lesson on its first page.
  public void start(Lesson wanted) {
    var start = Start.fresh(attempts().seed(System.nanoTime()));
    request(new Loaded(wanted.id(), start, wanted, "", null));
  }

  /// Starts a lesson's cluster.
  private void begin(Loaded wanted) {
    enter(wanted);
    var lesson = wanted.lesson();
    long seed = modes.get().lesson().orElseThrow().previous().seed();
    choice.start(
        Scene.Kind.LESSON,
        lesson.setup().withSeed(lesson.clusterSeed(seed)).withManual(lesson.startsManual()),
        () -> playNow(wanted));
  }

  private void enter(Loaded wanted) {
    leave();
    open = wanted;
    handIn.setSeed(wanted.seed());
    show();
    if (wanted.watch() != null) {
      reloader.follow(wanted.watch().reopened(), wanted.lesson());
    }
  }

  private void onReset() {
    stage.forgetFailure();
    captions.showText(TEXTS.phrase("lesson.replaying"));
  }

  /// Opens the variant of a lesson that `seed` selected, on the running cluster, which must already
  /// have its setup. If a kept attempt has another variant, that is opened instead. It reads the
  /// lesson again, so it is for use before the window opens.
  ///
  /// @param file null for a bundled lesson
  public void play(Lesson wanted, @Nullable Path file, long seed) {
    var key = file == null ? wanted.id() : Attempts.key(file);
    var variants = LessonLoader.variants(key);
    var start = attempts().resume(key, seed, variants);
    boolean isSameVariant = start.seed().value() == seed;
    var first =
        new Loaded(
            key, start, wanted, variants.apply(seed).text(), LessonLoader.watch(key, start.seed()));
    modes.startLesson(
        () -> LabSettings.DEFAULT.start().cluster().withSeed(run.settings().seed()),
        () -> {
          enter(first);
          if (isSameVariant) {
            playNow(first);
          } else {
            load(key, (_, _) -> start, this::close);
          }
        });
  }

  private void playNow(Loaded wanted) {
    var checkpoint = wanted.start().checkpoint();
    var continued = wanted.start().continued();
    var answered = attempts().answered(wanted.key()).findFirst();
    open = wanted;
    keeper = new AttemptKeeper(work, wanted, continued);
    if (continued != null && continued.hasWork()) {
      captions.showText(TEXTS.phrase("lesson.continued"));
    } else if (answered.isPresent() && wanted.start().hidesAnswers()) {
      offerEarlier("lesson.changed", answered.get());
    } else if (answered.isPresent() && (checkpoint == null || checkpoint.review().isEmpty())) {
      captions.showText(TEXTS.phrase("lesson.earlier"));
    }
    stage.markUnwatched();
    comparison.reset(checkpoint == null ? 0 : checkpoint.pagesCompleted());
    player = new LessonPlayer(wanted.lesson(), stage, pulseNanos, checkpoint);
    show();
  }

  public void onFrame(long realNanos) {
    work.onFrame(System.nanoTime());
    loader.onFrame();
    comparison.onFrame();
    votes.onFrame();
    practice.onFrame();
    study.onFrame();
    pulseNanos = realNanos;
    if (isCovered()) {
      return;
    }
    var present = player;
    // The old cluster still has the move that is being taken back, which must not reach the goal.
    if (present != null && !run.isStarting()) {
      var pagesLeft = present.progress().pagesCompleted();
      if (!isHeld(present.progress())) {
        unheldNanos = realNanos;
      }
      present.pulse(realNanos);
      if (present.progress().pagesCompleted() != pagesLeft) {
        captions.withdraw(TEXTS.get("lesson.skipping"));
        comparison.follow(lesson(), present.progress());
      }
      show();
    }
    // The pane may still show the version before, while that is being saved.
    var shown = view.get() instanceof View.Playing ? openView() : view.get();
    reloader.onFrame(realNanos, shown).ifPresent(this::revise);
  }

  /// Switches to a reloaded version of the lesson and continues from the displayed page.
  private void revise(LessonFile.Result read) {
    var next = read.lesson().orElseThrow();
    var before = requireNonNull(open);
    open = new Loaded(before.key(), before.start(), next, read.text(), before.watch());
    keeper = new AttemptKeeper(work, open, keeper == null ? null : keeper.kept());
    kept = null;
    answer.clear();
    votes.reset();
    boxes.reset();
    withPlayer(present -> present.revise(next));
  }

  /// Keeps the attempt. The votes of a class are nobody's answers.
  private void keep() {
    if (keeper == null || player == null) {
      return;
    }
    if (votes.isInUse()) {
      kept = null;
      keeper.withdraw();
    } else if (!player.progress().equals(kept)) {
      kept = player.progress();
      keeper.keep(player.checkpoint());
    }
  }

  /// Keeps the attempt, and updates the pane. A page waits until its answers have been saved.
  private void show() {
    keep();
    var mode = modes.get();
    if (player != null && mode.showsLesson()) {
      if (!work.isSaving() || !(view.get() instanceof View.Playing)) {
        showPage(player);
      }
      return;
    }
    var next =
        mode.showsLesson()
            ? openView()
            : !isListOpen || mode instanceof WindowMode.Practising
                ? new View.Closed()
                : new View.Choice();
    if (!next.equals(view.get())) {
      view.set(next);
    }
  }

  private void showPage(LessonPlayer present) {
    stepCaption.show(present.playedStep());
    missing.set(present.explainUnmet(language()));
    offersRound.set(present.offersRound());
    mistake.set(present.mistake().map(this::text).orElse(""));
    var next = new View.Playing(lesson(), present.progress());
    if (!next.equals(view.get())) {
      if (draftPage != next.progress().shownPage()) {
        draftPage = next.progress().shownPage();
        stage.forgetFailure();
        answer.clear();
      }
      boxes.follow(next);
      view.set(next);
    }
  }

  /// Takes the next step, as the forward key of a presentation remote does. It turns the page,
  /// submits the draft answer, advances the class vote, or else passes the open question or task.
  public void next() {
    var question = openQuestion();
    if (question.isEmpty()) {
      withPlayer(this::advance);
    } else if (votes.vote(shown()).hasStarted()) {
      advanceVote();
    } else if (answer.draftProperty().get() != null) {
      commit();
    } else if (votes.isInUse() && VoteOptions.isVotable(question.get())) {
      askClass();
    } else {
      withPlayer(this::advance);
    }
  }

  private void advance(LessonPlayer present) {
    var progress = present.progress();
    if (!progress.isPast() && pulseNanos - unheldNanos < REVEAL_HOLD_NANOS && isHeld(progress)) {
      return;
    }
    if (progress.hasNext() || progress.phase() == Phase.FINISHED) {
      present.next();
    } else {
      present.pass();
    }
  }

  /// Whether the furthest page shows something that a double press must not take away.
  private static boolean isHeld(Progress progress) {
    return switch (progress.phase()) {
      case ASKING, REVEALED -> true;
      case TURN -> !progress.visits().getLast().isSolutionShown();
      case ENTERING, READY, REVEALING, FINISHED -> false;
    };
  }

  private void advanceVote() {
    switch (votes.advance()) {
      case OPEN -> askClass();
      case ANSWER -> reveal();
      case CLOSE, SHOW -> captions.showText(votes.blockedReason());
    }
  }

  public void askClass() {
    if (openQuestion().isPresent() && view.get() instanceof View.Playing playing) {
      votes.ask(playing, cluster(), language());
    }
  }

  /// Ends the vote and reveals the correct answer.
  public void reveal() {
    if (openQuestion().isPresent()) {
      votes.end();
      withPlayer(LessonPlayer::skip);
    }
  }

  int shown() {
    return view.get() instanceof View.Playing(_, var progress) ? progress.shownPage() : 0;
  }

  Optional<Question> openQuestion() {
    return new ShownPage(view.get()).question();
  }

  /// Submits the draft answer and reveals the correct one.
  public void commit() {
    var considered = answer.draftProperty().get();
    if (considered != null) {
      withPlayer(present -> present.answer(considered, answer.reasonProperty().get()));
    } else if (openQuestion().isPresent()) {
      captions.showText(TEXTS.phrase("lesson.answer.first"));
    }
  }

  public void back() {
    withPlayer(LessonPlayer::back);
  }

  /// Goes back to an earlier page, counted from 1.
  public void backTo(int page) {
    withPlayer(present -> {
      for (int shown = present.progress().shownPage(); shown >= page; shown--) {
        present.back();
      }
    });
  }

  public void hint() {
    withPlayer(LessonPlayer::hint);
  }

  /// Solves the current task on the user's behalf.
  public void solve() {
    withPlayer(LessonPlayer::showSolution);
  }

  /// Completes the current step for the user. A second call skips the wait for the step to finish.
  public void skip() {
    var page = shown();
    if (openQuestion().isPresent() && votes.vote(page).hasStarted()) {
      votes.end();
    }
    withPlayer(LessonPlayer::skipStep);
    if (isPlaying() && shown() == page) {
      captions.showText(TEXTS.phrase("lesson.skipping"));
    } else {
      captions.withdraw(TEXTS.get("lesson.skipping"));
    }
  }

  private void withPlayer(Consumer<LessonPlayer> action) {
    var present = player;
    if (present == null || isCovered()) {
      return;
    }
    action.accept(present);
    comparison.follow(lesson(), present.progress());
    show();
  }

  public String text(LocalizedText text) {
    return text.in(language());
  }

  public ClusterSnapshot cluster() {
    return stage.snapshot();
  }
}
