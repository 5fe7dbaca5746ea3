package hearsay.ui.shell;

import static javafx.scene.input.KeyCode.PAGE_DOWN;
import static javafx.scene.input.KeyCode.PAGE_UP;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.engine.crdt.Rule;
import hearsay.story.Lecture;
import hearsay.story.Press;
import hearsay.story.StoryException;
import hearsay.ui.Clipped;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.input.KeyCode;
import javafx.stage.Window;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("long")
class LecturesOnScreenTest {
  @RegisterExtension private final LectureHall hall = new LectureHall();
  private final Set<String> clipped = new LinkedHashSet<>();

  static List<Path> lectures() throws IOException {
    try (var files = Files.list(Path.of("assets/lectures"))) {
      return files.sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("lectures")
  @Sweep.Sample(from = 2, every = 4)
  void twoKeysLeadToTheEndAndBackWithNoTextCutOff(Path file) throws Exception {
    present(Files.readString(file));
    assertThat(clipped).isEmpty();
  }

  @Test
  void theLongestWordsInAnyScriptAreShownAsWritten() throws Exception {
    var story = new StringBuilder("scene: " + "W".repeat(80) + "\nnames Ana Ben; gossip push\n");
    for (var sample :
        List.of("W", "最终一致性", "שלום עולם ", "هل تتفق النسخ؟ ", "<b>n1</b> {0} it's _a_ %s; #")) {
      var text = sample.repeat(200).substring(0, 199) + "?";
      story.append("say: " + text + "\nask: " + text + "\n");
    }
    present(story + "Ana+1");
    // The footer only repeats the title, and may shorten it.
    assertThat(clipped).filteredOn(it -> !it.contains("id=sceneFooter")).isEmpty();
  }

  @Test
  void theEditorAndTheNotesShowLongRightToLeftText() {
    var text = "שלום עולם ".repeat(19) + "?";
    var story = "scene: " + text.substring(0, 79) + "\nask: " + text + "\nnote: " + text;
    hall.run(() -> {
      hall.open(story);
      hall.model().editor().open();
      hall.settle();
      hall.model().notes().shownProperty().set(true);
      hall.press(PAGE_DOWN);
      hall.model().notes().revealedProperty().set(true);

      assertThat(((TextArea) hall.root().lookup("#storyText")).getText()).isEqualTo(story);
      var notes = Window.getWindows().getLast().getScene().getRoot();
      notes.applyCss();
      notes.layout();
      assertThat(notes.lookupAll(".lesson-say"))
          .extracting(it -> ((Label) it).getText().replace("\n", ""))
          .contains(text);
      assertThat(Clipped.in(notes)).isEmpty();
    });
  }

  private void present(String story) throws StoryException {
    var scenes = Lecture.parse(story).scenes();
    var presses = scenes.stream().flatMap(it -> it.presses().stream()).toList();

    hall.run(() -> {
      hall.open(story);
      check(presses.getFirst());
    });
    presses.stream().skip(1).forEach(it -> hall.run(() -> pressAndCheck(PAGE_DOWN, it)));
    presses.reversed().stream().skip(1).forEach(it -> hall.run(() -> pressAndCheck(PAGE_UP, it)));
  }

  private void pressAndCheck(KeyCode key, Press expected) {
    double height = hall.bounds("#stage").getHeight();
    var room = hall.model().presentation().get().scene();
    hall.press(key);

    // Another scene may need more or less room for its choices.
    if (room.questions().equals(hall.model().presentation().get().scene().questions())) {
      assertThat(hall.bounds("#stage").getHeight()).as("stage at %s", expected).isEqualTo(height);
    }
    check(expected);
  }

  private void check(Press press) {
    assertThat(hall.model().timeline().script().outline().press()).contains(press);
    assertThat(hall.words()).isEqualTo(press.shownText());
    assertThat(hall.speech()).contains(press.shownText());
    clipped.addAll(Clipped.in(hall.root()));
    if (!hall.words().isEmpty()) {
      assertThat(hall.bounds(".words-bar").contains(hall.bounds("#storyWords")))
          .as("%s fits", press)
          .isTrue();
      assertThat(hall.model().verdict().lineBorrowedProperty().get())
          .as("feedback at %s", press)
          .isFalse();
    }
    if (!press.note().isEmpty()) {
      assertThat(hall.allText()).doesNotContain(press.note().lines().toList());
    }
  }

  @Test
  void feedbackAppearsBelowTheWords() {
    hall.run(() -> {
      hall.open("scene: " + "Title ".repeat(13) + "\nn1+1");
      hall.press(PAGE_UP);
      hall.model().appearance().controlsShownProperty().set(true);

      var refusal = hall.model().captions().currentProperty().get().text();
      assertThat(refusal).isNotEmpty();
      assertThat(hall.allText()).contains(refusal, "Title");
      assertThat(hall.bounds(".words-bar").contains(hall.bounds("#storyWords"))).isTrue();
      assertThat(hall.bounds(".words-bar").getMaxY())
          .isLessThanOrEqualTo(hall.bounds("#captionText").getMinY());
    });
  }

  @Test
  void classSeesWhatAnotherRuleHasChanged() {
    hall.run(() -> {
      hall.open("scene: Likes\nrule versioned; nodes 2\nn1+1\nsay: One like.");
      hall.press(PAGE_DOWN);

      hall.model().choice().askFor(Rule.PN);
      hall.settle();

      assertThat(hall.model().appearance().presenting().get()).isTrue();
      assertThat(hall.allText()).containsSubsequence("PN-counter", "Versioned counter");
    });
  }

  @Test
  void cardsFitTheirRuleAfterTheGraphWasHidden() {
    hall.run(() -> {
      hall.open(
          """
          scene: Operations
          rule operations fifo; nodes 2
          scene: Diagram
          rule pn; nodes 2; show diagram
          scene: Cart
          rule lww; nodes 2; show graph
          """);
      var buffered = hall.bounds("#node-n1");
      hall.press(PAGE_DOWN);
      hall.press(PAGE_DOWN);

      assertThat(hall.bounds("#node-n1").getHeight()).isLessThan(buffered.getHeight());
    });
  }
}
