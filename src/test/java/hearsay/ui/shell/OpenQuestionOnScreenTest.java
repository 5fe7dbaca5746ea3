package hearsay.ui.shell;

import static hearsay.base.text.Wording.CLOCKS;
import static hearsay.base.text.Wording.QUESTION;
import static hearsay.base.text.Wording.SPACETIME;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.JournalEvent;
import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.selection.Measure;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState.Highlight;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.MenuEntry;
import java.util.List;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Each tool that tells the order of events works before a question and after its answer, but not
/// in between.
@Tag("long")
class OpenQuestionOnScreenTest {
  private static final String LESSON =
      SmallLesson.of(
                  "rule: or-set, nodes: 3, topology: mesh, hop: 0 ms",
                  """
                  - say: Two concurrent updates.
                    labels: lamport
                    do: [manual on, n1+milk n2+eggs]
                  - say: Which version vector does n1 have?
                    labels: lamport
                    ask: {form: vector, answer: versions(n1), reveal: {say: This one.}}
                  """)
              .replace("value(every) = total", "converged")
          + "\nshow: space-time\n";

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @BeforeEach
  void showFirstPage() {
    var lesson = LessonFile.read(LESSON, "small.yaml", 1).lesson().orElseThrow();
    lab.run(() -> lab.viewModel().lessons().opener().start(lesson));
    untilPhase(Phase.READY);
    lab.until(() -> lab.text("#clockHeadline").equals(SPACETIME.text("clock.hint")));
  }

  @Test
  void eventsCannotBeCompared() {
    var measure = lab.viewModel().selection().measureProperty();
    compareUpdates();
    lab.until(this::saysConcurrent);

    ask();
    assertThat(lab.onFx(measure::get)).isEqualTo(Measure.NONE);
    compareUpdates();
    assertThat(lab.onFx(measure::get)).isEqualTo(Measure.NONE);
    lab.until(() -> lab.text("#clockHeadline").equals(QUESTION.text("clocks.locked")));
    assertThat(lab.text("#clockDetail")).isEqualTo(CLOCKS.text("clock.rule.lamport"));

    answer();
    compareUpdates();
    lab.until(this::saysConcurrent);
  }

  @Test
  void hidingTheLessonRevealsNothingUntilItEnds() {
    var lessons = lab.viewModel().lessons();
    ask();

    lab.run(lessons::toggle);
    assertThat(lab.onFx(() -> lessons.isOpen() && !lessons.isPlaying())).isTrue();
    assertThat(lab.onFx(lab.viewModel().selection()::canAnalyse)).isFalse();
    untilGraphShown(false);

    lab.run(lessons::close);
    assertThat(lab.onFx(lab.viewModel().selection()::canAnalyse)).isTrue();
  }

  @Test
  void nothingIsHighlighted() {
    var selection = lab.viewModel().selection();
    var highlight = selection.highlightProperty();
    lab.run(() -> selection.showCausality(firstUpdate()));
    assertThat(lab.onFx(highlight::get)).isInstanceOf(Highlight.Cone.class);

    ask();
    assertThat(lab.onFx(highlight::get)).isEqualTo(Highlight.NONE);
    lab.run(() -> selection.showCausality(firstUpdate()));
    lab.run(() -> selection.trace(firstUpdate()));
    assertThat(lab.onFx(highlight::get)).isEqualTo(Highlight.NONE);

    answer();
    lab.run(() -> selection.trace(firstUpdate()));
    assertThat(lab.onFx(highlight::get)).isInstanceOf(Highlight.Trace.class);
  }

  @Test
  void labelsChosenOnAnEarlierPageDoNotShow() {
    lab.run(() -> lab.viewModel().panes().diagramLabelsProperty().set(EventLabels.VECTOR));
    lab.until(() -> lab.text("#clockDetail").equals(CLOCKS.text("clock.rule.vector")));

    ask();
    lab.until(() -> lab.text("#clockDetail").equals(CLOCKS.text("clock.rule.lamport")));
    assertThat(lab.node("#diagramLabels").isDisabled()).isTrue();

    answer();
    assertThat(lab.node("#diagramLabels").isDisabled()).isFalse();
  }

