package hearsay.ui.shell.menu;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.SHELL;
import static hearsay.base.text.Wording.TIMELINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.base.text.Detail;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Topology;
import hearsay.journal.file.Recording;
import hearsay.ui.control.TimeScaleEvent;
import hearsay.ui.model.settings.DetailLevel;
import hearsay.ui.shell.LabOnScreen;
import hearsay.ui.shell.SpokenFeedback;
import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.TextField;
import javafx.scene.control.skin.VirtualFlow;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/// The way into the past, by mouse and keyboard.
@Tag("long")
class PastOnScreenTest {
  @TempDir private Path directory;

  @RegisterExtension
  private final LabOnScreen lab =
      new LabOnScreen(new ClusterSettings(5, Rule.PN, Topology.MESH, 0, 1), DetailLevel.EXPLORE);

  @Test
  void aClickOnTheScrubberShowsThePastAndThePillLeadsBack() {
    clickAndSpread();
    assertThat(lab.text("#livePill")).isEqualTo(TIMELINE.text("live"));

    lab.click(onScrubber(0.01));

    lab.until(() ->
        lab.isShown("#pastBanner") && lab.text("#livePill").equals(TIMELINE.text("live.back")));
    lab.until(() -> lab.shownValues().equals(List.of("0", "0", "0", "0", "0")));
    assertThat(lab.text("#pastWords")).matches(TIMELINE.pattern("past.at", "0:0" + ANY));
    assertThat(lab.node("#pause").isDisabled()).isFalse();

    lab.click("#livePill");
    lab.until(() -> !lab.isShown("#pastBanner"));
    lab.until(() -> lab.shownValues().equals(List.of("1", "1", "1", "1", "1")));
  }

  @Test
  void pageUpStepsIntoThePastSpacePlaysItAndEscapeLeadsBack() {
    clickAndSpread();

    lab.robot().type(KeyCode.PAGE_UP);
    lab.until(() -> !lab.viewModel().timeline().isLive());
    lab.run(() -> lab.viewModel().timeline().seek(3));
    lab.robot().type(KeyCode.SPACE);
    lab.until(() -> lab.viewModel().timeline().playingProperty().get());
    assertThat(lab.viewModel().cluster().journal().latest().isPaused()).isFalse();

    lab.robot().type(KeyCode.ESCAPE);
    lab.until(() -> lab.viewModel().timeline().isLive());
  }

  @Test
  void lookingBackMovesNeitherCardsNorButtonsAndCoversNoWords() {
    clickAndSpread();
    lab.run(() -> lab.viewModel().selection().showCausality(30));
    lab.until(() -> lab.isShown("#light-legend"));
    var before = places();

    lab.robot().type(KeyCode.PAGE_UP);
    lab.until(() -> lab.isShown("#pastBanner"));

    assertThat(places()).isEqualTo(before);
    assertThat(lab.areApart("#pastBanner", "#light-legend")).isTrue();
  }

  @Test
  void aChartHasEachMomentRightBelowWhereTheScrubberHasIt() {
    clickAndSpread();
    lab.viewModel().cluster().time().pause();
    var timeline = lab.viewModel().timeline();
    var drawn = new AtomicReference<TimeScaleEvent.Scale>();
    lab.run(() ->
        lab.node("#timeline")
            .addEventHandler(TimeScaleEvent.DRAWN, event -> drawn.set(event.scale())));
    lab.click("#tab-values");
    lab.until(() -> drawn.get() != null);
    var clicked = lab.onFx(() -> lab.now().operations().recentRequests().getFirst().position());
    var millis = lab.onFx(() -> timeline.journal().entry(clicked).wallMillis());

    lab.run(() -> {
      var scale = drawn.get();
      var x =
          scale.left()
              + scale.width()
                  * (millis - scale.fromMillis())
                  / (scale.toMillis() - scale.fromMillis());
      lab.node("#scrubber").fireEvent(LabOnScreen.mouse(MouseEvent.MOUSE_MOVED, x, 0));

      assertThat(lab.text("#scrubberHint")).startsWith(timeline.timeText(millis) + " ");
    });
  }

  @Test
  void whoListensIsToldOfTheWayIntoThePastAndBack() {
    var heard = new CopyOnWriteArrayList<String>();
    clickAndSpread();
    lab.run(() -> SpokenFeedback.install(lab.window(), heard::add));

    lab.robot().type(KeyCode.PAGE_UP);
    lab.until(() -> heard.contains(SHELL.text("heard.past")));
    lab.click("#livePill");
    lab.until(() -> heard.contains(SHELL.text("heard.live")));
  }

