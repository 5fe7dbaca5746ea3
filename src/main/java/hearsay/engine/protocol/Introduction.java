package hearsay.engine.protocol;

import static hearsay.base.contract.Contract.require;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/// The handshake frame that names the sender's cluster. A node with a cluster name starts each
/// connection with this frame. A node also sends it before rejecting a connection from another
/// cluster. An introduction is not a [Message], because only the transport handles it.
///
/// @param cluster a name accepted by [#isName], or empty if a replying node has no cluster name
public record Introduction(PeerAddress sender, String cluster) {
  public static final int MAX_NAME_BYTES = 64;

  /// Matches text that has no control characters, no bidirectional overrides and no U+FFFD (the
  /// replacement for invalid UTF-8).
  private static final Pattern VISIBLE = Pattern.compile("[\\P{C}&&[^\\p{Zl}\\p{Zp}\\x{FFFD}]]+");

  public Introduction {
    require(cluster.isEmpty() || isName(cluster), "a cluster name must be short and printable");
  }

  /// Whether the text is a valid cluster name. A valid name consists of visible characters, takes 1
  /// to 64 bytes in UTF-8, and has no space at either end.
  public static boolean isName(String text) {
    return VISIBLE.matcher(text).matches()
        && text.equals(text.strip())
        && text.getBytes(StandardCharsets.UTF_8).length <= MAX_NAME_BYTES;
  }
}
