package hearsay.cli.rule;

import hearsay.cli.option.CommandFiles;
import hearsay.cli.option.DeliveryOption;
import hearsay.cli.option.PathConverter;
import hearsay.cli.option.ProgramOptions;
import hearsay.cli.option.SceneOption;
import hearsay.cli.option.StoryArgument;
import hearsay.cli.support.ConsoleWriter;
import hearsay.cli.support.Usage;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.rule.RuleFault;
import hearsay.journal.file.Recording;
import hearsay.run.RecordedScene;
import hearsay.run.StoryRecorder;
import hearsay.story.FileKind;
import hearsay.story.Lecture;
import hearsay.story.ShownNumbers;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.verify.rule.DeliveryReport;
import hearsay.verify.rule.ModelState;
import hearsay.verify.rule.ModelStory;
import hearsay.verify.rule.RuleFailure;
import hearsay.verify.rule.Subject;
import hearsay.verify.rule.check.CheckOutcome;
import hearsay.verify.rule.check.CopyAudit;
import hearsay.verify.rule.check.RulePlay;
import hearsay.verify.rule.program.RuleProgram;
import hearsay.verify.rule.program.RuleSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/// `hearsay rule play`: prints what each node shows at the end of a story, or of each scene.
@Command(name = "play")
final class PlayCommand implements Callable<Integer>, CommandFiles.User {
  /// A story that needs no rule before it. A scene names its own, or has the default.
  private static final Pattern NAMES_ITS_RULE =
      Pattern.compile("(?i)(?:^|[;\\v])\\h*+(?:rule\\s[^;\\n]+[;\\n]|scene\\h*+:)");

  /// The table always has the version. `detail` adds a column.
  private enum Labels {
    VERSION,
    DETAIL
  }

  @Spec private CommandSpec spec;

  @Parameters(index = "0", arity = "0..1", paramLabel = "RULE", descriptionKey = "merge-rule")
  private @Nullable String first;

  @Parameters(index = "1..*", arity = "0..*", paramLabel = "STORY", descriptionKey = "story")
  private List<String> rest = List.of();

  @Option(names = "--clocks")
  private boolean hasClocks;

  @Option(names = "--labels", paramLabel = "version|detail")
  private @Nullable Labels labels;

  @Mixin private SceneOption scene;
  @Mixin private DeliveryOption delivery;
  @Mixin private ProgramOptions program;
  @Mixin private OutputOptions output;

  /// What `--json` says about each scene that has been played.
  private final List<ObjectNode> results = new ArrayList<>();

  private final Set<String> warnings = new HashSet<>();

  @Override
  public void declare(CommandFiles files) {
    files.runs(NamedRule.path(first));
    rest.forEach(word -> files.runs(NamedRule.path(word)));
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    var words = new ArrayList<>(rest);
    Optional.ofNullable(first).ifPresent(words::addFirst);
    var fileName = words.reversed().stream().filter(this::namesStory).findFirst();
    fileName.ifPresent(words::remove);
    var file = fileName.map(name -> PathConverter.of(spec, name)).orElse(null);
    var named = takeRule(words, file != null);
    if (words.isEmpty() == (file == null)) {
      throw RuleTexts.usage(spec, file == null ? "story.missing" : "story.twice");
    }
    var chosen =
        switch (named) {
          case null -> delivery.isGiven() ? Rule.OPERATIONS_CAUSAL : null;
          case NamedRule.BuiltIn(var rule) -> rule;
          case NamedRule.Custom _ -> Rule.CUSTOM_COUNTER;
        };
    try {
      return playAll(
          named,
          file,
          file == null
              ? StoryArgument.parse(spec, String.join(" ", words), chosen)
              : StoryArgument.read(spec, file, chosen));
    } catch (StoryException e) {
      if (e.isIncompleteStep() && words.stream().allMatch(PlayCommand::mayBeUnquoted)) {
        throw Usage.lines(
            spec, RuleTexts.get("story.unquoted", String.valueOf(e.getMessage())).lines().toList());
      }
      throw StoryArgument.error(spec, file, e);
    }
  }

