package hearsay.ui.shell;

import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.journal.event.Link;
import hearsay.ui.graph.GraphView;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.StageView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicInteger;
import javafx.application.Platform;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.layout.Region;
import javafx.scene.shape.Shape;
import javafx.scene.text.Text;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The toolkit styles, lays out and draws, in this order. What is made while it lays out is drawn
/// once without its style, a shape in black, unless its maker sees to that. Whoever waits for the
/// window to settle never sees it, so here each picture is looked at just before it is drawn.
@Tag("long")
class FirstPictureTest {
  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  private final Set<String> unstyled = new ConcurrentSkipListSet<>();
  private final AtomicInteger pictures = new AtomicInteger();

  @BeforeEach
  void watch() {
    lab.untilWords(LAB.text("invite"));
    lab.run(() -> lab.stage().getScene().addPostLayoutPulseListener(this::look));
  }

  @Test
  void sidesKeepTheirColoursWhileTheirRoomChanges() {
    shown(() -> lab.viewModel().links().isolate("n1"));
    lab.until(() -> !((GraphView) lab.node("#graph")).sides().islands().isEmpty());
    shown(() -> lab.viewModel().operations().operate("n1", 1));
    shown(() -> lab.viewModel().verdict().whyShownProperty().set(true));

    changeRoom();

    assertThat(unstyled).isEmpty();
  }

  @Test
  void aChosenAnswerKeepsItsMarkWhileItsRoomChanges(@TempDir Path directory) throws IOException {
    var lesson =
        SmallLesson.of(
            "rule: pn, nodes: 4, topology: ring, hop: 0 ms",
            """
            - say: {en: Which link?}
              unlock: [everything]
              ask: {form: link, answer: "link(n1, n2)", reveal: {say: {en: So.}}}
            """);
    var file = Files.writeString(directory.resolve("link.yaml"), lesson);
    lab.run(() -> lab.viewModel().lessons().opener().open(file));
    lab.until(() -> lab.isShown("#lessonCommit"));
    lab.click(lab.middle(new Link("n1", "n2")));
    lab.until(() -> lab.isShown(".answer-link"));

    changeRoom();

    assertThat(unstyled).isEmpty();
  }

  private void changeRoom() {
    var appearance = lab.viewModel().appearance();
    shown(() -> lab.stage().setWidth(800));
    shown(() -> appearance.levelProperty().set(DetailLevel.EXPLORE));
    shown(() -> lab.viewModel().selection().selectedNodeProperty().set("n2"));
    shown(() -> appearance.stageProperty().set(StageView.INSIDE));
    shown(() -> appearance.projectorProperty().set(true));
    shown(() -> lab.viewModel().steps().back());
    shown(() -> appearance.projectorProperty().set(false));
    shown(() -> lab.stage().setWidth(1000));
  }

  private void shown(Runnable change) {
    lab.run(change);
    var enough = pictures.get() + 2;
    lab.until(() -> {
      Platform.requestNextPulse();
      return pictures.get() >= enough;
    });
  }

  private void look() {
    var root = lab.stage().getScene().getRoot();
    var drawn = new HashMap<Node, List<?>>();
    for (var part : List.of("#graph", "#rightPane", "#timeline")) {
      root.lookupAll(part).forEach(node -> collect(node, drawn));
    }
    root.applyCss();
    drawn.forEach((node, looks) -> {
      if (!looks.equals(looks(node))) {
        unstyled.add(node.getParent().getStyleClass() + " > " + node.getStyleClass());
      }
    });
    pictures.incrementAndGet();
  }

  private static void collect(Node node, Map<Node, List<?>> drawn) {
    if (node.isVisible()) {
      drawn.put(node, looks(node));
      if (node instanceof Parent parent) {
        parent.getChildrenUnmodifiable().forEach(child -> collect(child, drawn));
      }
    }
  }

  private static List<?> looks(Node node) {
    return switch (node) {
      case Text text -> Arrays.asList(text.getFill(), text.getFont());
      case Shape shape -> Arrays.asList(shape.getFill(), shape.getStroke());
      case Region region ->
          Arrays.asList(
              region.getBackground(), region.getBorder(), region.getChildrenUnmodifiable().size());
      default -> List.of();
    };
  }
}
