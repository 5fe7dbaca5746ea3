package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.journal.merge.Recovery;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.graph.GraphView;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.narration.VerdictViewModel;
import hearsay.ui.model.narration.counter.Convergence;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.WindowPreset;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// What the window shows and what the keys do while a lesson waits for an answer.
@Tag("long")
class PredictionOnScreenTest {
  private static final String NUMBER =
      SmallLesson.of(
          "rule: part0, nodes: 2, topology: mesh, hop: 0 ms",
          """
          - say: {en: How many?}
            do: ["isolate n1", "add 7 at n1", "crash n1"]
            ask: {form: number, answer: total, reveal: {say: {en: So.}}}
          """);

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  private void untilAsked() {
    lab.until(() ->
        lab.viewModel().lessons().viewProperty().get() instanceof View.Playing(_, var progress)
            && progress.phase() == Phase.ASKING);
  }

  private void play(Path directory, String lesson) throws IOException {
    var file = Files.writeString(directory.resolve("small.yaml"), lesson);
    lab.run(() -> lab.viewModel().lessons().opener().open(file));
    untilAsked();
  }

  @Test
  void lettersPickOptionsAndDigitsUpdateNodes() {
    var lesson = LessonLibrary.open().find("which-rule", 0).orElseThrow().lesson().orElseThrow();
    lab.robot().type(KeyCode.B);
    assertThat(lab.isShown(".blank")).as("outside full screen").isFalse();
    lab.robot().type(KeyCode.ESCAPE); // closes the bookmark field that B opened
    lab.run(() -> lab.viewModel().lessons().opener().start(lesson));
    untilAsked();

    lab.robot().type(KeyCode.B, KeyCode.DIGIT1);

    assertThat(lab.onFx(() -> lab.viewModel().lessons().answer().draftProperty().get()))
        .isEqualTo(new Value.Count(BigInteger.TWO));
    lab.untilSnapshot(now -> now.operations().value().equals(BigInteger.ONE));
  }

  @Test
  void sideLooksBehindOnlyOnceTheAnswerIsGiven(@TempDir Path directory) throws IOException {
    play(directory, NUMBER.replace(", \"crash n1\"", ""));
    lab.until(() -> lab.isShown("#value-n1") && lab.text("#value-n1").equals("7"));
    assertThat(lab.onFx(this::sidesWithNotes)).isEmpty();

    lab.run(() -> ((TextField) lab.node(".answer-number")).setText("7"));
    lab.run(() -> lab.viewModel().lessons().commit());

    lab.until(() -> sidesWithNotes().equals(List.of(Set.of("n2"))));
  }

  private List<Set<String>> sidesWithNotes() {
    return ((GraphView) lab.node("#graph"))
        .sides().islands().stream()
            .filter(it -> !it.heading().notes().isEmpty())
            .map(it -> it.island().cards())
            .toList();
  }

  @Test
  void conclusionsAreHiddenUntilTheAnswerIsGiven(@TempDir Path directory) throws IOException {
    play(directory, NUMBER);
    lab.run(
        () -> lab.viewModel().appearance().hiddenProperty().set(Set.copyOf(WindowPreset.PARTS)));
    lab.until(() -> lab.isShown("#restart-n1"));

    assertThat(lab.text("#words"))
        .isEqualTo(Texts.of(VerdictViewModel.class, "question").get("status.hidden"));
    assertThat(lab.text("#totals") + lab.text("#disk-n1") + lab.text("#badge-n1")).isEmpty();
    assertThat(lab.node("#why").isDisabled()).isTrue();
    assertThat(lab.text("#detail")).isEqualTo(lab.viewModel().setupProperty().get().ruleName());
    lab.until(() -> lab.isInside("#detail") && lab.node("#plus-n2").getOpacity() < 1);

    lab.run(() -> ((TextField) lab.node(".answer-number")).setText("many"));
    assertThat(lab.isShown(".answer-error")).isTrue();
    lab.run(() -> ((TextField) lab.node(".answer-number")).setText("7"));
    assertThat(lab.isShown(".answer-error")).isFalse();
    lab.run(() -> lab.viewModel().lessons().commit());

    lab.until(() ->
        lab.viewModel()
                .verdict()
                .verdictProperty()
                .get()
                .text()
                .equals(Convergence.of(lab.now(), Recovery.NONE).wording().text())
            && !lab.text("#disk-n1").isEmpty());
  }

  @Test
  void huntHidesTheRuleUntilItIsRevealed(@TempDir Path directory) throws IOException {
    play(directory, NUMBER.replace("kind: lesson", "kind: hunt"));
    assertThat(lab.text("#detail") + lab.text("#totals")).isEmpty();
    var level = lab.viewModel().appearance().levelProperty();
    lab.run(() -> level.set(DetailLevel.EXPLORE));
    lab.until(() -> level.get() == DetailLevel.LECTURE);

    lab.run(() -> lab.viewModel().lessons().reveal());

    lab.until(() -> lab.text("#rule").equals(lab.viewModel().setupProperty().get().ruleName()));
  }

  @Test
  void huntHidesStatesAndTheirLegendUntilItIsRevealed(@TempDir Path directory) throws IOException {
    play(
        directory, NUMBER.replace("kind: lesson", "kind: hunt").replace("rule: part0", "rule: pn"));
    lab.until(() -> !isAnyVisible(".entry-figure") && !isAnyVisible(".legend-count"));
    assertThat(lab.text("#rule")).isNotEqualTo(lab.viewModel().setupProperty().get().ruleName());
    assertThat(lab.text("#detail")).isEmpty();

    lab.run(() -> lab.viewModel().lessons().reveal());

    lab.until(() -> isAnyVisible(".entry-figure") && isAnyVisible(".legend-count"));
  }

  private boolean isAnyVisible(String selector) {
    return lab.stage().getScene().getRoot().lookupAll(selector).stream()
        .anyMatch(node ->
            Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible));
  }
}
