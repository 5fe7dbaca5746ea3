package hearsay.teach.lesson.file;

import hearsay.journal.spacetime.EventLabels;
import hearsay.teach.lesson.AlternativeSetup;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.vote.VoteOptions;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/// Converts one step of a YAML lesson file to a [Page].
final class StepReader {
  private final ParseContext context;
  private final YamlSection step;
  private final EventLabels labels;

  StepReader(YamlValue step) {
    this.context = step.context();
    this.step = step.section(KnownKeys.STEP);
    this.labels = labels(this.step, EventLabels.NONE);
  }

  Page page() {
    return context.recordPlace(
        new Page(
            step.localizedText("say"),
            unlocked(),
            step.commands("do"),
            step.condition("until"),
            task(),
            step.list("highlight").stream().map(YamlValue::text).collect(Collectors.toSet()),
            step.isOn("hide-status"),
            labels),
        step.place());
  }

  private static EventLabels labels(YamlSection section, EventLabels otherwise) {
    return section.get("labels", otherwise, value -> value.constant(EventLabels.values()));
  }

  private Set<Page.Control> unlocked() {
    return step.list("unlock").stream()
        .map(value -> value.constant(Page.Control.values()))
        .collect(Collectors.toUnmodifiableSet());
  }

  /// Returns the spelling of an enum constant in lesson files, such as `plus-minus`.
  static String keyword(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private Task task() {
    if (step.has("turn") && step.has("ask")) {
      context.fail(
          step.place(), "a step cannot have both 'turn' and 'ask': split it into two steps");
    }
    return step.find("ask")
        .map(ask -> question(ask.section(KnownKeys.ASK)))
        .or(() -> step.find("turn").map(turn -> turn(turn.section(KnownKeys.TURN))))
        .orElseGet(Task.Read::new);
  }

  private Task turn(YamlSection turn) {
    return context.recordPlace(
        new Task.Turn(
            turn.condition("goal"),
            turn.list("hints").stream().map(YamlValue::localizedText).toList(),
            turn.commands("solution"),
            turn.commands("not-enough"),
            turn.remarks("mistakes")),
        turn.place());
  }

  private Task question(YamlSection ask) {
    var form = ask.get("form", Page.Form.CHOICE, value -> value.constant(Page.Form.values()));
    var options = ask.list("options").stream().map(option -> option(form, option)).toList();
    var question =
        new Task.Question(
            form,
            ask.localizedText("text"),
            options,
            answer(form, options, ask),
            ask.isOn("vote"),
            reveal(ask));
    if (question.isClassVote() && !VoteOptions.isVotable(question)) {
      context.warn(
          ask.mapping().placeOf("vote"),
          "this question form does not support voting: remove 'vote', or use" + " 'form: choice'");
    }
    return context.recordPlace(question, ask.place());
  }

  private Page.Option option(Page.Form form, YamlValue value) {
    var option = value.section(KnownKeys.OPTION);
    var needed = form == Page.Form.ORDER ? "by" : "right";
    var unwanted = form == Page.Form.ORDER ? "right" : "by";
    if (!option.has(needed)) {
      context.fail(
          option.place(),
          "'" + needed + "' is missing: add an expression that evaluates this option");
    }
    if (option.has(unwanted)) {
      context.fail(
          value.placeOf(unwanted),
          "'%s' does not apply to this question form: use '%s'".formatted(unwanted, needed));
    }
    return context.recordPlace(
        new Page.Option(
            option.localizedText("text"),
            option.condition("right"),
            option.localizedText("because"),
            option.get(
                "world",
                AlternativeSetup.SAME,
                world -> LessonReader.scenario(world.section(KnownKeys.WORLD)))),
        option.place());
  }

  private Expression answer(Page.Form form, List<Page.Option> options, YamlSection ask) {
    return switch (form) {
      case CHOICE -> {
        refuseAnswer(ask);
        yield Expression.choice(options.stream().map(Page.Option::isRight).toList());
      }
      case ORDER -> {
        refuseAnswer(ask);
        var ranks = ask.list("options").stream().map(StepReader::rank).toList();
        yield context.recordPlace(Expression.order(ranks), ask.place());
      }
      case NUMBER -> answer(ask, Value.Type.COUNT);
      case NODE -> answer(ask, Value.Type.NODE);
      case LINK -> answer(ask, Value.Type.LINK);
      case SIDE -> answer(ask, Value.Type.NODES);
      case CART -> answer(ask, Value.Type.CART);
      case VECTOR -> answer(ask, Value.Type.VECTOR);
    };
  }

  private void refuseAnswer(YamlSection ask) {
    if (ask.has("answer")) {
      context.fail(
          ask.mapping().placeOf("answer"),
          "'answer' does not apply to this question form: the options define the answer");
    }
  }

  private static Expression rank(YamlValue option) {
    var by = option.entries().get("by");
    return by == null ? Expression.ALWAYS : by.expression(Value.Type.COUNT);
  }

  @SuppressWarnings("ReferenceEquality") // ALWAYS marks a missing or invalid expression
  private Expression answer(YamlSection ask, Value.Type type) {
    if (!ask.has("answer")) {
      context.fail(ask.place(), "'answer' is missing: add an expression such as value(n1)");
    }
    if (ask.has("options")) {
      context.fail(
          ask.mapping().placeOf("options"),
          "'options' does not apply to this question form: remove it");
    }
    var answer = ask.get("answer", Expression.ALWAYS, value -> value.expression(type));
    if (answer.isConstant() && answer != Expression.ALWAYS && ask.text("why-literal").isEmpty()) {
      context.warnAt(
          answer,
          "this answer is a constant: compute it from the cluster, or give a reason in"
              + " 'why-literal'");
    }
    return answer;
  }

  private Page.Reveal reveal(YamlSection ask) {
    return ask.get(
        "reveal",
        new Page.Reveal(List.of(), Expression.ALWAYS, LocalizedText.NONE),
        value -> {
          var reveal = value.section(KnownKeys.REVEAL);
          return context.recordPlace(
              new Page.Reveal(
                  reveal.commands("do"),
                  reveal.condition("until"),
                  reveal.localizedText("say"),
                  labels(reveal, labels)),
              reveal.place());
        });
  }
}
