package hearsay.verify.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.tls.TestAuthority;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.verify.conformance.CaseResult.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SilentNodeTest {
  private static final Texts TEXTS = Texts.of(ConformanceSuite.class);
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
  private static final Duration PATIENCE = Duration.ofMillis(200);

  @ParameterizedTest
  @EnumSource(names = {"PN", "VERSIONED"})
  @Tag("long")
  void stopsEarlyAndSaysWhyOnce(Rule rule) throws Exception {
    try (var node = new ServerSocket(0, 500, LOOPBACK)) {
      var reason = TEXTS.get("silent", address(node));

      var result =
          ConformanceSuite.run(
              new NodeUnderTest(address(node), rule, null, null, null, PATIENCE), _ -> true);

      assertThat(result.lines(false)).filteredOn(line -> line.contains(reason)).hasSize(1);
      assertThat(result.json().path("stopReason").asString()).isEqualTo(reason);
      assertThat(result.results())
          .hasSameSizeAs(ConformanceSuite.cases(rule))
          .filteredOn(each -> each.topic() == CaseTopic.HOSTILE)
          .allMatch(each -> each.outcome() == Outcome.FAILED && each.transcript().isEmpty());
      assertThat(result.results())
          .filteredOn(each ->
              List.of(CaseTopic.DISCOVERY, CaseTopic.RESTART, CaseTopic.OPTIONAL)
                  .contains(each.topic()))
          .allMatch(each -> each.outcome() == Outcome.SKIPPED);
    }
  }

  @Test
  void reportsAnUnansweredHandshake(@TempDir Path directory) throws IOException {
    var identity = new TestAuthority(directory).identity("checker");
    try (var node = new ServerSocket(0, 50, LOOPBACK)) {
      var subject = new NodeUnderTest(address(node), Rule.PN, null, null, identity, PATIENCE);

      assertThatThrownBy(() -> ConformanceSuite.run(subject, _ -> true))
          .hasMessage(TEXTS.get("silent.handshake", address(node)));
    }
  }

  @ParameterizedTest
  @ValueSource(classes = {Message.Request.class, Message.Digest.class})
  void aNodeThatAnswersOnlyOneKindIsNotSilent(Class<?> kind) throws Exception {
    var patience = Duration.ofSeconds(30);
    try (var node = new FakePeer(LOOPBACK, null, new Transcript())) {
      var subject = new NodeUnderTest(node.address(), Rule.PN, null, null, null, patience);
      var isSilent = new FutureTask<>(new SilenceDetector(subject, LOOPBACK)::ignoresProbe);
      Thread.startVirtualThread(isSilent);

      Frame query;
      do {
        query = Objects.requireNonNull(node.next(patience.toNanos()));
      } while (!kind.isInstance(query.message()));
      try (var line = new TestConnection(query.sender(), subject, new Transcript())) {
        line.send(Codec.encode(new Frame(node.address(), query.message())));
      }

      assertThat(isSilent.get()).isFalse();
    }
  }

  private static PeerAddress address(ServerSocket node) {
    return new PeerAddress(LOOPBACK.getHostAddress(), node.getLocalPort());
  }
}
