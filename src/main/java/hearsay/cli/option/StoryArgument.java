package hearsay.cli.option;

import hearsay.base.text.Printable;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.Usage;
import hearsay.engine.crdt.Rule;
import hearsay.story.Lecture;
import hearsay.story.Story;
import hearsay.story.StoryException;
import hearsay.story.StoryFile;
import hearsay.story.StoryWarning;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/// A story that the command line names. Whatever is wrong with it is a usage error.
public final class StoryArgument {
  private StoryArgument() {}

  /// Reads a file, and prints its warnings on the standard error.
  ///
  /// @param chosen the rule that the command line names, if any
  public static Lecture read(CommandSpec spec, Path file, @Nullable Rule chosen) {
    InputFile.refuseNearMiss(spec, file);
    try {
      return warned(spec, file, StoryFile.read(file, chosen));
    } catch (IOException unreadable) {
      throw Usage.lines(spec, String.valueOf(unreadable.getMessage()).lines().toList());
    } catch (StoryException wrong) {
      throw error(spec, file, wrong);
    }
  }

  /// Like [#read], for a story that is written in the arguments.
  public static Lecture parse(CommandSpec spec, String text, @Nullable Rule chosen)
      throws StoryException {
    return warned(spec, null, Lecture.parse(text, chosen));
  }

  private static Lecture warned(CommandSpec spec, @Nullable Path file, Lecture lecture) {
    warn(spec, file, lecture.warnings());
    return lecture;
  }

  /// Prints warnings about a story, which is in `file` unless that is null.
  public static void warn(CommandSpec spec, @Nullable Path file, List<StoryWarning> warnings) {
    var place = file == null ? "" : file + ": ";
    for (var warning : warnings) {
      var message = CommandTexts.get("story.warning", place + warning.message());
      spec.commandLine().getErr().println(spec.qualifiedName() + ": " + Printable.line(message));
    }
  }

  /// Returns the rule that the story names, or else the PN-counter.
  public static Rule rule(CommandSpec spec, Story story) {
    var named = story.rule();
    var first = story.entries().stream().flatMap(it -> it.command().updates().stream()).findFirst();
    if (named == null
        && story.prose().title() == null
        && first.filter(it -> !Rule.PN.type().accepts(it.operation())).isPresent()) {
      throw Usage.error(spec, "story.rule");
    }
    return named == null ? Rule.PN : named;
  }

  /// Creates the error for a story, which is in `file` unless that is null.
  public static ParameterException error(
      CommandSpec spec, @Nullable Path file, StoryException wrong) {
    var place = file == null ? "" : file + ": ";
    return Usage.lines(
        spec, String.valueOf(wrong.getMessage()).lines().map(place::concat).toList());
  }
}
