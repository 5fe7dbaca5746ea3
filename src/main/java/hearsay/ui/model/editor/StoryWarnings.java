package hearsay.ui.model.editor;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.run.RecordedScene;
import hearsay.run.RunController;
import hearsay.story.Lecture;
import hearsay.story.ShownNumbers;
import hearsay.story.StoryException;
import hearsay.story.StoryWarning;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.jspecify.annotations.Nullable;

/// The warnings for a story's author. To check the answers against the [ShownNumbers], it plays
/// scenes in the background, one at a time and on nodes of their own. Application thread only.
public final class StoryWarnings {
  private static final Texts TEXTS = Texts.of(StoryWarnings.class);

  private final RunController run;
  private final ReadOnlyStringWrapper text = new ReadOnlyStringWrapper("");

  /// The scenes of the latest text, by all that decides how they play.
  private Map<List<?>, CompletableFuture<ShownNumbers>> played = Map.of();

  private CompletableFuture<ShownNumbers> latest =
      CompletableFuture.completedFuture(ShownNumbers.UNKNOWN);
  private @Nullable Runnable whenPlayed;

  StoryWarnings(RunController run) {
    this.run = run;
  }

  /// The warnings, one on each line.
  public ReadOnlyStringProperty textProperty() {
    return text.getReadOnlyProperty();
  }

  /// Lists the warnings of a text and `further` ones, in the order of their lines.
  void show(Lecture story, List<StoryWarning> further) {
    check(
        story,
        found ->
            text.set(
                Stream.concat(found.stream(), further.stream())
                    .sorted(Comparator.comparingInt(StoryWarning::line))
                    .map(it -> TEXTS.get("warning", it.message()))
                    .collect(Collectors.joining("\n"))));
  }

  /// Empties the list, and reports nothing more about the latest text.
  void clear() {
    text.set("");
    whenPlayed = null;
  }

  /// Reports the warnings that are known now. If scenes have yet to be played, it reports all again
  /// afterwards, unless another text has been checked.
  void check(Lecture story, Consumer<List<StoryWarning>> listener) {
    var first = run.script().outline().scenes().getFirst().setup();
    var plain = ClusterSettings.of(1).withSeed(first.seed()).withHost(first.host());
    var earlier = new HashMap<>(played);
    played = new HashMap<>();
    var shown = new HashMap<Lecture.Part, CompletableFuture<ShownNumbers>>();
    for (var scene : story.scenes()) {
      var own = story.endingWith(scene);
      var rule = own.ruleAfter(first.rule());
      if (ShownNumbers.areAskedFor(scene) && !rule.isCustom()) {
        var base = plain.withRule(rule);
        var key = List.of(base, own.opening(), Optional.ofNullable(own.seed()), own.entries());
        var numbers = earlier.computeIfAbsent(key, _ -> play(story, scene, base));
        played.put(key, numbers);
        shown.put(scene, numbers);
      }
    }
    earlier.keySet().removeAll(played.keySet());
    earlier.values().forEach(it -> it.cancel(false));
    Runnable report = () -> listener.accept(known(story, shown));
    whenPlayed = isPlaying() ? report : null;
    report.run();
  }

  private static List<StoryWarning> known(
      Lecture story, Map<Lecture.Part, CompletableFuture<ShownNumbers>> shown) {
    var found = new ArrayList<>(story.warnings());
    shown.forEach((scene, numbers) -> {
      if (numbers.state() == Future.State.SUCCESS) {
        found.addAll(numbers.resultNow().check(scene));
      }
    });
    found.sort(Comparator.comparingInt(StoryWarning::line));
    return found;
  }

  private CompletableFuture<ShownNumbers> play(
      Lecture story, Lecture.Part scene, ClusterSettings base) {
    latest =
        latest.handleAsync(
            (_, _) -> {
              try {
                var recorded = RecordedScene.of(story, List.of(scene), _ -> base);
                return ShownNumbers.in(recorded.getFirst().journal());
              } catch (IOException | StoryException _) {
                return ShownNumbers.UNKNOWN; // the author sees why when the scene is shown
              }
            },
            base.host().scheduler());
    return latest;
  }

  private boolean isPlaying() {
    return !played.values().stream().allMatch(Future::isDone);
  }

  /// Whether a later frame has warnings to report.
  public boolean isWaiting() {
    return whenPlayed != null;
  }

  public void onFrame() {
    var report = whenPlayed;
    if (report != null && !isPlaying()) {
      whenPlayed = null;
      report.run();
    }
  }
}
