package hearsay.ui.spacetime;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.RowOrder;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.spacetime.Arrow;
import hearsay.ui.spacetime.layout.DiagramFrame;
import hearsay.ui.spacetime.layout.DiagramLabel;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiagramPictureTest {
  private final Story story = Story.of(Rule.PN, "n1", "n2").click("n1", 1);

  @Test
  void whatFliesAtTheEndIsNoNewsToWhoKnowsItInAPictureOfAnEarlierMoment() {
    long earlier = story.entries().size();
    story.tell("n1", "n2").send("n2", "n1");

    var frame = picture(story.spread(100), List.of()).frame(earlier);

    assertThat(frame.arrows())
        .extracting(DiagramFrame.ArrowShape::outcome)
        .containsExactly(Arrow.Outcome.CHANGED);
  }

  @Test
  void ofTwoNotesInOnePlaceTheOneIsNamedThatTheMomentHasComeTo() {
    long first = story.entries().size();
    story.happens(new JournalEvent.Warned("", Detail.literal("nothing to draw")));
    var notes = List.of(new Bookmark(first, "first"), new Bookmark(first + 1, "second"));
    var picture = picture(story.tell("n1", "n2").spread(100), notes);

    assertThat(words(picture.frame(first))).contains("first").doesNotContain("second");
    assertThat(words(picture.frame(first + 1))).contains("second").doesNotContain("first");
  }

  private static List<String> words(DiagramFrame frame) {
    return frame.labels().stream().map(DiagramLabel::text).toList();
  }

  private static OffscreenDiagramView picture(Journal journal, List<Bookmark> notes) {
    return new OffscreenDiagramView(
        journal,
        RowOrder.DEFAULT,
        notes,
        0,
        journal.end(),
        OffscreenDiagramView.DisplayOptions.DEFAULT,
        false,
        900,
        250);
  }
}
