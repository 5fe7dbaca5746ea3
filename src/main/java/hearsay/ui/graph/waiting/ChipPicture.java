package hearsay.ui.graph.waiting;

import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.Surface;
import hearsay.ui.graph.geometry.Box;
import hearsay.ui.graph.model.CardPlan;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// A waiting message as the graph places and draws it, for an export.
///
/// @param frames the message, and those behind it
/// @param omitted the name and the content, if the picture has no room for that
/// @param body draws the message itself, which moves when it is sent or delivered
/// @param surroundings draws its tether and the count of the messages behind it
public record ChipPicture(
    List<FrameKey> frames,
    Box box,
    String description,
    String omitted,
    Consumer<Surface> body,
    Consumer<Surface> surroundings) {

  /// Returns the pictures for `now`, a snapshot of the journal.
  ///
  /// @param areNamed whether they show their types, as on the *Inside* stage
  public static List<ChipPicture> of(
      Journal journal,
      ClusterSnapshot now,
      CardPlan cards,
      Box area,
      Palette palette,
      boolean areNamed) {
    var history =
        now.waiting().isEmpty() ? List.<WaitHistory.Change>of() : WaitHistory.of(journal, now);
    return ChipPlan.of(now, history, new ChipPlan.Room(cards, area, false, areNamed).legible())
        .stream()
        .map(chip -> of(chip, palette))
        .toList();
  }

  private static ChipPicture of(Chip chip, Palette palette) {
    return new ChipPicture(
        Stream.concat(Stream.of(chip), chip.behind().stream())
            .map(it -> it.message().frame())
            .toList(),
        chip.box(),
        chip.description(),
        chip.omitted(),
        surface ->
            ChipPainter.paint(surface, palette, chip, chip.center(), /* isSelected= */ false),
        surface -> {
          ChipPainter.paintTether(surface, palette, chip);
          if (!chip.behind().isEmpty()) {
            ChipPainter.paintCount(surface, palette, chip);
          }
        });
  }
}
