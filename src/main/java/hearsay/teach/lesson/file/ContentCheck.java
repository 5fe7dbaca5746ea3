package hearsay.teach.lesson.file;

import hearsay.base.text.NearestWord;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Snapshots;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/// A static check that a lesson's goals, hints, options and claims are complete and non-trivial.
record ContentCheck(Lesson lesson, boolean asksForLog, ParseContext context) {
  private static final Snapshots NOTHING = new Snapshots(ClusterSnapshot.EMPTY, Map.of());

  /// The number of hints per task: a vague hint, a specific hint and the solution.
  private static final int HINTS = 3;

  /// The maximum number of answer options, kept small so that an audience can compare them.
  private static final int MAX_OPTIONS = 6;

  void run() {
    for (var page : lesson.pages()) {
      checkWait(page.ready());
      switch (page.task()) {
        case Task.Read _ -> {}
        case Task.Turn turn -> check(turn);
        case Task.Question question -> check(question);
      }
    }
    checkClaims();
  }

  private void checkWait(Expression awaited) {
    if (awaited.isConstant() && !awaited.holds(NOTHING)) {
      context.failAt(awaited, "this condition is always false: make it depend on the cluster");
    }
  }

  private void check(Task.Turn turn) {
    checkWait(turn.goal());
    if (turn.goal().isConstant() && turn.goal().holds(NOTHING)) {
      context.failAt(turn.goal(), "this goal is always met: make it depend on the cluster");
    }
    if (turn.solution().isEmpty()) {
      context.warnAt(
          turn,
          "'solution' is missing: add the commands that reach the goal so that it can be tested");
    }
    boolean isFree = lesson.kind() != Lesson.Kind.LESSON && turn.hints().isEmpty();
    if (turn.hints().size() != HINTS && !isFree) {
      context.warnAt(
          turn,
          "expected 3 hints, found %d: give a nudge, a specific pointer and the solution"
              .formatted(turn.hints().size()));
    }
  }

  private void check(Task.Question question) {
    checkWait(question.reveal().ready());
    var options = question.options();
    boolean hasOptions = question.form() == Page.Form.CHOICE || question.form() == Page.Form.ORDER;
    if (hasOptions && (options.size() < 2 || options.size() > MAX_OPTIONS)) {
      context.failAt(
          question,
          "wrong number of options (%d): provide 2 to %d".formatted(options.size(), MAX_OPTIONS));
    }
    checkDifferent(
        options, Page.Option::text, "another option has the same text: change one of them");
    if (question.form() == Page.Form.CHOICE) {
      checkDifferent(
          options,
          option -> option.isRight().text(),
          "another option has the same 'right' condition: only one option may be correct");
      options.forEach(this::check);
    }
  }

  private <T> void checkDifferent(
      List<Page.Option> options, Function<Page.Option, T> part, String what) {
    var seen = new HashSet<T>();
    for (var option : options) {
      if (!seen.add(part.apply(option))) {
        context.failAt(option, what);
      }
    }
  }

  private void check(Page.Option option) {
    if (option.isRight().isConstant()) {
      context.warnAt(option.isRight(), "this condition is constant: make it depend on the cluster");
    }
    if (option.feedback().equals(LocalizedText.NONE)) {
      context.warnAt(
          option, "'because' is missing: add feedback for students who choose this option");
    }
    checkScenario(option.scenario(), option.scenario());
  }

  @SuppressWarnings("ReferenceEquality") // SAME marks an absent scenario, not an empty one
  private void checkScenario(AlternativeSetup scenario, Object part) {
    // The scenario may be invalid, so it cannot be applied yet.
    boolean isSame =
        scenario != AlternativeSetup.SAME
            && (scenario.rule() == null || scenario.rule() == lesson.setup().rule())
            && (scenario.topology() == null || scenario.topology() == lesson.setup().topology())
            && (scenario.isLogged() == null || scenario.isLogged() == asksForLog)
            && (scenario.gossip() == null || scenario.gossip().equals(lesson.setup().gossipMode()))
            && scenario.commands().isEmpty();
    if (isSame) {
      context.warnAt(
          part, "this scenario is identical to the lesson: change a setting or add commands");
    }
  }

  private void checkClaims() {
    var ids = new HashSet<String>();
    for (var claim : lesson.claims()) {
      if (!ids.add(claim.id())) {
        context.failAt(
            claim, "duplicate claim ID '%s': rename one of the claims".formatted(claim.id()));
      }
      if (claim.condition().isConstant()) {
        context.failAt(
            claim.condition(),
            "this claim is constant, so it tests nothing: make it depend on the cluster");
      }
      if (lesson.failingScenarios().stream().noneMatch(wrong -> wrong.claim().equals(claim.id()))) {
        context.warnAt(
            claim,
            "claim '%s' is never shown to fail: add a scenario under 'wrong' in which it does"
                .formatted(claim.id()));
      }
    }
    if (ids.isEmpty()) {
      context.warnAt(
          lesson,
          "the lesson has no claims: add conditions that must hold at the end so that it can be"
              + " tested");
    }
    lesson.failingScenarios().forEach(wrong -> check(wrong, ids));
  }

  private void check(Lesson.FailingScenario wrong, Set<String> claims) {
    checkScenario(wrong.scenario(), wrong);
    if (!claims.contains(wrong.claim())) {
      context.failAt(
          wrong,
          "unknown claim '%s'%s".formatted(wrong.claim(), NearestWord.hint(wrong.claim(), claims)));
    }
  }
}
