package hearsay.ui.export.page;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.Sweep;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.clock.Pace;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.CartState;
import hearsay.journal.description.NumberText;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.spacetime.EventLabels;
import hearsay.journal.verdict.Lag;
import hearsay.journal.verdict.Settling;
import hearsay.story.Lecture;
import hearsay.story.StoryFile;
import hearsay.ui.graph.model.CallArrow;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.PulsedLab;
import hearsay.ui.model.gossip.ShownCurve;
import hearsay.ui.model.narration.claim.Kind;
import hearsay.ui.model.presentation.Presentation;
import hearsay.ui.model.settings.StageView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Presses through the bundled stories in Chromium and in the window's model, side by side.
@Tag("long")
class LecturePageTest {

  private static final Duration READING_TIME = Duration.ofMillis(6_500);

  /// Lists what is outside the window, has to be scrolled, or is a value or a sentence under 12 px.
  private static final String FLAWS =
      """
      presses.flatMap(it => {
        drawSlide(it, it.time, {});
        const all = selector => [...document.querySelectorAll(selector)].filter(part => part.checkVisibility());
        const isOutside = box => box.left < -1 || box.top < -1 || box.right > innerWidth + 1 || box.bottom > innerHeight + 1;
        const pixels = text => parseFloat(getComputedStyle(text).fontSize) * (text.getScreenCTM?.().a ?? 1);
        return [
          ...all('button, #graph text').filter(part => isOutside(part.getBoundingClientRect())),
          ...all('html, #message, #board, #legend, #curves' + (innerWidth > 400 ? ', #diagram' : ''))
            .filter(part => part.scrollHeight > part.clientHeight + 1 || part.scrollWidth > part.clientWidth + 1),
          ...all('#words, #caption, #graph:not(.tiny) .value').filter(text => text.textContent && pixels(text) < 12),
          ...all('#curves > svg text').filter(text => pixels(text) < 11),
        ].map(part => `press ${it.index}: ${part.id || part.outerHTML.slice(0, 200)}`);
      })
      """;

  /// What a press shows. The status is empty where words cover it.
  private record Shown(
      String words,
      List<String> status,
      List<String> values,
      List<String> behind,
      int waiting,
      int calls,
      List<String> curves) {}

  @ParameterizedTest
  @CsvSource({
    "lectures/replicas,",
    "lectures/gossip,",
    "lectures/time,",
    "lectures/inside,",
    "exercises/causal,",
    "exercises/siblings,",
    "exercises/lamport,",
    "exercises/lamport, LAMPORT",
    "exercises/causal, VERSION"
  })
  @Sweep.Sample(every = 4)
  void eachPressShowsWhatTheWindowShowsAndFitsEverySize(
      String name, EventLabels labels, @TempDir Path directory) throws Exception {
    var file = Path.of("assets", name + ".story");
    var lecture = StoryFile.read(file);
    var presses = lecture.scenes().stream().flatMap(it -> it.presses().stream()).toList();
    var expected = inWindow(lecture, labels, presses.size());

    try (var browser = new Browser(directory)) {
      var page =
          labels == null
              ? browser.export(file)
              : browser.export(file, "--labels=" + labels.name().toLowerCase(Locale.ROOT));
      browser.open(page, "");

      for (int press = 0; press < presses.size(); press++) {
        var wanted = expected.get(press);
        assertThat(onPage(browser, wanted.status().size())).as("press %d", press).isEqualTo(wanted);
        browser.press("PageDown");
      }
      browser.press("Home");
      for (var size : List.of(new int[] {1280, 720}, new int[] {800, 450}, new int[] {390, 844})) {
        browser.resize(size[0], size[1]);
        assertThat(browser.list(FLAWS)).as("at width %d", size[0]).isEmpty();
      }
      assertThat(Files.size(page)).isLessThan(1_000_000);
    }
  }

  private static Shown onPage(Browser browser, int statusParts) throws InterruptedException {
    var words = browser.text("#words");
    return new Shown(
        words,
        browser.texts("#verdict b, #verdict span, #caption").subList(0, statusParts),
        browser.list(
            "[...cards.children].map(card => [...card.querySelectorAll('.value, .in"
                + " .item-name')].map(it => it.textContent).join()).filter((_, at) =>"
                + " nodes[at].box)"),
        browser.list("nodes.filter(it => it.card.matches('.behind')).map(it => it.name)"),
        Integer.parseInt(browser.value("graph.querySelectorAll('.waiting').length")),
        browser.texts("#graph .call").size(),
        browser.texts("#curves span"));
  }

  private static List<Shown> inWindow(Lecture lecture, EventLabels labels, int presses)
      throws IOException {
    var host = new MemoryHost();
    var shown = new ArrayList<Shown>();
    try (var lab =
        new PulsedLab(ClusterSettings.of(5).withHopNanos(Pace.LECTURE_HOP_NANOS).withHost(host))) {
      var model = lab.model();

      if (labels != null) {
        model.appearance().stageProperty().set(StageView.DIAGRAM);
        model.panes().diagramLabelsProperty().set(labels);
      }
      model.storyPlayer().play(lecture);
      while (shown.size() < presses) {
        lab.pulse();
        assertThat(
                host.scheduler()
                    .await(
                        () -> Settling.isSettled(model.timeline().liveRun().journal().latest()),
                        Duration.ofMinutes(5)))
            .isTrue();
        host.scheduler().sleep(READING_TIME);
        long settled = model.timeline().liveRun().journal().end();
        lab.until(() -> {
          lab.sleep(READING_TIME.toNanos());
          return lab.now().position() >= settled;
        });
        shown.add(shown(model));

        model.steps().next();
      }
    }
    return shown;
  }

  private static Shown shown(LabViewModel model) {
    var now = model.snapshotProperty().get();
    var words = model.presentation().get().words().map(Presentation.Words::text).orElse("");

    var nodes = NodeNames.sorted(now.nodes().keySet());
    var lag = Lag.of(now).withSides(now.groups());
    return new Shown(
        words,
        words.isEmpty() ? status(model) : List.of(),
        nodes.stream()
            .map(it -> now.node(it).orElseThrow().isDown() ? "" : value(now.node(it).orElseThrow()))
            .toList(),
        nodes.stream().filter(it -> lag.onSideOf(it).isBehind(it)).map(now.names()::name).toList(),
        now.waiting().size(),
        CallArrow.of(now).size(),
        model.gossip().curves().stream().map(ShownCurve::result).toList());
  }

  /// Returns the parts of the status that depend neither on chance nor on the presenter's speed.
  private static List<String> status(LabViewModel model) {
    var now = model.snapshotProperty().get();
    var bar = model.verdict().verdictProperty().get();
    if (bar.kind() == Kind.INVITATION) {
      return List.of(); // a page has no + to click
    } else if (now.isManual() || now.rounds().isOn()) {
      return List.of(bar.text(), model.verdict().totalsProperty().get(), bar.detail());
    }
    return now.requests().staleReads() > 0 ? List.of() : List.of(bar.text());
  }

  private static String value(NodeSnapshot node) {
    return node.state() instanceof CartState cart
        ? cart.items().stream().sorted().map(CartNames::item).collect(Collectors.joining(","))
        : NumberText.of(node.shownValue());
  }
}
