package hearsay.ui.model.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.base.text.Texts;
import hearsay.cluster.Cluster;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.run.RunController;
import hearsay.ui.model.PulsedLab;
import java.io.IOException;
import java.math.BigInteger;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// An update that is clicked after a command, such as a partition, must not take effect before it.
class UpdateOrderTest {
  private final Cluster cluster;
  private final PulsedLab lab;
  private final CompletableFuture<Boolean> release = new CompletableFuture<>();

  UpdateOrderTest() throws IOException {
    cluster = Cluster.start(ClusterSettings.of(2));
    lab = new PulsedLab(cluster);
    lab.model().gate().command("working", _ -> release.join(), _ -> {});
    lab.model().operations().operate("n1", 1);
  }

  @AfterEach
  void close() {
    release.complete(true);
    lab.close();
  }

  @Test
  void updateWaitsForACommandThatIsOnlySlow() {
    pulseUntil(() -> !lab.model().gate().progressProperty().get().isEmpty());
    assertThat(value()).isZero();

    release.complete(true);

    lab.until(() -> value().equals(BigInteger.ONE));
    assertThat(lab.caption().text()).isEmpty();
  }

  @Test
  @Tag("long")
  void updateThatOvertakesAStuckCommandSaysSo() {
    pulseUntil(() -> value().equals(BigInteger.ONE) && !lab.caption().text().isEmpty());

    assertThat(lab.caption().text()).isEqualTo(Texts.of(RunController.class).get("queue.overtook"));
  }

  /// Unlike [PulsedLab#until], this does not wait for the command.
  private void pulseUntil(BooleanSupplier condition) {
    await()
        .pollInSameThread()
        .until(() -> {
          lab.model().pulse(0);
          return condition.getAsBoolean();
        });
  }

  private BigInteger value() {
    return cluster.member("n1").runner().state().asCounter().value();
  }
}
