package hearsay.ui.graph.card;

import hearsay.base.text.Texts;
import hearsay.journal.description.Description.Mark;
import hearsay.journal.description.Description.Row;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.StateExcerpt;
import hearsay.ui.graph.style.Styles;
import javafx.css.PseudoClass;
import javafx.scene.layout.Pane;
import org.jspecify.annotations.Nullable;

/// The printed state of a user's own rule on a card, after its letter. The text shrinks and wraps
/// as far as it stays legible, and is then shortened.
final class StateBox extends Pane {
  private static final Texts RULE = Texts.of(StateBox.class, "rule");
  private static final PseudoClass CHANGED = PseudoClass.getPseudoClass("changed");

  // Sizes in em.
  private static final double MAX_FONT = 1.2;
  private static final double MIN_FONT = 0.78;
  private static final double LINE = 1.15;
  private static final double PADDING = 0.25;
  private static final double LETTER_WIDTH = 1.3;
  private static final double LETTER_FONT = 1.5;

  private static final double MIN_FONT_PIXELS = 10;

  /// The widths of the ASCII characters in em, or 0 until they are measured.
  private static final double[] WIDTHS = new double[128];

  private static final int TIP_COLUMNS = 70;
  private static final int TIP_LINES = 8;

  private record Look(Row row, int differsAt, double width, double height, double em) {}

  private @Nullable Look shown;

  StateBox(String node) {
    setId("state-" + node);
    getStyleClass().add("state-box");
    setManaged(false);
  }

  /// Returns the text of a tooltip, which has room for more of the state.
  static String tip(Row row) {
    var room = new StateExcerpt.Room(TIP_COLUMNS, TIP_LINES, _ -> 1);
    var lines = StateExcerpt.of(row.content(), 0, room).lines();
    return String.join("\n", lines) + "\n\n" + RULE.get("state.tip");
  }

  void show(Row row, int differsAt, Box box, double em) {
    resizeRelocate(box.x(), box.y(), box.width(), box.height());
    var look = new Look(row, differsAt, box.width(), box.height(), em);
    if (look.equals(shown)) {
      return;
    }
    shown = look;

    pseudoClassStateChanged(CHANGED, row.cells().getFirst().is(Mark.CHANGED));

    getChildren().clear();
    var left = look.row().brief().isEmpty() ? 0 : showLetter(look);
    showText(look, left + PADDING * em, box.width() - left - 2 * PADDING * em);
  }

  /// Returns the width that the letter takes.
  private double showLetter(Look look) {
    var letter = look.row().brief();
    var width = Math.rint(LETTER_WIDTH * look.em());
    var size = Math.min(LETTER_FONT * look.em(), 0.9 * look.height());
    var x = Math.max(0, (width - size * FittedText.ems(letter, true)) / 2);
    var middle = look.height() / 2 - 0.08 * size; // lower-case letters sit low on the line
    var chip =
        Styles.styled(
            new Pane(new FittedText(letter, true, x, middle, size, width)), "state-letter");
    chip.setManaged(false);
    chip.resize(width, look.height());
    getChildren().add(chip);
    return width;
  }

  private void showText(Look look, double x, double width) {
    var smallest = Math.max(MIN_FONT_PIXELS, Math.rint(MIN_FONT * look.em()));
    var size = Math.max(smallest, Math.floor(Math.min(MAX_FONT * look.em(), look.height() / LINE)));
    var excerpt = excerpt(look, width, size);
    while (!excerpt.isWhole() && size > smallest) {
      excerpt = excerpt(look, width, --size);
    }
    var lines = excerpt.lines();
    var top = (look.height() - lines.size() * LINE * size) / 2;
    for (var i = 0; i < lines.size(); i++) {
      var spare = lines.size() == 1 ? width - size * FittedText.ems(lines.get(i), false) : 0;
      var middle = top + (i + 0.5) * LINE * size;
      getChildren()
          .add(
              new FittedText(
                  lines.get(i), false, x + Math.max(0, spare / 2), middle, size, look.width() - x));
    }
  }

  private static StateExcerpt excerpt(Look look, double width, double size) {
    var lines = (int) Math.max(1, look.height() / (LINE * size));
    var room = new StateExcerpt.Room(width / size, lines, StateBox::ems);
    return StateExcerpt.of(look.row().cells().getFirst().figure(), look.differsAt(), room);
  }

  private static double ems(int point) {
    if (point >= WIDTHS.length) {
      return FittedText.ems(Character.toString(point), false);
    }
    if (WIDTHS[point] == 0) {
      WIDTHS[point] = FittedText.ems(Character.toString(point), false);
    }
    return WIDTHS[point];
  }
}
