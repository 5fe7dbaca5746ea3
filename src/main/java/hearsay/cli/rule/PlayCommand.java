package hearsay.cli.rule;

import hearsay.cli.option.DeliveryOption;
import hearsay.cli.option.PathConverter;
import hearsay.cli.option.ProgramOptions;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.ConsoleWriter;
import hearsay.engine.net.http.Json;
import hearsay.engine.rule.RuleFault;
import hearsay.story.StoryException;
import hearsay.verify.rule.DeliveryReport;
import hearsay.verify.rule.FailedCall;
import hearsay.verify.rule.ModelStep;
import hearsay.verify.rule.ModelStory;
import hearsay.verify.rule.Situation;
import hearsay.verify.rule.StoryClocks;
import hearsay.verify.rule.Subject;
import hearsay.verify.rule.Value;
import hearsay.verify.rule.check.CheckOutcome;
import hearsay.verify.rule.check.ProgramSubject;
import hearsay.verify.rule.program.RuleProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/// `hearsay rule play`: prints what each node shows at the end of a story.
@Command(name = "play")
final class PlayCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(index = "0", arity = "0..1", paramLabel = "RULE", descriptionKey = "merge-rule")
  private @Nullable String first;

  @Parameters(index = "1..*", arity = "0..*", paramLabel = "STORY", descriptionKey = "story")
  private List<String> rest = List.of();

  @Option(names = "--clocks")
  private boolean hasClocks;

  @Mixin private DeliveryOption delivery;
  @Mixin private ProgramOptions program;
  @Mixin private OutputOptions output;

  @Override
  public Integer call() throws IOException, InterruptedException {
    var words = new ArrayList<>(rest);
    NamedRule rule;
    if (first != null && (program.command() == null || isFile(first))) {
      rule = NamedRule.existing(spec, first, program);
    } else {
      rule = NamedRule.ofCommand(spec, program);
      Optional.ofNullable(first).ifPresent(words::addFirst);
    }
    if (rule instanceof NamedRule.BuiltIn(var named)) {
      rule = new NamedRule.BuiltIn(delivery.applyTo(spec, named));
    } else {
      delivery.refuse(spec, rule.name());
    }
    if (words.isEmpty()) {
      throw RuleTexts.usage(spec, "story.missing");
    }
    try {
      var story = hearsay.story.Story.parse(String.join(" ", words));
      output.check();
      var failure = play(rule, ModelStory.of(story).orElseThrow());
      if (failure.isPresent()) {
        return new OutcomeReport(spec, output, rule)
            .present(new NamedRule.Checked(failure.get(), Optional.empty()));
      }
      output.show(rule, story);
      return ExitCode.OK;
    } catch (StoryException e) {
      var message = String.valueOf(e.getMessage());
      if (e.isIncompleteStep() && words.stream().allMatch(PlayCommand::mayBeUnquoted)) {
        message = RuleTexts.get("story.unquoted", message);
      }
      throw new ParameterException(spec.commandLine(), CommandTexts.withAsciiQuotes(message), e);
    }
  }

  private static boolean mayBeUnquoted(String word) {
    return word.matches("[^\\s>]*");
  }

  /// With `--command` the file is optional, so the first word may already belong to the story.
  private boolean isFile(String word) {
    if (rest.isEmpty()) {
      return false;
    }
    try {
      return word.matches(".*\\.\\p{L}+") || Files.exists(PathConverter.of(spec, word));
    } catch (InvalidPathException _) { // Windows allows no > in a path
      return false;
    }
  }

  /// Prints the nodes at the end of the story, or returns how the rule failed.
  private Optional<CheckOutcome> play(NamedRule rule, ModelStory story) throws StoryException {
    return switch (rule) {
      case NamedRule.BuiltIn it -> {
        var order = it.rule().deliveryOrder();
        var report = order.isPresent() ? new DeliveryReport(order.get(), story) : null;
        print(Situation.play(Subject.of(it.rule()), story), report);
        yield Optional.empty();
      }
      case NamedRule.Custom it -> {
        try (var running = RuleProgram.start(it.source())) {
          yield play(running, story);
        } catch (RuleFault fault) {
          yield Optional.of(new CheckOutcome.NotLoaded(fault));
        }
      }
    };
  }

  private Optional<CheckOutcome> play(RuleProgram running, ModelStory story) throws StoryException {
    FailedCall call;
    try {
      print(Situation.play(new ProgramSubject(running), story), null);
      return Optional.empty();
    } catch (RuleFault fault) {
      call = FailedCall.ofEmpty(fault);
    } catch (hearsay.verify.rule.RuleFailure e) {
      call = e.call();
    }
    return Optional.of(new CheckOutcome.Faulted(1, running.meaning(), call));
  }

  private void print(Situation<?> end, @Nullable DeliveryReport report) {
    var story = end.story();
    IntUnaryOperator released = report == null ? _ -> 0 : report::released;
    var out = spec.commandLine().getOut();
    if (output.isJson()) {
      var json = json(end);
      if (report != null) {
        addBuffers(json.putObject("buffered"), report, end.size());
      }
      if (hasClocks) {
        ClockTable.addTo(json, StoryClocks.of(story, released));
      }
      ConsoleWriter.printJson(out, json);
      return;
    }
    if (hasClocks) {
      ClockTable.lines(StoryClocks.of(story, released)).forEach(out::println);
      out.println();
    }
    for (int node = 1; node <= end.size(); node++) {
      var line = ModelStep.nodeName(node) + ": " + end.shown(node).text();
      var expected = end.expected(node);
      out.println(
          end.shown(node).equals(expected)
              ? line
              : RuleTexts.get("play.unexpected", line, expected.text()));
      if (report != null) {
        report.details(node).forEach(detail -> out.println("  " + detail));
      }
    }
  }

  private static void addBuffers(ObjectNode buffers, DeliveryReport report, int nodes) {
    for (int node = 1; node <= nodes; node++) {
      var messages = report.buffered(node);
      if (!messages.isEmpty()) {
        messages.forEach(buffers.putArray(ModelStep.nodeName(node))::add);
      }
    }
  }

  private static ObjectNode json(Situation<?> end) {
    var root = Json.object();
    var nodes = root.putObject("nodes");
    for (int node = 1; node <= end.size(); node++) {
      var name = ModelStep.nodeName(node);
      switch (end.shown(node)) {
        case Value.Items items -> items.keywords().forEach(nodes.putArray(name)::add);
        case Value.Total(var total) -> nodes.put(name, total);
      }
    }
    return root;
  }
}
