package hearsay.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.net.tls.TestAuthority;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// A node logs why its connection was rejected, even if it has already declared the peer gone.
@Tag("long")
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "a process cannot be suspended")
class RejectedPeerTest {
  @AutoClose private final Children children = new Children();
  @TempDir private Path directory;

  @Test
  void aSlowPeersUntrustedCertificateIsLogged() throws Exception {
    var node =
        connectToSlowPeer(
            TlsProcessesTest.options(new TestAuthority(directory).files("a")),
            TlsProcessesTest.options(new TestAuthority(directory).files("a")));

    node.awaitLine(line -> line.contains("untrusted CA"));
  }

  @Test
  void aSlowPeersOtherClusterIsLogged() throws Exception {
    var node = connectToSlowPeer(List.of("--cluster", "apples"), List.of("--cluster", "pears"));

    node.awaitLine(line -> line.contains("pears"));
  }

  /// Starts a node whose peer is suspended until the node has declared it gone.
  private Child connectToSlowPeer(List<String> options, List<String> peerOptions) throws Exception {
    var peer = children.node("peer", peerOptions.toArray(String[]::new));
    var arguments = new ArrayList<>(options);
    arguments.addAll(List.of("--peers", peer.address()));
    signal(peer, "-STOP");
    var node = children.node("node", arguments.toArray(String[]::new));
    node.awaitLine(line -> line.contains("is gone"));
    signal(peer, "-CONT");
    return node;
  }

  private static void signal(Child child, String signal) throws Exception {
    var kill = new ProcessBuilder("kill", signal, Long.toString(child.process().pid())).start();
    assertThat(kill.waitFor()).isZero();
  }
}
