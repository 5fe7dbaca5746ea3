package hearsay.ui.graph.model;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.RandomStory;
import hearsay.journal.Story;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.RecordingFile;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.verdict.Lag;
import hearsay.run.PlayedStory;
import hearsay.ui.model.presentation.Concealed;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A card is written as its bands: `#` is full, `+` is filled in part and `.` is blank.
class FillsTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          PN, nodes 3, - - -
          PN, nodes 3; n1+1, # . .
          PN, nodes 3; n1+1; n1>n2, # # .
          PN, nodes 3; n1+1; n1>n2; n1>n3, # # #
          PN, nodes 3; n1+1; n1>n2; n1>n3; n3+1, . . #
          PN, nodes 3; n3+1; n1+1; n1>n3, #. .. ##
          PN, nodes 3; n1+1000; n1>n2; n1-1, # + .
          PN, nodes 3; n1+1; n1>n2; crash n1, - # .
          PN, nodes 3; n1+1; crash n1; n2+1, - # .
          PN, nodes 3; log on; n1+1; crash n1; n2+1, - .# ..
          PN, nodes 3; log on; n1+1; crash n1; n2+1; restart n1, #. .# ..
          PN, nodes 2; n1+1; n1>n2; n1+1; n1>n2; crash n2; restart n2, # .
          PN, nodes 2; n1+1; n1>n2; n1+1; n1>n2; crash n2; restart n2; n2+1, #. .+
          VERSIONED, nodes 2; n1+1; n2+1; n2+1, #. .#
          VERSIONED, nodes 2; n1+1; n2+1; n2+1; n2>n1, .# .#
          VERSIONED, nodes 2; n1+1; n2+1; n2+1; n2>n1; n1+1, # .
          VERSIONED, nodes 2; n1+1; n2+1; n1>n2; n2>n1, #. .#
          VERSIONED, nodes 2; manual off; cut n1-n2; n1+1; n2+1; n2+1, #. .#
          VERSIONED, nodes 2; manual off; cut n1-n2; n1+1; n2+1; heal, #. .#
          VERSIONED, nodes 2; manual off; cut n1-n2; n1+1; n2+1; heal; n2+1, # #
          OR_SET, nodes 3; n1+milk; n2+eggs; n2>n1, ## .# ..
          OPERATIONS_CAUSAL, nodes 3; n1+1>m1; m1>n2; n2+1>m2; m2>n3, #. ## ..
          PN, nodes 3; topology line; gossip push; n1+1; round, # # .
          """)
  void cardHasOneBandForEachAuthorSinceTheNodesAgreed(Rule rule, String story, String cards)
      throws Exception {
    assertThat(picture(PlayedStory.of(rule, story).latest())).isEqualTo(cards);
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void moreThanSixAuthorsShareOneBand(Rule rule) {
    var story = Story.of(rule, Set.of(), names(8));
    IntStream.rangeClosed(1, 6).forEach(it -> story.click("n" + it, 1));
    assertThat(picture(story.snapshot())).startsWith("#..... .#....");

    assertThat(picture(story.click("n7", 1).snapshot())).isEqualTo("+ + + + + + + .");
  }

  @Test
  void sharedBandIsFullOnlyWithEveryUpdate() {
    var story = Story.of(Rule.PN, names(8));
    IntStream.rangeClosed(1, 7).forEach(it -> story.click("n" + it, 100));
    IntStream.rangeClosed(2, 7).forEach(it -> story.tell("n" + it, "n1"));

    assertThat(picture(story.tell("n1", "n2").click("n1", 1).snapshot())).startsWith("# +");
  }

  @ParameterizedTest
  @ValueSource(ints = {9, 12, 30, 150})
  void recentAuthorsNeverShareAColour(int count) {
    var story = Story.of(Rule.PN, Set.of(), names(count));
    // n1 and n9 have the same usual colour, and the third picture needs colours of the first.
    for (var authors : List.of(List.of(1, 9, 2, 3), List.of(4, 5, 6, 7), List.of(8, count, 1, 2))) {
      authors.forEach(it -> story.click("n" + it, 1));
      var now = story.snapshot();

      assertThat(fill(now, "n1").bands())
          .hasSize(4)
          .map(Fill.Band::colour)
          .doesNotHaveDuplicates()
          .allMatch(it -> it >= 0);
      assertThat(now.nodes().keySet().stream().map(now::colour).filter(it -> it >= 0))
          .doesNotHaveDuplicates();
      authors.forEach(it -> story.tell("n" + it, "n1"));
      IntStream.rangeClosed(2, count).forEach(it -> story.tell("n1", "n" + it));
    }
  }

  @Test
  void nodesOfASmallClusterKeepTheirColours() {
    var story = Story.of(Rule.PN, names(5));
    var before = story.snapshot();
    var after = story.click("n4", 1).click("n2", 1).snapshot();

    assertThat(List.of(names(5))).map(before::colour).containsExactly(0, 1, 2, 3, 4);
    assertThat(List.of(names(5))).map(after::colour).containsExactly(0, 1, 2, 3, 4);
  }

  @Test
  void updateOfAnExternalNodeOpensABandWhenItArrives() {
    var stranger = "127.0.0.1:9001";
    var actor = new ActorId("visitor", 1);
    var story = Story.of(Rule.PN, "n1", "n2");
    story.happens(
        new JournalEvent.NodeStarted(
            stranger, PeerAddress.parse(stranger), actor, PnCounter.empty(), true));

    story.deliver(
        story.send(stranger, "n1", new Message.State(PnCounter.empty().plus(actor, 7, 0))));

    assertThat(List.of(stranger, "n1", "n2"))
        .map(it -> text(fill(story.snapshot(), it)))
        .containsExactly("#", "#", ".");
  }

  @Test
  void versionedMessagesOfATieHaveTheirAuthorsColours() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2", "n3").click("n1", 1).click("n2", 1);
    story.tell("n2", "n3");
    var frames = List.of(story.send("n1", "n3"), story.send("n3", "n1"));
    var now = story.snapshot();

    assertThat(frames)
        .map(it -> Replicas.of(now).colour(now.flights().get(it), story.node("n2").state()))
        .containsExactly(now.colour("n1"), now.colour("n2"));
  }

  @Test
  void tieThatHasNotMetIsNoAgreement() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n1", 1).click("n2", 1).click("n1", 1);

    assertThat(picture(story.snapshot())).isEqualTo("#. .#");
  }

  @Test
  void recordingThatLacksItsStartShowsTheSamePicture() throws Exception {
    var sample = Path.of("src/test/resources/hearsay/released/format-19/recent.hearsay");
    var base = RecordingFile.read(sample, _ -> {}).journal().base();

    assertThat(picture(base)).isEqualTo("## ## .. .. .. .. .. .. .#");
    assertThat(List.of("n1", "n9", "n2")).map(base::colour).containsExactly(0, 1, Cell.NEUTRAL);
  }

  @Test
  void questionHidesOnlyAFillThatTellsOfALostUpdate() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").click("n2", 2).click("n1", 1);
    var question = Set.of(Concealed.CONCLUSIONS);
    assertThat(text(card(story.snapshot(), true).without(question).fill())).isEqualTo("#.");

    var lost = story.tell("n2", "n1").snapshot();

    assertThat(text(card(lost, true).fill())).isEqualTo(".#");
    assertThat(card(lost, true).without(question).fill()).isEqualTo(Fill.BLANK);
    assertThat(card(lost, false).fill()).isEqualTo(Fill.BLANK);
  }

  @ParameterizedTest
  @CsvSource({"PN,1", "PN,2", "PN,3", "VERSIONED,4", "VERSIONED,5", "VERSIONED,6"})
  void fillChangesOnlyWithAnUpdateOrWithItsNode(Rule rule, long seed) {
    var now = ClusterSnapshot.EMPTY;
    var fills = Map.<String, List<Fill.Band>>of();
    for (var entry : RandomStory.of(rule, seed, 300).entries()) {
      var before = now;
      now = ClusterFold.apply(now, entry);
      var next = new HashMap<String, List<Fill.Band>>();
      var byHistory = new HashMap<Object, Fill>();
      for (var node : now.running()) {
        var fill = fill(now, node.name());
        next.put(node.name(), fill.bands());
        var old = before.node(node.name()).filter(NodeSnapshot::isRunning).map(NodeSnapshot::state);
        if (old.filter(node.state()::equals).isPresent()
            && !(entry.event() instanceof JournalEvent.OperationsApplied)) {
          assertThat(fill.bands()).as("%s", entry).isEqualTo(fills.get(node.name()));
        }
        if (rule == Rule.PN) {
          assertThat(byHistory.computeIfAbsent(node.state(), _ -> fill)).isEqualTo(fill);
          assertThat(text(fill).matches("#+") && Lag.of(now).isBehind(node.name()))
              .as("%s looks up to date after %s", node.name(), entry)
              .isFalse();
        }
      }
      fills = next;
    }
  }

  private static CardModel card(ClusterSnapshot now, boolean showsProgress) {
    var marks = CardMarks.NONE.withLag(showsProgress ? Lag.of(now) : Lag.NONE);
    var ui = new CardModels.UiState(Map.of(), Map.of(), "", false, false, marks, Map.of());
    return CardModels.of(now, List.of(), CollapsedNodes.NONE, ui, Highlights.NONE, 0).get("n1");
  }

  private static Fill fill(ClusterSnapshot now, String node) {
    return new Fills(now).of(now.node(node).orElseThrow());
  }

  /// One instance serves all nodes, as in the window.
  private static String picture(ClusterSnapshot now) {
    var fills = new Fills(now);
    return now.inOrder(_ -> true).stream()
        .map(it -> text(fills.of(it)))
        .collect(Collectors.joining(" "));
  }

  private static String text(Fill fill) {
    return fill.bands().isEmpty()
        ? "-"
        : fill.bands().stream()
            .map(it -> it.level() == 0 ? "." : it.level() == Fill.FULL ? "#" : "+")
            .collect(Collectors.joining());
  }

  private static String[] names(int count) {
    return IntStream.rangeClosed(1, count).mapToObj(it -> "n" + it).toArray(String[]::new);
  }
}
