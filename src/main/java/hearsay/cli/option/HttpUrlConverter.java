package hearsay.cli.option;

import hearsay.cli.support.CommandTexts;
import hearsay.engine.protocol.PeerAddress;
import java.net.URI;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/// Converter for the HTTP or HTTPS URL of a discovery server. The URL must not have a path.
public final class HttpUrlConverter implements ITypeConverter<URI> {
  private static final Pattern SERVER =
      Pattern.compile("(?<scheme>(?i:https?))://(?<host>\\[.+\\]|[^:/]+)(:(?<port>\\d+))?/?");

  /// Parses the URL. The host name is validated by [PeerAddress], because container host names may
  /// contain underscores, which [URI] rejects.
  @Override
  public URI convert(String text) {
    var parts = SERVER.matcher(text);
    if (parts.matches()) {
      var scheme = parts.group("scheme").toLowerCase(Locale.ROOT);
      var usual = scheme.equals("https") ? "443" : "80";
      var port = Objects.requireNonNullElse(parts.group("port"), usual);
      try {
        return URI.create(scheme + "://" + PeerAddress.parse(parts.group("host") + ":" + port));
      } catch (IllegalArgumentException e) {
        // Reported below with a localised message.
      }
    }
    throw new TypeConversionException(CommandTexts.get("url.none", text));
  }
}
