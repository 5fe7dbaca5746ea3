package hearsay.ui.model;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Verdict;
import hearsay.ui.model.command.LinkCommands;
import hearsay.ui.model.command.OperationCommands;
import hearsay.ui.model.command.PartitionOffers;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.pulse.ShownMoment;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;

/// Unattended exhibition mode. An idle kiosk repeats a captioned demo that updates, partitions and
/// heals the cluster. Any input gives the visitor a fresh cluster. Application thread only.
public final class Kiosk {
  private static final Texts TEXTS = Texts.of(Kiosk.class);
  private static final long SECOND_NANOS = 1_000_000_000L;

  /// The time without user input after which the kiosk restarts its demo.
  static final long IDLE_TIMEOUT_NANOS = 60 * SECOND_NANOS;

  /// A demo step, which ends once `seconds` have passed and the cluster meets `condition`.
  private record DemoStep(
      String captionKey, Runnable action, int seconds, Predicate<ClusterSnapshot> condition) {}

  private final OperationCommands operations;
  private final LinkCommands links;
  private final PartitionOffers partitions;
  private final Captions captions;
  private final BooleanSupplier isBusy;
  private final Consumer<String> startFresh;
  private final List<DemoStep> steps;
  private final ReadOnlyBooleanWrapper unattended = new ReadOnlyBooleanWrapper();
  private boolean needsFreshCluster;
  private long nowNanos;
  private long lastInputNanos;
  private long stepStartNanos;
  private int stepIndex;

  /// Starts the demo, which [#onFrame] advances.
  ///
  /// @param startFresh starts a fresh cluster with a caption
  Kiosk(
      OperationCommands operations,
      LinkCommands links,
      PartitionOffers partitions,
      Captions captions,
      BooleanSupplier isBusy,
      Consumer<String> startFresh) {
    this.operations = operations;
    this.links = links;
    this.partitions = partitions;
    this.captions = captions;
    this.isBusy = isBusy;
    this.startFresh = startFresh;
    steps =
        List.of(
            new DemoStep("kiosk.count", () -> increment(0), 6, Kiosk::agrees),
            new DemoStep("kiosk.agree", () -> {}, 6, Kiosk::agrees),
            new DemoStep("kiosk.cut", this::cut, 7, now -> now.groups().size() > 1),
            new DemoStep("kiosk.apart", this::incrementBothSides, 9, now -> !agrees(now)),
            new DemoStep("kiosk.heal", links::healAll, 6, Kiosk::agrees),
            new DemoStep("kiosk.together", () -> {}, 8, Kiosk::agrees),
            new DemoStep("kiosk.touch", () -> {}, 20, now -> true));
    startDemo();
  }

  public ReadOnlyBooleanProperty unattendedProperty() {
    return unattended.getReadOnlyProperty();
  }

  public void onInput() {
    lastInputNanos = nowNanos;
    if (unattended.get()) {
      unattended.set(false);
      needsFreshCluster = true;
    }
  }

  private void startDemo() {
    unattended.set(true);
    stepIndex = -1;
  }

  void onFrame(ShownMoment showing) {
    nowNanos = showing.wallNanos();
    if (needsFreshCluster) {
      needsFreshCluster = false;
      startFresh.accept(TEXTS.get("kiosk.greeting"));
    } else if (unattended.get()) {
      play(showing.snapshot());
    } else if (nowNanos - lastInputNanos >= IDLE_TIMEOUT_NANOS) {
      needsFreshCluster = true;
      startDemo();
    } else {
      greet(showing.snapshot());
    }
  }

  /// Shows a greeting until the visitor first increments the counter.
  private void greet(ClusterSnapshot now) {
    if (now.operations().increments().signum() != 0) {
      return;
    }
    var caption = captions.currentProperty().get();
    if (!caption.isShown()) {
      captions.showText(TEXTS.phrase("kiosk.greeting"));
    } else if (caption.text().equals(TEXTS.get("kiosk.greeting"))) {
      captions.prolong();
    }
  }

  private void play(ClusterSnapshot now) {
    if (stepIndex < 0 && isBusy.getAsBoolean()) {
      return; // a fresh cluster is starting
    }
    if (stepIndex < 0
        || (nowNanos - stepStartNanos >= steps.get(stepIndex).seconds() * SECOND_NANOS
            && steps.get(stepIndex).condition().test(now))) {
      stepIndex = (stepIndex + 1) % steps.size();
      stepStartNanos = nowNanos;
      steps.get(stepIndex).action().run();
    }
    var words = TEXTS.get(steps.get(stepIndex).captionKey());
    if (captions.currentProperty().get().text().equals(words)) {
      captions.prolong();
    } else {
      captions.showText(words);
    }
  }

  private void increment(int fromLeft) {
    operations.operate(partitions.leftToRight().get(fromLeft), 1);
  }

  private void cut() {
    links.apply(partitions.halves().cut());
  }

  private void incrementBothSides() {
    increment(0);
    var count = partitions.leftToRight().size();
    increment(count - 1);
    increment(count - 2);
  }

  private static boolean agrees(ClusterSnapshot now) {
    return Verdict.of(now) instanceof Verdict.Converged;
  }
}
