package hearsay.ui.model.lesson;

import static hearsay.base.text.Wording.CARD_REQUESTS;
import static hearsay.base.text.Wording.GRAPH;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Item;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.verdict.Verdict;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.play.Phase;
import hearsay.ui.graph.group.SideQuorum;
import hearsay.ui.graph.legend.SeenSymbols;
import hearsay.ui.graph.legend.SeenSymbols.Symbol;
import hearsay.ui.graph.model.CardMarks;
import hearsay.ui.graph.model.CardModels;
import hearsay.ui.graph.model.CollapsedNodes;
import hearsay.ui.graph.model.Highlights;
import hearsay.ui.model.LessonDriver;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMessages;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The stage, the bar and the feedback speak only of what a lesson is about.
class LessonSubjectTest {
  @ParameterizedTest
  @CsvSource({
    "partition-and-heal, true, true",
    "merge-maximum, true, false",
    "never-forgets, false, true",
    "last-ticket, false, true",
    "one-bridge, false, true"
  })
  void theTableAndTheDigestsAreShownOnlyWhereTheyAreTheSubject(
      String id, boolean showsMerge, boolean hidesDigests) throws IOException {
    try (var window = new LessonDriver(ReleasedLessons.of(id))) {
      window.lab.pulse();
      var shown = window.model.presentation().get();

      assertThat(shown.hides(Concealed.STATUS)).isFalse();
      assertThat(shown.showsMerge()).isEqualTo(showsMerge);
      assertThat(window.model.shownMessages().has(MessageKind.DIGEST)).isEqualTo(!hidesDigests);
    }
  }

  @Test
  void aLessonOnTheInsideStageHasDigestsButNoTable() throws IOException {
    try (var window = new LessonDriver(lesson("- say: Look inside.", "show: inside"))) {
      assertThat(window.model.presentation().get().showsMerge()).isFalse();
      assertThat(window.model.presentation().get().hidesDigests()).isFalse();
    }
  }

  @Test
  void theBarOffersNoRemedyThatATaskAsksFor() throws IOException {
    try (var window = new LessonDriver(ReleasedLessons.of("when-to-stop"))) {
      window.skipTo(2);
      window.lab.pulse();
      var bar = window.model.verdict();

      assertThat(Verdict.of(window.lab.now())).isInstanceOf(Verdict.Stalled.class);
      assertThat(bar.remedyProperty().get()).isEmpty();
      assertThat(bar.verdictProperty().get().detail())
          .isNotEmpty()
          .doesNotContainIgnoringCase("pull");
    }
  }

  @Test
  void theLegendOfALessonInManualModeHasNoDigest() throws IOException {
    var lesson =
        lesson(
            """
            - {say: n1 adds 1., do: [add 1 at n1, wait, round everywhere, wait]}
            - {say: Messages wait., do: [manual on, n2+1>m1]}
            """);
    try (var window = new LessonDriver(lesson)) {
      window.skipTo(1);
      window.lab.pulse();
      var now = window.lessons.cluster();
      var journal = window.model.cluster().journal();

      assertThat(new SeenSymbols().drawn(now, journal, ShownMessages.ALL))
          .contains(Symbol.REDUNDANT);
      assertThat(new SeenSymbols().drawn(now, journal, window.model.shownMessages()))
          .doesNotContain(Symbol.REDUNDANT);
    }
  }

  @Test
  void theBarOffersARestartOnlyOnceNoTaskIsLeft() throws IOException {
    var lesson =
        lesson(
            """
            - {say: n1 crashes., do: crash n1}
            - {say: Add 1., unlock: [plus-minus], turn: {goal: total = 1, solution: add 1 at n2}}
            - {say: n3 crashes., do: crash n3}
            """);
    try (var window = new LessonDriver(lesson)) {
      var offer = window.model.verdict().restartProperty();
      window.until(() -> !window.lab.now().down().isEmpty());
      assertThat(offer.get()).isEmpty();

      window.skipTo(2);
      window.until(() -> offer.get().equals("n3"));
    }
  }

  @Test
  void aWrongAnswerIsNotExplainedWithEventsThatNoDiagramShows() throws IOException {
    try (var window = new LessonDriver(ReleasedLessons.of("or-set"))) {
      window.skipTo(2);
      window.lessons.answer().draftProperty().set(new Value.Cart(Set.of(Item.MILK, Item.EGGS)));
      window.lessons.commit();
      window.until(Phase.REVEALED);

      assertThat(window.progress().visits().getLast().outcome().isRight()).isFalse();
      assertThat(window.lessons.boxes().diagnosis(2)).isEmpty();
    }
  }

  @Test
  void aReadThatOutlastsItsQuorumIsExplainedByTheReplicasThatAnswered() throws IOException {
    var lesson =
        lesson(
            """
            - say: n3 answers before it is cut off, and n1 afterwards.
              do: [consistency majority, isolate n1, "cut n2-n4, n2-n5", read at n2,
                wait until answers(n2) = 2, cut n2-n3, heal n1-n2]
              until: answered(n2)
            """);
    try (var window = new LessonDriver(lesson)) {
      window.until(Phase.READY);
      window.until(() -> answered(window, "n2").size() == 2);
      var now = window.lab.now();
      var side = now.groups().stream().filter(it -> it.members().contains("n2")).findFirst();

      assertThat(answered(window, "n2")).containsExactly("n1", "n3");
      assertThat(SideQuorum.ofSides(now).get(side.orElseThrow().index()).titles(now, side.get()))
          .contains(GRAPH.text("side.quorum.no_new_read"));
    }
  }

  @Test
  void aLateReplyToAnEarlierReadMarksNoReplica() throws IOException {
    var lesson =
        lesson(
            """
            - say: The reply of n2 belongs to the first read, and that of n3 to the second.
              do: [manual on, consistency write 2 read 2, read at n1, read at n1,
                m1>n2, m3>n1, m2>n3, m4>n1]
              until: answered(n1)
            """);
    try (var window = new LessonDriver(lesson)) {
      window.until(Phase.READY);
      window.until(() -> !answered(window, "n1").isEmpty());

      assertThat(answered(window, "n1")).containsExactly("n3");
    }
  }

  private static Lesson lesson(String steps, String... keys) {
    var text = SmallLesson.of("rule: pn, nodes: 5", steps) + String.join("\n", keys);
    var read = LessonFile.read(text, "small.yaml", 1);
    return read.lesson().orElseThrow(() -> new AssertionError(read.problems()));
  }

  /// Returns the nodes whose cards say that they have answered a read.
  private static List<String> answered(LessonDriver window, String reader) {
    var badges = window.model.badges().getValue();
    var state =
        new CardModels.UiState(Map.of(), Map.of(), "", false, false, CardMarks.NONE, badges);
    return CardModels.of(
            window.lab.now(),
            List.of(),
            CollapsedNodes.of(window.lab.now()),
            state,
            Highlights.NONE,
            0)
        .entrySet()
        .stream()
        .filter(it -> it.getValue().line().equals(CARD_REQUESTS.text("read.answered", reader)))
        .map(Map.Entry::getKey)
        .sorted()
        .toList();
  }
}
