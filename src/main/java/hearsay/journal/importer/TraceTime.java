package hearsay.journal.importer;

import hearsay.journal.file.MalformedValueException;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// A timestamp in a trace.
///
/// @param nanos since the epoch, midnight or the start of the program, depending on `form`
record TraceTime(long nanos, Form form) {
  enum Form {
    NUMBER,
    DATE,
    TIME_OF_DAY
  }

  private static final int NANO_DIGITS = 9;

  /// The exclusive limit on timestamps. It ensures that the difference between two timestamps, in
  /// nanoseconds, fits in a `long`.
  private static final BigDecimal MAX_SECONDS = BigDecimal.valueOf(4_600_000_000L);

  /// The Unix time of a date in 1998. A number in a trace is read as Unix time in ms, µs or ns only
  /// if the resulting date is later than this one.
  private static final BigDecimal MIN_UNIX_SECONDS = BigDecimal.valueOf(900_000_000L);

  private static final Map<String, Integer> UNIT_DIGITS =
      Map.of("s", 0, "sec", 0, "ms", 3, "us", 6, "µs", 6, "μs", 6, "ns", NANO_DIGITS);

  /// Matches a number with an optional unit. "1,500" does not match, as it may mean 1.5 or 1500.
  private static final Pattern QUANTITY =
      Pattern.compile(
          "(?![-+]?[1-9]\\d{0,2},\\d{3}(?!\\d))([-+]?[\\d.,]{1,40}(?:[eE][-+]?\\d\\d?)?)"
              + "\\h*(s|sec|[muµμn]s)?");

  private static final Pattern DATE_TIME =
      Pattern.compile(
          "(?i)(?:(?<date>\\d{4}[-/.]\\d\\d?[-/.]\\d\\d?|\\d\\d?\\.\\d\\d?\\.\\d{4})[T_,\\h]+"
              + "|(?=\\d+:\\d+:))(?<time>\\d\\d?:\\d\\d(?::\\d\\d(?:[.,]\\d{1,9})?)?)\\h*"
              + "(?:Z|UTC|GMT)?(?:(?<offset>[-+]\\d\\d(?::?\\d\\d){0,2})(?: [-+\\w]{3,5})?)?"
              + "(?:\\[[^]]+]| m=\\S+)?");

  /// Parses a timestamp, or returns null for blank text. The default time zone is UTC.
  static @Nullable TraceTime parse(String text) throws BadLineException {
    if (text.isBlank()) {
      return null;
    }
    try {
      var quantity = QUANTITY.matcher(text.strip().replace('−', '-'));
      return quantity.matches() ? of(seconds(quantity), Form.NUMBER) : dateTime(text.strip());
    } catch (DateTimeException | NumberFormatException e) {
      throw new BadLineException("trace.time", MalformedValueException.excerpt(text));
    }
  }

  private static BigDecimal seconds(MatchResult quantity) {
    var number = new BigDecimal(quantity.group(1).replace(',', '.'));
    if (quantity.group(2) != null) {
      return number.movePointLeft(UNIT_DIGITS.getOrDefault(quantity.group(2), 0));
    }
    return UNIT_DIGITS.values().stream()
        .map(number::movePointLeft)
        .filter(unix -> unix.compareTo(MIN_UNIX_SECONDS) > 0 && unix.compareTo(MAX_SECONDS) < 0)
        .findAny()
        .orElse(number);
  }

  private static TraceTime dateTime(String text) {
    var parts = DATE_TIME.matcher(text);
    if (!parts.matches()) {
      return of(OffsetDateTime.parse(text, DateTimeFormatter.RFC_1123_DATE_TIME), Form.DATE);
    }
    var clock = parts.group("time").replace(',', '.');
    var time = LocalTime.parse(clock.indexOf(':') == 1 ? "0" + clock : clock);
    var offset = ZoneOffset.of(Objects.requireNonNullElse(parts.group("offset"), "Z"));
    var date = parts.group("date");
    if (date == null) {
      return of(OffsetDateTime.of(LocalDate.EPOCH, time, offset), Form.TIME_OF_DAY);
    }
    var fields = Stream.of(date.split("[-/.]")).map(Integer::valueOf).toList();
    var ymd = date.matches("\\d{4}.*") ? fields : fields.reversed();
    var day = LocalDate.of(ymd.get(0), ymd.get(1), ymd.get(2));
    return of(OffsetDateTime.of(day, time, offset), Form.DATE);
  }

  private static TraceTime of(OffsetDateTime time, Form form) {
    var fraction = BigDecimal.valueOf(time.getNano(), NANO_DIGITS);
    return of(BigDecimal.valueOf(time.toEpochSecond()).add(fraction), form);
  }

  private static TraceTime of(BigDecimal seconds, Form form) {
    if (seconds.abs().compareTo(MAX_SECONDS) >= 0) {
      throw new DateTimeException("out of range");
    }
    return new TraceTime(seconds.movePointRight(NANO_DIGITS).longValue(), form);
  }
}
