package hearsay.verify.rule.program.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.UUID;

/// What a rule calls instead of the JDK's random numbers, clocks and exit, so that an update always
/// has the same result. [Redirection] redirects the calls.
public final class StandIns {
  private static final long JUMP_MILLIS = 100_003_007;

  private static String update = "";
  private static long draws;
  private static long millis;
  private static long number;

  private StandIns() {}

  static void start(String replica, long updateNumber, long timeMillis) {
    update = replica + " " + updateNumber;
    number = updateNumber;
    draws = 0;
    millis = timeMillis;
  }

  static void resetClock() {
    millis = 0;
    number = 0;
  }

  /// Outside an update nothing is reset, so a repeated call exposes a use of chance.
  static void jump() {
    millis += JUMP_MILLIS;
  }

  public static UUID randomUuid() {
    draws++;
    return UUID.nameUUIDFromBytes((update + " " + draws).getBytes(UTF_8));
  }

  public static long draw() {
    return randomUuid().getLeastSignificantBits();
  }

  public static double random() {
    return (draw() & ((1L << 53) - 1)) * 0x1.0p-53;
  }

  public static long currentTimeMillis() {
    return millis;
  }

  /// Two updates of one replica may share a millisecond, but not a nanosecond.
  public static long nanoTime() {
    return millis * 1_000_000 + number;
  }

  /// Returns a clock that goes on showing the time of each update.
  public static Clock clock() {
    InstantSource source = () -> Instant.ofEpochMilli(millis);
    return source.withZone(ZoneOffset.UTC);
  }

  public static java.util.Random generator() {
    return new Random();
  }

  public static java.security.SecureRandom secureGenerator() {
    return new SecureRandom();
  }

  @SuppressWarnings("DoNotCallSuggester") // Only rewritten class files call it.
  public static void exit(int status) {
    throw new Mistake("exit", String.valueOf(status));
  }

  /// Has no state, so it may outlive an update. A rule that sets a seed gets that seed's numbers,
  /// as it would on a real node.
  @SuppressWarnings("serial") // never serialised
  private static final class Random extends java.util.Random {
    private boolean hasSeed;

    Random() {
      hasSeed = false; // The constructor above calls setSeed.
    }

    @Override
    public synchronized void setSeed(long seed) {
      super.setSeed(seed);
      hasSeed = true;
    }

    @Override
    protected int next(int bits) {
      return hasSeed ? super.next(bits) : (int) draw() >>> (Integer.SIZE - bits);
    }
  }

  /// Derives all its numbers from [#nextBytes].
  @SuppressWarnings("serial") // never serialised
  private static final class SecureRandom extends java.security.SecureRandom {
    @Override
    public void nextBytes(byte[] bytes) {
      generator().nextBytes(bytes);
    }
  }
}
