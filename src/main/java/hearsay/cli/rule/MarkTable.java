package hearsay.cli.rule;

import hearsay.cli.option.ProgramOptions;
import hearsay.cli.support.ConsoleWriter;
import hearsay.cli.support.MarksWriter;
import hearsay.cli.support.ProgressLine;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.check.CheckOutcome;
import hearsay.verify.rule.check.RuleCheck;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;

/// The check of several rules, one after another. Each gets a CSV row or a line of JSON, and an
/// interrupted run prints what it has done.
///
/// @param excel the value of `--excel`
record MarkTable(CommandSpec spec, RuleCheck check, boolean isJson, @Nullable Path excel) {
  /// Checks the rules, folders and zip files that the words name. Returns the exit code, which is 0
  /// only if every rule passed.
  int print(List<String> words, ProgramOptions program) throws IOException, InterruptedException {
    try (var folder = new RuleFolder(spec, program);
        var table = MarksWriter.open(spec, OutcomeData.COLUMNS, !isJson, excel)) {
      OutputOptions.checkDestination(spec, excel); // now, because marking takes minutes
      List<MarkedWork> work =
          words.isEmpty()
              ? List.of(NamedRule.ofCommand(spec, program))
              : words.stream()
                  .flatMap(word -> folder.work(word, words.size() > 1).stream())
                  .toList();
      int exitCode = print(work, folder, table);
      if (work.stream().noneMatch(NamedRule.class::isInstance)) {
        throw RuleTexts.usage(spec, "table.empty", String.join(", ", words));
      }
      return exitCode;
    }
  }

  private int print(List<MarkedWork> rules, RuleFolder folder, MarksWriter table)
      throws InterruptedException {
    var progress = new ProgressLine(spec.commandLine().getErr());
    int exitCode = ExitCode.OK;
    for (int i = 0; i < rules.size(); i++) {
      int done = i;
      var rule = rules.get(i);
      var checked = rule.check(check, share -> progress.show((done + share) / rules.size()));
      progress.clear();
      var outcome = checked.outcome();
      if (outcome instanceof CheckOutcome.NotLoaded(var fault)
          && fault.kind() == RuleFault.Kind.NO_PYTHON) { // no student is to blame
        RuleTexts.warn(spec, fault.getLocalizedMessage());
        return ExitCode.USAGE;
      }
      table.add(OutcomeData.cells(rule.name(), checked, folder.remark(rule)));
      if (isJson) {
        var json = OutcomeData.json(rule.name(), checked).put("file", rule.name());
        folder.remark(rule).ifPresent(remark -> json.put("remark", remark));
        ConsoleWriter.printJson(spec.commandLine().getOut(), json);
      }
      if (!(outcome instanceof CheckOutcome.Passed)) {
        exitCode = ExitCode.SOFTWARE;
      }
    }
    return exitCode;
  }
}
