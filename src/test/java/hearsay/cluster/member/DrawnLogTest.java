package hearsay.cluster.member;

import static hearsay.base.text.Wording.OPENED_CARD;
import static hearsay.cluster.Clusters.awaitConverged;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.wal.format.FileRecords;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Topology;
import hearsay.ui.graph.inside.NodeDisk;
import hearsay.ui.graph.inside.NodePanels;
import hearsay.ui.graph.inside.NodePanels.Time;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// The cells on an opened card are the records in the node's file.
class DrawnLogTest {
  private final NodePanels panels = new NodePanels();

  private static ClusterSettings settings(Rule rule) {
    return new ClusterSettings(2, rule, Topology.MESH, 0, 1).withLog(true);
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void cellsMatchTheFileBeforeACrashDuringTheReplayAndAfterIt(Rule rule) throws IOException {
    try (var cluster = Cluster.start(settings(rule))) {
      assertThat(drawn(cluster, Time.AT_REST)).hasSize(1).isEqualTo(inFile(cluster));
      cluster.operate("n2", 5).join();
      awaitConverged(cluster, 5);
      assertThat(cluster.member("n1").runner().flushLog()).isTrue();
      cluster.operate("n1", 2).join();
      cluster.operate("n1", -1).join();
      var written = inFile(cluster);
      assertThat(drawn(cluster, Time.AT_REST)).hasSizeGreaterThan(3).isEqualTo(written);

      cluster.crash("n1");
      assertThat(drawn(cluster, Time.AT_REST)).isEqualTo(written).isEqualTo(inFile(cluster));

      cluster.restart("n1");
      assertThat(drawn(cluster, new Time(OptionalLong.empty(), 0))).isEqualTo(written);
      assertThat(drawn(cluster, Time.AT_REST)).hasSize(1).isEqualTo(inFile(cluster));
      assertThat(disk(cluster, Time.AT_REST).status())
          .isEqualTo(OPENED_CARD.text("log.replayed", written.size()));

      cluster.operate("n1", 1).join();
      assertThat(drawn(cluster, Time.AT_REST)).hasSize(2).isEqualTo(inFile(cluster));
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aRunThatContinuesFromThePastKeepsItsRecords(Rule rule) throws IOException {
    try (var first = Cluster.start(settings(rule))) {
      first.operate("n1", 1).join();
      first.operate("n1", 1).join();
      long back = first.journal().end();
      first.operate("n1", 1).join();

      try (var cluster = Cluster.resume(first.journal(), back, settings(rule))) {
        assertThat(drawn(cluster, Time.AT_REST)).hasSize(3).isEqualTo(inFile(cluster));
        cluster.operate("n1", -1).join();
        var written = inFile(cluster);
        assertThat(drawn(cluster, Time.AT_REST)).hasSize(4).isEqualTo(written);

        cluster.crash("n1");
        cluster.restart("n1");
        assertThat(drawn(cluster, new Time(OptionalLong.empty(), 0))).isEqualTo(written);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void aCrashedNodeKeepsItsRecordsWhenItsRestartIsTakenBack(Rule rule) throws IOException {
    try (var first = Cluster.start(settings(rule))) {
      for (int i = 0; i < 5; i++) {
        first.operate("n1", 1).join();
      }
      first.crash("n1");
      var written = inFile(first);
      long back = first.journal().end();
      first.restart("n1");

      try (var cluster = Cluster.resume(first.journal(), back, settings(rule))) {
        assertThat(drawn(cluster, Time.AT_REST)).isEqualTo(written).isEqualTo(inFile(cluster));

        cluster.restart("n1");
        assertThat(disk(cluster, Time.AT_REST).status())
            .isEqualTo(OPENED_CARD.text("log.replayed", 6));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whatANodeHadHeardButNotLoggedBecomesARecordWhenTheRunContinues(Rule rule)
      throws IOException {
    try (var first = Cluster.start(settings(rule))) {
      first.operate("n2", 5).join();
      awaitConverged(first, 5);
      var journal = first.journal();
      long heard = journal.end();
      while (journal.snapshotAt(heard - 1).node("n1").orElseThrow().state().version().signum()
          > 0) {
        heard--;
      }

      try (var cluster = Cluster.resume(journal, heard, settings(rule))) {
        assertThat(drawn(cluster, Time.AT_REST)).hasSize(2).isEqualTo(inFile(cluster));
        cluster.operate("n1", 1).join();
        assertThat(drawn(cluster, Time.AT_REST)).hasSize(3).isEqualTo(inFile(cluster));
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void olderRecordsAreCounted(Rule rule) throws IOException {
    try (var cluster = Cluster.start(settings(rule))) {
      for (int i = 0; i < 12; i++) {
        cluster.operate("n1", 1).join();
      }

      int older = (int) disk(cluster, Time.AT_REST).older();

      assertThat(older).isPositive();
      assertThat(drawn(cluster, Time.AT_REST)).isEqualTo(inFile(cluster).subList(older, 13));
    }
  }

  private NodeDisk disk(Cluster cluster, Time time) {
    var journal = cluster.journal();
    return requireNonNull(panels.of(journal, journal.latest(), "n1", time, Set.of()).disk());
  }

  private List<String> drawn(Cluster cluster, Time time) {
    return disk(cluster, time).cells().stream()
        .map(cell ->
            (cell.isSnapshot() ? "snapshot " : "")
                + cell.parts().stream().map(it -> it.label() + ":" + it.figure()).toList())
        .toList();
  }

  private static List<String> inFile(Cluster cluster) throws IOException {
    try (var files = Files.list(requireNonNull(cluster.recovery().logs()).directory("n1"))) {
      var segments = files.filter(file -> file.toString().endsWith(".log")).toList();
      assertThat(segments).hasSize(1);
      return FileRecords.read(segments.getFirst()).stream().map(DrawnLogTest::text).toList();
    }
  }

  private static String text(FileRecords.Found record) {
    var parts = new ArrayList<String>();
    var value = NodeNames.number(record.content().value());
    if (record.content() instanceof VersionedCounter counter) {
      parts.add("v" + counter.version() + ":" + value);
    } else if (record.isSnapshot()) {
      parts.add(":" + value);
    } else if (record.content() instanceof PnCounter counter) {
      counter.forEach((actor, it) ->
          parts.add(
              actor.name()
                  + ":"
                  + it.increments()
                  + (it.decrements() == 0 ? "" : "−" + it.decrements())));
    }
    return (record.isSnapshot() ? "snapshot " : "") + parts;
  }
}
