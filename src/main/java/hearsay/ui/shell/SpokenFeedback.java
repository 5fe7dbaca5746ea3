package hearsay.ui.shell;

import hearsay.base.text.Direction;
import hearsay.base.text.Texts;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/// Spoken feedback on events and keyboard focus, for platforms where screen readers do not support
/// JavaFX.
public final class SpokenFeedback {
  private static final Texts TEXTS = Texts.of(SpokenFeedback.class);

  private SpokenFeedback() {}

  /// Sends announcements to `speaker` while the window is open. JavaFX thread only.
  public static void install(LabWindow window, Consumer<String> speaker) {
    Consumer<String> voice = text -> speaker.accept(Direction.withoutIsolates(text));
    // Suppress repeats: the focus can leave and return when cards are rebuilt.
    var focused = new SimpleStringProperty("");
    focused.subscribe((before, announcement) -> voice.accept(announcement));
    var scene = window.stage().getScene();
    scene.focusOwnerProperty().subscribe(owner -> announce(describe(owner), focused::set));
    followArrows(scene, voice);
    var model = window.viewModel();
    model
        .timeline()
        .liveProperty()
        .subscribe((before, isLive) -> {
          if (!model.presentation().pressShown().get()) {
            voice.accept(TEXTS.get(isLive ? "heard.live" : "heard.past"));
          }
        });
    model
        .verdict()
        .announcementProperty()
        .subscribe((before, announcement) -> announce(announcement, voice));
    model.announcer().lineProperty().subscribe(line -> announce(line, voice));
  }

  private static void announce(String text, Consumer<String> voice) {
    if (!text.isEmpty()) {
      voice.accept(text);
    }
  }

  /// Announces the focused control's text when pressing an arrow key changes that text. Announcing
  /// focus changes is not enough, because in charts the arrow keys move only the selection.
  private static void followArrows(Scene scene, Consumer<String> voice) {
    var arrowTarget = new SimpleObjectProperty<@Nullable Node>();
    scene.addEventFilter(
        KeyEvent.KEY_PRESSED,
        key -> arrowTarget.set(key.getCode().isArrowKey() ? scene.getFocusOwner() : null));
    scene
        .focusOwnerProperty()
        .flatMap(Node::accessibleTextProperty)
        .subscribe((before, text) -> {
          if (text != null && Objects.equals(arrowTarget.get(), scene.getFocusOwner())) {
            voice.accept(text);
          }
          arrowTarget.set(null);
        });
  }

  /// Returns the control's accessible name, state and help text.
  static String describe(@Nullable Node node) {
    if (node == null) {
      return "";
    }
    var isOn = Boolean.TRUE.equals(node.queryAccessibleAttribute(AccessibleAttribute.SELECTED));
    return Stream.of(
            name(node),
            isOn ? TEXTS.get("heard.on") : "",
            attribute(node, AccessibleAttribute.HELP))
        .filter(text -> !text.isBlank())
        .collect(Collectors.joining(". "));
  }

  /// Returns the accessible name of the control or of its label; empty if there is none.
  static String name(Node node) {
    var own = text(node);
    return own.isBlank()
            && node.queryAccessibleAttribute(AccessibleAttribute.LABELED_BY) instanceof Node label
        ? text(label)
        : own;
  }

  /// JavaFX asks a control's skin for its text, and a new control has none until the next pulse.
  private static String text(Node node) {
    var text = attribute(node, AccessibleAttribute.TEXT);
    return text.isBlank() && node instanceof Labeled control
        ? Objects.requireNonNullElse(control.getText(), "")
        : text;
  }

  private static String attribute(Node node, AccessibleAttribute attribute) {
    return node.queryAccessibleAttribute(attribute) instanceof String text ? text : "";
  }
}
