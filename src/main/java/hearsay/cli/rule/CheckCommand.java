package hearsay.cli.rule;

import hearsay.cli.option.DurationConverter;
import hearsay.cli.option.PathConverter;
import hearsay.cli.option.ProgramOptions;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.ProgressLine;
import hearsay.engine.crdt.Rule;
import hearsay.verify.rule.Property;
import hearsay.verify.rule.check.RuleCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay rule check`: searches for the shortest story that breaks a property.
@Command(name = "check")
final class CheckCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(arity = "0..*", paramLabel = "RULE", descriptionKey = "rules")
  private List<String> words = List.of();

  @Option(names = "--laws-only")
  private boolean isLawsOnly;

  @Option(names = "--time-limit", paramLabel = "DURATION", converter = DurationConverter.class)
  private Duration timeLimit = RuleCheck.TIME_LIMIT;

  @Mixin private ProgramOptions program;
  @Mixin private OutputOptions output;

  @Override
  public Integer call() throws IOException, InterruptedException {
    var check = new RuleCheck(isLawsOnly ? Property.LAWS : Property.ALL, timeLimit);
    if (words.size() > 1 || words.stream().anyMatch(this::isFolder)) {
      if (output.wantsStory()) {
        throw RuleTexts.usage(spec, "table.single");
      }
      return new MarkTable(spec, check, output.isJson()).print(allRules());
    }
    var rule =
        words.isEmpty()
            ? NamedRule.ofCommand(spec, program)
            : NamedRule.existing(spec, words.getFirst(), program);
    output.check();
    var progress = new ProgressLine(spec.commandLine().getErr());
    var outcome = rule.check(check, progress::show);
    progress.clear();
    return new OutcomeReport(spec, output, rule).present(outcome);
  }

  /// An empty word, such as an unset shell variable, must not run the current folder's files.
  private boolean isFolder(String word) {
    return !word.isEmpty()
        && Rule.parse(word).isEmpty()
        && Files.isDirectory(PathConverter.of(spec, word));
  }

  private List<NamedRule> allRules() {
    var rules = new ArrayList<NamedRule>();
    for (var word : words) {
      if (isFolder(word)) {
        filesIn(PathConverter.of(spec, word))
            .forEach(it -> rules.add(NamedRule.ofFile(it, program)));
      } else {
        rules.add(NamedRule.of(spec, word, program));
      }
    }
    return rules;
  }

  private List<Path> filesIn(Path path) {
    try {
      var folder =
          RuleFolder.read(path, it -> program.command() != null || RuleFolder.isPython(it));
      for (var skipped : folder.skipped()) {
        RuleTexts.warn(spec, RuleTexts.get("table.skipped", skipped.toString()));
      }
      return folder.rules();
    } catch (IOException e) {
      var message = CommandTexts.withAsciiQuotes(String.valueOf(e.getMessage()));
      throw new ParameterException(spec.commandLine(), message, e);
    }
  }
}