  /// Whether an argument names the story's file. One in the place of the rule must hold a story.
  private boolean namesStory(String word) {
    var file = word.contains("\n") ? null : NamedRule.path(word);
    if (file == null) {
      return false;
    }
    var kind = FileKind.of(file);
    boolean isFileName =
        word.matches("[^\\s>+;]*\\.\\p{L}+") || (kind != FileKind.UNKNOWN && Files.exists(file));
    return kind == FileKind.STORY
        || (rest.equals(List.of(word)) && isFileName && kind != FileKind.RULE);
  }

  private int playAll(@Nullable NamedRule named, @Nullable Path file, Lecture written)
      throws IOException, InterruptedException, StoryException {
    var scenes = written.scenes();
    boolean isListed = written.hasSceneLines() && scene.number().isEmpty();
    var last = isListed && !output.isSaved() ? written.stories().getLast() : scene.choose(written);
    var stories = isListed ? scenes.stream().map(written::endingWith).toList() : List.of(last);
    output.check();
    var checked = withRules(named, output.isOpened() ? written.stories() : stories);
    var out = spec.commandLine().getOut();
    for (int index = 0; index < stories.size(); index++) {
      if (isListed && !output.isJson()) {
        out.println(
            (index == 0 ? "" : System.lineSeparator())
                + SceneOption.heading(index, scenes.get(index)));
      }
      var rule = withOrder(named, stories.get(index));
      var failure = play(rule, stories.get(index));
      if (failure.isPresent()) {
        return new OutcomeReport(spec, output, rule)
            .present(new NamedRule.Checked(failure.get(), Optional.empty(), Optional.empty()));
      }
    }
    if (output.isJson()) {
      ConsoleWriter.printJson(out, json(isListed ? scenes : List.of()));
    }
    checkAnswers(named, file, written);
    var rule = withOrder(named, last);
    output.save(rule, last);
    if (output.isOpened()) {
      StoryWindow.open(spec, rule, checked);
    }
    return ExitCode.OK;
  }

  /// The model has no journal, so the scenes that ask for a number are also played on nodes.
  private void checkAnswers(@Nullable NamedRule named, @Nullable Path file, Lecture written) {
    for (var part : scene.scenes(written)) {
      var story = written.stories().get(part.story());
      if (ShownNumbers.areAskedFor(part)
          && withOrder(named, story) instanceof NamedRule.BuiltIn(var rule)
          && story.ruleAfter(rule) == rule) {
        try {
          RecordedScene.of(written, List.of(part), _ -> ClusterSettings.of(1).withRule(rule))
              .forEach(it -> StoryArgument.warn(spec, file, it.warnings()));
        } catch (IOException | StoryException _) {
          // A guess must not fail a story that has played.
        }
      }
    }
  }

  /// Gives each story its rule, and refuses one that does not suit it before anything is printed.
  private Lecture withRules(@Nullable NamedRule named, List<Story> stories) throws StoryException {
    new Lecture(stories).check(story -> Optional.ofNullable(withOrder(named, story).builtIn()));
    return new Lecture(
        stories.stream().map(it -> it.playedUnder(withOrder(named, it).builtIn())).toList());
  }

  private ObjectNode json(List<Lecture.Part> listed) {
    var json = results.getLast().deepCopy();
    for (int index = 0; index < listed.size(); index++) {
      json.withArrayProperty("scenes")
          .addObject()
          .put("title", listed.get(index).title())
          .setAll(results.get(index));
    }
    return json;
  }

  /// Removes the rule from the arguments. Returns null if the story is to name it.
  private @Nullable NamedRule takeRule(List<String> words, boolean hasFile) {
    if (program.command() != null) {
      return !words.isEmpty() && (hasFile || isFile(words.getFirst()))
          ? NamedRule.existing(spec, words.removeFirst(), program)
          : NamedRule.ofCommand(spec, program);
    }
    if (words.isEmpty()) {
      return hasFile ? null : NamedRule.ofCommand(spec, program);
    }
    return !hasFile && NAMES_ITS_RULE.matcher(words.getFirst()).find()
        ? null
        : NamedRule.existing(spec, words.removeFirst(), program);
  }

