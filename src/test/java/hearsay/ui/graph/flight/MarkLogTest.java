package hearsay.ui.graph.flight;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Rule;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.fold.ClusterFold;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.GraphWorld;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.List;
import java.util.Random;
import java.util.stream.Gatherers;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class MarkLogTest {
  private final GraphWorld world = GraphWorld.mesh(3).click("n3");
  private final MessageEffects log = new MessageEffects();

  @Test
  void lostFrameIsMarkedWhereItWas() {
    var frame = world.send("n1", "n2", 1_000_000_000);
    var before = world.snapshot();
    var from = world.end();
    world.nowNanos = 250_000_000;
    world.lose(frame, "n1", "n2");

    log.add(before, world.entriesSince(from));

    var mark = visible().getFirst();
    assertThat(mark.kind()).isEqualTo(MessageEffect.Kind.LOST);
    assertThat(mark.fraction()).isCloseTo(0.25, Offset.offset(1e-9));
    assertThat(mark.text()).isEqualTo("severed");
  }

  @Test
  void frameEndsAsItWasReceived() {
    assertThat(kindsAfter(Reception.CHANGED, 1_000_000_000)).isEmpty();
    assertThat(kindsAfter(Reception.KNEW, 1_000_000_000)).isEmpty();
    assertThat(kindsAfter(Reception.REFUSED, 1_000_000_000))
        .containsExactly(MessageEffect.Kind.REJECTED);
  }

  @Test
  void frameTooQuickForADotLeavesATrace() {
    assertThat(kindsAfter(Reception.CHANGED, 1_000_000)).containsExactly(MessageEffect.Kind.FLASH);
  }

  @Test
  void refusedFrameSaysWhy() {
    kindsAfter(Reception.REFUSED, 1_000_000_000);

    assertThat(visible().getFirst().text()).isEqualTo("its version is not higher");
  }

  @Test
  void marksFadeAway() {
    kindsAfter(Reception.CHANGED, 1_000_000);

    assertThat(log.visible(world.end(), bornNanos() + 5_000_000_000L, ShownMessages.ALL)).isEmpty();
  }

  @Test
  void oldestMarksGiveWay() {
    var from = world.end();
    for (var i = 0; i <= MessageEffects.MAX_EFFECTS; i++) {
      world.deliver(world.send("n1", "n2", 1), "n1", "n2", Reception.REFUSED);
    }
    log.add(world.snapshot(), world.entriesSince(from));

    assertThat(visible()).hasSizeLessThanOrEqualTo(MessageEffects.MAX_EFFECTS);
    assertThat(visible().getFirst().position()).isGreaterThan(from + 2);
  }

  @Test
  void whatIsSaidManyTimesAtOnceInOnePlaceIsOneMark() {
    var from = world.end();
    for (var i = 0; i < 200; i++) {
      world.deliver(world.send("n1", "n2", 1), "n1", "n2", Reception.CHANGED);
    }
    log.add(world.snapshot(), world.entriesSince(from));

    var pulses =
        visible().stream().filter(mark -> mark.kind() == MessageEffect.Kind.FLASH).toList();
    var slots = (bornNanos() - pulses.getFirst().startNanos()) / 80_000_000 + 2;
    assertThat(pulses).hasSizeLessThanOrEqualTo((int) slots);
  }

  private List<MessageEffect> visible() {
    return log.visible(world.end(), bornNanos(), ShownMessages.ALL);
  }

  private long bornNanos() {
    return world.entriesSince(0).getLast().wallMillis() * 1_000_000;
  }

  private List<MessageEffect.Kind> kindsAfter(Reception reception, long flightNanos) {
    log.clear();
    var frame = world.send("n1", "n2", flightNanos);
    var before = world.snapshot();
    var from = world.end();
    world.nowNanos += flightNanos;
    world.deliver(frame, "n1", "n2", reception);
    log.add(before, world.entriesSince(from));
    return visible().stream().map(MessageEffect::kind).toList();
  }

  @Test
  void marksAreTheSameHoweverManyEntriesAPulseBrings() {
    var story = Story.of(Rule.PN, "n1", "n2", "n3", "n4");
    var random = new Random(1);
    for (var deed = 0; deed < 150; deed++) {
      var from = random.nextInt(4);
      if (deed % 25 == 0) {
        story.click("n" + (from + 1), 1);
      }
      story.tell("n" + (from + 1), "n" + ((from + random.nextInt(1, 4)) % 4 + 1));
    }
    var entries = story.entries();
    var atOnce = marks(entries, entries.size());

    assertThat(atOnce).anyMatch(mark -> mark.kind() == MessageEffect.Kind.FLASH);
    for (var pulse = 1; pulse < 20; pulse++) {
      assertThat(marks(entries, pulse)).as("%d entries a pulse", pulse).isEqualTo(atOnce);
    }
  }

  private static List<MessageEffect> marks(List<JournalEntry> entries, int pulse) {
    var marks = new MessageEffects();
    var before = ClusterSnapshot.EMPTY;
    for (var fresh : entries.stream().gather(Gatherers.windowFixed(pulse)).toList()) {
      marks.add(before, fresh);
      before = ClusterFold.apply(before, fresh);
    }
    return marks.visible(entries.size(), 0, ShownMessages.ALL);
  }
}
