package hearsay.ui.export.page;

import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.landing.Landings;
import hearsay.journal.series.StepSize;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.narration.Status;
import hearsay.ui.model.narration.StatusFollower;
import hearsay.ui.model.narration.claim.Audience;
import hearsay.ui.model.narration.claim.LabelledEvent;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// The message bar of a page: the tone, headline and totals, and the line under them.
final class PageCaptions {
  /// The time that a node may take to send all messages of a broadcast. The narration of a complete
  /// broadcast replaces that of a partial one.
  private static final long BROADCAST_MILLIS = 30;

  /// A cluster time by which all temporary captions have expired.
  static final long MUCH_LATER_NANOS = Long.MAX_VALUE / 2;

  private final StatusFollower follower;
  private final Track verdicts = new Track();
  private final Track captions = new Track();
  private final List<JournalEntry> fresh = new ArrayList<>();
  private @Nullable ClusterSnapshot before;
  private long changedMillis;

  PageCaptions(Journal journal) {
    follower = new StatusFollower(() -> journal);
  }

  void add(JournalEntry entry) {
    fresh.add(entry);
  }

  /// Returns the status after the entries so far.
  ///
  /// @param clusterNanos the time shown, which says what the class has had the time to read
  Status follow(
      ClusterSnapshot now,
      PagePress press,
      Landings landings,
      Optional<LabelledEvent> event,
      long clusterNanos,
      long millis) {
    var moment =
        new ShownMoment(
            before == null ? now : before,
            now,
            List.copyOf(fresh),
            before == null,
            true,
            clusterNanos,
            /* wallNanos= */ 0);
    before = now;
    if (fresh.stream().anyMatch(entry -> StepSize.STATE.stopsAt(entry.event()))) {
      changedMillis = millis;
    }
    fresh.clear();
    var audience =
        new Audience(/* isFree= */ false, press.concealed(), Optional.empty()).at(press.stage());
    return follower.onFrame(moment, audience, landings, event);
  }

  /// @param pressMillis when the press began. A caption is never backdated beyond it.
  void show(Status status, long millis, long pressMillis) {
    var bar = status.text();
    verdicts.set(
        millis,
        PageJson.object()
            .put("tone", bar.tone().name().toLowerCase(Locale.ROOT))
            .put("headline", bar.text())
            .put("totals", status.totalsText()));
    captions.set(
        millis - changedMillis < BROADCAST_MILLIS ? Math.max(changedMillis, pressMillis) : millis,
        bar.detail());
  }

  void writeTo(ObjectNode scene) {
    scene.putPOJO("verdicts", verdicts.json()).putPOJO("captions", captions.json());
  }
}
