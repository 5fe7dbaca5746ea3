package hearsay.journal.spacetime;

import hearsay.journal.Journal;
import java.util.ArrayList;
import java.util.List;

/// The texts that the diagram of a whole journal is given.
public final class Labels {
  private Labels() {}

  public static List<String> ofEvents(Journal journal, EventLabels kind) {
    var text = text(journal, kind);
    return DiagramEvent.between(text.index(), text.filter(), 0, Double.MAX_VALUE).stream()
        .map(event -> String.join("\n", text.of(event)))
        .toList();
  }

  public static List<String> ofArrows(Journal journal, EventLabels kind) {
    var text = text(journal, kind);
    var arrows = new ArrayList<Arrow>();
    text.index().arrows(0, journal.end(), arrows::add);
    return arrows.stream().filter(text.filter()::isShown).map(text::of).toList();
  }

  private static LabelText text(Journal journal, EventLabels kind) {
    return new LabelText(DiagramReader.readAll(journal, journal.end()), FrameFilter.UPDATES, kind);
  }
}
