package hearsay.teach.lesson.record;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Operation;
import hearsay.engine.rule.TestRules;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class CustomRunTest {
  private static final Texts TEXTS = Texts.of(LessonRecorder.class);

  @Test
  void runOfACustomRuleBecomesNoLesson() throws IOException {
    try (var cluster = Cluster.start(ClusterSettings.of(1).withRule(TestRules.counter()))) {
      cluster.operate("n1", Operation.of(1)).join();

      assertThat(LessonRecorder.unsuitableReason(cluster.journal()))
          .contains(TEXTS.get("record.custom"));
    }
  }
}
