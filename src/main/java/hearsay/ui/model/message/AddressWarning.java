package hearsay.ui.model.message;

import hearsay.base.text.Texts;
import java.net.InetAddress;

/// The warning for a QR code or class code whose address may be unreachable.
public final class AddressWarning {
  private static final Texts ADDRESSES = Texts.of(AddressWarning.class, "addresses");

  private AddressWarning() {}

  /// Returns a warning that others may not reach `chosen`, because the machine normally uses
  /// `route`.
  public static String text(InetAddress chosen, InetAddress route) {
    return ADDRESSES.get("unreachable", chosen.getHostAddress(), route.getHostAddress());
  }
}
