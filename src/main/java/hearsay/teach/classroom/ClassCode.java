package hearsay.teach.classroom;

import static hearsay.base.contract.Contract.require;

import hearsay.base.text.Texts;
import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.Locale;

/// The code that students type to join a class. It encodes the teacher's IPv4 address, the port and
/// a secret for mutual authentication. A class code has 12 characters in a 192.168.0.0/16 network
/// and 16 in other networks. The last character of a code is a checksum.
public record ClassCode(InetAddress host, int port, long secret) {
  private static final Texts TEXTS = Texts.of(ClassCode.class);

  static final int FIRST_PORT = 47_800;

  /// The number of consecutive ports to try, starting at [#FIRST_PORT].
  static final int PORTS = 16;

  static final int SECRET_BITS = 35;

  private static final int PORT_BITS = 4;
  private static final int LETTER_BITS = 5;
  private static final int SHORT = 12;
  private static final int LONG = 16;
  private static final int GROUP = 4;

  /// Crockford's base 32 alphabet, which omits the easily confused I, L, O and U.
  private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

  private static final int SHORT_CODE_PREFIX = 192 << 8 | 168;

  public ClassCode {
    require(host instanceof Inet4Address, "the host must be an IPv4 address");
    require(
        port >= FIRST_PORT && port < FIRST_PORT + PORTS, "the port must be in the classroom range");
    require(secret >>> SECRET_BITS == 0, "the secret must fit in SECRET_BITS bits");
  }

  /// Parses a typed code, ignoring case, spaces and dashes.
  ///
  /// @throws IllegalArgumentException with a user-facing message if the code is invalid
  public static ClassCode parse(String typed) {
    var text =
        typed
            .toUpperCase(Locale.ROOT)
            .replaceAll("[\\s\\p{Pd}]", "")
            .replace('O', '0')
            .replaceAll("[IL]", "1");
    for (var letter : text.codePoints().toArray()) {
      if (ALPHABET.indexOf(letter) < 0) {
        throw new IllegalArgumentException(TEXTS.get("code.letter", Character.toString(letter)));
      }
    }
    if (text.length() != SHORT && text.length() != LONG) {
      throw new IllegalArgumentException(TEXTS.get("code.length", SHORT, LONG, text.length()));
    }
    var last = text.length() - 1;
    var bits = BigInteger.ZERO;
    for (var i = 0; i < last; i++) {
      bits = bits.shiftLeft(LETTER_BITS).or(BigInteger.valueOf(ALPHABET.indexOf(text.charAt(i))));
    }
    var hostBits = text.length() == SHORT ? Short.SIZE : Integer.SIZE;
    var secret = bits.shiftRight(PORT_BITS + hostBits);
    if (text.charAt(last) != checkCharacter(text.substring(0, last))
        || secret.bitLength() > SECRET_BITS) {
      throw new IllegalArgumentException(TEXTS.get("code.mistyped"));
    }
    return new ClassCode(
        host(bits.intValue(), hostBits),
        FIRST_PORT + (bits.shiftRight(hostBits).intValue() & PORTS - 1),
        secret.longValue());
  }

  private static InetAddress host(int bits, int count) {
    var whole = count == Integer.SIZE ? bits : SHORT_CODE_PREFIX << Short.SIZE | (bits & 0xffff);
    return InetAddress.ofLiteral(
        "%d.%d.%d.%d"
            .formatted(whole >>> 24, whole >>> 16 & 0xff, whole >>> 8 & 0xff, whole & 0xff));
  }

  /// Formats the code for display, such as `K3F7-9QRT-2MNP`.
  public String text() {
    var address = new BigInteger(1, host.getAddress());
    var isShort = address.intValue() >>> Short.SIZE == SHORT_CODE_PREFIX;
    var hostBits = isShort ? Short.SIZE : Integer.SIZE;
    var bits =
        BigInteger.valueOf(secret)
            .shiftLeft(PORT_BITS)
            .or(BigInteger.valueOf(port - FIRST_PORT))
            .shiftLeft(hostBits)
            .or(address.and(BigInteger.ONE.shiftLeft(hostBits).subtract(BigInteger.ONE)));
    var text = new StringBuilder();
    for (var i = (isShort ? SHORT : LONG) - 2; i >= 0; i--) {
      text.append(ALPHABET.charAt(bits.shiftRight(LETTER_BITS * i).intValue() & 31));
    }
    text.append(checkCharacter(text));
    for (var i = text.length() - GROUP; i > 0; i -= GROUP) {
      text.insert(i, '-');
    }
    return text.toString();
  }

  /// Computes the check character by evaluating a polynomial over GF(32) at a generator. The check
  /// character detects any single wrong character and any two swapped characters.
  private static char checkCharacter(CharSequence letters) {
    var sum = 0;
    for (var i = 0; i < letters.length(); i++) {
      sum = times2(sum) ^ ALPHABET.indexOf(letters.charAt(i));
    }
    return ALPHABET.charAt(times2(sum));
  }

  /// Multiplies an element of GF(32) by x, modulo x⁵ + x² + 1.
  private static int times2(int element) {
    return element << 1 ^ (element >>> 4) * 0b100101;
  }

  @Override
  public String toString() {
    return "ClassCode[" + host.getHostAddress() + ":" + port + "]";
  }
}
