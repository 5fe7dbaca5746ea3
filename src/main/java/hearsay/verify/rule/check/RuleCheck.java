package hearsay.verify.rule.check;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.engine.rule.RuleFault;
import hearsay.verify.rule.Counterexample;
import hearsay.verify.rule.FailedCall;
import hearsay.verify.rule.Finding;
import hearsay.verify.rule.Meaning;
import hearsay.verify.rule.Property;
import hearsay.verify.rule.SearchResult;
import hearsay.verify.rule.StorySearch;
import hearsay.verify.rule.Subject;
import hearsay.verify.rule.program.RuleProgram;
import hearsay.verify.rule.program.RuleSource;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// The whole check of a rule. Progress is a share from 0 to 1, and may be reported on any thread
/// until the check returns. A check throws [ModelException] if its model fails.
///
/// @param properties [Property#ALL] or [Property#LAWS]
/// @param timeLimit the processor time that a user's rule may take in the search
/// @param model the rule that says what nodes should show, or null for the data type's meaning
public record RuleCheck(List<Property> properties, Duration timeLimit, @Nullable Model model) {
  public static final Duration TIME_LIMIT = Duration.ofMinutes(2);

  /// A rule that sleeps is stopped after this many times the limit.
  private static final int SLEEP_FACTOR = 10;

  /// How often the processor time is read within the limit. Each reading lists every process.
  private static final int TICKS_PER_LIMIT = 20;

  private static final Texts TEXTS = Texts.of(RuleCheck.class);

  /// A rule whose values count as right.
  public sealed interface Model {
    String name();

    record BuiltIn(Rule rule) implements Model {
      @Override
      public String name() {
        return rule.keyword();
      }
    }

    record Custom(RuleSource source) implements Model {
      @Override
      public String name() {
        return source.name();
      }
    }
  }

  public RuleCheck {
    properties = List.copyOf(properties);
  }

  public RuleCheck(List<Property> properties, Duration timeLimit) {
    this(properties, timeLimit, null);
  }

  /// Checks every property of a user's rule within [#TIME_LIMIT].
  public static CheckOutcome run(
      RuleSource source, DoubleConsumer progress, Consumer<RuleProgram> loaded)
      throws InterruptedException {
    return new RuleCheck(Property.ALL, TIME_LIMIT).check(source, progress, loaded);
  }

  public CheckOutcome check(Rule builtIn, DoubleConsumer progress) {
    var rule = Subject.of(builtIn);
    return search(rule, progress, (result, found) -> verdict(rule.meaning(), result, found));
  }

  /// A built-in rule's states are immutable, so its findings need no [Confirmation].
  private static CheckOutcome verdict(Meaning meaning, SearchResult result, Finding found) {
    int stories = result.stories();
    return switch (found) {
      case FailedCall it -> new CheckOutcome.Faulted(stories, meaning, it);
      case Counterexample it when it.isForLaw() ->
          new CheckOutcome.CheckByHand(
              stories, meaning, it, CheckOutcome.Doubt.LAW, Hints.forLaw(it));
      case Counterexample it ->
          new CheckOutcome.Broken(stories, meaning, it, result.law(), Optional.empty());
    };
  }

  /// Starts the rule's program, searches, and closes the program. Interrupt the thread to cancel.
  public CheckOutcome check(RuleSource source, DoubleConsumer progress)
      throws InterruptedException {
    return check(source, progress, _ -> {});
  }

  /// Checks a rule, and passes on its program once it has loaded.
  public CheckOutcome check(
      RuleSource source, DoubleConsumer progress, Consumer<RuleProgram> loaded)
      throws InterruptedException {
    RuleProgram program;
    try {
      program = RuleProgram.startForSearch(source);
    } catch (RuleFault fault) {
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      return new CheckOutcome.NotLoaded(fault);
    }
    loaded.accept(program);
    var threads = Thread.ofPlatform().name("hearsay-rule-check").daemon().factory();
    try (var worker = Executors.newThreadPerTaskExecutor(threads);
        program) {
      var search = worker.submit(() -> search(program, source, progress));
      try {
        return await(search, program);
      } finally {
        search.cancel(true);
      }
    }
  }

