package hearsay.cli.rule;

import hearsay.base.text.Printable;
import hearsay.cli.support.ConsoleWriter;
import hearsay.verify.rule.ModelStory;
import hearsay.verify.rule.check.CheckOutcome;
import java.io.IOException;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;

/// The report on one rule.
record OutcomeReport(CommandSpec spec, OutputOptions output, NamedRule rule) {
  /// Prints the outcome, shows its story if the user asked for that, and returns the exit code.
  int present(NamedRule.Checked checked) throws IOException, InterruptedException {
    var outcome = checked.outcome();
    var out = spec.commandLine().getOut();
    if (output.isJson()) {
      ConsoleWriter.printJson(out, OutcomeData.json(rule.name(), checked));
    }
    if (outcome instanceof CheckOutcome.NotLoaded) {
      RuleTexts.warn(spec, outcome.summary(rule.name()));
      return ExitCode.USAGE;
    }
    var story = outcome.story();
    if (!output.isJson()) {
      out.println(Printable.line(outcome.summary(rule.name())));
      checked.chosen().ifPresent(it -> out.println(it.text()));
      outcome.details().forEach(out::println);
      // Nodes do not make the extra merges of a law, so there would be nothing to see.
      if (!(outcome instanceof CheckOutcome.CheckByHand
          || (outcome instanceof CheckOutcome.Faulted it && it.call().isForLaw()))) {
        story
            .map(this::watchCommand)
            .map(line -> RuleTexts.get("check.watch", line))
            .ifPresent(out::println);
      }
    }
    if (story.isPresent()) {
      output.show(rule, story.get().toStory());
    } else {
      output.showNothing();
    }
    return outcome instanceof CheckOutcome.Passed ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private String watchCommand(ModelStory story) {
    return "hearsay rule play %s \"%s\" --open".formatted(RuleTexts.quoted(rule.words()), story);
  }
}
