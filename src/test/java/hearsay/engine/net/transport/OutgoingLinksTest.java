package hearsay.engine.net.transport;

import static hearsay.engine.net.transport.TransportContract.eventually;
import static hearsay.engine.net.transport.TransportContract.message;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.contract.HeldEntries;
import hearsay.engine.net.transport.Recorder.SameAs;
import hearsay.engine.protocol.PeerAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OutgoingLinksTest {
  private final Recorder recorder = new Recorder();
  private final OutgoingLinks links = links();

  private OutgoingLinks links() {
    var own = new PeerAddress("127.0.0.1", 7_000);
    var bound = new InetSocketAddress("127.0.0.1", 7_000);
    var links = new OutgoingLinks(new LocalEndpoint(own, bound, "", null), recorder);
    links.start(recorder.node());
    return links;
  }

  @AfterEach
  void close() {
    links.close(true);
  }

  private static PeerAddress name(int number) {
    return new PeerAddress("127.1.%d.%d".formatted(number >> 8, number & 255), 9);
  }

  private static ServerSocket listener() throws Exception {
    return new ServerSocket(0, 50, InetAddress.getByName("0.0.0.0"));
  }

  /// Else a stranger who calls himself by another spelling of its address could take its name.
  @Test
  void thatAConfiguredPeerSpokeIsNotForgottenHoweverManyNamesAreHeard() throws Exception {
    try (var peer = listener()) {
      var name = new PeerAddress("127.0.0.1", peer.getLocalPort());
      var spelling = new PeerAddress("localhost", peer.getLocalPort());
      links.configured(List.of(name));
      links.onReceivedFrom(name);
      for (var i = 1; i <= 2 * OutgoingLinks.MAX_IDLE_LINKS; i++) {
        links.onReceivedFrom(name(i));
      }

      links.onReceivedFrom(spelling);
      links.send(name, message(1));
      links.send(spelling, message(2));

      eventually(() ->
          assertThat(links.openConnections(name) + links.openConnections(spelling)).isEqualTo(2));
      assertThat(recorder.all(SameAs.class)).isEmpty();
    }
  }

  @Test
  void theConnectionToAMereNameIsClosedAndReportedOnceHoweverOftenItsOwnerIsHeard()
      throws Exception {
    try (var peer = listener()) {
      var name = new PeerAddress("127.0.0.1", peer.getLocalPort());
      var alias = new PeerAddress("localhost", peer.getLocalPort());
      links.send(alias, message(1));
      links.send(name, message(1));
      eventually(() ->
          assertThat(links.openConnections(name) + links.openConnections(alias)).isEqualTo(2));

      for (var i = 0; i < 100; i++) {
        links.onReceivedFrom(name);
      }

      assertThat(recorder.all(SameAs.class)).containsExactly(new SameAs(alias, name));
      assertThat(links.openConnections(alias)).isZero();
      assertThat(links.openConnections(name)).isOne();
    }
  }

  @Test
  @Tag("long")
  void howeverManyNamesAreHeardLinksToFewAreKept() {
    for (var i = 1; i <= 3 * OutgoingLinks.MAX_IDLE_LINKS; i++) {
      links.onReceivedFrom(name(i));
    }

    assertThat(HeldEntries.overgrown(links, OutgoingLinks.MAX_IDLE_LINKS)).isEmpty();
  }

  @Test
  void aLinkThatWasForgottenSendsNothingAnyMore() {
    var link = new PeerLink(name(1), links);

    assertThat(link.retire()).isTrue();

    assertThat(link.send(message(1), 1)).isFalse();
    assertThat(link.onReceived()).isFalse();
    assertThat(link.block()).isFalse();
  }
}
