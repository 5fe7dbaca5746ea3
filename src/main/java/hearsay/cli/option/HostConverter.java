package hearsay.cli.option;

import static hearsay.cli.option.ValueConverters.refusal;

import hearsay.cli.support.CommandTexts;
import hearsay.engine.protocol.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.UnknownHostException;
import picocli.CommandLine.ITypeConverter;

/// Converter for `--host`, the address that other machines use to reach this machine.
public final class HostConverter implements ITypeConverter<InetAddress> {
  @Override
  public InetAddress convert(String text) {
    if (!PeerAddress.isHost(text)) {
      throw refusal("host.none", text);
    }
    var address = resolved(text);
    if (address.isAnyLocalAddress() || address.isMulticastAddress()) {
      throw refusal("host.any", text);
    }
    return address;
  }

  private static InetAddress resolved(String text) {
    try {
      return InetAddress.getByName(text);
    } catch (UnknownHostException e) {
      throw refusal("host.unknown", text);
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
