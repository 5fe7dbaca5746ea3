package hearsay.cli.rule;

import hearsay.cli.option.CommandFiles;
import hearsay.cli.option.OutputPath;
import hearsay.cli.option.ProgramOptions;
import hearsay.cli.support.ProgressLine;
import hearsay.engine.crdt.Rule;
import hearsay.verify.rule.Property;
import hearsay.verify.rule.check.ModelException;
import hearsay.verify.rule.check.RuleCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay rule check`: searches for a short story in which a rule goes wrong.
@Command(name = "check")
final class CheckCommand implements Callable<Integer>, CommandFiles.User {
  @Spec private CommandSpec spec;

  @Parameters(arity = "0..*", paramLabel = "RULE", descriptionKey = "rules")
  private List<String> words = List.of();

  @Option(names = "--laws-only")
  private boolean isLawsOnly;

  @Option(names = "--like", paramLabel = "MODEL")
  private @Nullable String like;

  @Option(names = "--time-limit", paramLabel = "DURATION")
  private Duration timeLimit = RuleCheck.TIME_LIMIT;

  @Option(names = "--excel", paramLabel = "FILE", converter = OutputPath.ToFile.class)
  private @Nullable Path excel;

  /// Accepted only to say why no order can be checked.
  @Option(names = "--delivery", hidden = true)
  private @Nullable String delivery;

  @Mixin private ProgramOptions program;
  @Mixin private OutputOptions output;

  @Override
  public void declare(CommandFiles files) {
    for (var word : words) {
      files.runs(NamedRule.path(word));
      files.readsAll(NamedRule.path(word));
    }
    files.runs(NamedRule.path(like));
    files.writesMarks(excel, OutcomeData.COLUMNS);
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    if (delivery != null
        || Stream.concat(words.stream(), Stream.ofNullable(like))
            .anyMatch(word -> Rule.parse(word).filter(rule -> !rule.sendsStates()).isPresent())) {
      throw RuleTexts.usage(spec, "rule.operations");
    }
    try {
      return run(new RuleCheck(isLawsOnly ? Property.LAWS : Property.ALL, timeLimit, model()));
    } catch (ModelException e) {
      RuleTexts.warn(spec, String.valueOf(e.getMessage()));
      return ExitCode.USAGE;
    }
  }

  /// `--python` and `--command` apply to a model in a file, and are no mistake with a built-in one.
  private RuleCheck.@Nullable Model model() {
    if (like == null) {
      return null;
    }
    var named = Rule.parse(like).<NamedRule>map(NamedRule.BuiltIn::new).orElse(null);
    return switch (named != null ? named : NamedRule.existing(spec, like, program)) {
      case NamedRule.BuiltIn it -> new RuleCheck.Model.BuiltIn(it.rule());
      case NamedRule.Custom it -> new RuleCheck.Model.Custom(it.source());
    };
  }

  private int run(RuleCheck check) throws IOException, InterruptedException {
    if (excel != null
        || words.size() > 1
        || words.stream().anyMatch(it -> RuleFolder.isNamedBy(spec, it))) {
      if (output.wantsStory()) {
        throw RuleTexts.usage(spec, "table.single");
      }
      return new MarkTable(spec, check, output.isJson(), excel).print(words, program);
    }
    var rule =
        words.isEmpty()
            ? NamedRule.ofCommand(spec, program)
            : NamedRule.existing(spec, words.getFirst(), program);
    output.check();
    var progress = new ProgressLine(spec.commandLine().getErr());
    var checked = rule.check(check, progress::show);
    progress.clear();
    return new OutcomeReport(spec, output, rule).present(checked);
  }
}
