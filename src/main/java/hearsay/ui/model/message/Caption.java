package hearsay.ui.model.message;

import hearsay.base.text.Phrase;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// Brief feedback in the line of the status bar, with an optional action button.
///
/// @param content a [Phrase] or a literal string; empty for no caption
public record Caption(Object content, Action action) {
  private static final Texts TEXTS = Texts.of(Caption.class);

  private static final Set<String> ROUTINE_KEYS =
      Set.of("story.opened", "scene.rewound", "choice.fresh", "choice.replayed");

  private static final Set<String> CLASS_KEYS = Set.of("choice.varied", "choice.unsuited");
  public static final Caption NONE = of("");

  /// The action of a caption's button. Actions are records, so that captions can be compared.
  public sealed interface Action {}

  public record Nothing() implements Action {}

  public record Restart(String node) implements Action {}

  public record StartDiscovery() implements Action {}

  /// The action that restores the automatic layout of the nodes.
  public record Arrange() implements Action {
    /// The name of both the button and the menu item.
    public static String label() {
      return TEXTS.get("arrange");
    }
  }

  public record ShowFile(Path file) implements Action {}

  public record RestoreBookmark(Bookmark mark) implements Action {}

  /// Any other command, with the label of its button.
  public record Run(Phrase label, Runnable command) implements Action {}

  /// Several commands, each with a button.
  public record Several(List<Run> offers) implements Action {}

  public static Action anyOf(List<Run> offers) {
    return switch (offers.size()) {
      case 0 -> new Nothing();
      case 1 -> offers.getFirst();
      default -> new Several(List.copyOf(offers));
    };
  }

  public static Caption of(String text) {
    return new Caption(text, new Nothing());
  }

  public static Caption of(Phrase phrase) {
    return new Caption(phrase, new Nothing());
  }

  public String text() {
    boolean quotesUser = action instanceof ShowFile || action instanceof RestoreBookmark;
    return quotesUser ? ProcessNames.verbatim(content.toString()) : content.toString();
  }

  public boolean isShown() {
    return !content.equals("");
  }

  /// Whether it only says that a scene has begun, which a story shows by itself.
  public boolean isRoutine() {
    return content instanceof Phrase phrase && ROUTINE_KEYS.contains(phrase.key());
  }

  /// Whether it says what a new setup has changed, which the class must see even in a lecture.
  public boolean concernsClass() {
    return content instanceof Phrase phrase && CLASS_KEYS.contains(phrase.key());
  }

  public boolean hasAction() {
    return !(action instanceof Nothing);
  }

  /// The button's label; empty unless there is exactly one.
  public String actionText() {
    return switch (action) {
      case Nothing _, Several _ -> "";
      case RestoreBookmark _ -> TEXTS.get("undo");
      case Restart(var node) -> TEXTS.get("restart", node);
      case StartDiscovery _ -> TEXTS.get("start");
      case Arrange _ -> Arrange.label();
      case ShowFile _ -> TEXTS.get("show");
      case Run(var label, _) -> label.toString();
    };
  }
}
