package hearsay.ui.graph.style;

import static hearsay.base.contract.Contract.require;

/// Abbreviation of node names. External nodes are named by address and often differ only in port.
public final class AddressText {
  private static final String ELLIPSIS = "…";

  private AddressText() {}

  /// Shortens each loopback address in a text to its port, such as ":7001".
  public static String withoutLoopback(String text) {
    return text.replace("127.0.0.1:", ":");
  }

  /// Elides the middle of a name longer than `characters`, but keeps the port: "127.0…:9001".
  public static String abbreviate(String name, int characters) {
    require(characters >= 1, "the length must be positive");
    if (name.length() <= characters) {
      return name;
    }
    var colon = name.lastIndexOf(':');
    var port = colon < 0 ? number(name, characters / 2) : name.substring(colon);
    var head = Math.max(0, characters - port.length() - ELLIPSIS.length());
    head -= head > 0 && Character.isLowSurrogate(name.charAt(head)) ? 1 : 0;
    return head == 0 && !port.isEmpty() ? port : name.substring(0, head) + ELLIPSIS + port;
  }

  /// Returns up to `digits` trailing digits of the name, such as the "2" of "gateway-2".
  private static String number(String name, int digits) {
    return name.substring(name.length() - digits).replaceFirst("(?s).*\\D", "");
  }
}
