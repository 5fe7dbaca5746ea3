package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OpenFilesTest {
  @Test
  @Tag("long")
  void aThousandNodesWithEightLinksNeedSeventeenThousandSockets() {
    var settings = new ClusterSettings(1_000, Rule.PN, Topology.RANDOM, 0, 1);

    assertThat(OpenFiles.needed(settings, 1_000, Topology.RANDOM)).isBetween(16_300L, 17_000L);
  }

  @Test
  void filesAreShortOnlyWhereManyAreOpenAndFewAllowed() {
    assertThat(OpenFiles.isNearLimit(17_000, 20_000)).isTrue();
    assertThat(OpenFiles.isNearLimit(17_000, 524_288)).isFalse();
    assertThat(OpenFiles.isNearLimit(120, 1_024)).isFalse();
  }

  @Test
  void whoIsAllowedTooFewLearnsHowManyAreNeeded() {
    assertThatThrownBy(() -> OpenFiles.check(17_200, 4_096))
        .isInstanceOf(IOException.class)
        .hasMessageContainingAll("17,200", "4,096", "ulimit -n 17200");
    assertThatCode(() -> OpenFiles.check(4_096, 4_096)).doesNotThrowAnyException();
  }

  @Test
  void theSystemsListNamesTheLimitOrNone() {
    var limits =
        """
        Limit                     Soft Limit           Hard Limit           Units
        Max processes             95000                95000                processes
        Max open files            1024                 524288               files
        """;

    assertThat(OpenFiles.allowed(limits)).isEqualTo(1_024);
    assertThat(OpenFiles.allowed(limits.replace("1024  ", "unlimited"))).isEqualTo(Long.MAX_VALUE);
    assertThat(OpenFiles.allowed("")).isEqualTo(Long.MAX_VALUE);
  }
}
