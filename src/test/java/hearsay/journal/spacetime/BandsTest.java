package hearsay.journal.spacetime;

import static hearsay.base.text.Wording.EVENTS;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Rule;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BandsTest {
  private static final ClusterSnapshot JOINED = Story.of(Rule.PN, "n1", "n2").snapshot();
  private static final ClusterSnapshot APART =
      Story.of(Rule.PN, "n1", "n2").cut("n1", "n2").snapshot();

  private static JournalEntry entry(long position, long millis, JournalEvent event) {
    return new JournalEntry(position, millis * 1_000_000, millis, event);
  }

  private static JournalEvent cut() {
    return new JournalEvent.LinkFaultsChanged(new Link("n1", "n2"), LinkFaults.SEVERED);
  }

  @Test
  void cutsInAFlurryAreOnePartitionFromTheFirstOfThem() {
    var bands = new Bands(ClusterSnapshot.EMPTY, at -> at == 12 ? APART : JOINED);

    bands.accept(entry(10, 100, cut()));
    bands.accept(entry(11, 101, cut()));
    bands.accept(entry(12, 500, new JournalEvent.Warned("n1", Detail.literal("later"))));

    assertThat(bands.bands()).hasSize(1);
    assertThat(bands.bands().getFirst().fromPosition()).isEqualTo(10);
    assertThat(bands.bands().getFirst().text(name -> name))
        .isEqualTo(EVENTS.text("partition", "n1 | n2"));
    assertThat(bands.bands().getFirst().isOpen()).isTrue();
  }

  @Test
  void aPartitionEndsWhereItIsHealed() {
    var bands = new Bands(ClusterSnapshot.EMPTY, at -> at == 1 ? APART : JOINED);

    bands.accept(entry(0, 100, cut()));
    bands.accept(entry(1, 900, cut()));
    bands.caughtUp(Long.MAX_VALUE);

    var parted = PartitionSummary.of(APART.groups(), APART);
    assertThat(bands.bands())
        .containsExactly(
            new Interval(Interval.Kind.PARTITION, 0, 100_000_000, 1, 900_000_000, parted));
  }

  @Test
  void aChangeThatMayYetGoOnIsNotShown() {
    var bands = new Bands(ClusterSnapshot.EMPTY, _ -> APART);

    bands.accept(entry(0, 100, cut()));
    bands.caughtUp(150);

    assertThat(bands.bands()).isEmpty();
  }

  @Test
  void aOneWayCutSaysWhoHears() {
    var deaf = new Group(0, Set.of("n1"), Set.of());
    var hearing = new Group(1, Set.of("n2"), Set.of(0));

    assertThat(PartitionSummary.of(List.of(deaf, hearing), APART).text(name -> name))
        .isEqualTo(EVENTS.text("partition.one_way", "n1 | n2", "n2", "n1", 1));
    assertThat(
            PartitionSummary.of(
                    List.of(deaf, hearing, new Group(2, Set.of("n3"), Set.of(0))), APART)
                .text(name -> name))
        .isEqualTo(
            EVENTS.text(
                "partition.one_way",
                "n1 | n2 | n3",
                NodeNames.joinWithAnd(List.of("n2", "n3")),
                "n1",
                2));
    assertThat(PartitionSummary.of(List.of(deaf), APART).text(name -> name)).isEmpty();
  }

  @Test
  void aPauseLastsUntilItIsOver() {
    var bands = new Bands(ClusterSnapshot.EMPTY, _ -> JOINED);

    bands.accept(entry(3, 100, new JournalEvent.Paused()));
    bands.accept(entry(5, 900, new JournalEvent.Resumed()));

    assertThat(bands.bands())
        .containsExactly(
            new Interval(
                Interval.Kind.PAUSE, 3, 100_000_000, 5, 900_000_000, PartitionSummary.NONE));
    assertThat(bands.bands().getFirst().text(name -> name)).isEqualTo(EVENTS.text("paused"));
  }
}
