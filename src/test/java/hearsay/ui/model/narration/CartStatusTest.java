package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Approvals;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Rule;
import hearsay.journal.CartJournal;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.text.RequestText;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.QuorumStory;
import hearsay.ui.model.narration.cart.CartClaim;
import hearsay.ui.model.narration.cart.CartReason;
import hearsay.ui.model.narration.cart.CartSentences;
import hearsay.ui.model.narration.cart.CartWhy;
import hearsay.ui.model.narration.claim.Audience;
import hearsay.ui.model.narration.claim.ClusterClaim;
import hearsay.ui.model.narration.claim.VerdictText.Tone;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;

class CartStatusTest {
  private static final List<Rule> RULES = Rule.CARTS;
  private static final Texts CART = Texts.of(CartClaim.class, "cart");
  private static final String EXCHANGE = " n1>n2 n2>n1 n1>n3";
  private static final String REMOVAL = "n1+milk n1>n2 n1-milk n2+eggs";

  @ParameterizedTest
  @CsvSource({
    "n1+milk n2+eggs,                                       lost, good, good",
    "n1+milk n1>n2 n1-milk n2+eggs,                         back, back, good",
    "n1+milk n1>n2 n2+milk n1-milk,                         lost, good, good",
    "n2+milk n1+milk n1-milk,                               lost, good, good",
    "n1+milk n1-milk n1+milk,                               good, good, good",
    "n1+milk n1>n2 n1-milk,                                 good, good, good",
    "n1+milk n1>n2 n1-milk n2-milk,                         good, good, good",
    "n1+milk n2+milk n1>n3 n1-milk n2>n1 n2-milk n3>n1,     good, good, good"
  })
  void isGreenOnlyForTheExpectedCartAndAlwaysSaysWhy(
      String story, String lww, String siblings, String orSet) {
    var results = List.of(lww, siblings, orSet);
    for (var rule : RULES) {
      var status = status(play(rule, story + EXCHANGE));
      var verdict = ((CartClaim.Standing) status.headline()).verdict();
      var result = results.get(RULES.indexOf(rule));

      assertThat(status.line()).containsInstanceOf(CartClaim.Outcome.class);
      assertThat(status.text().tone()).isEqualTo(result.equals("good") ? Tone.GOOD : Tone.WRONG);
      if (!result.equals("good")) {
        var anomaly = (Verdict.CartAnomaly) verdict;
        assertThat(result.equals("lost") ? anomaly.lost() : anomaly.cameBack())
            .containsExactly(Item.MILK);
      }
    }
  }

  @Test
  void wordsEachStepOfAStory() {
    var report = new StringBuilder();
    var stories =
        List.of(
            "n1+milk n2+eggs",
            REMOVAL,
            "n1+milk n1>n2 n2+milk n1-milk",
            "n1+milk n2+milk n1>n3 n1-milk n2>n1 n2-milk n3>n1");
    for (var story : stories) {
      for (var rule : RULES) {
        report.append("== %s: %s\n".formatted(rule.keyword(), story));
        var journal = new CartJournal(rule, "n1", "n2", "n3");
        var steps = (story + EXCHANGE).split(" ", -1);
        for (var step : steps) {
          var status = status(journal.play(step).happens(new JournalEvent.Paused()));
          var totals = status.totals().isEmpty() ? "" : " | " + status.totalsText();
          report.append(
              "%-8s %s | %s%s\n"
                  .formatted(step, status.text().text(), status.text().detail(), totals));
        }
        CartWhy.lines(journal.snapshot())
            .forEach(line -> report.append("Why?     ").append(line).append('\n'));
      }
    }
    Approvals.verify("cart-status", report.toString());
  }

  @ParameterizedTest
  @FieldSource("RULES")
  void theExplanationOutlastsGossipAndAFork(Rule rule) {
    var journal = play(rule, REMOVAL + EXCHANGE);
    var explanation = status(journal).line();

    assertThat(status(journal.play("n2>n3 n3>n1 n1>n2")).line()).isEqualTo(explanation);
    assertThat(status(journal.fork()).line()).isEqualTo(explanation);
    assertThat(status(journal).announcement()).endsWith(explanation.orElseThrow().text());
  }

  @Test
  void anAnomalyKeepsItsCauseAfterLaterWrites() {
    var story = REMOVAL + EXCHANGE + " n3+bread n3>n1 n3>n2";

    assertThat(reasons(play(Rule.LWW, story)))
        .isEqualTo(reasons(play(Rule.LWW, REMOVAL + EXCHANGE)));
    assertThat(reasons(play(Rule.SIBLINGS, story)))
        .singleElement()
        .isInstanceOf(CartReason.Inherited.class);
  }

  @Test
  void aWriteFromASlowClockIsExplainedAtOnceAndAfterConvergence() {
    var journal = play(Rule.LWW, "n1+milk n1>n2 n1>n3");
    journal.happens(new JournalEvent.ClockChanged("n2", -10_000)).play("n2+eggs");
    var atOnce = (CartClaim.Ineffective) status(journal).line().orElseThrow();

    assertThat(atOnce.reason().write().timeMillis()).isNegative();
    assertThat(reasons(journal.play("n2>n1 n2>n3"))).containsExactly(atOnce.reason());
    assertThat(status(journal).totals())
        .containsExactly(new CartClaim.Expected(Set.of(Item.MILK, Item.EGGS)));
  }

  @ParameterizedTest
  @FieldSource("RULES")
  void aPartitionNamesEachSidesCartAndIsNeverGreen(Rule rule) {
    var journal = play(rule, "n1+milk n1>n2 n1>n3").cut("n1", "n2").cut("n1", "n3");
    assertThat(status(journal).text().tone()).isEqualTo(Tone.APART);

    assertThat(status(journal.play("n1-milk")).headline().text())
        .contains(CartNames.items(Set.of(Item.MILK)), CartNames.items(Set.of()));
  }

