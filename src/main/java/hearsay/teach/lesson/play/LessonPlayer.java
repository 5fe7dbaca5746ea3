package hearsay.teach.lesson.play;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Texts;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Settling;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.Remark;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import hearsay.teach.lesson.expression.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// The state machine that steps through a lesson, running each page once. In a review
/// ([Progress#review]), it stops only at the asked pages, and catches up over the others.
///
/// The player is driven by [#pulse] and user input, never blocks, and uses no threads, clocks or
/// files. User input can arrive late, so input that does not apply to the current phase is ignored.
/// The player is not thread-safe.
public final class LessonPlayer {
  /// The name of the snapshot taken when the lesson starts or starts over.
  public static final String START = "start";

  /// How long to wait for a condition once all commands have finished and no update can spread.
  /// Little can change by then, so a repair gives way to a replay, and a replay goes on.
  private static final long SETTLED_TIMEOUT_NANOS = 1_000_000_000L;

  /// How long a replayed solution gets on such a cluster before it is reported to have failed.
  private static final long SOLUTION_TIMEOUT_NANOS = 5_000_000_000L;

  /// The most that one pulse counts towards these limits. The process may have stood still during a
  /// longer gap, and the nodes with it.
  private static final long MAX_PULSE_NANOS = 250_000_000L;

  /// How long to wait for a task's goal in a lesson with external nodes. Such nodes need several
  /// heartbeats to join the cluster.
  private static final long EXTERNAL_NODE_TIMEOUT_NANOS = 15_000_000_000L;

  private enum Attempt {
    NONE,
    REPAIR,
    REPLAY
  }

  private Lesson lesson;
  private final LessonCluster cluster;

  private final Queue<Instruction> script = new ArrayDeque<>();

  private final List<PageVisit> visits = new ArrayList<>();
  private List<Integer> review = List.of();
  private Snapshots snapshots;
  private Phase phase = Phase.ENTERING;
  private int shownPage;
  private long pulseNanos;
  private long waitedNanos;
  private ClusterSnapshot turnBegin = ClusterSnapshot.EMPTY;
  private Attempt attempt = Attempt.NONE;
  private long settledNanos;
  private boolean hasSolutionFailed;
  private boolean isSkipping;
  private final OwnMoves moves = new OwnMoves();

  /// The task's mistakes that held before the student's first move, and so are not theirs.
  private List<Remark> guidance = List.of();

  /// The position at which the task was last seen open. Later moves do not count.
  private long turnEnd;

  /// Whether the lesson has turned manual delivery on.
  private boolean isManual;

  /// The latest step of the current list of commands; null if none has been shown.
  private @Nullable PlayedStep played;

  /// How long the script waits before its next command, so that an audience sees the latest step.
  private long stepPauseNanos;

  private boolean isModelAnswerShown;

  /// Creates a player and enters the first page. `nanos` must come from the same clock as the
  /// timestamps passed to [#pulse].
  public LessonPlayer(Lesson lesson, LessonCluster cluster, long nanos) {
    this(lesson, cluster, nanos, null);
  }

  /// Creates a player that continues from a [#checkpoint], if there is one. The fresh cluster
  /// catches up by replaying the earlier pages with their model solutions.
  public LessonPlayer(
      Lesson lesson, LessonCluster cluster, long nanos, @Nullable Progress checkpoint) {
    this.lesson = lesson;
    this.cluster = cluster;
    this.pulseNanos = nanos;
    this.snapshots = new Snapshots(cluster.snapshot(), Map.of()).remembering(START);
    this.isManual = lesson.startsManual();
    restoreDelivery();
    if (checkpoint == null) {
      enter(0);
      return;
    }
    review = checkpoint.review();
    require(
        review.stream().allMatch(page -> page <= lesson.pages().size()),
        "a review's pages must exist");
    visits.addAll(checkpoint.visits());
    shownPage = checkpoint.shownPage();
    phase = checkpoint.phase();
    if (phase != Phase.FINISHED) {
      catchUp(0);
    }
  }

  /// Plays from the start of a page to the furthest page's task, without pauses for an audience.
  private void catchUp(int from) {
    script.addAll(recovery().catchUp(from));
    script.add(new Instruction.Recovered());
  }

