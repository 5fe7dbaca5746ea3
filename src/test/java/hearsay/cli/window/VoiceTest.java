package hearsay.cli.window;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.CLI;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import hearsay.cli.support.CommandTexts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

class VoiceTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  @Command
  private static final class Any {}

  @TempDir private Path directory;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();
  private final CommandLine line =
      new CommandLine(new Any())
          .setOut(new PrintWriter(out, true))
          .setErr(new PrintWriter(err, true));

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
  void whileOneLineIsSpokenOnlyTheLatestOfTheOthersWaits() throws IOException {
    var spoken = directory.resolve("spoken");
    var voice =
        SpeechOutput.of(
            line, "sh " + script("echo \"$1\" >> spoken; until [ -e go ]; do sleep 0.02; done"));

    voice.accept("n1 +1, now 1.");
    await().atMost(LIMIT).until(() -> Files.exists(spoken));
    voice.accept("n2 heard of it.");
    voice.accept("n3 heard of it.");
    Files.createFile(directory.resolve("go"));

    await().atMost(LIMIT).until(() -> Files.readAllLines(spoken).size() == 2);
    assertThat(spoken).content().isEqualTo("n1 +1, now 1.\nn3 heard of it.\n");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
  void aVoiceThatFailsIsToldOfOnce() throws IOException {
    var tries = directory.resolve("tries");
    var voice = SpeechOutput.of(line, "sh " + script("echo >> tries; exit 3"));

    voice.accept("one");
    await()
        .atMost(LIMIT)
        .until(() -> err.toString().matches("(?s).*" + CLI.pattern("speak.failed", ANY, 3) + ".*"));
    voice.accept("two");

    await().atMost(LIMIT).until(() -> Files.size(tries) == 2);
    assertThat(err.toString()).hasLineCount(1);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs sh")
  void noNameIsAnOptionOfTheVoiceOrSteersTheTerminal() throws IOException {
    var spoken = directory.resolve("spoken");
    var name = "-w/home/ada/notes\0\u001b[2J";

    SpeechOutput.of(line, "sh " + script("printf %s \"$1\" >> spoken")).accept(name + " crashed.");
    SpeechOutput.of(line, "-").accept(name);

    await().atMost(LIMIT).until(() -> Files.exists(spoken) && Files.size(spoken) > 0);
    assertThat(spoken).content().isEqualTo(" -w/home/ada/notes??[2J crashed.");
    assertThat(out.toString().lines()).containsExactly("-w/home/ada/notes??[2J");
  }

  @Test
  void aTerminalGetsEachLineAndAMissingCommandIsNamed() {
    var terminal = SpeechOutput.of(line, "-");
    List.of("one", "two").forEach(terminal);

    assertThat(out.toString().lines()).containsExactly("one", "two");
    assertThatThrownBy(() -> SpeechOutput.of(line, "no-such-voice -x"))
        .isInstanceOf(ParameterException.class)
        .hasMessage(CommandTexts.get("speak.none", "no-such-voice"));
  }

  private Path script(String text) throws IOException {
    return Files.writeString(directory.resolve("say"), "cd '" + directory + "'\n" + text);
  }
}