  private List<Bounds> places() {
    return lab.onFx(() ->
        Stream.of("#node-n1", "#node-n4", "#pill", "#stepBack", "#playPast")
            .map(id -> lab.node(id).localToScene(boundsOf(id)))
            .toList());
  }

  @Test
  void aKeyThatIsHeldShowsTheOtherOfNowAndThen() {
    clickAndSpread();
    lab.run(() -> lab.viewModel().timeline().seek(30));
    lab.until(() -> lab.shownValues().contains("0"));

    lab.robot().press(KeyCode.BACK_QUOTE);
    lab.until(() -> lab.shownValues().equals(List.of("1", "1", "1", "1", "1")));
    lab.robot().release(KeyCode.BACK_QUOTE);

    lab.until(() -> lab.now().position() == 30);
  }

  @Test
  void aNameForAMomentIsTypedAndItsLettersAreNoCommands() {
    clickAndSpread();
    lab.robot().type(KeyCode.B);
    lab.until(() -> lab.isShown("#bookmarkName"));

    lab.robot().type(KeyCode.P, KeyCode.L, KeyCode.DIGIT1).type(KeyCode.ENTER);

    lab.until(() -> lab.viewModel().timeline().bookmarks().size() == 1);
    assertThat(lab.viewModel().timeline().bookmarks().getFirst().name()).isEqualTo("pl1");
    assertThat(lab.viewModel().appearance().levelProperty().get()).isEqualTo(DetailLevel.EXPLORE);
    assertThat(lab.viewModel().appearance().projectorProperty().get()).isFalse();
    lab.until(() -> !lab.isShown("#bookmarkName"));
  }

  @Test
  void aClickOnAnEventShowsItsMoment() {
    clickAndSpread();
    lab.click("#tab-events");
    lab.until(() -> events().getItems().size() > 20);

    lab.run(() -> events().getSelectionModel().clearAndSelect(4));

    lab.until(() -> !lab.viewModel().timeline().isLive());
    lab.until(() -> lab.now().position() == events().getItems().get(4).position() + 1);
  }

  @Test
  void whoScrolledUpInTheEventsStaysThereWhileMoreHappens() {
    clickAndSpread();
    lab.click("#tab-events");
    lab.until(() -> events().getItems().size() > 20 && firstRow() > 0);
    var before = lab.onFx(() -> events().getItems().size());
    var journal = lab.viewModel().cluster().journal();

    // More happens before the next picture, when the list has not yet moved.
    lab.run(() -> {
      events().scrollTo(3);
      var position = journal.latest().position();
      lab.viewModel().operations().operate("n1", 1);
      await()
          .atMost(Duration.ofSeconds(60))
          .until(() -> journal.latest().position() > position + 8);
    });

    lab.until(() -> events().getItems().size() > before + 8);
    assertThat(lab.onFx(this::firstRow)).isEqualTo(3);
  }

  @Test
  void lettersOfASearchAreNoCommandsAndEscapeLeavesIt() {
    lab.click("#tab-events");
    lab.click("#eventSearch");

    lab.robot().type(KeyCode.P, KeyCode.DIGIT1, KeyCode.SPACE, KeyCode.L, KeyCode.END);

    lab.until(() -> ((TextField) lab.node("#eventSearch")).getText().equals("p1 l"));
    assertThat(lab.viewModel().appearance().levelProperty().get()).isEqualTo(DetailLevel.EXPLORE);
    assertThat(lab.viewModel().appearance().projectorProperty().get()).isFalse();
    assertThat(lab.now().isPaused()).isFalse();
    assertThat(lab.values()).containsOnly(0L);
    lab.robot().type(KeyCode.ESCAPE, KeyCode.ESCAPE, KeyCode.SPACE);
    lab.until(() -> lab.now().isPaused());
    assertThat(((TextField) lab.node("#eventSearch")).getText()).isEmpty();
  }

  @Test
  void undoBelongsToTheTextThatIsWritten() {
    lab.run(() -> lab.viewModel().links().toggle(new Link("n1", "n2")));
    lab.until(() -> !lab.severed().isEmpty());
    lab.click("#tab-events");
    lab.click("#eventSearch");

    lab.robot().type(KeyCode.Q);
    lab.robot().press(KeyCode.CONTROL).type(KeyCode.Z).release(KeyCode.CONTROL);

    lab.until(() -> ((TextField) lab.node("#eventSearch")).getText().isEmpty());
    assertThat(lab.severed()).isNotEmpty();
  }