  /// Returns the student's work so far, at the start of the first page that is not complete. A page
  /// without a task is complete only once it has been left, because it may not have been read.
  public Progress checkpoint() {
    var kept = new ArrayList<>(visits);
    if (phase.isDone()) {
      kept.add(kept.removeLast().left(snapshots.now().position()));
    }
    if (progress().isComplete(lesson)) {
      beginUpTo(lesson.pages().size() - 1, kept);
      return new Progress(kept.size(), Phase.FINISHED, kept, false, false, review);
    }
    if (phase.isDone() && !(page().task() instanceof Task.Read)) {
      beginUpTo(progress().askedAfter(kept.size() - 1, lesson), kept);
    }
    return new Progress(kept.size() - 1, Phase.ENTERING, kept, false, false, review);
  }

  private static void beginUpTo(int page, List<PageVisit> visits) {
    visits.addAll(Collections.nCopies(page + 1 - visits.size(), PageVisit.BEGUN));
  }

  /// Advances the lesson as far as possible without user input. `nanos` is monotonic real time.
  public void pulse(long nanos) {
    pulse(nanos, /* isShown= */ true);
  }

  /// Like [#pulse(long)]. While the lesson is not shown, a task flags no mistake.
  public void pulse(long nanos, boolean isShown) {
    var now = cluster.snapshot();
    var elapsedNanos = nanos - pulseNanos;
    if ((phase.isWaiting() || attempt != Attempt.NONE) && !now.isPaused()) {
      waitedNanos += elapsedNanos;
    }
    if (now.rounds().round() != snapshots.now().rounds().round()) {
      waitedNanos = 0; // rounds are bounded by their number, not by time
    }
    pulseNanos = nanos;
    if (cluster.isIdle() && !isInManualRound(now)) {
      stepPauseNanos = Math.max(0, stepPauseNanos - elapsedNanos);
    }
    snapshots = snapshots.at(now, cluster.journal());
    runScript();
    if (phase == Phase.ENTERING && isReady(page().ready())) {
      startTask();
    }
    turnEnd = phase == Phase.TURN ? snapshots.now().position() : turnEnd;
    // The move that reaches the goal is journalled after its effects.
    if ((phase == Phase.TURN || phase == Phase.READY)
        && page().task() instanceof Task.Turn
        && !visits.getLast().isSolutionShown()) {
      updateVisit(visit -> visit.withMoves(moves.count(snapshots, turnEnd)));
    }
    if (isShown
        && phase == Phase.TURN
        && flagged().filter(it -> !guidance.contains(it)).isPresent()) {
      updateVisit(PageVisit::withMistake);
    }
    if (phase == Phase.TURN
        && page().task() instanceof Task.Turn turn
        && !script.contains(new Instruction.Recovered())
        && !isBetweenSteps()
        && turn.goal().holds(snapshots)) {
      setPhase(Phase.READY);
    }
    if (phase == Phase.REVEALING
        && page().task() instanceof Task.Question question
        && isReady(question.reveal().ready())) {
      conclude(question);
    }
    if (attempt != Attempt.NONE && page().task() instanceof Task.Turn turn) {
      watchAttempt(turn, elapsedNanos);
    } else if (script.contains(new Instruction.Recovered())) {
      countStillTime(elapsedNanos);
      // A request that waits for its timeout changes nothing until then.
      if (settledNanos > settledTimeoutNanos() && now.requests().waiting().isEmpty()) {
        dropAwait();
      }
    }
    if (isSkipping) {
      continueSkipping();
    }
  }

  private void startTask() {
    turnBegin = snapshots.now();
    guidance =
        page().task() instanceof Task.Turn turn
            ? turn.mistakes().stream().filter(it -> it.condition().holds(snapshots)).toList()
            : List.of();
    moves.restart(snapshots);
    turnEnd = turnBegin.position();
    setPhase(
        switch (page().task()) {
          case Task.Read _ -> Phase.READY;
          case Task.Turn _ -> Phase.TURN;
          case Task.Question _ -> Phase.ASKING;
        });
    // The lesson was left between an answer, or a skip, and its outcome.
    var visit = visits.getLast();
    if ((visit.answer() != null || visit.isSkipped())
        && page().task() instanceof Task.Question question) {
      reveal(question);
    }
  }

  private void conclude(Task.Question question) {
    updateVisit(visit -> visit.revealed(outcome(question, visit)));
    setPhase(Phase.REVEALED);
  }

  private void runScript() {
    while (!script.isEmpty() && tryRun(script.element())) {
      script.remove();
    }
    if (cluster.isIdle() && (!isBetweenSteps() || cluster.snapshot().waitsForUser())) {
      cluster.releaseTime();
    }
  }

