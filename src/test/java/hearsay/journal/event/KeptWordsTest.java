package hearsay.journal.event;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Language;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.transport.LossReason;
import hearsay.journal.RandomStory;
import hearsay.journal.snapshot.NodeSnapshot;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KeptWordsTest {
  @AfterEach
  void speakEnglishAgain() {
    Language.set(Locale.ENGLISH);
  }

  @Test
  void everyLossAndEveryTopologyIsKnown() {
    Language.set(Language.PSEUDO);

    assertThat(LossReason.values())
        .allMatch(it -> StoredText.translate(it.detail()).startsWith("["));
    assertThat(Topology.values()).allMatch(it -> StoredText.translate(it.text()).startsWith("["));
  }

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  void whatEverHappensToANodeIsKnown(Rule rule) {
    var happenings =
        LongStream.range(0, 50)
            .mapToObj(seed -> RandomStory.of(rule, seed, 40).snapshot())
            .flatMap(snapshot -> snapshot.nodes().values().stream())
            .map(NodeSnapshot::activity)
            .filter(words -> !words.text().matches("|a word")) // the warning of a story
            .collect(Collectors.toSet());

    Language.set(Language.PSEUDO);

    assertThat(happenings)
        .isNotEmpty()
        .allMatch(words -> StoredText.translate(words).startsWith("["));
  }
}
