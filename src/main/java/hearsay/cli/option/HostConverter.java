package hearsay.cli.option;

import hearsay.cli.support.CommandTexts;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converter for `--host`, the address that other machines use to reach this machine.
public final class HostConverter implements ITypeConverter<InetAddress> {
  @Override
  public InetAddress convert(String text) {
    if (!PeerAddress.isHost(text)) {
      throw new TypeConversionException(CommandTexts.get("host.none", text));
    }
    var address = resolved(text);
    if (address.isAnyLocalAddress() || address.isMulticastAddress()) {
      throw new TypeConversionException(CommandTexts.get("host.any", text));
    }
    return address;
  }

  private static InetAddress resolved(String text) {
    try {
      return InetAddress.getByName(text);
    } catch (UnknownHostException e) {
      throw new TypeConversionException(CommandTexts.get("host.unknown", text));
    }
  }

  /// Returns the address as text, or throws if it is not one of this machine's addresses.
  public static String requireLocal(InetAddress address) throws IOException {
    var text = address.getHostAddress();
    try (var probe = new ServerSocket(0, 1, address)) {
      return probe.getInetAddress().getHostAddress();
    } catch (IOException e) {
      throw new IOException(CommandTexts.get("host.other", text, e.getMessage()), e);
    }
  }
}
