package hearsay.cli.option;

import hearsay.engine.protocol.PeerAddress;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converter for a peer's `host:port`.
public final class PeerAddressConverter implements ITypeConverter<PeerAddress> {
  @Override
  public PeerAddress convert(String text) {
    try {
      return PeerAddress.parse(text.strip());
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(String.valueOf(e.getMessage()));
    }
  }
}
