package hearsay.cli.rule;

import hearsay.base.text.Texts;
import hearsay.cli.support.ConsoleWriter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.net.http.Json;
import hearsay.verify.rule.Meaning;
import hearsay.verify.rule.Property;
import hearsay.verify.rule.SearchResult;
import hearsay.verify.rule.SearchResult.Counterexample;
import hearsay.verify.rule.StorySearch;
import hearsay.verify.rule.Subject;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/// `hearsay rule check`: searches for the shortest story that breaks a property.
@Command(name = "check")
final class CheckCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(paramLabel = "RULE", descriptionKey = "merge-rule")
  private Rule rule;

  @Option(names = "--laws-only")
  private boolean isLawsOnly;

  @Mixin private OutputOptions output;

  @Override
  public Integer call() throws IOException, InterruptedException {
    output.check();
    var subject = Subject.of(rule);
    var properties = isLawsOnly ? Property.LAWS : Property.ALL;
    var result = StorySearch.run(subject, properties);
    var found = result.counterexample();
    if (output.isJson()) {
      ConsoleWriter.printJson(spec.commandLine().getOut(), json(result));
    } else if (found.isPresent()) {
      printFailure(found.get());
    } else {
      printPass(result, properties, subject.meaning());
    }
    if (found.isEmpty()) {
      output.showNothing();
      return ExitCode.OK;
    }
    output.show(rule, found.get().story());
    return ExitCode.SOFTWARE;
  }

  private void printPass(SearchResult result, List<Property> properties, Meaning meaning) {
    var names = properties.stream().map(Property::keyword).collect(Collectors.joining(", "));
    print("check.passed", rule.keyword(), names);
    print(
        meaning.isCart() ? "check.searched.cart" : "check.searched.counter",
        result.stories(),
        StorySearch.NODES,
        StorySearch.EXHAUSTIVE_STEPS,
        StorySearch.RANDOM_STORIES,
        StorySearch.RANDOM_STEPS);
    print("check.unproved");
  }

  private void printFailure(Counterexample found) {
    var property = found.violation().property();
    var rows = found.violation().rows();
    print("check.broken", rule.keyword(), property.keyword(), property.text());
    print(found.isShortest() ? "check.shortest" : "check.shortened", found.story().toString());
    int width = rows.stream().mapToInt(row -> row.label().length()).max().orElse(0);
    for (var row : rows) {
      var padding = " ".repeat(width - row.label().length());
      spec.commandLine().getOut().println("  " + row.label() + ": " + padding + row.state());
    }
    var command = "hearsay rule play %s \"%s\" --open".formatted(rule.keyword(), found.story());
    print("check.watch", command);
  }

  private void print(String key, Object... arguments) {
    spec.commandLine().getOut().println(Texts.of(CheckCommand.class).get(key, arguments));
  }

  private static ObjectNode json(SearchResult result) {
    var found = result.counterexample();
    var root = Json.object().put("passed", found.isEmpty());
    root.put("broken", found.map(it -> it.violation().property().keyword()).orElse(null));
    var story = root.putArray("story");
    found.ifPresent(it -> it.story().steps().forEach(step -> story.add(step.toString())));
    return root.put("stories", result.stories());
  }
}