  /// Returns the rule to play, which has the order of `--delivery`.
  private NamedRule withOrder(@Nullable NamedRule named, Story story) {
    return switch (named) {
      case null -> // only one rule has an order, so it need not be named
          new NamedRule.BuiltIn(
              delivery.isGiven()
                  ? delivery.applyTo(spec, Rule.OPERATIONS_CAUSAL)
                  : StoryArgument.rule(spec, story));
      case NamedRule.BuiltIn(var rule) -> new NamedRule.BuiltIn(delivery.applyTo(spec, rule));
      case NamedRule.Custom _ -> {
        delivery.refuse(spec, named.name());
        yield named;
      }
    };
  }

  private static boolean mayBeUnquoted(String word) {
    return word.matches("[^\\s>]*");
  }

  /// With `--command` the file is optional, so the first word may already belong to the story.
  private boolean isFile(String word) {
    if (rest.isEmpty()) {
      return false;
    }
    var file = CommandFiles.path(word); // Windows allows no > in a path
    return word.matches(".*\\.\\p{L}+") || (file != null && Files.exists(file));
  }

  /// Prints the nodes at the end of the story, or returns how the rule failed. The checker's model
  /// plays the story if it can, because it also knows what each node should show.
  private Optional<CheckOutcome> play(NamedRule rule, Story story)
      throws IOException, StoryException {
    var model = ModelStory.of(story);
    try {
      switch (rule) {
        case NamedRule.BuiltIn(var builtIn) -> {
          var ending = model.isPresent() ? ending(builtIn, model.get()) : null;
          print(ending, story, ClusterSettings.of(1).withRule(builtIn));
        }
        case NamedRule.Custom it -> {
          try (var running = RuleProgram.start(it.source())) {
            running
                .chosenClass()
                .filter(chosen -> !chosen.others().isEmpty())
                .ifPresent(chosen -> warnOnce(chosen.text()));
            try {
              playFile(it.source(), running, story);
            } catch (RuleFailure failure) {
              return Optional.of(new CheckOutcome.Faulted(1, running.meaning(), failure.call()));
            }
          }
        }
      }
      return Optional.empty();
    } catch (RuleFault fault) {
      return Optional.of(new CheckOutcome.NotLoaded(fault));
    } catch (StoryException wrong) {
      throw story.locate(wrong);
    }
  }

  private static Ending ending(Rule rule, ModelStory story) throws StoryException {
    var order = rule.deliveryOrder();
    var report = order.isPresent() ? new DeliveryReport(order.get(), story) : null;
    return Ending.of(ModelState.play(Subject.of(rule), story), report);
  }

  private void playFile(RuleSource source, RuleProgram running, Story story)
      throws IOException, StoryException {
    var base = ClusterSettings.of(1).withRule(running.live());
    var model = ModelStory.of(story);
    if (model.isPresent()) {
      var end = RulePlay.play(source, running, model.get(), it -> warnOnce(it.text()));
      print(Ending.of(end, null), story, base);
      return;
    }
    try {
      print(null, story, base);
    } finally { // the copies may also be why the story stopped
      CopyAudit.of(source, running)
          .ifPresent(it -> warnOnce(it.text() + " " + RuleTexts.get("play.copies")));
    }
  }

  private void warnOnce(String warning) {
    if (warnings.add(warning)) {
      RuleTexts.warn(spec, warning);
    }
  }

  /// Prints the model's ending, if there is one. Real nodes supply any other, and the clocks.
  private void print(@Nullable Ending modelled, Story story, ClusterSettings base)
      throws IOException, StoryException {
    var ending = modelled;
    ClockTable clocks = null;
    boolean hasTable = hasClocks || labels != null;
    if (ending == null || hasTable) {
      var recording = record(story, base);
      ending = ending == null ? Ending.of(recording.journal()) : ending;
      clocks = hasTable ? new ClockTable(recording, labels == Labels.DETAIL) : null;
    }
    if (output.isJson()) {
      results.add(ending.json(clocks));
    } else {
      ending.print(spec.commandLine().getOut(), clocks, story.names());
    }
  }

  private static Recording record(Story story, ClusterSettings base)
      throws IOException, StoryException {
    try (var recorder = new StoryRecorder(story, base)) {
      try {
        recorder.play();
      } catch (StoryException stopped) {
        if (recorder.hasRuleFailed()) { // not a usage error
          throw new IOException(stopped.getMessage(), stopped);
        }
        throw stopped;
      }
      return recorder.recording();
    }
  }
}
