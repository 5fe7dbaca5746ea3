package hearsay.cli.lesson;

import hearsay.base.text.Language;
import hearsay.cli.option.EngineOptions;
import hearsay.cli.option.LessonArgument;
import hearsay.cli.support.ConsoleWriter;
import hearsay.cluster.Cluster;
import hearsay.cluster.process.EngineHome;
import hearsay.engine.net.http.Json;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.grade.StudentSeed;
import hearsay.teach.lesson.play.LessonRun;
import hearsay.teach.lesson.play.RunReport;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import tools.jackson.databind.node.ObjectNode;

/// `hearsay lesson run`: runs a lesson's solution on a real cluster.
@Command(name = "run")
final class LessonRunCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private LessonArgument argument;
  @Mixin private EngineOptions engine;

  @Option(names = "--seed", paramLabel = "S", defaultValue = "1", converter = SeedConverter.class)
  private long seed;

  @Option(names = "--json")
  private boolean isJson;

  @Override
  public Integer call() throws IOException {
    var lesson = argument.read(seed);
    var home = engine.find(spec);
    var report = LessonRun.play(lesson, home == null ? Cluster::start : home, seed);
    var out = spec.commandLine().getOut();
    if (isJson) {
      ConsoleWriter.printJson(out, json(lesson, home, report));
    } else {
      lines(lesson, home, report).forEach(out::println);
    }
    failures(report)
        .forEach(line -> spec.commandLine().getErr().println(spec.qualifiedName() + ": " + line));
    return report.isSuccess() ? ExitCode.OK : ExitCode.SOFTWARE;
  }

  private Stream<String> lines(Lesson lesson, @Nullable EngineHome home, RunReport report) {
    var where =
        home == null
            ? TimeUnit.NANOSECONDS.toSeconds(report.lectureNanos()) + " s at lecture speed"
            : "on " + home.capabilities().name();
    var head = "%s, seed %d: %s".formatted(lesson.id(), seed, where);
    var answers =
        report.questions().stream()
            .map(each -> "  page %d: %s".formatted(each.page(), answer(lesson, each)));
    var claims =
        report.claims().stream()
            .filter(RunReport.ClaimResult::isHeld)
            .map(claim -> "  %s: holds".formatted(claim.id()));
    return Stream.of(Stream.of(head), answers, claims).flatMap(lines -> lines);
  }

  /// Returns the correct answer. For a multiple-choice question, this is the correct option's text.
  private static String answer(Lesson lesson, RunReport.QuestionResult answered) {
    int option = answered.key().rightOptions().indexOf(true);
    return option >= 0
            && lesson.pages().get(answered.page() - 1).task() instanceof Task.Question question
        ? "%c (%s)"
            .formatted(
                'A' + option,
                question.options().get(option).text().in(Language.current().getLanguage()))
        : answered.key().right().text();
  }

  private static Stream<String> failures(RunReport report) {
    return Stream.concat(
        report.unmet().stream()
            .map(unmet -> "page %d: %s".formatted(unmet.page(), unmet.missing())),
        report.claims().stream()
            .filter(claim -> !claim.isHeld())
            .map(claim -> "%s does not hold: %s".formatted(claim.id(), claim.missing())));
  }

  private ObjectNode json(Lesson lesson, @Nullable EngineHome home, RunReport report) {
    var root =
        Json.object().put("lesson", lesson.id()).put("seed", seed).put("held", report.isSuccess());
    if (home == null) {
      root.put("lectureSeconds", TimeUnit.NANOSECONDS.toSeconds(report.lectureNanos()));
    } else {
      root.put("engine", home.capabilities().name());
    }
    var claims = root.putArray("claims");
    for (var each : report.claims()) {
      var claim = claims.addObject();
      claim.put("id", each.id()).put("held", each.isHeld()).put("missing", each.missing());
    }
    var answers = root.putArray("answers");
    for (var each : report.questions()) {
      answers.addObject().put("page", each.page()).put("right", each.key().right().text());
    }
    var unmet = root.putArray("unmet");
    for (var each : report.unmet()) {
      unmet.addObject().put("page", each.page()).put("missing", each.missing());
    }
    return root;
  }

  /// Converter that derives a lesson seed from a number or a student's name.
  static final class SeedConverter implements ITypeConverter<Long> {
    @Override
    public Long convert(String text) {
      return StudentSeed.of(text);
    }
  }
}
