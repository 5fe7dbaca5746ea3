package hearsay.cli.rule;

import hearsay.cli.support.CommandTexts;
import hearsay.engine.net.http.Json;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.Counterexample;
import hearsay.verify.rule.Meaning;
import hearsay.verify.rule.ModelStory;
import hearsay.verify.rule.check.CheckOutcome;
import hearsay.verify.rule.check.CheckOutcome.Broken;
import hearsay.verify.rule.check.CheckOutcome.CheckByHand;
import hearsay.verify.rule.check.CheckOutcome.Faulted;
import hearsay.verify.rule.check.CheckOutcome.NotLoaded;
import hearsay.verify.rule.check.CheckOutcome.Passed;
import hearsay.verify.rule.check.CheckOutcome.TooSlow;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// An outcome as JSON and as a CSV row. Only the message depends on the language.
final class OutcomeData {
  static final List<String> COLUMNS =
      List.of("file", "type", "verdict", "reason", "story", "message", "witness");

  private static final String TOO_SLOW = "too-slow";

  private OutcomeData() {}

  static List<String> cells(String name, NamedRule.Checked checked, Optional<String> remark) {
    var outcome = checked.outcome();
    var verdict =
        switch (outcome) {
          case Passed it -> Stream.of(type(it.meaning()), "passed", "");
          case Broken it -> Stream.of(type(it.meaning()), "broken", it.property().keyword());
          case CheckByHand it ->
              Stream.of(type(it.meaning()), it.verdict(), it.finding().keyword());
          case Faulted it -> Stream.of(type(it.meaning()), "fault", it.fault().kind().keyword());
          case TooSlow it -> Stream.of(type(it.meaning()), "fault", TOO_SLOW);
          case NotLoaded it -> Stream.of("", "not-loaded", it.fault().kind().keyword());
        };
    var story = story(outcome).toString();
    var message =
        CommandTexts.withAsciiQuotes(
            outcome.summary(name)
                + (outcome instanceof CheckByHand it ? " " + it.hint().text() : "")
                + checked.chosen().map(it -> " (" + it.text() + ")").orElse("")
                + remark.map(it -> " (" + it + ")").orElse(""));
    var witness = outcome instanceof Broken it ? it.witness().story().toString() : "";
    return Stream.of(Stream.of(name), verdict, Stream.of(story, message, witness))
        .flatMap(cells -> cells)
        .toList();
  }

  private static String type(Meaning meaning) {
    return meaning.isCart() ? "cart" : "counter";
  }

  static ObjectNode json(String name, NamedRule.Checked checked) {
    var outcome = checked.outcome();
    var root = Json.object().put("passed", outcome instanceof Passed);
    root.put("broken", counterexample(outcome).map(it -> it.property().keyword()).orElse(null));
    putSteps(root, "story", story(outcome));
    root.put("stories", outcome.stories()).put("verdict", outcome.verdict()).putNull("witness");
    switch (outcome) {
      case Passed _ -> {}
      case Broken it -> putSteps(root, "witness", it.witness().story());
      case CheckByHand it -> root.put("hint", it.hint().text());
      case Faulted it -> putFault(root, it.fault(), it.call().call());
      case NotLoaded it -> putFault(root, it.fault(), null);
      case TooSlow it ->
          root.putObject("fault")
              .put("kind", TOO_SLOW)
              .put("message", it.summary(name))
              .putNull("line")
              .putNull("call");
    }
    checked.interpreter().ifPresent(it -> root.put("interpreter", it));
    checked
        .chosen()
        .ifPresent(
            it -> it.others().forEach(root.put("class", it.name()).putArray("otherClasses")::add));
    return root;
  }

  private static Optional<Counterexample> counterexample(CheckOutcome outcome) {
    return switch (outcome) {
      case Broken it -> Optional.of(it.counterexample());
      case CheckByHand(_, _, Counterexample it, _, _) -> Optional.of(it);
      case Passed _, CheckByHand _, Faulted _, TooSlow _, NotLoaded _ -> Optional.empty();
    };
  }

  /// Returns the story that breaks the property or leads to the fault.
  private static ModelStory story(CheckOutcome outcome) {
    return counterexample(outcome)
        .map(Counterexample::story)
        .or(outcome::story)
        .orElse(ModelStory.EMPTY);
  }

  private static void putSteps(ObjectNode root, String field, ModelStory story) {
    var steps = root.putArray(field);
    story.steps().forEach(step -> steps.add(step.toString()));
  }

  private static void putFault(ObjectNode root, RuleFault fault, @Nullable String call) {
    root.putObject("fault")
        .put("kind", fault.kind().keyword())
        .put("message", fault.getLocalizedMessage())
        .put("line", fault.line().stream().boxed().findFirst().orElse(null))
        .put("call", call);
  }
}
