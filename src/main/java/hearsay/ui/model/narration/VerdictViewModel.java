package hearsay.ui.model.narration;

import static hearsay.ui.model.narration.StatusFollower.setIfChanged;

import hearsay.base.text.ProcessNames;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.merge.MergeHistory;
import hearsay.ui.model.format.JournalTimes;
import hearsay.ui.model.narration.claim.ClaimKind;
import hearsay.ui.model.narration.claim.VerdictText;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.Map;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import org.jspecify.annotations.Nullable;

/// View model of the status bar, the request badges and "Why?". Application thread only.
public final class VerdictViewModel {
  /// The minimum interval between refreshes of the explanation. Each refresh takes milliseconds.
  private static final long EXPLAIN_INTERVAL_NANOS = 250_000_000;

  private final ReadOnlyObjectWrapper<VerdictText> verdict =
      new ReadOnlyObjectWrapper<>(Status.NONE.text());
  private final ReadOnlyObjectWrapper<Double> upToDate = new ReadOnlyObjectWrapper<>(0.0);
  private final ReadOnlyObjectWrapper<String> totals = new ReadOnlyObjectWrapper<>("");
  private final ReadOnlyObjectWrapper<String> announcement = new ReadOnlyObjectWrapper<>("");
  private final ReadOnlyObjectWrapper<String> restart = new ReadOnlyObjectWrapper<>("");
  private final ReadOnlyObjectWrapper<Optional<GossipMode>> remedy =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyObjectWrapper<Boolean> needsDiscovery = new ReadOnlyObjectWrapper<>(false);
  private final ReadOnlyObjectWrapper<Map<String, Badge>> badges =
      new ReadOnlyObjectWrapper<>(Map.of());
  private final ReadOnlyObjectWrapper<WhyText> why = new ReadOnlyObjectWrapper<>(WhyText.NONE);
  private final BooleanProperty whyShown = new SimpleBooleanProperty();
  private final ReadOnlyObjectWrapper<Boolean> hidden = new ReadOnlyObjectWrapper<>(false);

  private final ReadOnlyObjectWrapper<ClaimKind> lineTopic =
      new ReadOnlyObjectWrapper<>(Status.NONE.lineTopic());
  private final BooleanProperty compared = new SimpleBooleanProperty();
  private final BooleanProperty covered = new SimpleBooleanProperty();
  private final BooleanProperty lineBorrowed = new SimpleBooleanProperty();
  private Status shown = Status.NONE;
  private String spoken = "";
  private @Nullable MergeHistory merges;
  private boolean isExplained;
  private long explainedAtNanos;

  /// The headline, with the line under it as the detail.
  public ReadOnlyObjectProperty<VerdictText> verdictProperty() {
    return verdict.getReadOnlyProperty();
  }

  /// See [Status#upToDate].
  public ReadOnlyObjectProperty<Double> upToDateProperty() {
    return upToDate.getReadOnlyProperty();
  }

  public ProcessNames names() {
    return shown.names();
  }

  public ReadOnlyObjectProperty<ClaimKind> lineTopicProperty() {
    return lineTopic.getReadOnlyProperty();
  }

  /// Whether another cluster is shown alongside. The bar then omits the cost of the latest update,
  /// because the two clusters may have accepted different updates last.
  public BooleanProperty comparedProperty() {
    return compared;
  }

  /// Whether a story's words take the place of the status, on screen and in speech.
  public BooleanProperty coveredProperty() {
    return covered;
  }

  /// Whether a prompt or feedback has the line under the headline. Set by the view.
  public BooleanProperty lineBorrowedProperty() {
    return lineBorrowed;
  }

  public ReadOnlyObjectProperty<String> totalsProperty() {
    return totals.getReadOnlyProperty();
  }

  /// What speech says of the status; may be empty.
  public ReadOnlyObjectProperty<String> announcementProperty() {
    return announcement.getReadOnlyProperty();
  }

  /// The node that the bar offers to restart; empty if there is none.
  public ReadOnlyObjectProperty<String> restartProperty() {
    return restart.getReadOnlyProperty();
  }

  /// The gossip to which the bar offers to switch.
  public ReadOnlyObjectProperty<Optional<GossipMode>> remedyProperty() {
    return remedy.getReadOnlyProperty();
  }

  /// Whether the bar offers to start the discovery server.
  public ReadOnlyObjectProperty<Boolean> needsDiscoveryProperty() {
    return needsDiscovery.getReadOnlyProperty();
  }

  public ReadOnlyObjectProperty<Map<String, Badge>> badgesProperty() {
    return badges.getReadOnlyProperty();
  }

  /// Whether a question withholds the status and its explanation.
  public ReadOnlyObjectProperty<Boolean> hiddenProperty() {
    return hidden.getReadOnlyProperty();
  }

  /// The explanation of the status, updated only while [#whyShownProperty] is true.
  public ReadOnlyObjectProperty<WhyText> whyProperty() {
    return why.getReadOnlyProperty();
  }

  public BooleanProperty whyShownProperty() {
    return whyShown;
  }

  @SuppressWarnings("ReferenceEquality") // an equal status may be due in another language
  public void onFrame(Status status, ShownMoment showing, JournalTimes times) {
    if (status != shown) {
      shown = status;
      setIfChanged(verdict, status.text());
      setIfChanged(upToDate, status.upToDate());
      setIfChanged(lineTopic, status.lineTopic());
      setIfChanged(totals, status.totalsText());
      setIfChanged(restart, showing.isLive() ? status.restart().orElse("") : "");
      setIfChanged(remedy, status.remedy().filter(_ -> showing.isLive()));
      setIfChanged(needsDiscovery, showing.isLive() && status.needsDiscovery());
      spoken = status.announcement();
      setIfChanged(badges, status.badges());
      setIfChanged(hidden, status.isWithheld());
    }
    setIfChanged(announcement, covered.get() ? "" : spoken);
    whyShown.set(whyShown.get() && !hidden.get() && !covered.get());
    if (!whyShown.get()) {
      why.set(WhyText.NONE);
      isExplained = false;
    } else if (isExplanationDue(showing)) {
      isExplained = true;
      explainedAtNanos = showing.wallNanos();
      var names = status.names();
      var millis = showing.wallNanos() / 1_000_000;
      var now = showing.snapshot();
      var history = MergeHistory.of(times.journal(), merges);
      merges = history;
      var draft =
          names.draft(() ->
              WhyText.of(now, times, millis).withMerge(history.at(now).table()).withStep(status));
      why.set(new WhyText(draft.lines().stream().map(names::in).toList(), draft.nodes()));
    }
  }

  /// Whether the explanation needs a refresh. It is refreshed after a seek, and also periodically
  /// because it contains elapsed times.
  private boolean isExplanationDue(ShownMoment showing) {
    return !isExplained
        || showing.isJump()
        || Math.abs(showing.wallNanos() - explainedAtNanos) >= EXPLAIN_INTERVAL_NANOS;
  }
}
