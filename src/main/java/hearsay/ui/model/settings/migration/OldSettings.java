package hearsay.ui.model.settings.migration;

import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.node.ObjectNode;

/// The old words and places in settings files and presets.
public final class OldSettings {
  private OldSettings() {}

  /// Returns the keyword that replaces an old name of a detail level, in any case. Any other text
  /// is returned unchanged.
  public static String upgradeLevel(String name) {
    return switch (name.toLowerCase(Locale.ROOT)) {
      case "lecture" -> "simple";
      case "explore", "expert" -> "details";
      default -> name;
    };
  }

  /// Returns the settings that a file has in old places, at their current places.
  public static ObjectNode moved(ObjectNode file) {
    var moved = file.objectNode();
    moved.set("looks", file.deepCopy()); // they were at the top level
    file.at("/activity/study/tab")
        .stringValueOpt()
        .ifPresent(tab -> moved.putObject("activity").put("courseTab", tab));
    return moved;
  }

  /// Whether the file is from before stages, and asks for the diagram through its bottom tab.
  public static boolean hasTabForStage(ObjectNode file) {
    return !file.path("start").has("stage") && file.path("panes").has("bottomTab");
  }

  /// Returns the fields in which the file holds a student's progress.
  public static Optional<ObjectNode> progress(ObjectNode file) {
    return file.path("activity") instanceof ObjectNode activity
        ? Optional.of(activity.deepCopy().retain(ReleasedProgress.FIELDS))
            .filter(it -> !it.isEmpty())
        : Optional.empty();
  }
}
