package hearsay.journal.event;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.crdt.CounterRule;
import hearsay.journal.RandomStory;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.text.Language;
import hearsay.transport.LossReason;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class KeptWordsTest {
  private static final Path CODE = Path.of("src/main/java/hearsay");

  /// Where a place, a digit or the end of a text in the code may lie.
  private static final Pattern SEAM =
      Pattern.compile("\\{\\d}|\\d+| --?\\w+|[:;,(). ]+$|^[:;,(). ]+");

  @AfterEach
  void speakEnglishAgain() {
    Language.speak(Locale.ENGLISH);
  }

  @ParameterizedTest
  @CsvSource({
    "link cut,Verbindung getrennt",
    "v3 not newer than v4,v3 ist nicht neuer als v4",
    "refused: peer unreachable,abgelehnt: Nachbar nicht erreichbar",
    "refused n2's state,lehnte Zustand von n2 ab",
    "'6 peers, unchanged','6 Nachbarn, unverändert'",
    "'Can''t decrement: the version is at its top, 9','Die Version ist an ihrer Obergrenze, 9'",
    "'Can''t add 2: a has made 7 increments, and an entry ends at 2^62','2 passt nicht mehr: a hat"
        + " 7 solche Operationen gemacht, und ein Eintrag endet bei 2^62'",
    "what nobody foresaw,what nobody foresaw"
  })
  void whatWasKeptInEnglishIsSaidInTheLanguageThatIsSpoken(String kept, String said) {
    Language.speak(Locale.GERMAN);

    assertThat(KeptWords.say(kept)).isEqualTo(said);
  }

  @Test
  void englishStaysAsItWasWritten() {
    assertThat(KeptWords.say("can't be encoded")).isEqualTo("can't be encoded");
  }

  @Test
  void everyLossAndEveryTopologyIsKnown() {
    Language.speak(Language.PSEUDO);

    assertThat(LossReason.values()).allMatch(it -> KeptWords.say(it.words()).startsWith("["));
    assertThat(Topology.values()).allMatch(it -> KeptWords.say(it.words()).startsWith("["));
  }

  @ParameterizedTest
  @EnumSource
  void whatEverHappensToANodeIsKnown(CounterRule rule) {
    var happenings =
        LongStream.range(0, 50)
            .mapToObj(seed -> RandomStory.of(rule, seed, 40).snapshot())
            .flatMap(snapshot -> snapshot.nodes().values().stream())
            .map(NodeSnapshot::happening)
            .filter(words -> !words.matches("|a word")) // the warning of a story
            .collect(Collectors.toSet());

    Language.speak(Language.PSEUDO);

    assertThat(happenings).isNotEmpty().allMatch(words -> KeptWords.say(words).startsWith("["));
  }

  @Test
  void nothingIsKnownThatTheProgramNoLongerWrites() {
    var code = code();
    var texts = ResourceBundle.getBundle("hearsay.journal.event.kept", Locale.ENGLISH);
    var gone = new ArrayList<String>();
    for (var key : texts.keySet()) {
      var text = texts.getString(key);
      var pieces = SEAM.splitAsStream(text.replace('’', '\'')).map(String::strip);
      if (!key.matches("(topology|card)\\..*") && !pieces.allMatch(code::contains)) {
        gone.add(text);
      }
    }

    assertThat(gone).isEmpty();
  }

  /// Texts that go on in the next line are one.
  private static String code() {
    try (var files = Files.walk(CODE)) {
      return files
          .filter(file -> file.toString().endsWith(".java"))
          .flatMap(KeptWordsTest::lines)
          .map(String::strip)
          .collect(Collectors.joining())
          .replaceAll("\"\\+ \"", "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<String> lines(Path file) {
    try {
      return Files.readAllLines(file).stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