  /// Waiting is counted in ticks, so a pause of this process or of the machine costs only one.
  private CheckOutcome await(Future<CheckOutcome> search, RuleProgram program)
      throws InterruptedException {
    var tick = timeLimit.dividedBy(TICKS_PER_LIMIT).plusMillis(1);
    var atStart = program.processorTime();
    var waited = Duration.ZERO;
    while (waited.dividedBy(SLEEP_FACTOR).compareTo(timeLimit) < 0
        && program.processorTime().minus(atStart).compareTo(timeLimit) < 0) {
      try {
        return search.get(tick.toNanos(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException _) {
        waited = waited.plus(tick);
      } catch (ExecutionException e) {
        switch (e.getCause()) {
          case Error error -> throw error;
          case ModelException failure -> throw failure;
          case null, default -> throw new IllegalStateException(e);
        }
      }
    }
    return new CheckOutcome.TooSlow(program.meaning(), timeLimit);
  }

  private CheckOutcome search(RuleProgram program, RuleSource source, DoubleConsumer progress) {
    try {
      var _ = program.empty();
    } catch (RuleFault fault) {
      var call = FailedCall.ofEmpty(fault);
      var result = new SearchResult(0, Optional.of(call), Optional.empty());
      return new Confirmation(this, source, program.meaning(), result).of(call);
    }
    return search(
        program,
        progress,
        (result, found) -> new Confirmation(this, source, program.meaning(), result).of(found));
  }

  /// Searches, and leaves the verdict to `judge` unless nothing is found.
  private CheckOutcome search(
      Subject<?> rule,
      DoubleConsumer progress,
      BiFunction<SearchResult, Finding, CheckOutcome> judge) {
    SearchResult result;
    try {
      result = besideModel(rule, subject -> searchAll(subject, progress));
    } catch (RuleFault fault) {
      return new CheckOutcome.NotLoaded(fault);
    }
    var found = result.finding().or(result::law);
    var modelName = Optional.ofNullable(model).map(Model::name);
    return found.isPresent()
        ? judge.apply(result, found.get())
        : new CheckOutcome.Passed(result.stories(), rule.meaning(), properties, modelName);
  }

  private SearchResult searchAll(Subject<?> subject, DoubleConsumer progress) {
    var result = StorySearch.run(subject, properties, progress);
    if (subject instanceof ModelledSubject<?, ?> it && !it.hasAcceptedUpdate()) {
      throw new ModelException(TEXTS.get("model.refuses"));
    }
    return result;
  }

  /// Runs `work` on the rule, paired with a newly started model if there is one.
  ///
  /// @throws RuleFault if the rule's type is not the model's
  <R> R besideModel(Subject<?> rule, Function<Subject<?>, R> work) {
    return switch (model) {
      case null -> work.apply(rule);
      case Model.BuiltIn it -> work.apply(paired(rule, Subject.of(it.rule()), it.name()));
      case Model.Custom it -> {
        try (var program = ofModel(() -> RuleProgram.startForSearch(it.source()))) {
          var _ = ofModel(program::empty);
          yield work.apply(paired(rule, program, it.name()));
        }
      }
    };
  }

  private static Subject<?> paired(Subject<?> rule, Subject<?> model, String name) {
    if (rule.meaning().isCart() != model.meaning().isCart()) {
      var message = TEXTS.get(model.meaning().isCart() ? "model.cart" : "model.counter", name);
      throw new RuleFault(RuleFault.Kind.MISSING, Detail.literal(message), 0);
    }
    return new ModelledSubject<>(rule, model);
  }

  private static <T> T ofModel(Supplier<T> start) {
    try {
      return start.get();
    } catch (RuleFault fault) {
      throw new ModelException(fault.getLocalizedMessage());
    }
  }
}