  private boolean isBetweenSteps() {
    return script.peek() instanceof Instruction.Perform;
  }

  /// Tries to run an instruction. Returns false if the instruction cannot complete yet.
  private boolean tryRun(Instruction instruction) {
    if (!(instruction instanceof Instruction.Perform)) {
      if (!cluster.isIdle()) {
        return false;
      }
      snapshots = snapshots.at(cluster.snapshot(), cluster.journal());
    }
    switch (instruction) {
      case Instruction.Perform(var command) -> {
        return tryPerform(command);
      }
      case Instruction.Await(var condition) -> {
        return tryAwait(condition);
      }
      case Instruction.AwaitRound _ -> {
        return tryEndRound();
      }
      case Instruction.Remember(var name) -> snapshots = snapshots.remembering(name);
      case Instruction.Reset _ -> {
        isManual = lesson.startsManual();
        cluster.reset(lesson);
      }
      case Instruction.RestoreDelivery _ -> restoreDelivery();
      case Instruction.Recovered _ -> {}
    }
    return true;
  }

  /// A recovery does not watch gossip spread. It hurries only where the lesson waits for the end of
  /// that gossip, because any other condition might be overshot.
  private boolean tryAwait(Expression condition) {
    if (script.contains(new Instruction.Recovered())
        && condition.requiresSettled()
        && !Expression.SETTLED.holds(snapshots)) {
      cluster.finishGossip();
      return false;
    }
    return condition.holds(snapshots);
  }

  /// Commands in a row take effect before any message arrives. So the cluster's time stands still
  /// while an audience sees them one by one, unless the messages wait anyway.
  private boolean tryPerform(Command command) {
    if (isPaced()) {
      if (!isManual) {
        cluster.holdTime();
      }
      if (stepPauseNanos > 0) {
        return false;
      }
      if (PlayedStep.isStep(command)) {
        int before = played == null ? 0 : played.number();
        played = new PlayedStep(command, before + 1, before + stepsLeft());
        stepPauseNanos = played.nanos(cluster.snapshot());
        waitedNanos = 0;
      }
    }
    if (command instanceof Step.SetManual(boolean isOn)) {
      isManual = isOn;
    }
    cluster.perform(command);
    return true;
  }

  private int stepsLeft() {
    return (int)
        script.stream()
            .filter(it -> it instanceof Instruction.Perform(var step) && PlayedStep.isStep(step))
            .count();
  }

  /// The commands that set up a hunt are its secret.
  private boolean isPaced() {
    return cluster.hasAudience()
        && !isHurried()
        && (lesson.kind() != Lesson.Kind.HUNT || phase == Phase.REVEALING);
  }

  private boolean isHurried() {
    return isSkipping || script.contains(new Instruction.Recovered());
  }

  private boolean tryEndRound() {
    var now = snapshots.now();
    if (!isInManualRound(now)) {
      return true;
    }
    if (isHurried() || (now.isPaused() && !recovery().isPausedByUser(now))) {
      cluster.finishRound();
    }
    return false;
  }

  private static boolean isInManualRound(ClusterSnapshot now) {
    return now.rounds().isManual() && now.rounds().isOpen();
  }

  private void restoreDelivery() {
    if (snapshots.now().waitsForUser() != isManual) {
      cluster.perform(new Step.SetManual(isManual));
    }
  }

  private boolean isReady(Expression ready) {
    if (!script.isEmpty() || !cluster.isIdle()) {
      return false;
    }
    snapshots = snapshots.at(cluster.snapshot(), cluster.journal());
    return ready.holds(snapshots);
  }

  private void setPhase(Phase next) {
    phase = next;
    attempt = Attempt.NONE;
    hasSolutionFailed = false;
    waitedNanos = 0;
  }

  private PageVisit.Outcome outcome(Task.Question question, PageVisit visit) {
    return PageVisit.Outcome.of(question, AnswerKey.of(question, snapshots), visit.answer());
  }

  /// Moves to the next asked page. A new page is entered only if the current one is complete.
  public void next() {
    int next = progress().askedAfter(shownPage, lesson);
    if (progress().isPast()) {
      shownPage = next;
    } else if (phase.isDone()) {
      isSkipping = false;
      updateVisit(visit -> visit.left(snapshots.now().position()));
      if (next < lesson.pages().size()) {
        enter(next);
      } else {
        beginUpTo(next - 1, visits);
        shownPage = next;
        setPhase(Phase.FINISHED);
      }
    }
  }

