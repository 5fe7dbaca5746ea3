package hearsay.ui.model.narration;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Topology;
import hearsay.journal.export.TextFormat;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.LessonCommands;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A `Stepped` event repeats what its effects have already said.
class SteppedEventsTest {
  private static List<Object> descriptions(Journal journal) throws IOException {
    var events = journal.read(0, Integer.MAX_VALUE).stream().map(JournalEntry::event).toList();
    var exports = new StringBuilder();
    for (var format : List.of(TextFormat.CSV, TextFormat.SHIVIZ)) {
      format.write(journal, 0, journal.end(), exports, _ -> {});
    }
    var withoutPositions = exports.toString().replaceAll("(?m)^([0-9.]+),[0-9]+,", "$1,");
    var bar = StatusFollower.at(journal, journal.end(), Optional.empty()).text();
    return List.of(
        SpokenEvents.of(events, 1_000, false), withoutPositions, bar.text(), bar.detail());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "add 1 at n1; cut n1-n2; together n1 +1, n2 +1; crash n3",
        "manual on; n1+1>m1; m1>n2; n2>n3; drop m1 to n3; read at n1; isolate n2; n3:restart"
      })
  void speechNarrationAndExportsAreTheSameWithoutThem(String lines) throws IOException {
    try (var cluster = Cluster.start(new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1))) {
      for (var line : lines.split("; ", -1)) {
        StepRunner.perform(cluster, LessonCommands.parseLine(line).getFirst());
        var journal = cluster.journal().recordedUntil(cluster.journal().end());
        var others = new ArrayList<JournalEntry>();
        for (var it : journal.read(0, Integer.MAX_VALUE)) {
          if (!(it.event() instanceof JournalEvent.Stepped)) {
            others.add(new JournalEntry(others.size(), it.atNanos(), it.wallMillis(), it.event()));
          }
        }

        assertThat(descriptions(journal))
            .as(line)
            .isEqualTo(descriptions(Journal.recorded(ClusterSnapshot.EMPTY, others)));
      }
    }
  }
}
