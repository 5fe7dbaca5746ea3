package hearsay.cli.rule;

import hearsay.base.text.NearestWord;
import hearsay.base.text.Printable;
import hearsay.cli.option.CommandFiles;
import hearsay.cli.option.InputFile;
import hearsay.cli.option.PathConverter;
import hearsay.cli.option.ProgramOptions;
import hearsay.cli.support.CommandTexts;
import hearsay.engine.crdt.Rule;
import hearsay.verify.rule.check.CheckOutcome;
import hearsay.verify.rule.check.RuleCheck;
import hearsay.verify.rule.program.ChosenClass;
import hearsay.verify.rule.program.RuleProgram;
import hearsay.verify.rule.program.RuleSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// A rule that the command line names.
sealed interface NamedRule extends MarkedWork {
  /// Returns the arguments that name this rule in another command.
  List<String> words();

  record BuiltIn(Rule rule) implements NamedRule {
    @Override
    public String name() {
      return rule.keyword();
    }

    @Override
    public List<String> words() {
      return List.of(name());
    }
  }

  record Custom(String name, RuleSource source, List<String> words) implements NamedRule {}

  /// Returns the path that a word may name, or null if it names a built-in rule or is no path.
  static @Nullable Path path(@Nullable String word) {
    return word == null || Rule.parse(word).isPresent() ? null : CommandFiles.path(word);
  }

  /// Returns the rule that `--command` runs without a file.
  static NamedRule ofCommand(CommandSpec spec, ProgramOptions options) {
    if (options.command() == null) {
      throw RuleTexts.usage(spec, "rule.missing");
    }
    var source = options.source(null);
    return new Custom(source.name(), source, options.words());
  }

  static NamedRule ofFile(Path file, ProgramOptions options) {
    var words = Stream.concat(Stream.of(RuleTexts.argument(file)), options.words().stream());
    return new Custom(Printable.line(file.toString()), options.source(file), words.toList());
  }

  /// Returns the built-in rule with this name or, if there is none, the rule in this file.
  static NamedRule of(CommandSpec spec, String word, ProgramOptions options) {
    var builtIn = Rule.parse(word);
    if (builtIn.isEmpty()) {
      return ofFile(PathConverter.of(spec, word), options);
    }
    if (!options.words().isEmpty()) {
      throw RuleTexts.usage(spec, "rule.builtin", word);
    }
    return new BuiltIn(builtIn.get());
  }

  /// Like [#of], but a missing file is a usage error, because it may be a mistyped rule.
  static NamedRule existing(CommandSpec spec, String word, ProgramOptions options) {
    if (Rule.parse(word).isEmpty()) {
      var file = PathConverter.of(spec, word);
      if (word.isEmpty() || !Files.exists(file)) {
        throw unknown(spec, word);
      }
      if (Files.isDirectory(file)) {
        throw RuleTexts.usage(spec, "rule.folder", word);
      }
      if (options.command() == null) {
        InputFile.requireRule(spec, file);
      }
    }
    return of(spec, word, options);
  }

  private static ParameterException unknown(CommandSpec spec, String word) {
    if (word.matches(".*[./\\\\].*")) {
      return RuleTexts.usage(spec, "rule.file", word);
    }
    var keywords = Rule.LISTED.stream().map(Rule::keyword).toList();
    var message = RuleTexts.get("rule.unknown", word, String.join(", ", keywords));
    return new ParameterException(
        spec.commandLine(),
        CommandTexts.withAsciiQuotes(
            RuleSource.EXTENSIONS.stream()
                .map(word::concat)
                .filter(file -> Files.exists(Path.of(file)))
                .findFirst()
                .or(() -> NearestWord.of(word, keywords))
                .map(other -> RuleTexts.get("rule.meant", message, other))
                .orElse(message)));
  }

  /// An outcome and, for a rule file that loads, the language and version that ran it, and the
  /// class that was checked.
  record Checked(
      CheckOutcome outcome, Optional<String> interpreter, Optional<ChosenClass> chosen) {}

  @Override
  default Checked check(RuleCheck check, DoubleConsumer progress) throws InterruptedException {
    var loaded = new ArrayList<RuleProgram>();
    var outcome =
        switch (this) {
          case BuiltIn(var rule) -> check.check(rule, progress);
          case Custom custom -> check.check(custom.source(), progress, loaded::add);
        };
    var program = loaded.stream().findFirst();
    return new Checked(
        outcome,
        program.flatMap(RuleProgram::interpreter),
        program.flatMap(RuleProgram::chosenClass));
  }

  /// Returns null for a user's rule.
  default @Nullable Rule builtIn() {
    return this instanceof BuiltIn it ? it.rule() : null;
  }
}
