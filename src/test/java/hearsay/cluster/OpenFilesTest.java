package hearsay.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.platform.OperatingSystem;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

class OpenFilesTest {
  @Test
  @Tag("long")
  void aThousandNodesWithEightLinksNeedSeventeenThousandSockets() {
    var settings = new ClusterSettings(1_000, Rule.PN, Topology.RANDOM, 0, 1);

    assertThat(OpenFiles.needed(settings, 1_000, Topology.RANDOM)).isBetween(16_300L, 17_000L);
  }

  @Test
  void filesAreShortOnlyWhereManyAreOpenAndFewAllowed() {
    assertThat(OpenFiles.mustCloseFirst(4_000, 20_000)).isTrue();
    assertThat(OpenFiles.mustCloseFirst(4_000, 524_288)).isFalse();
    assertThat(OpenFiles.mustCloseFirst(120, 1_024)).isFalse();
  }

  @Test
  void aLargeClusterClosesFirstEvenWithoutALimit() {
    assertThat(OpenFiles.mustCloseFirst(17_000, Long.MAX_VALUE)).isTrue();
  }

  @Test
  void theLowestOfSeveralLimitsApplies() {
    assertThat(OpenFiles.lowest(Stream.of("1048575", "10240"))).isEqualTo(10_240);
    assertThat(OpenFiles.lowest(Stream.of("unlimited", "24576"))).isEqualTo(24_576);
  }

  @Test
  @EnabledOnOs({OS.LINUX, OS.MAC})
  void macOsAsksAShellForTheLimit() {
    var limit = OpenFiles.allowed();

    OperatingSystem.MAC.simulate(
        () -> assertThat(OpenFiles.allowed()).isEqualTo(limit).isLessThan(Long.MAX_VALUE));
  }

  @Test
  void macOsIsNotAdvisedToRaiseItsLimit() {
    OperatingSystem.MAC.simulate(() ->
        assertThatThrownBy(() -> OpenFiles.check(17_200, 10_240))
            .hasMessageContainingAll("17,200", "10,240")
            .hasMessageNotContaining("ulimit"));
  }

  @Test
  void whoIsAllowedTooFewLearnsHowManyAreNeeded() {
    OperatingSystem.LINUX.simulate(() ->
        assertThatThrownBy(() -> OpenFiles.check(17_200, 4_096))
            .isInstanceOf(IOException.class)
            .hasMessageContainingAll("17,200", "4,096", "ulimit -n 17200"));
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
