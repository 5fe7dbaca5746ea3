package hearsay.ui.draw;

import hearsay.ui.model.bytes.ByteField;
import java.util.function.ToIntFunction;

/// The colour of a message's field, in the inspector and on the *Inside* stage. [Palette#onNode]
/// can be read on it, and it can be read on a card.
///
/// @param css the name of the same colour in `hearsay.css`
public record FieldColour(String css, ToIntFunction<Palette> argb) {
  public static FieldColour of(ByteField field) {
    int node = Math.floorMod(field.node(), Palette.NODE_COLORS);
    return switch (field.role()) {
      case TYPE -> new FieldColour("-hs-cut-text", Palette::cutText);
      case VERSION -> new FieldColour("-hs-spreading", Palette::spreading);
      case VALUE -> new FieldColour("-hs-ink", Palette::ink);
      case HASH -> new FieldColour("-hs-good", Palette::good);
      case NODE, INCREMENTS, DECREMENTS, COUNT ->
          new FieldColour("-hs-node-" + node, palette -> palette.node(node));
      case SENDER, DETAIL -> new FieldColour("-hs-muted", Palette::muted);
    };
  }
}
