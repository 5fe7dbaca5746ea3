package hearsay.ui.model.format;

import hearsay.base.text.Quantities;
import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import java.math.BigDecimal;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A point in a journal, in a form that users can type. The point is either the real time since the
/// cluster started or an event number. `count` is never negative.
public record PointInTime(Unit unit, long count) {
  public enum Unit {
    MILLIS,
    EVENTS
  }

  private static final Texts TEXTS = Texts.of(PointInTime.class);

  /// Matches an event number such as "#1,234", with the digit grouping of any language.
  private static final Pattern EVENTS = Pattern.compile("#\\s*([0-9][0-9.,’'\\h]{0,15})");

  private static final Pattern CLOCK =
      Pattern.compile(
          "(?:(?:(?<hours>[0-9]{1,4}):)?(?<minutes>[0-9]{1,4}):(?=[0-5]?[0-9]([.,]|$)))?"
              + "(?<seconds>[0-9]{1,7}(?:[.,][0-9]{1,9})?)");

  /// Parses "1:02:03", "0:03.52", "3.52" (seconds), "1m30s" or "#1234" (event number).
  ///
  /// @throws IllegalArgumentException with a user-facing message, for any other text
  public static PointInTime parse(String text) {
    var events = EVENTS.matcher(text.strip());
    if (events.matches()) {
      return new PointInTime(Unit.EVENTS, whole(events.group(1).replaceAll("[^0-9]", "")));
    }
    var clock = CLOCK.matcher(text.strip());
    if (!clock.matches()) {
      return Quantities.duration(text)
          .map(time -> new PointInTime(Unit.MILLIS, time.toMillis()))
          .orElseThrow(() -> new IllegalArgumentException(TEXTS.get("point.unreadable", text)));
    }
    var millis = new BigDecimal(clock.group("seconds").replace(',', '.')).movePointRight(3);
    var minutes = 60 * whole(clock.group("hours")) + whole(clock.group("minutes"));
    return new PointInTime(Unit.MILLIS, 60_000 * minutes + millis.longValue());
  }

  private static long whole(@Nullable String digits) {
    return digits == null ? 0 : Long.parseLong(digits);
  }

  /// Converts a journal position to the time since the cluster started. The result is an event
  /// number instead if the journal has been compacted or if no time resolves to that position.
  public static PointInTime of(Journal journal, long position) {
    var before = journal.read(Math.max(0, position - 1), 1);
    if (journal.begin() == 0 && !before.isEmpty()) {
      var elapsed = before.getFirst().wallMillis() - journal.originMillis();
      var byClock = new PointInTime(Unit.MILLIS, Math.max(0, elapsed));
      if (byClock.positionIn(journal) == position) {
        return byClock;
      }
    }
    return new PointInTime(Unit.EVENTS, position);
  }

  /// Converts a journal position to a `PointInTime`. The time `wallMillis` is preferred as the
  /// result if that time resolves to `position`.
  public static PointInTime of(Journal journal, long position, long wallMillis) {
    var exact = new PointInTime(Unit.MILLIS, Math.max(0, wallMillis - journal.originMillis()));
    return journal.begin() == 0 && exact.positionIn(journal) == position
        ? exact
        : of(journal, position);
  }

  /// Returns the point one millisecond earlier, or this point if it is an event number.
  public PointInTime justBefore() {
    return unit == Unit.MILLIS && count > 0 ? new PointInTime(unit, count - 1) : this;
  }

  /// Converts this point to milliseconds since the epoch; 0 if it is an event number.
  public long wallMillisIn(Journal journal) {
    return unit == Unit.MILLIS ? journal.originMillis() + count : 0;
  }

  /// Resolves this point to a position, which may be outside the journal's retained range.
  public long positionIn(Journal journal) {
    if (unit == Unit.EVENTS) {
      return count;
    }
    var times = new JournalTimes(journal);
    var wallMillis = journal.originMillis() + count;
    var last = journal.read(journal.end() - 1, 1);
    if (times.compactedMessage(wallMillis).isPresent()) {
      return journal.begin() - 1;
    }
    return last.isEmpty() || wallMillis > last.getFirst().wallMillis()
        ? journal.end() + 1
        : times.positionAt(wallMillis);
  }

  /// Whether this point is later than `other`. `journal` is used only if the points differ in unit.
  public boolean isAfter(PointInTime other, Journal journal) {
    return unit == other.unit
        ? count > other.count
        : positionIn(journal) > other.positionIn(journal);
  }

  /// Returns a message for the user if the journal has discarded the entries for this time.
  public Optional<String> compactedMessage(Journal journal) {
    return unit == Unit.MILLIS
        ? new JournalTimes(journal).compactedMessage(journal.originMillis() + count)
        : Optional.empty();
  }

  /// Returns a locale-independent form that [#parse] accepts, such as "0:03.52" or "#1234".
  @Override
  public String toString() {
    return unit == Unit.EVENTS
        ? "#" + count
        : TimeFormat.since(count, 1_000)
            + String.format(Locale.ROOT, ".%03d", count % 1_000).replaceFirst("\\.?0+$", "");
  }
}
