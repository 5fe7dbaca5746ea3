package hearsay.cli.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import hearsay.base.text.Language;
import hearsay.cli.ExpectedText;
import hearsay.cli.RootCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

class CommandTextsTest {
  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @AfterEach
  void speakEnglish() {
    Language.set(Locale.ENGLISH);
  }

  @Test
  void everyCommandAndOptionIsExplainedInTextsThatCanBeTranslated() {
    Language.set(Language.PSEUDO);
    var root = RootCommand.commandLine();
    assertThat(root.getUsageMessage()).startsWith("[");

    var unexplained =
        commands(root).flatMap(command -> unexplained(command.getCommandSpec())).toList();

    assertThat(unexplained).isEmpty();
  }

  @Test
  void everyTextOfTheHelpBelongsToACommand() {
    var texts = new HelpTexts();
    var shown = new TreeSet<String>();
    var root = RootCommand.commandLine().setResourceBundle(watched(texts, shown));

    commands(root).forEach(CommandLine::getUsageMessage);

    assertThat(shown).containsAll(texts.keySet());
  }

  /// Each is a sentence of picocli's, or of a room that speaks English only.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "--bla",
        "node --listen",
        "node --listen --http",
        "node --listen --bla",
        "node x",
        "node x y",
        "node --listen a:1 --listen a:1",
        "node --listen a:1 --repair --repair",
        "node --listen a:1 --tls-key x",
        "node --listen a:1 --fanout x",
        "node --listen a:1 --rule x",
        "node --listen a:1 --peers x,y",
        "node --listen a:1 --dns 10.0.0.7",
        "node --listen x",
        "node --listen :1",
        "node --listen a:x",
        "node --listen [a]:1",
        "node --listen [::x]:1",
        "node --listen 1.2.3:1",
        "node --listen a*:1",
        "node --listen a:1 --http 127.0.0.1:0 --token-file /dev/null",
        "node --listen 127.0.0.1:0 --tls-key /dev/null --tls-cert /dev/null --tls-ca /dev/null",
        "node --listen 192.0.2.1:1",
        "simulate --schedules x",
        "lab --tune x",
        "lab --engine x",
        "lesson",
        "lesson grade",
        "lesson record x",
        "tls new",
        "check-node x",
      })
  void noComplaintIsLeftInEnglish(String line) {
    assumeFalse(OS.WINDOWS.isCurrentOs() && line.contains("/dev/null"));
    Language.set(Language.PSEUDO);

    run(line.split(" "));

    assertThat(err.toString()).hasLineCount(1).contains(": [");
    assertThat(err.toString()).doesNotContainPattern("\\b(a|is|no|not|the|for|to|has|in|at)\\b ");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "de | lab --nodes 2000 | hearsay lab: --nodes muss zwischen 1 und 1000 liegen (angegeben:"
            + " 2000) (siehe hearsay lab --help)",
        "tr | node --listen x | hearsay node: '--listen' seçeneği için geçersiz değer: 'x' geçerli"
            + " bir adres değil: port eksik; host:port biçimini kullanın (bkz. hearsay node"
            + " --help)",
        "tr | LAB | hearsay: 'LAB' ne bir komut ne de bir dosya; kastedilen lab olabilir mi? (bkz."
            + " hearsay --help)",
        "ar-EG-u-nu-arab | lab --nodes 2000 | @CLI range --nodes 1 1000 2000",
      })
  void commandsOptionsAndNumbersAreTheSameInEveryLanguage(String tag, String line, String said) {
    Language.set(Locale.forLanguageTag(tag));

    run(line.split(" "));

    assertThat(err.toString().strip()).containsPattern(ExpectedText.pattern(said));
  }

  private void run(String... args) {
    RootCommand.execute(new PrintWriter(out, true), new PrintWriter(err, true), args);
  }

  private static Stream<CommandLine> commands(CommandLine root) {
    return Stream.concat(
        Stream.of(root),
        root.getSubcommands().values().stream().flatMap(CommandTextsTest::commands));
  }

  private static Stream<String> unexplained(CommandSpec command) {
    var name = command.qualifiedName();
    var ofCommand =
        isExplained(command.usageMessage().description()) ? List.<String>of() : List.of(name);
    return Stream.concat(
        ofCommand.stream(),
        command.args().stream()
            .filter(arg -> !isExplained(arg.description()))
            .map(arg -> name + " " + label(arg)));
  }

  private static String label(ArgSpec arg) {
    return arg.isOption() ? arg.toString() : arg.paramLabel();
  }

  private static boolean isExplained(String... lines) {
    return lines.length > 0 && Stream.of(lines).allMatch(line -> line.startsWith("["));
  }

  private static ResourceBundle watched(ResourceBundle texts, TreeSet<String> shown) {
    return new ResourceBundle() {
      @Override
      protected Object handleGetObject(String key) {
        shown.add(key);
        return texts.getObject(key);
      }

      @Override
      public Enumeration<String> getKeys() {
        return Collections.enumeration(texts.keySet());
      }
    };
  }
}