  private void enter(int page) {
    int from = visits.size();
    shownPage = page;
    beginUpTo(page, visits);
    setPhase(Phase.ENTERING);
    if (from < page) {
      catchUp(from);
    } else {
      enqueue(page().entryCommands());
    }
  }

  private void enqueue(Collection<Command> commands) {
    script.addAll(Instruction.of(commands));
    played = null;
    stepPauseNanos = 0;
    runScript();
  }

  /// Switches to an edited version of the lesson without rerunning any command. The player stays on
  /// the current page, or moves to the last page if the current page no longer exists. A student's
  /// answer is discarded if the question's type or number of options has changed. A review becomes
  /// the whole lesson, because its page numbers may now mean other pages.
  public void revise(Lesson next) {
    review = List.of();
    var before = lesson.pages();
    var pages = next.pages();
    lesson = next;
    var isOver = phase == Phase.FINISHED && visits.size() == pages.size();
    var isElsewhere = visits.size() > pages.size() || phase == Phase.FINISHED;
    if (visits.size() > pages.size()) {
      visits.subList(pages.size(), visits.size()).clear();
      script.clear();
    }
    for (int page = 0; page < visits.size(); page++) {
      if (!hasSameForm(before.get(page).task(), pages.get(page).task())) {
        visits.set(page, PageVisit.BEGUN.left(visits.get(page).leftAt()));
        isElsewhere |= page == visits.size() - 1 && phase != Phase.ENTERING;
      }
    }
    if (!isOver) {
      shownPage = Math.min(shownPage, visits.size() - 1);
      if (visits.getLast().outcome() != null) {
        setPhase(Phase.REVEALED);
      } else if (isElsewhere || !phase.isWaiting()) {
        startTask();
      }
    }
  }

  private static boolean hasSameForm(Task one, Task other) {
    return (one instanceof Task.Question before && other instanceof Task.Question after)
        ? before.form() == after.form() && before.options().size() == after.options().size()
        : one.getClass() == other.getClass();
  }

  /// Shows the previous asked page without undoing any command.
  public void back() {
    isSkipping = false;
    int before = progress().askedBefore(shownPage);
    shownPage = before < 0 ? shownPage : before;
  }

  /// Returns the journal position at which the student's own moves began, while their task is open,
  /// shown and waiting for them. The run may be continued from there or from any later position.
  public OptionalLong takeBackFrom() {
    return phase == Phase.TURN
            && !progress().isPast()
            && !isSkipping
            && !visits.getLast().isSolutionShown()
        ? OptionalLong.of(moves.begin(cluster.journal()))
        : OptionalLong.empty();
  }

  /// Submits the student's prediction and starts to demonstrate the answer. Options are numbered
  /// from 1, and `reason` may be empty.
  public void answer(Value prediction, String reason) {
    if (phase == Phase.ASKING && page().task() instanceof Task.Question question) {
      require(
          question.form() != Page.Form.CHOICE
              || (prediction instanceof Value.Count(var number)
                  && AnswerKey.isOption(number, question.options().size())),
          "the chosen option must exist");
      updateVisit(visit -> visit.answered(new PageVisit.Answer(prediction, reason)));
      reveal(question);
    }
  }

  private void reveal(Task.Question question) {
    setPhase(Phase.REVEALING);
    updateVisit(visit -> visit.revealing(cluster.snapshot().position()));
    var commands = new ArrayList<>(question.reveal().commands());
    // The reveal needs a running cluster, and the student may have paused to think.
    if (snapshots.now().isPaused()) {
      long beforeWait =
          commands.stream().takeWhile(each -> !(each instanceof Command.Wait)).count();
      commands.add((int) beforeWait, new Step.Play());
    }
    enqueue(commands);
  }

  /// Shows the next hint for the current task. On the summary page, shows the model answer instead.
  public void hint() {
    if (shownPage == lesson.pages().size()) {
      isModelAnswerShown = true;
    } else if (phase == Phase.TURN
        && page().task() instanceof Task.Turn turn
        && visits.getLast().hints() < turn.hints().size()) {
      updateVisit(PageVisit::hinted);
    }
  }

  /// Runs the current task's solution once, exactly as written, so that the lesson can be tested.
  public void solve() {
    if (phase == Phase.TURN
        && page().task() instanceof Task.Turn turn
        && !visits.getLast().isSolutionShown()) {
      updateVisit(PageVisit::withSolutionShown);
      enqueue(turn.solution());
    }
  }

