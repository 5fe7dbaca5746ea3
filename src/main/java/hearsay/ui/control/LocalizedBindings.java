package hearsay.ui.control;

import hearsay.ui.model.format.CurrentLanguage;
import hearsay.ui.model.settings.KeyChoice;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.InvalidationListener;
import javafx.beans.Observable;
import javafx.beans.WeakInvalidationListener;
import javafx.beans.binding.Bindings;
import javafx.beans.property.Property;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.MenuButton;

/// Bindings that update UI text when the language or a keyboard shortcut changes.
public final class LocalizedBindings {
  private LocalizedBindings() {}

  /// Binds a property to localized text and expands shortcut placeholders with
  /// [KeyChoice#expandKeys].
  public static void bind(
      Property<String> property, Supplier<String> text, Observable... dependencies) {
    var all = Stream.concat(Stream.of(dependencies), Stream.of(CurrentLanguage.property()));
    Callable<String> update =
        () -> {
          // A property fires an invalidation only if it has been read since the last one.
          for (var dependency : dependencies) {
            if (dependency instanceof ObservableValue<?> value) {
              value.getValue();
            }
          }
          return KeyChoice.expandKeys(text.get());
        };
    property.bind(Bindings.createStringBinding(update, all.toArray(Observable[]::new)));
  }

  /// Exposes a menu button's label to screen readers, which JavaFX does not do by default.
  public static void bindAccessibleText(MenuButton menu) {
    menu.accessibleTextProperty().bind(menu.textProperty());
  }

  /// Runs the action now and after every language change, until the node is garbage-collected. A
  /// closed window has no styles, so a node in one waits until the window opens again.
  public static void onLanguageChange(Node node, Runnable update) {
    var changed = new UpdateUnlessClosed(node, update);
    node.getProperties().put(changed, LocalizedBindings.class); // keeps it reachable
    CurrentLanguage.property().addListener(new WeakInvalidationListener(changed));
    update.run();
  }

  private record UpdateUnlessClosed(Node node, Runnable update) implements InvalidationListener {
    @Override
    public void invalidated(Observable cause) {
      var window = node.getScene() == null ? null : node.getScene().getWindow();
      if (window != null) {
        window.showingProperty().removeListener(this);
        if (!window.isShowing()) {
          window.showingProperty().addListener(this);
          return;
        }
      }
      update.run();
    }
  }
}
