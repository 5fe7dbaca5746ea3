package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.fault.LinkFaults;
import hearsay.ui.model.command.RunningCluster;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.setup.ClusterChoice;
import org.jspecify.annotations.Nullable;

/// The cluster settings to restore when a lesson ends. Application thread only.
final class PreviousSetup {
  private static final Texts TEXTS = Texts.of(PreviousSetup.class);

  private enum State {
    KEPT,
    /// The settings will be restored as soon as no cluster command is running.
    DUE,
    STARTING
  }

  private final RunningCluster running;
  private final ClusterChoice choice;
  private final Notices notices;
  private @Nullable ClusterSettings saved;
  private State state = State.KEPT;

  PreviousSetup(RunningCluster running, ClusterChoice choice, Notices notices) {
    this.running = running;
    this.choice = choice;
    this.notices = notices;
  }

  /// Saves the current cluster settings, unless another lesson chose them. The lesson ends the
  /// runner of a custom rule, and only the user may start one, so a built-in rule takes its place.
  void save() {
    state = State.KEPT;
    if (saved == null) {
      saved = choice.settings(choice.builtIn());
    }
  }

  /// Saves the default settings if no cluster ran before the lesson.
  void saveDefaultIfAbsent() {
    if (saved == null) {
      saved = LabSettings.DEFAULT.start().cluster().withSeed(running.settings().seed());
    }
  }

  void restore() {
    if (saved != null && state == State.KEPT) {
      state = State.DUE;
      onFrame();
    }
  }

  void forget() {
    saved = null;
    state = State.KEPT;
  }

  void onFrame() {
    if (saved == null || state == State.KEPT || running.isBusy()) {
      return;
    }
    var current = choice.settings(choice.current());
    var wanted =
        saved
            .withDiscovery(choice.discoveryFor(saved.rule()))
            .withListenConfig(current.listenConfig());
    if (state == State.STARTING || (wanted.equals(current) && isHealthy())) {
      forget();
    } else {
      state = State.STARTING;
      choice.reportStart(
          running.replace(wanted, notices::failedToStart), TEXTS.get("lesson.restored"));
    }
  }

  private boolean isHealthy() {
    var now = running.latest();
    return !now.isPaused()
        && !now.isManual()
        && now.down().isEmpty()
        && now.links().values().stream().allMatch(link -> link.faults().equals(LinkFaults.NONE));
  }
}
