package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.base.text.Language;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.ui.Clipped;
import hearsay.ui.Untranslated;
import hearsay.ui.model.Prompts;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.StageView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.input.KeyCode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the window says once another language is chosen while it is open.
@Tag("long")
class LanguageOnScreenTest {
  /// Names that are the same in all languages.
  private static final String[] NAMES = {"Hearsay", "n1", "n2", "n3", "n4", "n5", "ms"};

  @RegisterExtension
  final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1), DetailLevel.EXPLORE);

  /// Words, and the view in which they were first found so.
  private final Map<String, String> clipped = new LinkedHashMap<>();

  @AfterEach
  void speakEnglishAgain() {
    lab.run(() -> lab.viewModel().appearance().setLanguage("en"));
  }

  @Test
  void theWholeWindowSpeaksTheLanguageThatIsChosen() {
    lab.fillScreen();
    lab.run(() -> {
      lab.viewModel().appearance().stageProperty().set(StageView.BOTH);
      lab.viewModel().panes().rightProperty().set(true);
      lab.viewModel().panes().bottomProperty().set(true);
    });

    lab.run(() -> lab.viewModel().appearance().setLanguage(Language.PSEUDO.toLanguageTag()));
    lab.click("#plus-n1"); // what was said before stays as it was

    for (var tab : List.of("values", "traffic", "events", "inspector", "faults")) {
      lab.click("#tab-" + tab);
      lab.until(() -> plain().isEmpty());
    }
    lab.robot().type(KeyCode.F1);
    lab.until(() -> plain().isEmpty());
  }

  @Test
  void theBarFollowsEachChangeOfLanguageNotOnlyTheFirst() {
    for (var language : List.of("de", "tr", "en", "de", "en")) {
      var before = lab.onFx(() -> lab.text("#healAll"));

      lab.run(() -> lab.viewModel().appearance().setLanguage(language));

      assertThat(lab.onFx(() -> lab.text("#healAll"))).as(language).isNotEqualTo(before);
    }
  }

  @ParameterizedTest
  @CsvSource({"en-XA, 800, 600, 1", "en-XA, 1920, 1080, 2", "de, 800, 600, 1", "tr, 800, 600, 1"})
  @Sweep.Sample(every = 4)
  void longerWordsAreWholeInEveryViewOfASmallWindowAndWithTextTwiceAsLarge(
      String language, int width, int height, double scale) {
    var model = lab.viewModel();
    var looks = model.appearance();
    lab.run(() -> {
      looks.setLanguage(language);
      looks.scaleProperty().set(scale);
      root().resize(width, height);
      model.links().isolate("n2");
    });
    lab.until(() -> lab.severed().size() == 8);
    lab.run(() -> model.operations().operate("n1", 1));
    lab.until(() -> lab.values().equals(List.of(1L, 0L, 1L, 1L, 1L)));

    for (var tab : List.of("faults", "inspector")) {
      see(tab, () -> press("#tab-" + tab));
    }
    see("a node", () -> model.selection().selectedNodeProperty().set("n1"));
    see("the past", model.steps()::back);
    lab.run(model.timeline()::backToLive);
    for (var tab : List.of("values", "traffic", "events")) {
      see(tab, () -> press("#tab-" + tab));
    }
    lab.run(() -> press("#tab-events"));
    see("both", () -> looks.stageProperty().set(StageView.BOTH));
    see("diagram", () -> looks.stageProperty().set(StageView.DIAGRAM));
    lab.run(() -> looks.stageProperty().set(StageView.GRAPH));
    see("lecture", () -> looks.levelProperty().set(DetailLevel.LECTURE));
    for (var panel : List.of("why", "partition")) {
      see(panel, () -> press("#" + panel));
      lab.run(() -> press("#" + panel));
    }
    see("help", lab.window().actions().get("help.title")::run);
    lab.robot().type(KeyCode.ESCAPE);
    lab.increment();
    see("a question", () -> Prompts.ask(model, () -> {}));
    lab.run(model.gate().confirmation()::dismiss);
    lab.run(model.lessons()::choose);
    lab.until(() -> lab.isShown("#try-replicas"));
    see("lessons", () -> {});
    see("lessons beside panes", () -> looks.levelProperty().set(DetailLevel.EXPLORE));
    lab.run(() -> press("#try-replicas"));
    lab.until(() -> lab.isShown("#lessonNext"));
    see("a lesson", () -> {});

    assertThat(clipped).isEmpty();
  }

  /// Looks for what is clipped once a change has been laid out.
  private void see(String view, Runnable change) {
    lab.run(change);
    for (int pass = 0; pass < 4; pass++) {
      lab.run(() -> {
        lab.viewModel().pulse(System.nanoTime());
        root().applyCss();
        root().layout();
      });
    }
    lab.run(() -> Clipped.in(root()).forEach(words -> clipped.putIfAbsent(words, view)));
  }

  private void press(String id) {
    ((ButtonBase) root().lookup(id)).fire();
  }

  private Parent root() {
    return lab.stage().getScene().getRoot();
  }

  private List<String> plain() {
    return Untranslated.in(lab.stage().getScene().getRoot(), NAMES);
  }
}
