package hearsay.ui.graph.group;

import static hearsay.base.text.Wording.GRAPH;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.merge.MergeHistory;
import hearsay.journal.merge.Merges;
import hearsay.journal.merge.ShownSides;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Lag;
import hearsay.run.PlayedStory;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.DrawnLinks;
import hearsay.ui.graph.Splits;
import hearsay.ui.graph.Stages;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.link.LinkFrame;
import hearsay.ui.graph.link.LinkFrames;
import hearsay.ui.model.narration.claim.PartitionStatus;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SidesPictureTest {
  private static final String SPLIT = "nodes 5; split n1 n4 n5 | n2 n3; ";

  @Test
  void anIslandShowsItsValueOnceItsNodesAgree() {
    assertThat(headings(SPLIT + "n1+1; n1>n4")).map(SideHeading::value).containsExactly("", "0");
    assertThat(headings(SPLIT + "n1+1; n1>n4; n1>n5"))
        .map(SideHeading::value)
        .containsExactly("1", "0");
  }

  @Test
  void anIslandSaysWhatItsWholeSideLacks() {
    var headings = headings("names Ana Ben Cem Dee Eve; " + SPLIT + "n2+1; n2+1");

    assertThat(headings.getFirst().notes())
        .map(SideHeading.Note::text)
        .containsExactly(GRAPH.text("side.lacks.from", GRAPH.text("side.lacks.count", 2), "Ben"));
    assertThat(headings.getLast().notes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"PN, +1", "VERSIONED, +1", "OR_SET, +milk", "LWW, +milk", "SIBLINGS, +milk"})
  void aNodeIsBehindOnlyItsOwnSide(Rule rule, String update) {
    var story = SPLIT + "n1%s; n1>n4; n2%s; n2>n3".formatted(update, update);
    var now = PlayedStory.of(rule, story).latest();
    var lag = Lag.of(now).withSides(now.groups());

    assertThat(now.nodes().keySet())
        .filteredOn(node -> lag.onSideOf(node).isBehind(node))
        .containsExactly("n5");
    assertThat(lag.onSideOf("n5").count(now.node("n5").orElseThrow())).hasValue(1);
  }

  @ParameterizedTest
  @CsvSource({
    "VERSIONED, n1+1 n1+1 n1+1 n2+1 n2+1, 2 3 5",
    "VERSIONED, n1+1 n2+1, 1 1 2",
    "VERSIONED, n1+1 n1+1 n2+1 n2-1, 2 2 4",
    "VERSIONED, n1+1 n1+1 n1+1 n2+1 n2+1 n3+1, 3 4 5",
    "VERSIONED, n1+1 n2+1 n3+1, 2 2 2",
    "VERSIONED, n1+1 n1+1, 0 2 2",
    "VERSIONED, n1+1 n1+1 n2+1; crash n2; restart n2, 0 2 2",
    "LWW, n1+milk n1+eggs n1+bread n2+eggs n2+milk, 2 3 5",
    "LWW, n1+milk@5 n2+eggs@5, 1 1 2",
    "LWW, n1+milk@5 n2+milk@5, 1 1 2"
  })
  void aSideLacksTheUpdatesOfTheOthersEvenIfItsStateWillWin(
      Rule rule, String updates, String counts) {
    var now = PlayedStory.of(rule, "nodes 3; split n1 | n2 | n3; " + updates).latest();
    var lag = Lag.of(now).withSides(now.groups());

    var headings = SideHeading.ofSides(ShownSides.of(now), lag);

    for (int side = 0; side < 3; side++) {
      int count = Integer.parseInt(counts.split(" ", -1)[side]);
      assertThat(headings.get(side).notes().stream().map(SideHeading.Note::brief).toList())
          .isEqualTo(count == 0 ? List.of() : List.of(GRAPH.text("side.lacks.count", count)));
    }
    assertThat(now.nodes().keySet()).noneMatch(node -> lag.onSideOf(node).isBehind(node));
    assertThat(SideHeading.ofSides(ShownSides.of(now), Lag.NONE).values())
        .allMatch(it -> it.notes().isEmpty());
  }

  @Test
  void theWinningSideLacksUpdatesUntilTheyAreOverwritten() {
    var story = "rule versioned; nodes 3; split n1 | n2 n3; n1+1 n1+1 n2+1 n2>n3; heal all; n1>n2";

    assertThat(healing(story).islands().getFirst().heading().notes())
        .map(SideHeading.Note::brief)
        .containsExactly(GRAPH.text("side.lacks.count", 1));
  }

  @ParameterizedTest
  @CsvSource({
    "nodes 5; split Africa: n1 | America: n2 | Asia: n3 | Europe: n4 | Oceania: n5",
    "nodes 4; topology star; split Africa: n2 | Asia: n1 n4 | Oceania: n3; heal all; crash n1"
  })
  void sidesWithoutIslandsShowTheirNames(String story) {
    var picture = picture(PlayedStory.of(story).latest(), Lag.NONE);

    var drawn = SvgSurface.elements(new SidesPainter(Palette.of(false), picture)::paint);

    assertThat(picture.islands()).isEmpty();
    assertThat(String.join("", drawn)).contains(">Africa</text>", ">Oceania</text>");
  }

  @Test
  void aNodeIsBehindASideThatReachesItOneWay() {
    var now = PlayedStory.of("nodes 2; cut n1>n2; n1+1; n2+1").latest();
    var lag = Lag.of(now).withSides(now.groups());

    assertThat(lag.onSideOf("n1").isBehind("n1")).isTrue();
    assertThat(lag.onSideOf("n2").isBehind("n2")).isFalse();
    assertThat(picture(now, lag).isOneWay()).isTrue();
    assertThat(picture(now, lag).islands())
        .map(it -> it.heading().notes().size())
        .containsExactly(2, 1);
  }

  @Test
  void aQuestionHidesWhatASideLacksAndWhetherItCanConfirm() {
    var now = PlayedStory.of("manual off; consistency majority; " + SPLIT + "n1+1").latest();

    assertThat(picture(now, Lag.of(now)).islands().getLast().heading().notes())
        .map(SideHeading.Note::brief)
        .containsExactly(GRAPH.text("side.quorum.none"), GRAPH.text("side.lacks.count", 1));
    assertThat(picture(now, Lag.NONE).islands()).allMatch(it -> it.heading().notes().isEmpty());
  }

  @Test
  void aCrashThatSplitsALineLeavesNothingToHeal() {
    var now = PlayedStory.of("nodes 5; topology line; crash n3").latest();

    assertThat(picture(now, Lag.NONE).islands()).hasSize(2);
    assertThat(picture(now, Lag.NONE).healMark()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"aabbb", "abccc", "abcdd"})
  void theHealMarkIsInAGap(String split) {
    var picture = picture(Splits.world(split).snapshot(), Lag.NONE);

    assertThat(picture.gaps())
        .anyMatch(gap -> gap.box().contains(picture.healMark().orElseThrow()));
  }

  @Test
  void moreThanFourSidesAreLettered() {
    var picture = picture(Splits.world("abcdea").snapshot(), Lag.NONE);

    var drawn =
        String.join("", SvgSurface.elements(new SidesPainter(Palette.of(false), picture)::paint));

    assertThat(picture.islands()).isEmpty();
    assertThat(picture.cards())
        .hasSize(6)
        .map(SidesPicture.Member::side)
        .containsOnly(0, 1, 2, 3, 4);
    assertThat(drawn).contains(">A<", ">E<");
  }

  @ParameterizedTest
  @CsvSource({"aabbb", "abcdd", "abcdea"})
  void sidesHaveNoColourOfTheirOwn(String split) {
    var palette = Palette.of(false);
    var painter = new SidesPainter(palette, picture(Splits.world(split).snapshot(), Lag.NONE));

    var drawn = SvgSurface.elements(split.contains("e") ? painter::paint : painter::paintIslands);

    assertThat(Pattern.compile("#\\p{XDigit}{6}").matcher(String.join("", drawn)).results())
        .map(it -> 0xFF000000 | Integer.parseInt(it.group().substring(1), 16))
        .contains(palette.diagramPartition())
        .isSubsetOf(
            palette.diagramPartition(), palette.link(), palette.ink(), palette.background());
  }

  @Test
  void withoutIslandsTheCardsOfASideAreJoined() {
    var picture = picture(Splits.world("abcdeaab").snapshot(), Lag.NONE);

    var drawn = SvgSurface.elements(new SidesPainter(Palette.of(false), picture)::paint);

    // Three bridges, each with an outline.
    assertThat(drawn).filteredOn(it -> it.startsWith("<line")).hasSize(6);
  }

  @Test
  void aNarrowIslandHasItsLetterRatherThanHalfAName() {
    var now = Splits.world("abcd").snapshot();
    var plan = Splits.plan(now, new Box(0, 0, 260, 200));
    var picture = SidesPicture.of(ShownSides.of(now), plan, LinkFrame.EMPTY, Lag.NONE);

    var drawn = SvgSurface.elements(new SidesPainter(Palette.of(false), picture, 12)::paint);

    assertThat(String.join("", drawn)).contains(">A<", ">D<").doesNotContain("…");
  }

  @Test
  void healedSidesKeepTheirNamesAndShowHowTheirValuesChange() {
    var story = "nodes 5; split West: n1 n4 n5 | East: n2 n3; manual off; n1+1; n2+2; manual on";

    var picture = healing(story + "; heal all; n2>n1; n2>n4; n2>n5");

    assertThat(picture.islands())
        .map(it -> it.heading().sentence())
        .containsExactly(
            "West: 1 → 3, " + GRAPH.text("side.lacks.from", GRAPH.text("side.got.count", 1), "n2"),
            "East: 2, " + GRAPH.text("side.lacks.from", GRAPH.text("side.lacks.count", 1), "n1"));
    assertThat(picture.healMark()).isEmpty();
    assertThat(picture.gaps()).singleElement().matches(SidesPicture.Gap::isHealed);
  }

  @Test
  void aSideHasNotGotItsOwnUpdate() {
    var picture = healing("nodes 2; split n1 | n2; n1+1; n2+1; heal all; n2>n1; n1+1");

    assertThat(picture.islands().getFirst().heading().sentence()).endsWith("1 → 3");
  }

  @Test
  void aSideHasItsNewValueOnlyOnceAllItsNodesShowIt() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3").partition(Set.of("n1", "n2"), Set.of("n3"));
    var before = story.click("n3", 2).snapshot();
    var partly = Merges.healAll(story).tell("n3", "n1").snapshot();
    var fully = story.tell("n3", "n2").snapshot();

    var first =
        SideHeading.ofSides(ShownSides.joined(before, partly).orElseThrow(), Lag.of(partly));
    var then = SideHeading.ofSides(ShownSides.joined(before, fully).orElseThrow(), Lag.of(fully));

    assertThat(first.get(1).sentence()).endsWith("0 → …");
    assertThat(then.get(1).value()).isEqualTo("2");
    assertThat(then.get(1).notes()).hasSize(1);
  }

  @Test
  void inATieNeitherSideHasGotAnything() {
    var story = Story.of(Rule.VERSIONED, "n1", "n2").cut("n1", "n2").click("n1", 1).click("n2", 1);
    var before = story.snapshot();
    var now = Merges.healAll(story).snapshot();

    var headings = SideHeading.ofSides(ShownSides.joined(before, now).orElseThrow(), Lag.of(now));

    assertThat(headings.values()).hasSize(2).flatMap(SideHeading::notes).isEmpty();
  }

  @Test
  void theBarGivesNoLetterToSidesThatAreStillMerging() {
    var journal = PlayedStory.of("nodes 3; split n1 | n2 | n3; n1+1; heal n1-n2");
    var now = journal.latest();

    assertThat(PartitionStatus.of(now, new MergeHistory(journal).at(now)))
        .contains(LAB.text("verdict.side.joined"));
  }

  @Test
  void onlyTheGapBetweenJoinedSidesLosesItsCrack() {
    var picture = healing("nodes 3; split n1 | n2 | n3; n1+1; heal n1-n2");

    assertThat(picture.gaps()).map(SidesPicture.Gap::isHealed).containsExactly(true, false);
    assertThat(picture.gaps().getLast().box().contains(picture.healMark().orElseThrow())).isTrue();
  }

  @Test
  void aHealedSideNoLongerSaysThatItHasNoQuorum() {
    var story = "nodes 3; split n1 n2 | n3; n1+1; consistency majority";
    var warning = GRAPH.text("side.quorum.none");

    assertThat(headings(story).getLast().sentence()).contains(warning);
    assertThat(healing(story + "; heal all").islands().getLast().heading().sentence())
        .doesNotContain(warning);
  }

  private static SidesPicture healing(String story) {
    var journal = PlayedStory.of(story);
    var now = journal.latest();
    var origin = new MergeHistory(journal).at(now).apart().orElseThrow();
    var plan = Splits.plan(origin, Stages.WHOLE.get(1));
    var links = DrawnLinks.of(now, plan, LinkFrames.Emphasis.NONE);
    return SidesPicture.of(ShownSides.joined(origin, now).orElseThrow(), plan, links, Lag.of(now));
  }

  private static List<SideHeading> headings(String story) {
    var now = PlayedStory.of(story).latest();
    return picture(now, Lag.of(now)).islands().stream()
        .map(SidesPicture.Labelled::heading)
        .toList();
  }

  private static SidesPicture picture(ClusterSnapshot now, Lag lag) {
    var plan = Splits.plan(now, Stages.WHOLE.get(1));
    return SidesPicture.of(
        ShownSides.of(now), plan, DrawnLinks.of(now, plan, LinkFrames.Emphasis.NONE), lag);
  }
}
