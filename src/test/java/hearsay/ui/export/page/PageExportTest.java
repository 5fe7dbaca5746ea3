package hearsay.ui.export.page;

import static hearsay.base.text.Wording.LAB;
import static hearsay.base.text.Wording.VERDICT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.Tally;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.RandomStory;
import hearsay.journal.Story;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.NodeNames;
import hearsay.journal.file.Recording;
import hearsay.journal.importer.RecordingLoader;
import hearsay.journal.landing.LandingFinder;
import hearsay.journal.merge.MergeHistory;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.vote.Phone;
import hearsay.ui.model.narration.StatusFollower;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PageExportTest {
  private static final long SLOW_MILLIS = 40;

  @TempDir private Path directory;

  @Test
  @Tag("long")
  void inABrowserThePageSaysWhatTheWindowSaidAtEachMoment() throws Exception {
    var browser = Phone.browser();
    assumeTrue(browser.isPresent(), "no Chromium here");
    var session = recording(400);
    var journal = session.journal();
    var page = page(session, "Monday's <script>class</script>");

    try (var reader = new Phone(browser.get(), page.toUri())) {
      reader.awaitsLoaded("Monday's <script>class</script>");
      assertThat(reader.says("byId('verdict').textContent")).doesNotContain(VERDICT.text("nobody"));
      for (int i = 0; i < session.bookmarks().size(); i++) {
        var then = journal.snapshotAt(session.bookmarks().get(i).position());
        reader.says("jump(scene.bookmarks[%d].at + 1)".formatted(i));

        assertThat(reader.says("byId('verdict').firstElementChild.textContent"))
            .as("bookmark %d", i)
            .isEqualTo(
                StatusFollower.at(journal, then.position(), Optional.empty()).headline().text());
        assertThat(reader.says("byId('note').textContent"))
            .isEqualTo(session.bookmarks().get(i).text());
        assertThat(reader.says("graph.querySelectorAll('.old, .news, .token.moving').length"))
            .as("frames on their way at bookmark %d", i)
            .isEqualTo("" + onTheirWay(journal, then.position()).count());
        var landing = new LandingFinder().at(journal, then, then.atNanos(), false).moving();
        assertThat(reader.says("graph.querySelectorAll('.news, .token.moving').length"))
            .as("ink at bookmark %d", i)
            .isEqualTo(
                ""
                    + onTheirWay(journal, then.position())
                        .filter(frame -> landing.stream().anyMatch(it -> it.frame().equals(frame)))
                        .count());
        assertThat(reader.says("graph.querySelectorAll('.harmed').length"))
            .as("losses at bookmark %d", i)
            .isEqualTo(
                ""
                    + then.nodes().values().stream()
                        .filter(node -> !node.lost().equals(Tally.ZERO))
                        .count());
        assertThat(reader.says("byId('legend').textContent.includes(say.half)"))
            .as("links that are cut one way at bookmark %d", i)
            .isEqualTo("" + (cutOneWay(then) > 0));
        var sides = new MergeHistory(journal).at(then).apart().orElse(then).groups();
        assertThat(reader.says("lines.querySelectorAll('rect[fill$=E9EDF1]').length"))
            .as("sides at bookmark %d", i)
            .isEqualTo("" + (sides.size() > 1 ? sides.size() : 0));
        for (var node : then.nodes().values()) {
          var value =
              "nodes.find(node => node.name === '%s').card.querySelector('.value')?.textContent"
                  + " ?? ''";
          assertThat(reader.says(value.formatted(node.name())))
              .as("%s at bookmark %d", node.name(), i)
              .isEqualTo(
                  node.isDown()
                      ? ""
                      : node.hasKnownValue() ? NodeNames.number(node.shownValue()) : "?");
        }
      }
    }
  }

  @Test
  @Tag("long")
  void thePageKeepsTheWindowsClockThroughSilencesAndShowsLargeAndNegativeValues() throws Exception {
    var browser = Phone.browser();
    assumeTrue(browser.isPresent(), "no Chromium here");
    var trace =
        Files.writeString(
            directory.resolve("bank.log"),
            """
            {"time":0,"node":"shop","event":"send","to":"bank","value":-3}
            {"time":1,"node":"bank","event":"receive","from":"shop","value":1250000000}
            {"time":9,"node":"bank","event":"crash"}
            """);
    var page = page(RecordingLoader.read(trace, part -> {}), "bank");
    var bank = "nodes.find(node => node.name === 'bank')";

    try (var reader = new Phone(browser.get(), URI.create(page.toUri() + "#0:05"))) {
      reader.awaits("byId('clock').textContent", "0:05.00");

      assertThat(reader.says("stateOf(%s, time).below".formatted(bank))).isNotEqualTo("crashed");
      assertThat(reader.says("stateOf(%s, scene.end).below".formatted(bank))).isEqualTo("crashed");
      assertThat(reader.says("byId('values').textContent")).endsWith("-3 … 1250000000");
      assertThat(
              reader.says(
                  "%1$s.card.querySelector('.value').getBBox().width < %1$s.box.width"
                      .formatted(bank)))
          .isEqualTo("true");
    }
  }

  @ParameterizedTest(name = "{0} ns a hop")
  @ValueSource(longs = {0, 1_200_000_000})
  @Tag("long")
  void aLinkLeadsToItsVeryMillisecondAndAQuickRunIsSlowedDown(long hopNanos) throws Exception {
    var browser = Phone.browser();
    assumeTrue(browser.isPresent(), "no Chromium here");
    var story = Story.of(Rule.VERSIONED).happens(new JournalEvent.PaceChanged(hopNanos, 1));
    var journal = story.start("n1").click("n1", 1).click("n1", 1).click("n1", 1).spread(1);
    var page = page(new Recording(journal, List.of(), Map.of(), 0), "quick");

    try (var reader = new Phone(browser.get(), page.toUri())) {
      reader.awaitsLoaded("quick · " + LAB.text("rule.versioned"));
      for (var entry : journal.read(journal.end() - 6, 6)) {
        var seconds = (entry.wallMillis() - journal.originMillis()) / 1e3;
        reader.says("(location.hash = %s, followAddress())".formatted(seconds));

        assertThat(reader.says("nodes[0].card.querySelector('.value').textContent"))
            .isEqualTo("" + journal.snapshotAt(entry.position() + 1).operations().value());
      }
      assertThat(reader.says("nodes[0].states.at(-2) - nodes[0].states.at(-4) > 500"))
          .isEqualTo("" + (hopNanos == 0));
    }
  }

  @Test
  @Tag("long")
  void whatIsSentInAPauseIsNotSeenBeforeItsClick() throws Exception {
    var browser = Phone.browser();
    assumeTrue(browser.isPresent(), "no Chromium here");
    var story = Story.of(Rule.PN, "n1", "n2").happens(new JournalEvent.Paused());
    int paused = story.entries().size() - 1;
    var frame = story.click("n1", 1).send("n1", "n2");
    story.happens(new JournalEvent.Resumed()).deliver(frame);
    var entries =
        story.entries().stream()
            .map(it ->
                new JournalEntry(
                    it.position(),
                    ended(it) == null ? 0 : 1_000_000,
                    it.position() * 1_000,
                    it.event()))
            .toList();
    var journal = Journal.recorded(ClusterSnapshot.EMPTY, entries);
    var page = page(new Recording(journal, List.of(), Map.of(), 0), "pause");
    var seen =
        "(location.hash = %d.5, followAddress(), [nodes.some(it =>"
            + " it.card.querySelector('.value').textContent > 0), flying.childElementCount +"
            + " landing.childElementCount])";

    try (var reader = new Phone(browser.get(), page.toUri())) {
      reader.awaitsLoaded("pause");

      assertThat(reader.says(seen.formatted(paused))).isEqualTo("false,0");
      assertThat(reader.says(seen.formatted(paused + 3))).isEqualTo("true,1");
    }
  }

  private static long cutOneWay(ClusterSnapshot then) {
    return then.links().values().stream()
        .filter(link -> link.faults().isSevered())
        .flatMap(link -> then.link(link.link().reversed()).stream())
        .filter(back -> !back.faults().isSevered())
        .count();
  }

  /// The frames that were sent before that position and ended after it.
  private static Stream<FrameKey> onTheirWay(Journal journal, long position) {
    var entries = journal.read(0, (int) journal.end());
    var sent = new HashSet<FrameKey>();
    for (var entry : entries.subList(0, (int) position)) {
      if (entry.event() instanceof JournalEvent.FrameSent frame) {
        sent.add(frame.frame());
      }
    }
    return entries.stream().skip(position).map(PageExportTest::ended).filter(sent::remove);
  }

  private static FrameKey ended(JournalEntry entry) {
    return switch (entry.event()) {
      case JournalEvent.FrameDelivered delivered -> delivered.frame();
      case JournalEvent.FrameLost lost -> lost.frame();
      default -> null;
    };
  }

  /// What a page asks for would be blocked; better is not to ask.
  @Test
  void itNeedsNobody() throws IOException {
    var page = Files.readString(page(recording(100), "alone"));

    assertThat(page)
        .doesNotContain("src=", "href=", "@import", "fetch(")
        .contains("default-src 'none'");
  }

  private Path page(Recording session, String title) throws IOException {
    var file = directory.resolve("page.html");
    PageExport.write(session, title, PageExport.Range.ALL, PageOptions.DEFAULT, file, part -> {});
    return file;
  }

  /// So slow that each entry has a moment of its own.
  private static Recording recording(int events) {
    var entries =
        RandomStory.of(Rule.PN, 1, events).entries().stream()
            .map(entry ->
                new JournalEntry(
                    entry.position(),
                    entry.position() * SLOW_MILLIS * 1_000_000,
                    1_000 + entry.position() * SLOW_MILLIS,
                    entry.event()))
            .toList();
    var bookmarks =
        LongStream.iterate(10, at -> at < entries.size(), at -> at + 20)
            .mapToObj(at -> new Bookmark(at, "at " + at))
            .toList();
    return new Recording(Journal.recorded(ClusterSnapshot.EMPTY, entries), bookmarks, Map.of(), 0);
  }
}
