package hearsay.cli.rule;

import hearsay.base.text.Language;
import hearsay.cli.support.ConsoleWriter;
import hearsay.cli.support.ProgressLine;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.check.CheckOutcome;
import hearsay.verify.rule.check.RuleCheck;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;

/// The check of several rules, one after another. Each gets a CSV row or a line of JSON as soon as
/// its result is known, so an interrupted run keeps what it has done.
record MarkTable(CommandSpec spec, RuleCheck check, boolean isJson) {
  /// Returns the exit code, which is 0 only if every rule passed.
  int print(List<NamedRule> rules) throws InterruptedException {
    var progress = new ProgressLine(spec.commandLine().getErr());
    int exitCode = ExitCode.OK;
    for (int i = 0; i < rules.size(); i++) {
      int done = i;
      var rule = rules.get(i);
      var outcome = rule.check(check, share -> progress.show((done + share) / rules.size()));
      progress.clear();
      if (outcome instanceof CheckOutcome.NotLoaded(var fault)
          && fault.kind() == RuleFault.Kind.NO_PYTHON) { // no student is to blame
        RuleTexts.warn(spec, fault.getLocalizedMessage());
        return ExitCode.USAGE;
      }
      printRow(i == 0 ? header(rules) : "", rule.name(), outcome);
      if (!(outcome instanceof CheckOutcome.Passed)) {
        exitCode = ExitCode.SOFTWARE;
      }
    }
    return exitCode;
  }

  private void printRow(String header, String name, CheckOutcome outcome) {
    var out = spec.commandLine().getOut();
    if (isJson) {
      ConsoleWriter.printJson(out, OutcomeData.json(name, outcome).put("file", name));
    } else {
      ConsoleWriter.forData(out).append(header).append(OutcomeData.csv(name, outcome)).flush();
    }
  }

  /// Excel needs a byte order mark to recognise UTF-8.
  private static String header(List<NamedRule> rules) {
    boolean isAscii =
        Language.current().getLanguage().equals(Locale.ENGLISH.getLanguage())
            && rules.stream().flatMapToInt(rule -> rule.name().chars()).allMatch(c -> c < 128);
    boolean needsMark = !isAscii && System.out.charset().equals(StandardCharsets.UTF_8);
    return (needsMark ? "\uFEFF" : "") + OutcomeData.CSV_HEADER;
  }
}
