package hearsay.ui.model;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.LAB;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Topology;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.setup.DiscoveryControl;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The discovery server as the view model shows it and lets it be stopped and started.
class DiscoveryInTheLabTest {
  private PulsedLab lab;

  @AfterEach
  void stop() {
    lab.close();
  }

  @Test
  @Tag("long")
  void aStoppedServerCanBeStartedFromItsCaptionAndFillsAgain() throws IOException {
    lab = new PulsedLab(settings(new DiscoveryChoice.Embedded(0)));
    lab.until(() -> registered() == 3);

    lab.model().discovery().toggleDiscovery();
    lab.until(() -> lab.now().isDiscoveryDown());
    lab.model().operations().operate("n1", 1);
    lab.until(() -> lab.value("n3") == 1);

    lab.model().captionActions().run(new Caption.StartDiscovery());
    lab.until(() -> registered() == 3);
  }

  @Test
  void whoJoinsWhileTheServerIsStoppedIsNotSaidToHaveJoined() throws IOException {
    lab = new PulsedLab(settings(new DiscoveryChoice.Embedded(0)));
    lab.until(() -> registered() == 3);
    lab.model().discovery().toggleDiscovery();
    lab.until(() -> lab.now().isDiscoveryDown());

    lab.model().choice().shape().addOne();

    lab.until(() -> lab.caption().text().isEmpty());
    assertThat(discovery().orElseThrow().withoutPeers()).containsExactly("n4");
  }

  @Test
  void startingOverLeavesThePortToTheNewServer() throws IOException {
    lab = new PulsedLab(settings(new DiscoveryChoice.Embedded(0)));
    lab.until(() -> !place().isEmpty());
    var before = place();

    lab.model().choice().startOver();

    lab.until(() -> lab.caption().text().matches(LAB.pattern("choice.fresh", ANY, 0)));
    lab.until(() -> discovery().isPresent());
    assertThat(place()).isEqualTo(before);
    assertThat(discovery().orElseThrow().note().isEmpty()).isTrue();
  }

  @Test
  void whoNamedAPortThatIsTakenIsToldCalmlyWhichOneItIsNow() throws IOException {
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      lab = new PulsedLab(settings(new DiscoveryChoice.Embedded(taken.getLocalPort())));
      lab.until(() -> !place().isEmpty());
      lab.until(() -> !lab.model().notices().shown().isEmpty());

      var notice = lab.model().notices().shown().getFirst();
      assertThat(notice.isInfo()).isTrue();
      assertThat(notice.text()).contains(String.valueOf(taken.getLocalPort()));
      lab.model().notices().dismiss(notice);
      lab.pulse();
      assertThat(lab.model().notices().shown()).isEmpty();
    }
  }

  @Test
  void aServerElsewhereThatDoesNotAnswerIsToldAndIsNotOursToStop() throws IOException {
    var server = URI.create("http://127.0.0.1:" + freePort());
    lab = new PulsedLab(settings(new DiscoveryChoice.External(server)));

    lab.until(() -> !lab.model().notices().shown().isEmpty());
    assertThat(lab.model().notices().shown().getFirst().text())
        .isEqualTo(LAB.text("discovery.silent", "127.0.0.1:" + server.getPort()));

    lab.model().discovery().toggleDiscovery();
    assertThat(lab.caption().text()).contains(LAB.text("discovery.elsewhere"));
  }

  @Test
  void whatConcernsNoNodeIsToldCalmlyAboveTheVerdict() throws IOException {
    // Hearsay takes this spelling for another host, yet no packet leaves the machine.
    var elsewhere = URI.create("http://[::ffff:127.0.0.1]:9");
    lab = new PulsedLab(settings(new DiscoveryChoice.External(elsewhere)));

    lab.until(() ->
        lab.model().notices().shown().stream()
            .anyMatch(notice -> notice.isInfo() && notice.text().contains("--host")));
  }

  private Optional<DiscoverySnapshot> discovery() {
    return Optional.ofNullable(lab.now().environment().discovery());
  }

  private String place() {
    return discovery().map(found -> DiscoveryControl.shortUrl(found.url())).orElse("");
  }

  private long registered() {
    return discovery().stream()
        .flatMap(found -> found.contacts().values().stream())
        .filter(DiscoverySnapshot.Contact::isRegistered)
        .count();
  }

  private static int freePort() throws IOException {
    try (var probe = new ServerSocket(0)) {
      return probe.getLocalPort();
    }
  }

  private static ClusterSettings settings(DiscoveryChoice discovery) {
    return new ClusterSettings(3, Rule.PN, Topology.MESH, 0, 1).withDiscovery(discovery);
  }
}
