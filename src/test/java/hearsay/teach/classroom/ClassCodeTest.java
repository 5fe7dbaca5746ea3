package hearsay.teach.classroom;

import static hearsay.base.text.Wording.CLASSROOM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Locale;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ClassCodeTest {
  private static final String LETTERS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

  private final SplittableRandom random = new SplittableRandom(14);

  private ClassCode any(boolean isAtHome) {
    var bytes = new byte[4];
    random.nextBytes(bytes);
    if (isAtHome) {
      bytes[0] = (byte) 192;
      bytes[1] = (byte) 168;
    }
    try {
      return new ClassCode(
          InetAddress.getByAddress(bytes),
          ClassCode.FIRST_PORT + random.nextInt(ClassCode.PORTS),
          random.nextLong(1L << ClassCode.SECRET_BITS));
    } catch (UnknownHostException e) {
      throw new AssertionError(e);
    }
  }

  @Test
  void whateverIsWrittenIsReadBackHoweverItIsTyped() {
    for (var i = 0; i < 2_000; i++) {
      var code = any(i % 2 == 0);
      var text = code.text();

      assertThat(text).hasSize(i % 2 == 0 ? 14 : 19);
      assertThat(ClassCode.parse(text)).as(text).isEqualTo(code);
      assertThat(ClassCode.parse(text.toLowerCase(Locale.ROOT).replace('-', ' '))).isEqualTo(code);
      assertThat(ClassCode.parse(text.replace('0', 'o').replace('1', 'l'))).isEqualTo(code);
    }
  }

  @Test
  @Tag("long")
  void oneWrongLetterOrTwoInEachOthersPlaceAreNoticed() {
    for (var i = 0; i < 200; i++) {
      var text = any(i % 2 == 0).text().replace("-", "");
      for (var at = 0; at < text.length(); at++) {
        for (var letter : LETTERS.toCharArray()) {
          if (letter != text.charAt(at)) {
            assertMistyped(text.substring(0, at) + letter + text.substring(at + 1));
          }
        }
        if (at > 0 && text.charAt(at) != text.charAt(at - 1)) {
          assertMistyped(
              text.substring(0, at - 1)
                  + text.charAt(at)
                  + text.charAt(at - 1)
                  + text.substring(at + 1));
        }
      }
    }
  }

  private static void assertMistyped(String text) {
    assertThatIllegalArgumentException()
        .as(text)
        .isThrownBy(() -> ClassCode.parse(text))
        .withMessageContaining(CLASSROOM.text("code.mistyped"));
  }

  @Test
  void whatIsNoCodeIsSaidToBeNone() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ClassCode.parse("K3F7-9QRT-2MN"))
        .withMessage(CLASSROOM.text("code.length", 12, 16, 11));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ClassCode.parse("K3F7-9QRU-2MNP"))
        .withMessage(CLASSROOM.text("code.letter", "U"));
  }

  @Test
  void secretIsNotSaidByAccident() {
    var code = any(true);

    assertThat(code.toString()).doesNotContain(code.text(), Long.toString(code.secret()));
  }
}
