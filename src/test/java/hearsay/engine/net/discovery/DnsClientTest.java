package hearsay.engine.net.discovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DnsClientTest {
  private static final PeerAddress SELF = PeerAddress.parse("n0.lab:7001");
  private static final String SERVICE = "_gossip._tcp.lab";

  /// All that a client told: lists as they are, and what failed.
  private final List<String> told = new CopyOnWriteArrayList<>();

  @TempDir private Path directory;
  private TestNameServer server;

  @BeforeEach
  void serve() throws IOException {
    server = new TestNameServer("127.0.0.1", 0);
  }

  @AfterEach
  void close() {
    server.close();
  }

  @Test
  void aServiceNamesHostAndPortOfEachAndThisNodeIsNoPeerOfItsOwn() throws IOException {
    server.put(SERVICE, "n1.lab:7001", "n0.lab:7001", "n2.lab:7002", "n1.lab:7001");

    assertThat(find(SERVICE, SELF)).containsExactly("n1.lab:7001", "n2.lab:7002");
  }

  @Test
  void aServiceIsLookedForInTheDomainsThatTheSystemSearches() throws IOException {
    Files.writeString(
        directory.resolve("resolv.conf"),
        "search lab\nnameserver 127.0.0.1\nsearch far near.lab\n");
    server.put("_gossip._tcp.near.lab", "n1.lab:7001");

    assertThat(find("_gossip._tcp", SELF)).containsExactly("n1.lab:7001");
    assertThatThrownBy(() -> find("_other._tcp", SELF)).hasMessage("the DNS name does not exist");
  }

  @Test
  void aRecordThatNamesNoNodeIsLeftOutAndNamedIfThereIsNoOther() throws IOException {
    server.put(SERVICE, "n1.lab:0", "n2.lab:7001");
    server.put("_bad._tcp.lab", "n1.lab:0");
    server.put("_empty._tcp.lab");

    assertThat(find(SERVICE, SELF)).containsExactly("n2.lab:7001");
    assertThatThrownBy(() -> find("_bad._tcp.lab", SELF)).hasMessageContaining("'n1.lab:0'");
    assertThatThrownBy(() -> find("_empty._tcp.lab", SELF))
        .hasMessage("the name has no SRV record");
  }

  @Test
  void aHostStandsForAllItsAddressesButThoseOfThisNode() throws IOException {
    assertThat(find("localhost:7001", SELF)).contains("127.0.0.1:7001");
    assertThat(find("localhost:7001", PeerAddress.parse("127.0.0.1:7002")))
        .contains("127.0.0.1:7001");
    assertThat(find("localhost:7001", PeerAddress.parse("localhost:7001"))).isEmpty();
    assertThat(find("[::1]:7001", SELF)).containsExactly("[0:0:0:0:0:0:0:1]:7001");
  }

  @Test
  @Tag("long")
  void whatIsAnsweredBadlyOrNotIsToldOnceAndThoseWhoComeAreFound() {
    try (var client = start()) {
      await().untilAsserted(() -> assertThat(server.questions()).isGreaterThan(3));
      assertThat(told).containsExactly("failed: the DNS name does not exist");

      server.fail(true);
      server.put(SERVICE, "n1.lab:7001");
      await().untilAsserted(() -> assertThat(told).hasSizeGreaterThan(1));
      assertThat(told.get(1)).isEqualTo("failed: DNS server failure [response code 2]");

      server.fail(false);
      await().untilAsserted(() -> assertThat(told).last().isEqualTo("[n1.lab:7001]"));
    }
  }

  @Test
  void aServerThatIsAwayIsNamedAsTheReason() {
    server.close();
    try (var client = start()) {
      await().untilAsserted(() -> assertThat(told).isNotEmpty());
      assertThat(told.getFirst()).isEqualTo("failed: no DNS server responded");
    }
  }

  private DnsClient start() {
    var listener =
        new DnsClient.Listener() {
          @Override
          public void peers(List<PeerAddress> peers) {
            told.add(peers.toString());
          }

          @Override
          public void failed(String reason) {
            told.add("failed: " + reason);
          }
        };
    return DnsClient.start(DnsName.parse(SERVICE), SELF, service(), listener);
  }

  private List<String> find(String name, PeerAddress self) throws IOException {
    return service().find(DnsName.parse(name), self).stream().map(PeerAddress::toString).toList();
  }

  private DnsResolver service() {
    return new DnsResolver(server.url(), directory.resolve("resolv.conf"));
  }
}
