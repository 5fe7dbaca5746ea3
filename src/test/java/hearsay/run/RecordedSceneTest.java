package hearsay.run;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.Host;
import hearsay.engine.crdt.Rule;
import hearsay.journal.description.Description;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.story.Lecture;
import hearsay.story.Story;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordedSceneTest {
  private static List<RecordedScene> record(String text, Host host) throws Exception {
    var lecture = Lecture.parse(text);
    return RecordedScene.of(
        lecture,
        lecture.scenes(),
        it -> ClusterSettings.of(1).withRule(it.ruleAfter(Rule.PN)).withHost(host));
  }

  private static List<String> outcome(ClusterSnapshot end) {
    var values =
        NodeNames.sorted(end.nodes().keySet()).stream()
            .map(it -> Description.value(end.node(it).orElseThrow(), Object::toString));
    return Stream.concat(
            values,
            Stream.of(end.requests().outcomes().toString(), "round " + end.rounds().round()))
        .toList();
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "nodes 5; topology line; manual off; n1+1; crash n3; n5+2; restart n3",
        "nodes 5; consistency majority; manual off; split n1 n2 | n3 n4 n5; n1+1; n3+2; heal"
            + " everything; read at n1",
        "nodes 3; consistency majority; manual off; crash n2; restart n2; n1+1; isolate n3; heal"
            + " everything; n3+1",
        "nodes 9; seed 3; gossip push stop after 1; manual off; n1+1; gossip pull",
        "rule versioned; nodes 3; manual off; together n1 +1, n2 +1",
        "rule lww; nodes 2; manual off; isolate n1; n1+milk; n2+eggs; heal everything",
        "rule operations causal; nodes 3; n1+1>m1 m1>n2 n2+2>m2 m2>n3; keep m1; manual off"
      })
  void skippingTimeOnRealSocketsChangesNoResult(String story) throws Exception {
    var waited = PlayedStory.of(Story.parse(story).ruleAfter(Rule.PN), story);

    var skipped = record(story, Host.SYSTEM).getFirst().journal();

    assertThat(outcome(skipped.latest())).isEqualTo(outcome(waited.latest()));
  }

  @Test
  void everyPressOfEveryRunHasItsPosition() throws Exception {
    var scenes =
        record(
            "nodes 2; manual off\nn1+1\nsay: One.\nn1+2; meanwhile n1+4\nstart over\nn1+8",
            new MemoryHost());

    assertThat(scenes)
        .map(scene ->
            scene.positions().stream()
                .map(at -> outcome(scene.journal().snapshotAt(at)).get(1))
                .toList())
        .containsExactly(List.of("0", "1", "1", "7"), List.of("0", "8"));
  }
}
