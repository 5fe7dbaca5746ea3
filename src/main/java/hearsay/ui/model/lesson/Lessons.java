package hearsay.ui.model.lesson;

import static java.util.Objects.requireNonNull;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.cluster.settings.Capability;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.RunController;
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
import hearsay.ui.model.lesson.LessonLoader.Loaded;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.WindowMode;
import hearsay.ui.model.setup.ClusterChoice;
import hearsay.ui.model.work.StudentWork;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.jspecify.annotations.Nullable;

/// View model of the lesson pane. It plays the lesson that its [LessonOpener] has opened, and
/// otherwise says whether the course panel is shown. Application thread only.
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
  private final LessonComparison comparison;
  private final Captions captions;
  private final StepCaption stepCaption;
  private final StudentWork work;
  private final LessonOpener opener;
  private final HandIn handIn;
  private final LessonStage stage;
  private final ModeSwitch modes;
  private final CourseContents contents;
  private final LessonBoxes boxes;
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
      CourseContents contents,
      StudentWork work) {
    this.contents = contents;
    this.work = work;
    this.run = run;
    this.modes = modes;
    this.comparison = comparison;
    this.captions = captions;
    stepCaption = new StepCaption(captions);
    handIn = new HandIn(captions);
    opener = new LessonOpener(this, run, modes, choice, captions, notices, work);
    stage = new LessonStage(run, this::onReset);
    boxes = new LessonBoxes(stage::journal, this::commit);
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

  /// Names the open lesson: the ID of a bundled lesson, or the key of a teacher's file.
  public Optional<String> key() {
    return Optional.ofNullable(open).map(Loaded::key);
  }

  /// Ends any lesson without keeping it, and forgets the student's name.
  void forget() {
    keeper = null;
    opener.forgetStudent();
    handIn.forget();
    answer.clear();
    close();
  }

  /// Whether the engine supports lessons. Lessons require an adjustable message delay.
  public boolean areOffered() {
    return run.abilities().supported().contains(Capability.TIME);
  }

  public LessonOpener opener() {
    return opener;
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

  public LessonBoxes boxes() {
    return boxes;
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

  @Nullable Loaded loaded() {
    return open;
  }

  private Lesson lesson() {
    return requireNonNull(open).lesson();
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
      opener.request(
          same.from(new Start(same.seed(), checkpoint, keeper == null ? null : keeper.kept())));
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

  /// Leaves any other lesson, and shows that this one is starting.
  void enter(Loaded wanted) {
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

  /// Begins to play a lesson whose cluster has started.
  void play(Loaded wanted) {
    var checkpoint = wanted.start().checkpoint();
    open = wanted;
    keeper = new AttemptKeeper(work, wanted, wanted.start().continued());
    stage.markUnwatched();
    comparison.reset(checkpoint == null ? 0 : checkpoint.pagesCompleted());
    player = new LessonPlayer(wanted.lesson(), stage, pulseNanos, checkpoint);
    show();
  }

  public void onFrame(long realNanos) {
    work.onFrame(System.nanoTime());
    opener.onFrame();
    contents.onFrame();
    comparison.onFrame();
    votes.onFrame();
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
      present.pulse(realNanos, isPlaying());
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
