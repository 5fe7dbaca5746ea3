package hearsay.ui.shell;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.play.Phase;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.lesson.Lessons.View;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import javafx.geometry.Bounds;
import javafx.scene.control.Button;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// From a wrong answer to the world in which it is right, and back, by the mouse.
@Tag("long")
class OtherWorldOnScreenTest {
  private static final String LESSON =
      SmallLesson.of(
          "rule: pn, nodes: 2, topology: mesh, hop: 0 ms",
          """
          - say: {en: "n1 is clicked. What does n2 say?"}
            ask:
              form: choice
              options:
                - {text: {en: Zero}, right: "value(n2) = 0", because: {en: No.}, world: {do: [cut n1-n2]}}
                - {text: {en: One}, right: "value(n2) = 1", because: {en: Yes.}}
              reveal: {do: [add 1 at n1], until: settled, say: {en: See.}}
          """);

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();
  @TempDir private Path directory;

  private void until(Phase phase) {
    lab.until(() ->
        lab.viewModel().lessons().viewProperty().get() instanceof View.Playing(_, var progress)
            && progress.phase() == phase);
  }

  @Test
  void oneClickLeadsToTheOtherWorldAndOneClickOrEscapeBackToThePage() throws IOException {
    var file = Files.writeString(directory.resolve("apart.yaml"), LESSON);
    answerWrongly(file);

    lab.click("#worldShow");

    lab.until(() -> lab.isShown("#worldBack") && lab.isShown("#twin"));
    lab.until(() -> lab.text("#twin #value-n2").equals("0"));
    assertThat(lab.text("#value-n2")).isEqualTo("1");
    assertThat(lab.text("#twinThere")).isEqualTo(LAB.text("world"));

    lab.click("#worldBack");

    lab.until(() -> lab.text("#value-n2").equals("1"));
    lab.until(() -> lab.isShown("#worldShow") && !lab.isShown("#twin"));

    lab.click("#worldShow");
    lab.until(() -> lab.isShown("#worldBack"));
    lab.robot().type(KeyCode.ESCAPE);

    lab.until(() -> lab.isShown("#worldShow") && !lab.isShown("#twin"));
  }

  @Test
  void whatHappenedIsInSightThoughThePageIsLongerThanItsPane() throws IOException {
    var words = "Unquestionably interminable ".repeat(19);
    var file =
        Files.writeString(
            directory.resolve("long.yaml"),
            LESSON.replace("n1 is clicked. What does n2 say?", words));
    lab.run(() -> lab.viewModel().appearance().projectorProperty().set(true));
    answerWrongly(file);

    lab.until(() -> inScene(".lesson-middle").contains(inScene("#lessonHappened")));
  }

  @Test
  void theOtherWorldOfAPageThatWasLeftLiesBesideTheClusterOfThen() throws IOException {
    var more = "  - {say: {en: More.}, do: [add 4 at n2], until: settled}\nclaims:";
    var file = Files.writeString(directory.resolve("on.yaml"), LESSON.replace("claims:", more));
    var lessons = lab.viewModel().lessons();
    answerWrongly(file);
    lab.until(() -> {
      if (lab.isShown("#worldShow")) {
        lessons.next();
      }
      return lab.text("#value-n1").equals("5");
    });

    lab.run(lessons::back);
    lab.click("#worldShow");

    lab.until(() -> lab.isShown("#twin") && lab.text("#twin #value-n2").equals("0"));
    assertThat(lab.text("#value-n2")).isEqualTo("1");
  }

  @Test
  void onAProjectorTheOtherWorldHasRoomForItsVerdictAndForWhy() throws IOException {
    var file = Files.writeString(directory.resolve("apart.yaml"), LESSON);
    lab.run(() -> lab.viewModel().appearance().projectorProperty().set(true));
    answerWrongly(file);
    lab.run(() -> ((Button) lab.node("#worldShow")).fire());
    lab.until(() -> lab.isShown("#twin #words"));
    lab.showControls();

    lab.click("#twin #why");

    lab.until(() -> lab.isShown("#twin #whyPanel"));
    lab.until(() -> inScene("#twin #closeWhy").getMinY() >= inScene("#twin #whyScroll").getMaxY());
    lab.until(() -> lab.areApart("#twin #words", "#twin #why"));
  }

  private void answerWrongly(Path file) {
    lab.run(() -> lab.viewModel().lessons().opener().open(file));
    until(Phase.ASKING);
    lab.run(() -> lab.viewModel().lessons().answer().press(1));
    lab.click("#lessonCommit");
    until(Phase.REVEALED);
  }

  private Bounds inScene(String query) {
    var node = lab.stage().getScene().lookup(query);
    return node.localToScene(node.getLayoutBounds());
  }
}
