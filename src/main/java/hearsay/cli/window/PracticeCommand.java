package hearsay.cli.window;

import hearsay.base.text.Printable;
import hearsay.cli.option.CommandFiles;
import hearsay.cli.option.OutputPath;
import hearsay.cli.option.SceneOption;
import hearsay.cli.option.StoryArgument;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.ConsoleWriter;
import hearsay.cli.support.Display;
import hearsay.cli.support.Usage;
import hearsay.engine.crdt.Item;
import hearsay.engine.net.http.Json;
import hearsay.journal.spacetime.EventLabels;
import hearsay.story.StoryException;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseNames;
import hearsay.teach.course.CourseTopic;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.practice.Difficulty;
import hearsay.teach.practice.Handout;
import hearsay.teach.practice.Pair;
import hearsay.teach.practice.PracticeTopic;
import hearsay.teach.practice.Problem;
import hearsay.ui.model.LabOptions;
import hearsay.ui.model.lesson.Practice;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// `hearsay practice`: opens, prints or writes out generated problems or a teacher's story.
@Command(name = "practice")
public final class PracticeCommand implements Callable<Integer>, CommandFiles.User {
  /// The labels that a student can type.
  private enum Labels {
    LAMPORT,
    VECTOR,
    VERSION,
    STATE
  }

  @Spec private CommandSpec spec;

  @Parameters(arity = "0..1", paramLabel = "TOPIC|FILE", descriptionKey = "topic")
  private @Nullable String subject;

  @Option(names = "--seed", paramLabel = "TEXT")
  private @Nullable String seed;

  @Option(names = "--difficulty", paramLabel = "easy|medium|hard")
  private Difficulty difficulty = Difficulty.MEDIUM;

  @Option(names = "--count", paramLabel = "N")
  private int count = 1;

  @Option(names = "--labels", paramLabel = "LABELS")
  private Labels labels = Labels.VECTOR;

  @Mixin private SceneOption scene;

  @Option(names = "--json")
  private boolean isJson;

  @Option(names = "--out", paramLabel = "FILE.html", converter = OutputPath.ToFile.class)
  private @Nullable Path out;

  @Override
  public void declare(CommandFiles files) {
    files.reads(file());
    files.writes(out, ".html");
    files.writes(out == null ? null : PracticeSheets.solutions(out), ".html");
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    var sheets = out == null ? null : new PracticeSheets(spec, out);
    var file = file();
    return file == null ? problems(sheets) : story(file, sheets);
  }

  /// Returns the story's file, or null if the subject is a topic or a mistyped one.
  private @Nullable Path file() {
    if (subject == null || PracticeTopic.parse(subject.strip()).isPresent()) {
      return null;
    }
    var file = CommandFiles.path(subject);
    boolean isFileName = subject.contains(".") && CourseNames.topic(subject).isEmpty();
    return file != null && (Files.isRegularFile(file) || isFileName) ? file : null;
  }

  private int problems(@Nullable PracticeSheets sheets) throws IOException, InterruptedException {
    boolean isWindow = !isJson && sheets == null;
    var topic = subject == null && isWindow ? PracticeTopic.LAMPORT : topic();
    refuse("practice.topic", "--labels");
    scene.refuse();
    Usage.checkRange(spec, "--count", 1, Problem.MAX_COUNT, count);
    if (seed != null && !Problem.isSeed(seed)) {
      throw Usage.error(spec, "practice.seed", Problem.MAX_SEED_CHARS);
    }
    if (isWindow) {
      return open(practice -> show(practice, topic));
    }
    var problems =
        (seed == null
                ? Problem.random(topic, difficulty, count, new Random())
                : Problem.series(topic, difficulty, seed, count))
            .toList();
    if (sheets != null) {
      sheets.write(problems.size(), index -> Handout.of(problems.get(index)), !isJson);
    }
    if (isJson) {
      problems.forEach(this::print);
    }
    return ExitCode.OK;
  }

  /// Whatever the command line leaves open is as the student left it.
  private void show(Practice practice, PracticeTopic topic) {
    if (seed != null) {
      practice.open(topic, difficulty, seed, count);
    } else if (spec.commandLine().getParseResult().hasMatchedOption("--difficulty")) {
      practice.choose(topic, difficulty);
    } else if (subject != null) {
      practice.open(topic);
    } else {
      practice.open();
    }
  }

