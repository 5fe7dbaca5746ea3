package hearsay.ui.shell;

import static hearsay.base.text.Wording.SHELL;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.base.text.Language;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.InjectedBug;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.InjectedBugText;
import hearsay.teach.lesson.file.LessonLibrary;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.TypedStory;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.settings.StageView;
import hearsay.ui.model.setup.ComparisonVariant;
import hearsay.ui.shell.action.ActionMenus;
import hearsay.ui.shell.action.ActionSearch;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ChoiceBox;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Labeled;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.Slider;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.text.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The size of the toolbar, the content of the menus, and the switch that chooses what the stage
/// shows.
@Tag("long")
class ToolbarTest {
  private static final int MAX_CONTROLS = 20;

  @RegisterExtension private final LabOnScreen lab = new LabOnScreen();

  @Test
  void atMostTwentyControlsAreAboveTheStage() {

    inEveryMode(mode -> {
      for (var isProjector : List.of(true, false)) {
        appearance().projectorProperty().set(isProjector);
        layOut();
        double stageTop = bounds(lab.node("#graph")).getMinY();
        var above = controls(root()).filter(it -> bounds(it).getMaxY() <= stageTop);
        assertThat(above)
            .as(mode)
            .hasSizeBetween(isProjector ? 0 : 10, isProjector ? 1 : MAX_CONTROLS);
      }
    });
  }

  @Test
  void editStoryIsListedButDisabledDuringALesson() {
    lab.run(() -> lab.viewModel().lessons().opener().resume("one-click"));
    lab.until(lab.viewModel().lessons()::isPlaying);

    var items =
        lab.onFx(() ->
            ((MenuBar) lab.node("#menuBar"))
                .getMenus().stream().flatMap(ToolbarTest::open).toList());

    assertThat(items)
        .filteredOn(item -> item.getText().startsWith(SHELL.text("story.edit")))
        .singleElement()
        .matches(MenuItem::isDisable);
  }

  @Test
  void menusHaveTwoLevelsAndTheSearchFindsEveryItem() {
    inEveryMode(mode -> {
      assertThat(((MenuBar) lab.node("#menuBar")).isUseSystemMenuBar()).as("JDK-8393642").isFalse();
      var menus = ((MenuBar) lab.node("#menuBar")).getMenus();
      var found =
          new ActionSearch(lab.window().actions())
              .find("").stream().map(it -> ActionMenus.item(it.action()).getText()).toList();
      assertThat(menus.stream().flatMap(ToolbarTest::leaves)).as(mode).isSubsetOf(found);
      assertThat(menus.stream().flatMap(ToolbarTest::submenus).flatMap(ToolbarTest::submenus))
          .as("third level, %s", mode)
          .isEmpty();
      assertThat(controls(lab.node("#bar"))).as(mode).allMatch(Node::isFocusTraversable);
    });
  }

  @ParameterizedTest
  @CsvSource({"1024, 12", "1366, 14"})
  @Sweep.Sample(every = 2)
  void oneRowFitsAProjectorAndNoControlMoves(int width, int smallestFont) {
    lab.run(() -> {
      lab.stage().setWidth(width);
      lab.stage().setHeight(768);
      appearance().projectorProperty().set(true);
    });
    lab.until(() -> root().getLayoutBounds().getWidth() == width);
    lab.showControls();
    for (var language : Language.ALL) {
      lab.run(() -> appearance().setLanguage(language.toLanguageTag()));
      var first = lab.onFx(this::places);
      Consumer<String> check =
          mode -> {
            assertThat(first).as("%s, %s", language, mode).containsAllEntriesOf(places());
            assertFits(width, smallestFont);
          };
      for (var rule : Rule.BUILT_IN.reversed()) {
        startOver(rule);
        lab.run(() -> check.accept(rule.keyword()));
      }
      lab.click("#pause");
      lab.until(lab.viewModel().pace().pausedProperty()::get);
      lab.run(() -> check.accept("paused"));
      lab.click("#pause");
      lab.click("#manual");
      lab.until(() -> lab.now().isManual() && lab.node("#pause").isDisabled());
      lab.run(() -> check.accept("manual"));
      lab.click("#manual");
      lab.untilSnapshot(now -> !now.isManual());
    }
  }