  @Test
  void theGraphAndItsVersionVectorsAreHidden() {
    untilGraphShown(true);
    ask();
    untilGraphShown(false);
    answer();
    untilGraphShown(true);
  }

  @Test
  void onlyTheWindowItselfCanBeExported() {
    var before = enabledExports();
    assertThat(before).hasSizeGreaterThan(1);
    assertThat(lab.onFx(() -> group("node.trace").enabled().getAsBoolean())).isTrue();

    ask();
    assertThat(enabledExports()).containsExactly("export.picture");
    assertThat(lab.onFx(() -> group("node.trace").enabled().getAsBoolean())).isFalse();

    answer();
    assertThat(enabledExports()).isEqualTo(before);
  }

  private List<String> enabledExports() {
    return lab.onFx(() ->
        group("export").entries().get().stream()
            .filter(it ->
                (it instanceof Action action && action.isEnabled())
                    || (it instanceof ActionGroup group && group.enabled().getAsBoolean()))
            .map(MenuEntry::id)
            .toList());
  }

  private ActionGroup group(String id) {
    return lab.window().actions().menus().stream()
        .flatMap(OpenQuestionOnScreenTest::groups)
        .filter(group -> group.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  private static Stream<ActionGroup> groups(MenuEntry entry) {
    return entry instanceof ActionGroup group
        ? Stream.concat(
            Stream.of(group),
            group.entries().get().stream().flatMap(OpenQuestionOnScreenTest::groups))
        : Stream.empty();
  }

  /// Chooses the graph, and waits for its cards or for the notice that takes their place.
  private void untilGraphShown(boolean isShown) {
    lab.until(() -> {
      lab.viewModel().appearance().stageProperty().set(StageView.GRAPH);
      return lab.isShown("#graphHiddenByQuestion") != isShown
          && lab.isShown("#node-n1") == isShown
          && lab.isShown(".vector-entry") == isShown;
    });
  }

  /// Selects the first update and presses Shift+Right, which is the keyboard's Shift-click.
  private void compareUpdates() {
    lab.run(() -> {
      lab.node("#diagram").requestFocus();
      lab.viewModel().selection().select(new Selection.Event(firstUpdate()));
      lab.node("#diagram")
          .fireEvent(
              new KeyEvent(KeyEvent.KEY_PRESSED, "", "", KeyCode.RIGHT, true, false, false, false));
    });
  }

  private boolean saysConcurrent() {
    var milk = CLOCKS.text("clock.local", "n1", "+milk");
    var eggs = CLOCKS.text("clock.local", "n2", "+eggs");
    return lab.text("#clockHeadline").equals(SPACETIME.text("clock.concurrent", milk, eggs));
  }

  private long firstUpdate() {
    return lab.viewModel().timeline().journal().read(0, Integer.MAX_VALUE).stream()
        .filter(entry -> entry.event() instanceof JournalEvent.OperationsApplied)
        .findFirst()
        .orElseThrow()
        .position();
  }

  private void ask() {
    lab.run(lab.viewModel().lessons()::next);
    untilPhase(Phase.ASKING);
  }

  private void answer() {
    var lessons = lab.viewModel().lessons();
    lab.run(() -> lessons.answer().draftProperty().set(new Value.Vector(List.of(1L, 0L, 0L))));
    lab.run(lessons::commit);
    untilPhase(Phase.REVEALED);
  }

  private void untilPhase(Phase phase) {
    lab.until(() ->
        lab.viewModel().lessons().viewProperty().get() instanceof View.Playing(_, var progress)
            && progress.phase() == phase);
  }
}
