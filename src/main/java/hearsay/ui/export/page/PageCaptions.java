package hearsay.ui.export.page;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.series.StepSize;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.narration.StatusFollower;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ArrayNode;

/// Records the status bar for an exported page: rows of playback time, tone, headline and totals,
/// and pairs of playback time and line.
final class PageCaptions {
  /// The time that a node may take to send all messages of a broadcast. The narration of a complete
  /// broadcast replaces that of a partial one.
  private static final long BROADCAST_MILLIS = 30;

  private final StatusFollower story;
  private final ArrayNode verdicts;
  private final ArrayNode captions;
  private final List<JournalEntry> fresh = new ArrayList<>();
  private @Nullable ClusterSnapshot before;
  private String lastText = "";
  private List<String> lastVerdict = List.of();
  private long wallMillis;
  private long changedMillis;

  PageCaptions(Journal journal, ArrayNode verdicts, ArrayNode captions) {
    story = new StatusFollower(() -> journal);
    this.verdicts = verdicts;
    this.captions = captions;
  }

  void add(JournalEntry entry) {
    fresh.add(entry);
    wallMillis = entry.wallMillis();
  }

  void sample(ClusterSnapshot now, long millis) {
    var previous = before == null ? now : before;
    var status =
        story.onFrame(
            new ShownMoment(
                previous,
                now,
                List.copyOf(fresh),
                before == null,
                true,
                now.atNanos(),
                wallMillis * 1_000_000));
    before = now;
    if (fresh.stream().anyMatch(entry -> StepSize.STATE.stopsAt(entry.event()))) {
      changedMillis = millis;
    }
    fresh.clear();
    var bar = status.text();
    var verdict =
        List.of(bar.tone().name().toLowerCase(Locale.ROOT), bar.text(), status.totalsText());
    if (!verdict.equals(lastVerdict)) {
      lastVerdict = verdict;
      var row = verdicts.addArray().add(millis);
      verdict.forEach(row::add);
    }
    var text = bar.detail();
    if (!text.equals(lastText)) {
      lastText = text;
      captions.add(millis - changedMillis < BROADCAST_MILLIS ? changedMillis : millis).add(text);
    }
  }
}
