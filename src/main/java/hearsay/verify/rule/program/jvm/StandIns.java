package hearsay.verify.rule.program.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.UUID;

/// What a rule calls instead of the JDK's random numbers, clocks and exit, so that an update always
/// has the same result. [RuleLoader] redirects the calls.
public final class StandIns {
  private static final long JUMP_MILLIS = 100_003_007;

  private static String update = "";
  private static long draws;
  private static long millis;

  private StandIns() {}

  static void start(String id, long timeMillis) {
    update = id;
    draws = 0;
    millis = timeMillis;
  }

  static void resetClock() {
    millis = 0;
  }

  /// Outside an update nothing is reset, so a repeated call exposes a use of chance.
  static void jump() {
    millis += JUMP_MILLIS;
  }

  public static UUID randomUuid() {
    draws++;
    return UUID.nameUUIDFromBytes((update + " " + draws).getBytes(UTF_8));
  }

  public static long seed() {
    return randomUuid().getLeastSignificantBits();
  }

  public static double random() {
    return (seed() & ((1L << 53) - 1)) * 0x1.0p-53;
  }

  public static long currentTimeMillis() {
    return millis;
  }

  public static long nanoTime() {
    return millis * 1_000_000;
  }

  public static Instant instant() {
    return Instant.ofEpochMilli(millis);
  }

  public static LocalDateTime localDateTime() {
    return LocalDateTime.ofInstant(instant(), ZoneOffset.UTC);
  }

  @SuppressWarnings("DoNotCallSuggester") // Only rewritten class files call it.
  public static void exit(int status) {
    throw new Mistake("exit", String.valueOf(status));
  }
}
