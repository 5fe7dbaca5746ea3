package hearsay.story;

import hearsay.journal.spacetime.EventLabels;

/// A line of a story that is for the class or the presenter, and changes nothing in the cluster.
///
/// @param after how many entries come before it
/// @param line see [Story.Place#line]
public record Cue(int after, Content content, int line) {
  public sealed interface Content {}

  /// `say:` or `ask:`, which takes one press.
  public record Words(String text, boolean isQuestion) implements Content {}

  /// `note:`, which belongs to the press before it.
  public record Note(String text) implements Content {}

  /// `show`, which applies from the next press on. Before a scene's first press, it applies at
  /// once.
  public record Show(Stage stage, EventLabels labels) implements Content {
    static final Show DEFAULT = new Show(Stage.GRAPH, EventLabels.NONE);
  }

  public enum Stage {
    GRAPH,
    BOTH,
    DIAGRAM
  }

  public Cue movedTo(int entries) {
    return new Cue(entries, content, line);
  }
}