  private void assertFits(int width, int smallestFont) {
    assertThat(bounds(lab.node("#bar")).getHeight()).isBetween(48.0, 52.0);
    var strip = bounds(lab.node("#stepStrip"));
    assertThat(strip.getHeight()).isLessThanOrEqualTo(38);
    assertThat(strip.getMaxY()).isLessThanOrEqualTo(bounds(lab.node("#header")).getMinY());
    for (var control : controls(lab.node("#bar")).map(Labeled.class::cast).toList()) {
      assertThat(bounds(control).getMaxX()).isLessThanOrEqualTo(width);
      assertThat(control.getFont().getSize()).isGreaterThanOrEqualTo(smallestFont);
      if (control.getContentDisplay() != ContentDisplay.GRAPHIC_ONLY) {
        assertThat(((Text) control.lookup(".text")).getText()).isEqualTo(control.getText());
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"en", "de", "tr"})
  @Sweep.Sample(from = 2, every = 3)
  void noControlIsCutOffAtAnyWidthOrTextSize(String language) {
    lab.run(() -> appearance().setLanguage(language));
    assertWholeAtEverySize("first screen");
    // The longest name of a data type, beside an icon and the First screen button.
    var bug =
        Stream.of(InjectedBug.values())
            .filter(it -> it != InjectedBug.NONE)
            .max(Comparator.comparing(it -> InjectedBugText.name(it).length()))
            .orElseThrow();
    enter("bug", () -> lab.viewModel().choice().askFor(bug), _ -> {});
    assertWholeAtEverySize("bug");
    startOver(Rule.PN);
    var level = new Consistency(ConsistencyLevel.ALL, ConsistencyLevel.LINEARIZABLE);
    enter("quorums", () -> lab.viewModel().choice().consistency().set(level), _ -> {});
    assertWholeAtEverySize("quorums");
  }

  @Test
  void controlsThatALessonHidFitWhenTheyReturn() {
    var model = lab.viewModel();
    lab.run(() -> model.lessons().opener().resume("one-click"));
    lab.until(() -> model.lessons().isPlaying() && !lab.isShown("#rule"));
    settle();
    lab.run(() -> lab.stage().setWidth(1024));
    lab.until(() -> root().getLayoutBounds().getWidth() == 1024);

    lab.run(model.lessons()::close);
    lab.until(() -> lab.isShown("#rule"));

    lab.run(() -> assertThat(cutOff(1024)).isEmpty());
  }

  private void assertWholeAtEverySize(String mode) {
    for (double width : List.of(LabSettings.MIN_WIDTH, 1024.0, 1366.0, 1920.0)) {
      lab.run(() -> lab.stage().setWidth(width));
      lab.until(() -> root().getLayoutBounds().getWidth() == width);
      for (var isProjector : List.of(false, true)) {
        lab.run(() -> appearance().projectorProperty().set(isProjector));
        lab.showControls();
        for (double scale : List.of(LabSettings.MIN_SCALE, 1.0, LabSettings.MAX_SCALE)) {
          lab.run(() -> appearance().scaleProperty().set(scale));
          lab.run(() ->
              assertThat(cutOff(width))
                  .as("%s, width %s, projector %s, scale %s", mode, width, isProjector, scale)
                  .isEmpty());
        }
      }
    }
  }

  /// The texts above the stage that are shortened, or whose control leaves the window.
  private List<String> cutOff(double width) {
    layOut();
    assertThat(lab.isShown("#bar")).isTrue();
    return lab.node("#header").lookupAll("*").stream()
        .filter(Visibility::isShowing)
        .flatMap(it -> it instanceof Labeled control ? Stream.of(control) : Stream.empty())
        .filter(it -> it.isTextTruncated() || bounds(it).getMaxX() > width)
        .map(Labeled::getText)
        .toList();
  }

  @Test
  void oneClickAddsANode() {
    lab.click("#addNode");
    lab.untilSnapshot(now -> now.running().size() == 6);

    lab.run(() -> appearance().hiddenProperty().set(Set.of("nodes")));
    assertThat(lab.isShown("#addNode")).isFalse();
  }

  @Test
  void switchFollowsClicksAndItsKey() {
    lab.click("#stageDiagram");
    untilChosen(StageView.DIAGRAM, "stageDiagram");
    lab.click("#stageDiagram");
    untilChosen(StageView.DIAGRAM, "stageDiagram");
    lab.robot().type(KeyCode.F);
    untilChosen(StageView.INSIDE, "stageInside");
    lab.robot().type(KeyCode.F);
    untilChosen(StageView.GRAPH, "stageGraph");
    lab.robot().type(KeyCode.F);
    untilChosen(StageView.BOTH, "stageGraph", "stageDiagram");
    assertThat(appearance().levelProperty().get()).isEqualTo(DetailLevel.LECTURE);

    lab.run(() -> appearance().hiddenProperty().set(Set.of("stage")));

    assertThat(lab.isShown("#stageSwitch")).isFalse();
  }

  @Test
  void huntShowsTheGraphAndLocksTheDiagram() {
    lab.click("#stageDiagram");

    var hunt = LessonLibrary.open().find("which-rule", 1).orElseThrow().lesson().orElseThrow();
    lab.run(() -> lab.viewModel().lessons().opener().start(hunt));

    lab.until(() -> lab.node("#stageDiagram").isDisabled());
    lab.robot().type(KeyCode.F);
    untilChosen(StageView.GRAPH, "stageGraph");
  }

  @ParameterizedTest
  @CsvSource({
    "en, diagram, stage.diagram",
    "de, diagramm, stage.diagram",
    "tr, diyagram, stage.diagram",
    "en, empty boxes, stage.diagram",
    "en, all messages, view.all_messages"
  })
  void searchFindsTheViewFirst(String language, String query, String id) {
    lab.run(() -> appearance().setLanguage(language));

    var best = lab.onFx(() -> new ActionSearch(lab.window().actions()).find(query).getFirst());

    assertThat(best.action().id()).isEqualTo(id);
  }

  private void untilChosen(StageView view, String... segments) {
    lab.until(() ->
        appearance().stageProperty().get() == view
            && controls(lab.node("#stageSwitch"))
                .filter(it -> ((ToggleButton) it).isSelected())
                .map(Node::getId)
                .toList()
                .equals(List.of(segments)));
  }

  /// Runs a check on the JavaFX thread in each mode, without the details.
  private void inEveryMode(Consumer<String> check) {
    var model = lab.viewModel();
    for (var rule : Rule.BUILT_IN.reversed()) {
      startOver(rule);
      lab.run(() -> check.accept(rule.keyword()));
    }
    enter("bug", () -> model.choice().askFor(InjectedBug.SUMS), check);
    assertThat(lab.isShown("#rule .broken-icon")).isTrue();
    enter("no bug", () -> model.choice().askFor(Rule.PN), check);
    enter("comparison", () -> model.choice().askFor(ComparisonVariant.of(Rule.VERSIONED)), check);
    assertThat(lab.isShown("#twin")).isTrue();
    lab.run(model.comparison()::end);
    enter("manual", model.delivery()::toggle, check);
    enter("waiting", () -> model.operations().operate("n1", 1), check);
    enter("history", model.steps()::back, check);
    enter("story", () -> assertThat(TypedStory.open(model, "n1+1>m1 m1>n2")).isEmpty(), check);
    lab.run(() -> model.lessons().opener().resume("one-click"));
    lab.until(model.lessons()::isPlaying); // loading its file does not make the model busy
    enter("lesson", () -> {}, check);
  }

  private void enter(String mode, Runnable change, Consumer<String> check) {
    settle();
    lab.run(change);
    settle();
    lab.run(() -> check.accept(mode));
  }

  private void startOver(Rule rule) {
    lab.run(() -> lab.viewModel().choice().startOver(rule));
    lab.untilSnapshot(now -> now.rule().equals(rule));
    settle();
  }

  private void settle() {
    lab.until(() -> {
      boolean wasBusy = lab.viewModel().isBusy();
      lab.viewModel().pulse(System.nanoTime());
      return !wasBusy;
    });
  }

  private Map<String, List<Double>> places() {
    layOut();
    return controls(lab.node("#bar"))
        .collect(
            Collectors.toMap(
                Node::getId, it -> List.of(bounds(it).getMinX(), bounds(it).getMaxX())));
  }

  private static Stream<Node> controls(Node node) {
    if (!Visibility.isShowing(node)) {
      return Stream.empty();
    }
    return switch (node) {
      case MenuBar _, ButtonBase _, Slider _, ChoiceBox<?> _, ComboBoxBase<?> _ -> Stream.of(node);
      case Parent it -> it.getChildrenUnmodifiable().stream().flatMap(ToolbarTest::controls);
      default -> Stream.empty();
    };
  }

  private static Stream<MenuItem> open(Menu menu) {
    Event.fireEvent(menu, new Event(Menu.ON_SHOWING));
    return menu.getItems().stream().filter(item -> !(item instanceof SeparatorMenuItem));
  }

  private static Stream<Menu> submenus(Menu menu) {
    return open(menu).filter(Menu.class::isInstance).map(Menu.class::cast);
  }

  private static Stream<String> leaves(MenuItem item) {
    return item instanceof Menu menu
        ? open(menu).flatMap(ToolbarTest::leaves)
        : Stream.of(item.getText());
  }

  private static Bounds bounds(Node node) {
    return node.localToScene(node.getLayoutBounds());
  }

  private void layOut() {
    root().applyCss();
    root().layout();
  }

  private Parent root() {
    return lab.stage().getScene().getRoot();
  }

  private Appearance appearance() {
    return lab.viewModel().appearance();
  }
}
