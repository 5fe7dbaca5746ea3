package hearsay.cli.option;

import hearsay.base.text.Printable;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.Usage;
import hearsay.story.Lecture;
import hearsay.story.Story;
import java.util.List;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/// `--scene`, which chooses one run of a lecture. Scenes have the same numbers as in the window.
public final class SceneOption {
  @Spec(Spec.Target.MIXEE)
  private CommandSpec spec;

  @Option(names = "--scene", paramLabel = "N", descriptionKey = "story-scene")
  private @Nullable Integer number;

  /// The number as given, counted from 1.
  public OptionalInt number() {
    return number == null ? OptionalInt.empty() : OptionalInt.of(number);
  }

  /// Returns the story that ends with the chosen scene.
  ///
  /// @throws ParameterException after listing the scenes, if the choice is wrong, or needed and
  ///   missing
  public Story choose(Lecture lecture) {
    if (number == null && lecture.stories().size() == 1) {
      return lecture.stories().getFirst();
    }
    return lecture.endingWith(chosen(lecture));
  }

  /// Returns the chosen scene, or all if there is no choice.
  public List<Lecture.Part> scenes(Lecture lecture) {
    return number == null ? lecture.scenes() : List.of(chosen(lecture));
  }

  private Lecture.Part chosen(Lecture lecture) {
    var scenes = lecture.scenes();
    if (number != null && number >= 1 && number <= scenes.size()) {
      return scenes.get(number - 1);
    }

    for (int index = 0; index < scenes.size(); index++) {
      spec.commandLine().getErr().println(heading(index, scenes.get(index)));
    }
    throw number == null
        ? Usage.error(spec, "scene.needed")
        : Usage.error(spec, "scene.unknown", number);
  }

  /// Refuses the option for an input that is no story.
  public void refuse() {
    if (number != null) {
      throw Usage.error(spec, "scene.story");
    }
  }

  /// Returns a scene's number and title, for a terminal.
  public static String heading(int index, Lecture.Part scene) {
    var title = Printable.line(scene.title().replace('\t', ' '));
    return CommandTexts.get("scene.number", index + 1) + (title.isEmpty() ? "" : ": " + title);
  }
}
