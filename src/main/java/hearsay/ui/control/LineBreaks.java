package hearsay.ui.control;

import java.text.Bidi;
import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javafx.beans.binding.Bindings;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.value.ObservableDoubleValue;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.Label;
import javafx.scene.text.Font;
import javafx.scene.text.Text;

/// Wraps text in any script. JavaFX 26 throws an exception when it wraps a long run of Hebrew or
/// Arabic itself. JavaFX thread only.
public final class LineBreaks {
  private LineBreaks() {}

  /// Whether JavaFX cannot be left to wrap this text.
  public static boolean areNeeded(String text) {
    return Bidi.requiresBidi(text.toCharArray(), 0, text.length());
  }

  /// Creates a label that wraps a user's text.
  ///
  /// @param width at most the room that the label gets, in pixels
  public static Label label(
      ObservableValue<String> text, String style, ObservableDoubleValue width) {
    var label = FormControls.label("", style);
    label.wrapTextProperty().bind(text.map(it -> !areNeeded(it)));
    label
        .textProperty()
        .bind(
            Bindings.createStringBinding(
                () ->
                    !areNeeded(text.getValue()) || width.get() <= 0
                        ? text.getValue()
                        : text.getValue()
                            .lines()
                            .map(it -> wrap(it, label.getFont(), width.get()))
                            .collect(Collectors.joining("\n")),
                text,
                width,
                label.fontProperty()));
    return label;
  }

  public static Label label(String text, String style, ObservableDoubleValue width) {
    return label(new SimpleStringProperty(text), style, width);
  }

  /// Inserts line feeds so that no line is wider than `width` pixels. Only a word that is wider by
  /// itself is split.
  public static String wrap(String text, Font font, double width) {
    var ruler = new Text();
    ruler.setFont(font);
    Predicate<String> fits =
        part -> {
          ruler.setText(part.stripTrailing());
          return ruler.getLayoutBounds().getWidth() <= width;
        };
    var lines = new StringJoiner("\n");
    var line = "";
    for (var word : split(text, BreakIterator.getLineInstance())) {
      for (var part :
          fits.test(word) ? List.of(word) : split(word, BreakIterator.getCharacterInstance())) {
        if (!line.isEmpty() && !fits.test(line + part)) {
          lines.add(line);
          line = "";
        }
        line += part;
      }
    }
    return lines.add(line).toString();
  }

  private static List<String> split(String text, BreakIterator breaks) {
    breaks.setText(text);
    var parts = new ArrayList<String>();
    while (breaks.current() < text.length()) {
      parts.add(text.substring(breaks.current(), breaks.next()));
    }
    return parts;
  }
}