  private PracticeTopic topic() {
    var known =
        Stream.of(PracticeTopic.values())
            .map(it -> it.keyword() + " (" + Course.ofProblems(it).number() + ")")
            .collect(Collectors.joining(", "));
    var name = Objects.requireNonNullElse(subject, "").strip();
    var inCourse = CourseNames.topic(name);
    var key =
        subject == null
            ? "practice.missing"
            : inCourse.isEmpty() ? "practice.unknown" : "practice.none";
    return PracticeTopic.parse(name)
        .or(() -> inCourse.flatMap(CourseTopic::problems))
        .orElseThrow(() -> Usage.error(spec, key, Printable.shortened(name), known));
  }

  private void refuse(String key, String... options) {
    for (var option : options) {
      if (spec.commandLine().getParseResult().hasMatchedOption(option)) {
        throw Usage.error(spec, key, option);
      }
    }
  }

  private int story(Path file, @Nullable PracticeSheets sheets)
      throws IOException, InterruptedException {
    refuse("practice.story", "--seed", "--difficulty", "--count");
    var story = scene.choose(StoryArgument.read(spec, file, null));
    Handout handout;
    try {
      handout =
          Handout.of(
              String.valueOf(file.getFileName()),
              story.withRule(StoryArgument.rule(spec, story)),
              EventLabels.valueOf(labels.name()));
    } catch (StoryException wrong) {
      throw StoryArgument.error(spec, file, wrong);
    }
    if (Handout.hasGossip(story)) {
      var warning = CommandTexts.get("practice.timing");
      spec.commandLine().getErr().println(spec.qualifiedName() + ": " + warning);
    }
    if (sheets != null) {
      sheets.write(1, _ -> handout, !isJson);
    }
    if (isJson) {
      print(handout);
    }
    return isJson || sheets != null ? ExitCode.OK : open(practice -> practice.open(handout));
  }

  private int open(Consumer<Practice> show) throws IOException, InterruptedException {
    if (!Display.isConfigured()) {
      throw new IOException(CommandTexts.get("practice.display"));
    }
    var options =
        LabOptions.of(LabOptions.Setup.SAVED, LabOptions.Network.LOCAL, LabOptions.Source.BUILT_IN);
    return new LabLauncher(options, spec.commandLine().getOut(), spec.commandLine().getErr())
        .run(window -> show.accept(window.viewModel().study().practice()));
  }

  private void print(Problem problem) {
    var json =
        Json.object()
            .put("topic", problem.topic().keyword())
            .put("difficulty", problem.difficulty().keyword())
            .put("seed", problem.seed())
            .put("rule", problem.topic().rule().keyword())
            .put("story", problem.text());
    problem.steps().forEach(json.putArray("steps")::add);
    var boxes = json.putArray("boxes");
    problem.answers().forEach(answer -> addBox(boxes, boxes.size() + 1, answer));
    addPairs(json, problem.pairs());
    ConsoleWriter.printJson(spec.commandLine().getOut(), json);
  }

  /// A step of a teacher's story may have several events, or none.
  private void print(Handout handout) {
    var steps = handout.recording().bookmarks();
    var json = Json.object().put("rule", handout.recording().journal().latest().rule().keyword());
    handout.story().lastSteps().forEach(json.putArray("steps")::add);
    var boxes = json.putArray("boxes");
    for (var box : handout.exercise().boxes()) {
      long earlier = steps.stream().filter(step -> step.position() <= box.position()).count();
      addBox(boxes, Math.min(earlier + 1, steps.size()), box.answer());
    }
    addPairs(json, handout.exercise().pairs());
    ConsoleWriter.printJson(spec.commandLine().getOut(), json);
  }

  private static void addPairs(ObjectNode json, List<Pair> pairs) {
    for (var pair : pairs) {
      json.withArrayProperty("pairs")
          .addObject()
          .put("first", pair.first() + 1)
          .put("second", pair.second() + 1)
          .put("answer", pair.answer().keyword());
    }
  }

  private static void addBox(ArrayNode boxes, long step, Value answer) {
    var box = boxes.addObject().put("step", step);
    switch (answer) {
      case Value.Vector(var entries) -> entries.forEach(box.putArray("answer")::add);
      case Value.Cart(var items) ->
          items.stream().map(Item::keyword).sorted().forEach(box.putArray("answer")::add);
      case Value number -> box.put("answer", ((Value.Count) number).number());
    }
  }
}