  /// Undoes the student's cuts, heals and crashes, and then runs the current task's solution. If
  /// the goal is still unmet, the lesson is replayed up to this page on a fresh cluster.
  public void showSolution() {
    if (phase != Phase.TURN
        || !(page().task() instanceof Task.Turn turn)
        || turn.solution().isEmpty()) {
      return;
    }
    if (attempt != Attempt.NONE) {
      resume();
    } else {
      // The solution names its messages, and the student's moves have used up those names.
      boolean needsReplay =
          visits.getLast().moves() > 0 || recovery().needsReplay(turnBegin, cluster.snapshot());
      begin(needsReplay ? Attempt.REPLAY : Attempt.REPAIR, turn);
    }
  }

  private void begin(Attempt next, Task.Turn turn) {
    updateVisit(PageVisit::withSolutionShown);
    attempt = next;
    hasSolutionFailed = false;
    waitedNanos = 0;
    settledNanos = 0;
    if (next == Attempt.REPLAY) {
      script.clear();
    }
    script.addAll(
        next == Attempt.REPAIR
            ? recovery().repair(turnBegin, cluster.snapshot())
            : recovery().replay());
    script.add(new Instruction.Recovered());
    enqueue(turn.solution());
  }

  private void countStillTime(long elapsedNanos) {
    var now = snapshots.now();
    var isStill =
        cluster.isIdle()
            && !isBetweenSteps()
            && (now.isPaused()
                ? !recovery().isPausedByUser(now)
                : Expression.SETTLED.holds(snapshots));
    settledNanos = isStill ? settledNanos + Math.min(elapsedNanos, MAX_PULSE_NANOS) : 0;
  }

  /// Goes on with a replay, in which a condition may have held too briefly to be seen.
  private void dropAwait() {
    if (script.element() instanceof Instruction.Await) {
      script.remove();
    }
    settledNanos = 0;
    waitedNanos = 0;
  }

  private void watchAttempt(Task.Turn turn, long elapsedNanos) {
    countStillTime(elapsedNanos);
    boolean isLastChance = attempt == Attempt.REPLAY && script.isEmpty();
    long limitNanos = Math.max(settledTimeoutNanos(), isLastChance ? SOLUTION_TIMEOUT_NANOS : 0);
    if (settledNanos > limitNanos || progress().isOverdue()) {
      if (attempt == Attempt.REPAIR) {
        begin(Attempt.REPLAY, turn);
      } else if (!script.isEmpty()) {
        dropAwait();
      } else {
        setPhase(isSkipping ? Phase.READY : Phase.TURN);
        hasSolutionFailed = true;
      }
    }
  }

  /// Returns how long to keep waiting for a condition after updates have stopped spreading.
  long settledTimeoutNanos() {
    return lesson.hasExternalNodes() && cluster.failure().isEmpty()
        ? EXTERNAL_NODE_TIMEOUT_NANOS
        : SETTLED_TIMEOUT_NANOS;
  }

  private StepRecovery recovery() {
    return new StepRecovery(lesson, visits.size() - 1);
  }

  /// Resumes a cluster that the user paused. The resume command bypasses the instruction queue,
  /// because that queue may be blocked.
  private void resume() {
    if (recovery().isPausedByUser(cluster.snapshot())) {
      cluster.perform(new Step.Play());
    }
  }

  /// Skips to the next page. The current page is first completed automatically, because later pages
  /// depend on its effects. If a skip is already in progress, the player moves on without waiting
  /// for the cluster.
  public void skipStep() {
    if (progress().hasNext() || phase == Phase.FINISHED) {
      next();
    } else if (isSkipping) {
      script.removeIf(Instruction.Await.class::isInstance);
      if (phase == Phase.ENTERING) {
        startTask();
        continueSkipping();
      }
      if (isSkipping) {
        setPhase(Phase.READY);
        next();
      }
    } else {
      isSkipping = true;
      updateVisit(PageVisit::skipped);
      resume();
      continueSkipping();
    }
  }

  /// Whether the student's task is open, and [#pass] plays a gossip round instead of solving it.
  public boolean offersRound() {
    var now = cluster.snapshot();
    return now.rounds().isManual()
        && takeBackFrom().isPresent()
        && progress().unlocked(lesson).contains(Page.Control.GOSSIP)
        && !Settling.isGossipOver(now);
  }

  /// A press during a round only ends it, because that round may reach the goal.
  private void playRound() {
    if (!cluster.isIdle()) {
      return;
    }
    resume();
    if (cluster.snapshot().rounds().isOpen()) {
      cluster.finishRound();
    } else {
      cluster.perform(new Step.Round(null));
    }
  }

