package hearsay.ui.graph.style;

/// Abbreviation of addresses. External nodes are named by address and often differ only in port.
public final class AddressText {
  private AddressText() {}

  /// Shortens each loopback address in a text to its port, such as ":7001".
  public static String withoutLoopback(String text) {
    return text.replace("127.0.0.1:", ":");
  }
}
