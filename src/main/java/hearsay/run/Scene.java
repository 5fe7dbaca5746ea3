package hearsay.run;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.story.Story;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// A setup, and the steps that are planned on it. Steps that the user improvises are only in the
/// journal of a [Run].
///
/// @param steps entries whose commands are all [Step]s
public record Scene(Kind kind, ClusterSettings setup, List<Story.Entry> steps) {
  /// The origin of a scene.
  public enum Kind {
    USER,
    STORY,
    LESSON
  }

  public Scene {
    steps = List.copyOf(steps);
  }

  public static Scene of(ClusterSettings setup) {
    return new Scene(Kind.USER, setup, List.of());
  }

  public static Scene ofLesson(ClusterSettings setup) {
    return new Scene(Kind.LESSON, setup, List.of());
  }

  /// Splits a story at each `start over`, which passes on the setup that the steps have led to.
  static List<Scene> of(Story story, ClusterSettings base) {
    var scenes = new ArrayList<Scene>();
    var setup = story.setup(base);
    var steps = new ArrayList<Story.Entry>();
    for (var entry : story.entries()) {
      if (entry.command() instanceof Command.StartOver(var rule)) {
        scenes.add(new Scene(Kind.STORY, setup, steps));
        setup = scenes.getLast().finalSetup();
        setup = rule == null ? setup : setup.withRule(rule);
        steps.clear();
      } else {
        steps.add(entry);
      }
    }
    scenes.add(new Scene(Kind.STORY, setup, steps));
    return scenes;
  }

  /// The setup after the last step. It needs no cluster, so any scene can start without the others.
  private ClusterSettings finalSetup() {
    var last = setup.withNodes(1); // any setting suits one node
    int nodes = setup.nodes();
    for (var entry : steps) {
      switch (entry.command()) {
        case Step.Join it -> nodes += it.count();
        case Step.Leave it -> nodes -= Set.copyOf(it.nodes()).size();
        case Step.Rewire it -> last = last.withTopology(it.topology());
        case Step.SetConsistency it -> last = last.withConsistency(it.consistency());
        case Step.SetManual it -> last = last.withManual(it.isOn());
        case Step.SetGossip it -> last = last.withGossipMode(it.mode());
        case Command _ -> {}
      }
    }
    return last.withNodes(Math.clamp(nodes, 1, last.rule().maxNodes()));
  }

  public boolean isStory() {
    return kind == Kind.STORY;
  }
}
