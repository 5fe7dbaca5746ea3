package hearsay.cli.rule;

import hearsay.base.text.Texts;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.ConsoleWriter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.http.Json;
import hearsay.verify.rule.Situation;
import hearsay.verify.rule.Step;
import hearsay.verify.rule.StoryException;
import hearsay.verify.rule.StoryParser;
import hearsay.verify.rule.Subject;
import hearsay.verify.rule.Value;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/// `hearsay rule play`: prints what each node shows at the end of a story.
@Command(name = "play")
final class PlayCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(index = "0", paramLabel = "RULE", descriptionKey = "merge-rule")
  private Rule rule;

  @Parameters(index = "1..*", arity = "1..*", paramLabel = "STORY", descriptionKey = "story")
  private List<String> words = List.of();

  @Mixin private OutputOptions output;

  @Override
  public Integer call() throws IOException, InterruptedException {
    try {
      var story = StoryParser.parse(String.join(" ", words));
      var end = Situation.play(Subject.of(rule), story);
      output.check();
      print(end);
      output.show(rule, story);
      return ExitCode.OK;
    } catch (StoryException e) {
      var message = CommandTexts.withAsciiQuotes(String.valueOf(e.getMessage()));
      throw new ParameterException(spec.commandLine(), message, e);
    }
  }

  private void print(Situation<?> end) {
    var out = spec.commandLine().getOut();
    if (output.isJson()) {
      ConsoleWriter.printJson(out, json(end));
      return;
    }
    for (int node = 1; node <= end.size(); node++) {
      var line = Step.nodeName(node) + ": " + end.shown(node).text();
      var expected = end.expected(node);
      out.println(
          end.shown(node).equals(expected)
              ? line
              : Texts.of(PlayCommand.class).get("play.unexpected", line, expected.text()));
    }
  }

  private static ObjectNode json(Situation<?> end) {
    var root = Json.object();
    var nodes = root.putObject("nodes");
    for (int node = 1; node <= end.size(); node++) {
      var name = Step.nodeName(node);
      switch (end.shown(node)) {
        case Value.Items items -> items.keywords().forEach(nodes.putArray(name)::add);
        case Value.Total(var total) -> nodes.put(name, total);
      }
    }
    return root;
  }
}