  /// Takes the next step on a page that is not complete, and stays on that page. An open question
  /// is revealed and a task is solved, and both count as skipped. A script takes its next step at
  /// once. A wait is given up only if it is overdue or the solution has failed. See also
  /// [#offersRound].
  public void pass() {
    if (progress().hasNext()) {
      return;
    }
    if (offersRound()) {
      playRound();
    } else if (phase == Phase.ASKING || (phase == Phase.TURN && attempt == Attempt.NONE)) {
      boolean hasFailed = visits.getLast().isSkipped();
      updateVisit(PageVisit::skipped);
      if (!hasFailed) {
        showSolution();
      }
      if (attempt == Attempt.NONE) {
        skip();
      }
    } else if (progress().isOverdue()) {
      skipStep();
    } else {
      resume();
      stepPauseNanos = 0;
      if (isInManualRound(cluster.snapshot())) {
        cluster.finishRound();
      }
      runScript();
    }
  }

  private void continueSkipping() {
    if (phase == Phase.TURN && attempt == Attempt.NONE) {
      showSolution();
    }
    if (phase == Phase.ASKING || (phase == Phase.TURN && attempt == Attempt.NONE)) {
      skip();
    }
    next();
  }

  /// Stops waiting for the current page's condition, the task's goal or the student's prediction.
  public void skip() {
    switch (page().task()) {
      case Task _ when phase == Phase.ENTERING -> startTask();
      case Task.Turn _ when phase == Phase.TURN -> setPhase(Phase.READY);
      case Task.Question question when phase == Phase.ASKING -> reveal(question);
      case Task.Question question when phase == Phase.REVEALING -> conclude(question);
      case Task _ -> {} // nothing to skip
    }
  }

  private void updateVisit(UnaryOperator<PageVisit> change) {
    visits.set(visits.size() - 1, change.apply(visits.getLast()));
  }

  /// Returns the furthest page entered, which may differ from the page on screen.
  private Page page() {
    return lesson.pages().get(visits.size() - 1);
  }

  public Progress progress() {
    boolean isOverdue = waitedNanos > Page.WAIT_TIMEOUT.toNanos();
    return new Progress(shownPage, phase, visits, isOverdue, isModelAnswerShown, review);
  }

  /// Returns the step that the audience is watching, if there is one.
  public Optional<PlayedStep> playedStep() {
    return Optional.ofNullable(played).filter(_ -> stepPauseNanos > 0 && isPaced());
  }

  public Snapshots snapshots() {
    return snapshots;
  }

  /// Returns the feedback on a wrong action in the task on screen, if there is any.
  public Optional<LocalizedText> mistake() {
    return flagged().map(Remark::text);
  }

  private Optional<Remark> flagged() {
    return (phase == Phase.TURN || phase == Phase.READY)
            && attempt == Attempt.NONE
            && !progress().isPast()
            && page().task() instanceof Task.Turn turn
        ? Remark.first(turn.mistakes(), snapshots)
        : Optional.empty();
  }

  /// Returns a detailed English description of the failed command or unmet condition that blocks
  /// the lesson. Returns an empty string if the lesson is not blocked.
  public String explainUnmet() {
    return explainUnmet(LocalizedText.ENGLISH, true);
  }

  /// Explains what blocks the lesson. The explanation says how to proceed only if the student has
  /// already seen a hint.
  public String explainUnmet(String language) {
    return explainUnmet(language, visits.getLast().hints() > 0);
  }

  private String explainUnmet(String language, boolean isDetailed) {
    if (!phase.isWaiting() && phase != Phase.TURN) {
      return "";
    }
    var trouble = cluster.snapshot().names().in(cluster.failure());
    var unmet =
        trouble.isEmpty() ? awaited().explainUnmet(snapshots, language, isDetailed) : trouble;
    return hasSolutionFailed
        ? Texts.of(LessonPlayer.class).get("solution.timeout", unmet).strip()
        : unmet;
  }

  private Expression awaited() {
    if (script.peek() instanceof Instruction.Await(var condition)
        && !condition.equals(Expression.SETTLED)) {
      return condition;
    }
    return switch (page().task()) {
      case Task.Turn turn when phase == Phase.TURN -> turn.goal();
      case Task.Question question when phase == Phase.REVEALING -> question.reveal().ready();
      case Task _ -> page().ready();
    };
  }
}
