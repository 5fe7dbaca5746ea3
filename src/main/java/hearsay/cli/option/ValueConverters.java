package hearsay.cli.option;

import hearsay.base.text.Quantities;
import hearsay.cli.support.CommandTexts;
import hearsay.engine.net.discovery.DnsName;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.Consistency;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/// Converters for addresses, durations, ranges and consistency levels. Each applies to every option
/// of its type.
public final class ValueConverters {
  private static final Duration LONGEST = Duration.ofHours(1);
  private static final Pattern SERVER =
      Pattern.compile("(?<scheme>(?i:https?))://(?<host>\\[.+\\]|[^:/]+)(:(?<port>\\d+))?/?");

  private ValueConverters() {}

  /// Registers the converters with the command and its existing subcommands.
  public static void register(CommandLine command) {
    command
        .registerConverter(PeerAddress.class, text -> parse(text.strip(), PeerAddress::parse))
        .registerConverter(ListenAddress.class, text -> parse(text, ListenAddress::parse))
        .registerConverter(InetAddress.class, new HostConverter())
        .registerConverter(DnsName.class, ValueConverters::toDnsName)
        .registerConverter(URI.class, ValueConverters::toUrl)
        .registerConverter(Duration.class, ValueConverters::toDuration)
        .registerConverter(NumberRange.class, NumberRange::parse)
        .registerConverter(Consistency.class, ValueConverters::toConsistency);
  }

  /// Calls a parser whose [IllegalArgumentException] has a message for the user.
  private static <T> T parse(String text, Function<String, T> parser) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException e) {
      throw new TypeConversionException(String.valueOf(e.getMessage()));
    }
  }

  private static DnsName toDnsName(String text) {
    try {
      return DnsName.parse(text);
    } catch (IllegalArgumentException e) {
      throw text.contains(":")
          ? new TypeConversionException(String.valueOf(e.getMessage()))
          : refusal("service.none", text);
    }
  }

  /// Parses the HTTP or HTTPS URL of a discovery server, which must not have a path. The host name
  /// is validated by [PeerAddress], because container host names may contain underscores, which
  /// [URI] rejects.
  static URI toUrl(String text) {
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
    throw refusal("url.none", text);
  }

  /// Parses a duration from 1 ms to one hour, in any format that [Quantities#duration] accepts.
  static Duration toDuration(String text) {
    var duration =
        parse(text, Quantities::duration).orElseThrow(() -> refusal("duration.none", text));
    if (duration.toMillis() == 0 || duration.compareTo(LONGEST) > 0) {
      throw refusal("duration.beyond", text);
    }
    return duration;
  }

  /// Parses `eventual`, `linearizable`, a pair `W,R`, or one level for both W and R.
  static Consistency toConsistency(String text) {
    if (text.strip().equalsIgnoreCase("eventual")) {
      return Consistency.EVENTUAL;
    }
    var parts = text.split(",", 2);
    var write = ConsistencyLevel.parse(parts[0]).orElse(null);
    var read = ConsistencyLevel.parse(parts[parts.length - 1]).orElse(null);
    if (write == null || read == null || (write.isLinearizable() && parts.length == 2)) {
      throw refusal("consistency.invalid", text);
    }
    return new Consistency(write.isLinearizable() ? ConsistencyLevel.MAJORITY : write, read);
  }

  /// Returns the error for a value, with the message that `key` names in [CommandTexts].
  static TypeConversionException refusal(String key, String text) {
    return new TypeConversionException(CommandTexts.get(key, text));
  }
}
