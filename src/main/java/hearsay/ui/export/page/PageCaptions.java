package hearsay.ui.export.page;

import hearsay.journal.Journal;
import hearsay.journal.analysis.StepSize;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.narration.StoryLine;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;

/// Records the window's narration for an exported page, as triples of playback time, text and
/// whether the text is a headline.
final class PageCaptions {
  /// The time that a node may take to send all messages of a broadcast. The narration of a complete
  /// broadcast replaces that of a partial one.
  private static final long BROADCAST_MILLIS = 30;

  private final StoryLine story;
  private final ArrayNode captions;
  private final List<JournalEntry> fresh = new ArrayList<>();
  private @Nullable ClusterSnapshot before;
  private String lastText = "";
  private long changedMillis;

  PageCaptions(Journal journal, ArrayNode captions) {
    story = new StoryLine(() -> journal);
    this.captions = captions;
  }

  void add(JournalEntry entry) {
    fresh.add(entry);
  }

  void sample(ClusterSnapshot now, long millis) {
    var previous = before == null ? now : before;
    story.onFrame(
        new ShownMoment(
            previous,
            now,
            List.copyOf(fresh),
            before == null,
            true,
            now.atNanos(),
            millis * 1_000_000));
    before = now;
    if (fresh.stream().anyMatch(entry -> StepSize.STATE.stopsAt(entry.event()))) {
      changedMillis = millis;
    }
    fresh.clear();
    var text = story.textProperty().get().text();
    if (!text.equals(lastText)) {
      lastText = text;
      captions
          .add(millis - changedMillis < BROADCAST_MILLIS ? changedMillis : millis)
          .add(text)
          .add(story.headlineProperty().get());
    }
  }
}
