package hearsay.ui.shell.mode;

import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.mode.WindowMode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// What the user sees in the window, as named parts that can be compared.
record Screen(Map<String, Object> parts) {
  /// The parts that the user may choose at any time.
  static final List<String> PREFERENCES = List.of("stage", "labels", "messages", "level");

  static Screen of(LabViewModel lab) {
    var parts = new TreeMap<String, Object>();
    var now = lab.snapshotProperty().get();
    var steps = lab.steps().listProperty().get();
    var scenes = lab.steps().scenesProperty().get();
    parts.put("practice", practice(lab));
    parts.put("words", lab.presentation().get().words());
    parts.put("concealed", lab.presentation().get().concealed());
    parts.put("notes", lab.steps().storyPage().map(it -> it.note()));
    parts.put("next", lab.steps().storyPage().map(it -> it.next()));
    parts.put("lesson", lesson(lab.lessons().viewProperty().get()));
    parts.put("recording", lab.recordings().recordingProperty().get());
    parts.put("comparison", lab.comparison().snapshot().isPresent());
    parts.put(
        "editor",
        lab.editor().shownProperty().get() ? lab.editor().text().textProperty().get() : "");
    parts.put("setup", setup(now));
    parts.put("faults", List.of(now.cutLinks().size(), now.down().size()));
    parts.put("steps", steps.labels().subList(0, Math.min(steps.taken(), steps.steps().size())));
    parts.put("scene", scenes.isShown() ? scenes.heading() : "");
    parts.put("stage", lab.appearance().stageProperty().get());
    parts.put("labels", lab.diagram().labels().getValue());
    parts.put("messages", lab.appearance().allMessagesProperty().get());
    parts.put("level", lab.appearance().levelProperty().get());
    return new Screen(Collections.unmodifiableMap(parts));
  }

  private static String practice(LabViewModel lab) {
    return lab.modes().get() instanceof WindowMode.Practising it
        ? it.isWatching() ? "watching" : "solving"
        : "";
  }

  private static String lesson(Lessons.View view) {
    return switch (view) {
      case Lessons.View.Closed _ -> "";
      case Lessons.View.Choice _ -> "list";
      case Lessons.View.Starting it -> "starting " + it.lesson().id();
      case Lessons.View.Playing it -> it.lesson().id() + " page " + it.progress().shownPage();
    };
  }

  private static List<Object> setup(ClusterSnapshot now) {
    return List.of(
        now.rule(),
        now.nodes().size(),
        now.topology(),
        now.consistency(),
        now.rounds().mode(),
        now.waitsForUser(),
        now.environment().bug(),
        now.environment().isLogged());
  }

  Object get(String part) {
    return parts.get(part);
  }

  boolean has(String part) {
    return !parts.get(part).equals("") && !parts.get(part).equals(false);
  }

  Map<String, Object> only(String... names) {
    var some = new TreeMap<>(parts);
    some.keySet().retainAll(List.of(names));
    return some;
  }

  Map<String, Object> without(List<String> names) {
    var some = new TreeMap<>(parts);
    names.forEach(some::remove);
    return some;
  }
}