  @Test
  void theVerdictOfThePastLiesWithinItsFrame() {
    clickAndSpread();
    lab.robot().type(KeyCode.PAGE_UP);
    lab.until(() -> lab.isShown("#pastBanner"));

    var frame = lab.onFx(() -> lab.node(".past-frame").localToScene(boundsOf(".past-frame")));
    var verdict = lab.onFx(() -> lab.node("#pill").localToScene(boundsOf("#pill")));

    assertThat(frame.contains(verdict)).isTrue();
  }

  @Test
  void ofWhatIsDroppedOnTheWindowTheSessionIsOpened() {
    var notes = directory.resolve("notes.txt").toFile();
    var session = directory.resolve("lesson.hearsay").toFile();

    assertThat(FileMenu.fileToOpen(List.of(notes, session))).contains(session.toPath());
    assertThat(FileMenu.fileToOpen(List.of(notes))).contains(notes.toPath());
    assertThat(FileMenu.fileToOpen(List.of(new File("of-others.jsonl")))).isPresent();
    assertThat(FileMenu.fileToOpen(null)).isEmpty();
  }

  @Test
  void aSessionOpensWithABannerThatClosesIt() {
    clickAndSpread();
    var file = directory.resolve("lesson.hearsay");
    lab.run(() -> lab.viewModel().recordings().save(file, saved -> {}));
    lab.until(() -> file.toFile().isFile());
    lab.until(() -> lab.viewModel().recordings().progressProperty().get().isEmpty());

    lab.run(() -> lab.viewModel().recordings().open(file));

    lab.until(() -> lab.isShown("#pastBanner"));
    lab.until(
        () -> lab.text("#pastWords").equals(TIMELINE.text("past.recording", "lesson.hearsay")));
    Label words = lab.robot().lookup("#pastWords").query();
    assertThat(lab.onFx(() -> words.getTooltip().getText()))
        .as("the date, for which the corner has no room")
        .matches(
            TIMELINE.pattern("past.recording", LAB.text("session.title", "lesson.hearsay", ANY)));
    assertThat(lab.text("#livePill")).isEqualTo(TIMELINE.text("live.end"));
    assertThat(lab.shownValues()).isEqualTo(List.of("0", "0", "0", "0", "0"));
    lab.click("#playRecording");
    lab.until(() -> lab.shownValues().contains("1"));
    assertThat(lab.isShown("#playRecording")).isFalse();
    lab.click("#leavePast");
    lab.until(() -> lab.viewModel().timeline().isLive());
  }

  private void clickAndSpread() {
    lab.click("#plus-n1");
    lab.until(() -> lab.shownValues().equals(List.of("1", "1", "1", "1", "1")));
  }

  private Point2D onScrubber(double fraction) {
    return lab.onFx(() -> {
      var scrubber = lab.node("#scrubber");
      var bounds = scrubber.getLayoutBounds();
      return scrubber.localToScreen(
          14 + fraction * (bounds.getWidth() - 28), bounds.getHeight() / 2);
    });
  }

  @Test
  void aMomentFarIntoALongRecordingIsFoundInTheEvents() {
    var story = Story.of(Rule.PN, "n1");
    IntStream.range(0, 10_000)
        .forEach(_ -> story.happens(new JournalEvent.Warned("n1", Detail.literal("again"))));
    var session = new Recording(story.spread(1), List.of(), Map.of(), 0);
    lab.click("#tab-events");

    lab.run(() -> {
      lab.viewModel().recordings().show(session, "long");
      lab.viewModel().timeline().seek(9_000);
    });

    lab.until(() ->
        events().getSelectionModel().getSelectedItem() instanceof JournalEntry entry
            && entry.position() == 8_999);
  }

  private int firstRow() {
    var flow = (VirtualFlow<?>) events().lookup(".virtual-flow");
    var cell = flow.getFirstVisibleCell();
    // After the list has grown taller, JavaFX may name a row that lies wholly above it.
    return cell == null
        ? -1
        : cell.getIndex() + (cell.getLayoutY() + cell.getHeight() <= 0 ? 1 : 0);
  }

  @SuppressWarnings("unchecked")
  private ListView<JournalEntry> events() {
    return (ListView<JournalEntry>) lab.node("#events");
  }

  private Bounds boundsOf(String id) {
    return lab.node(id).getLayoutBounds();
  }
}
