package hearsay.cli.rule;

import hearsay.base.file.AtomicFile;
import hearsay.cli.option.CommandFiles;
import hearsay.cli.option.OutputPath;
import hearsay.cli.support.Display;
import hearsay.journal.file.Recording;
import hearsay.journal.file.RecordingFile;
import hearsay.run.StoryRecorder;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.verify.rule.program.RuleProgram;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// The options that print a result as JSON, record a story and show it in the window.
final class OutputOptions implements CommandFiles.User {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--json")
  private boolean isJson;

  @Option(names = "--open", descriptionKey = "story-open")
  private boolean isOpened;

  @Option(
      names = "--save",
      paramLabel = "FILE.hearsay",
      descriptionKey = "story-save",
      converter = OutputPath.ToFile.class)
  private @Nullable Path save;

  @Override
  public void declare(CommandFiles files) {
    files.writes(save, RecordingFile.EXTENSION);
  }

  boolean isJson() {
    return isJson;
  }

  boolean isSaved() {
    return save != null;
  }

  boolean isOpened() {
    return isOpened;
  }

  boolean wantsStory() {
    return isOpened || save != null;
  }

  /// Refuses what would fail later. It is a usage error, because exit code 1 means a broken rule.
  void check() {
    checkDestination(spec, save);
    if (isOpened && !Display.isConfigured()) {
      throw RuleTexts.usage(spec, "open.display");
    }
  }

  static void checkDestination(CommandSpec spec, @Nullable Path file) {
    if (file != null) {
      try {
        AtomicFile.checkDestination(file);
      } catch (IOException e) {
        throw new ParameterException(spec.commandLine(), String.valueOf(e.getMessage()), e);
      }
    }
  }

  /// Records the story, then opens the window and blocks until it is closed. The recording has a
  /// cluster of its own, so it is complete whatever the user does in the window.
  void show(NamedRule rule, Story story) throws IOException, InterruptedException {
    save(rule, story);
    if (isOpened) {
      StoryWindow.open(spec, rule, Lecture.of(story.withRule(rule.builtIn())));
    }
  }

  /// Records the story, if that was asked for.
  void save(NamedRule rule, Story story) throws IOException, InterruptedException {
    var command = spec.commandLine();
    command.getOut().flush();
    if (save != null) {
      try {
        RecordingFile.write(save, record(rule, story), _ -> {});
      } catch (StoryException e) {
        throw new IOException(e.getMessage(), e);
      }
      (isJson ? command.getErr() : command.getOut())
          .println(RuleTexts.get("save.done", save.toAbsolutePath().toString()));
    }
  }

  private static Recording record(NamedRule rule, Story story)
      throws IOException, StoryException, InterruptedException {
    var base = StoryRecorder.WATCHABLE;
    return switch (rule) {
      case NamedRule.BuiltIn it -> StoryRecorder.record(story, base.withRule(it.rule()));
      case NamedRule.Custom it -> {
        try (var program = RuleProgram.start(it.source())) {
          yield StoryRecorder.record(story, base.withRule(program.live()));
        }
      }
    };
  }

  /// Tells a user who asked for a story that there is none.
  void showNothing() {
    if (wantsStory()) {
      RuleTexts.warn(spec, RuleTexts.get("open.nothing"));
    }
  }
}