  @ParameterizedTest
  @FieldSource("RULES")
  void aMergeIsStillExplainedAfterItsLinkIsCut(Rule rule) {
    var journal = play(rule, "n1+milk n1>n2").cut("n1", "n2");

    assertThat(status(journal).line()).containsInstanceOf(CartClaim.Merge.class);
  }

  @ParameterizedTest
  @FieldSource("RULES")
  void aCrashNamesTheUpdateThatItLost(Rule rule) {
    var journal = play(rule, "n1+milk n1>n2 n1>n3 n1+eggs").crash("n1");
    var status = status(journal);

    assertThat(status.text().tone()).isEqualTo(Tone.WRONG);
    assertThat(status.text().detail())
        .isEqualTo(CART.get("lost", CART.get("update", "n1", "+eggs")));
    assertThat(status.restart()).contains("n1");
    assertThat(status(journal.restart("n1").play("n2>n1")).text().tone()).isEqualTo(Tone.WRONG);
  }

  @Test
  void neitherAnOldNorANewLossHidesTheOther() {
    var journal = play(Rule.LWW, "n2+eggs n1+milk n2>n1 n1>n2 n1>n3");
    var anomaly = status(journal).headline().text();
    var both = CART.get("lost.also", anomaly, CART.get("update", "n1", "+bread"), 1);

    var crashed = status(journal.play("n1+bread").crash("n1"));
    assertThat(crashed.headline().text()).isEqualTo(both);
    assertThat(crashed.line()).containsInstanceOf(CartClaim.Lost.class);
    assertThat(crashed.totals()).containsExactly(new CartClaim.Expected(Set.of(Item.values())));

    var later = status(journal.restart("n1").play("n2>n1 n2+milk n2>n1 n2>n3"));
    assertThat(later.headline().text()).isEqualTo(both);
    assertThat(later.line()).containsInstanceOf(CartClaim.Outcome.class);
    assertThat(later.totals()).isEqualTo(crashed.totals());
  }

  @Test
  void versionVectorsNameTheirNodesInALargeCluster() {
    var nodes = IntStream.rangeClosed(1, 12).mapToObj(i -> "n" + i).toArray(String[]::new);
    var journal =
        new CartJournal(Rule.SIBLINGS, nodes).play("n1+milk n1>n3 n1>n9 n9-milk n3+eggs n9>n3");
    assertThat(status(journal).text().detail())
        .contains("(n1:1, n3:1, n9:0)", "(n1:1, n3:0, n9:1)");
  }

  @Test
  void aTieNamesTheOrderThatDecidesIt() {
    var sentences = new CartSentences(play(Rule.LWW, "n1+milk").snapshot());
    var n4 = new Basis.Timestamp(1_000, new ActorId("n4", 1));
    var n10 = new Basis.Timestamp(1_000, new ActorId("n10", 2));
    var n4Again = new Basis.Timestamp(1_000, new ActorId("n4", 2));

    assertThat(n4.writer()).isGreaterThan(n10.writer());
    assertThat(sentences.sentence(new CartReason.Replaced(n4, n10)))
        .endsWith(CART.get("tie.names", "n4", "n10"));
    assertThat(sentences.sentence(new CartReason.Outdated(n4Again, n4)))
        .endsWith(CART.get("tie.restart", "n4", "n4"));
  }

  @ParameterizedTest
  @FieldSource("RULES")
  void invitesTheFirstAddAndNamesOnlyTheRuleDuringAQuestion(Rule rule) {
    var free = new Audience(true, Set.of(), Optional.empty());
    var asked =
        new Audience(
            false,
            Set.of(Concealed.RESULTS, Concealed.STATUS, Concealed.PROGRESS),
            Optional.empty());

    assertThat(ClaimChecker.claims(status(new CartJournal(rule, "n1", "n2"), free)))
        .containsExactly(new CartClaim.Invitation(), new CartClaim.Replicated());
    assertThat(ClaimChecker.claims(status(play(rule, REMOVAL + EXCHANGE), asked)))
        .containsExactly(new ClusterClaim.Withheld(), new CartClaim.Setup(rule));
  }

  @Test
  void speechNamesTheCartAfterAMerge() {
    var events = play(Rule.OR_SET, "n1+milk n1>n2").entries().getLast().event();

    assertThat(SpokenEvents.of(List.of(events), 1, false))
        .containsExactly(CART.get("heard", "n2", "n1", Item.MILK.label().text(), 1));
  }

  @Test
  void speechSaysNoMoreThanABadgeWhileTheStatusIsHidden() {
    var timeout = (JournalEvent.RequestEvent) QuorumStory.timeout();

    assertThat(SpokenEvents.of(List.of(timeout), 1, true))
        .singleElement()
        .asString()
        .endsWith(RequestText.label(timeout.request()));
  }

  private static CartJournal play(Rule rule, String story) {
    return new CartJournal(rule, "n1", "n2", "n3").play(story);
  }

  private static List<CartReason> reasons(CartJournal journal) {
    return ((CartClaim.Outcome) status(journal).line().orElseThrow()).reasons();
  }

  private static Status status(CartJournal journal) {
    return status(journal, Audience.VIEWER);
  }

  private static Status status(CartJournal journal, Audience audience) {
    var now = journal.snapshot();
    var moment = new ShownMoment(now, now, List.of(), true, true, now.atNanos(), 0);
    return new StatusFollower(journal::journal).onFrame(moment, audience);
  }
}
