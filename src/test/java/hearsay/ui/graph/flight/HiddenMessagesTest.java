package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.engine.protocol.StateDigest;
import hearsay.journal.Story;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.graph.legend.SeenSymbols;
import hearsay.ui.graph.legend.SeenSymbols.Symbol;
import hearsay.ui.model.pulse.MessageFilter;
import hearsay.ui.model.pulse.MessageFilter.Mode;
import hearsay.ui.model.pulse.ShownMessages;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HiddenMessagesTest {
  private static final long HOP_NANOS = 1_000_000_000;

  private final Story story = Story.of(Rule.PN, "n1", "n2", "n3");
  private final MessageFilter filter = new MessageFilter(() -> story.spread(1));
  private final MessageEffects effects = new MessageEffects();
  private ClusterSnapshot shown = ClusterSnapshot.EMPTY;
  private Mode mode = Mode.CATCHING_UP;
  private @Nullable FrameKey selected;

  @Test
  void routineMessagesOfAnUpToDateSideAreHiddenWithTheirArrivalsAndLosses() {
    var arriving = send("n1", "n2");
    var lost = send("n2", "n3");
    assertThat(drawn()).isEmpty();

    story.deliver(arriving).lose(lost);
    assertThat(marks()).isEmpty();

    mode = Mode.ALL;
    assertThat(marks()).containsExactly(MessageEffect.Kind.LOST);
  }

  @Test
  void allMessagesAndASelectedMessageAreDrawn() {
    var first = send("n1", "n2");
    var second = send("n2", "n3");

    selected = second;
    assertThat(drawn()).containsExactly(second);
    mode = Mode.ALL;
    assertThat(drawn()).containsExactlyInAnyOrder(first, second);
  }

  @Test
  void anUpdateDoesNotRevealAMessageInMidLink() {
    send("n2", "n3");
    drawn();

    story.click("n1", 1);
    var update = send("n1", "n2");
    var later = send("n3", "n2");

    assertThat(drawn()).containsExactlyInAnyOrder(update, later);
  }

  @Test
  void duplicatesForwardedAroundConvergenceNeverAppear() {
    story.click("n1", 1).tell("n1", "n2");
    send("n2", "n1");
    drawn();
    story.tell("n1", "n3");
    send("n3", "n2");

    var flights = table();
    for (var fraction = 0.0; fraction <= 1; fraction += 0.001) {
      for (var dot = 0; dot < flights.size(); dot++) {
        assertThat(flights.opacity(dot, fraction)).isLessThan(0.05);
      }
    }
  }

  @Test
  void aMessageInMidLinkFadesOutAtConvergenceAndCannotBeClickedThen() {
    story.click("n1", 1).tell("n1", "n2");
    send("n2", "n1");
    drawn();
    IntStream.range(0, 500).forEach(_ -> story.happens(new JournalEvent.RoundRescheduled("n1", 0)));
    story.tell("n1", "n3");

    var flights = table();
    var late = story.snapshot().atNanos() + 3 * HOP_NANOS / 10;

    assertThat(flights.opacity(0, 0.5)).isEqualTo(1);
    assertThat(flights.opacity(0, 0.6)).isBetween(0.4, 0.6);
    assertThat(flights.near(flights.pointAt(0, late), false, _ -> 50, late, late)).isEmpty();
  }

  @Test
  void eachSideOfAPartitionIsStillUntilItHeals() {
    story.partition(Set.of("n1"), Set.of("n2", "n3")).click("n1", 1);
    send("n2", "n3");
    assertThat(drawn()).isEmpty();

    story.heal("n1", "n2").heal("n2", "n1");
    var search = send("n2", "n1");
    assertThat(drawn()).containsExactly(search);
  }

  @Test
  void theLossOfAnUpdateIsMarkedThoughEverySideIsThenUpToDate() {
    story.click("n1", 1);
    var update = send("n1", "n2");
    drawn();

    story.lose(update).partition(Set.of("n1"), Set.of("n2", "n3"));

    assertThat(marks()).containsExactly(MessageEffect.Kind.LOST);
  }

  @Test
  void routineMessagesDoNotTellThatASideIsBehindDuringAQuestion() {
    mode = Mode.NONE;
    story.click("n1", 1);
    var update = send("n1", "n2");
    send("n2", "n3");

    assertThat(drawn()).containsExactly(update);
  }

  @Test
  void aLessonCanLeaveOutTheDigestsOfACatchUp() {
    story
        .click("n1", 1)
        .partition(Set.of("n1"), Set.of("n2", "n3"))
        .heal("n1", "n2")
        .heal("n2", "n1");
    var summary = StateDigest.of(new ActorId("n2", 1), PnCounter.empty());
    var digest = story.send("n2", "n3", new Message.Digest(summary));
    long dueNanos = story.snapshot().atNanos() + HOP_NANOS;
    story.happens(
        new JournalEvent.FrameHeld(digest, new Link("n2", "n3"), MessageKind.DIGEST, dueNanos));
    var state = send("n3", "n2");
    assertThat(drawn()).contains(digest, state);

    mode = Mode.WITHOUT_DIGESTS;
    assertThat(drawn()).containsExactly(state);
    story.lose(digest);
    assertThat(marks()).isEmpty();
  }

  @Test
  void theLegendOmitsHiddenMessages() {
    story.click("n1", 1).tell("n1", "n2").tell("n1", "n3").tell("n2", "n3");
    drawn();
    var journal = story.spread(1);

    assertThat(new SeenSymbols().drawn(shown, journal, filter.shown()))
        .contains(Symbol.FILL)
        .doesNotContain(Symbol.REDUNDANT);
    assertThat(new SeenSymbols().drawn(shown, journal, ShownMessages.ALL))
        .contains(Symbol.REDUNDANT);
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4})
  @Tag("long")
  void historyDrawsWhatWasDrawnLive(long seed) {
    var random = new Random(seed);
    var moving = new ArrayList<FrameKey>();
    for (var step = 0; step < 150; step++) {
      var from = random.nextInt(3);
      if (random.nextInt(20) == 0) {
        story.click("n" + (from + 1), 1);
      } else if (moving.size() < 4) {
        moving.add(send("n" + (from + 1), "n" + ((from + 1 + random.nextInt(2)) % 3 + 1)));
      } else {
        story.deliver(moving.removeFirst());
      }
      if (random.nextInt(3) == 0) {
        var live = opacities(table());
        var past = new MessageFilter(() -> story.spread(1));
        past.onFrame(new ShownMoment(shown, shown, List.of(), true, false, 0, 0), mode, null);
        assertThat(opacities(table(past.shown()))).as("step %d", step).isEqualTo(live);
      }
    }
  }

  private static List<String> opacities(FlightTable flights) {
    return IntStream.range(0, flights.size())
        .mapToObj(dot -> flights.frame(dot) + " " + flights.opacity(dot, 0.01))
        .toList();
  }

  private FrameKey send(String from, String to) {
    var frame = story.send(from, to);
    var dueNanos = story.snapshot().atNanos() + HOP_NANOS;
    story.happens(
        new JournalEvent.FrameHeld(frame, new Link(from, to), MessageKind.STATE, dueNanos));
    return frame;
  }

  /// Shows the next frame, and returns its messages.
  private FlightTable table() {
    var before = shown;
    shown = story.snapshot();
    var fresh =
        List.copyOf(story.entries().subList((int) before.position(), (int) shown.position()));
    filter.onFrame(new ShownMoment(before, shown, fresh, false, true, 0, 0), mode, selected);
    effects.add(before, fresh);
    return table(filter.shown());
  }

  private FlightTable table(ShownMessages messages) {
    return Flights.of(shown, GraphWorld.mesh(3).plan(), messages);
  }

  private List<FrameKey> drawn() {
    var flights = table();
    return IntStream.range(0, flights.size()).mapToObj(flights::frame).toList();
  }

  private List<MessageEffect.Kind> marks() {
    table();
    return effects.visible(shown.position(), 0, filter.shown()).stream()
        .map(MessageEffect::kind)
        .toList();
  }
}
