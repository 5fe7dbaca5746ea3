package hearsay.ui.model.lesson;

import hearsay.base.text.Texts;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.fault.LinkFaults;
import hearsay.run.RunController;
import hearsay.run.Scene;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.settings.LabSettings;
import hearsay.ui.model.setup.ClusterChoice;
import org.jspecify.annotations.Nullable;

/// The cluster settings to restore when a lesson ends. Application thread only.
final class PreviousSetup {
  private static final Texts TEXTS = Texts.of(PreviousSetup.class);

  private final RunController run;
  private final ClusterChoice choice;
  private final Captions captions;
  private @Nullable ClusterSettings saved;

  PreviousSetup(RunController run, ClusterChoice choice, Captions captions) {
    this.run = run;
    this.choice = choice;
    this.captions = captions;
  }

  /// Saves the current cluster settings, unless another lesson chose them. The lesson ends the
  /// runner of a custom rule, and only the user may start one, so a built-in rule takes its place.
  void save() {
    run.submit(() -> saved = saved == null ? choice.builtIn().withManual(false) : saved);
  }

  /// Saves the default settings if no cluster ran before the lesson.
  void saveDefaultIfAbsent() {
    if (saved == null) {
      saved = LabSettings.DEFAULT.start().cluster().withSeed(run.settings().seed());
    }
  }

  void restore() {
    run.submit(
        () -> {
          var wanted = saved;
          saved = null;
          if (wanted != null && !(isCurrent(wanted) && isHealthy())) {
            choice.start(
                Scene.Kind.USER, wanted, () -> captions.showText(TEXTS.phrase("lesson.restored")));
          }
        });
  }

  /// Returns the seed that the window had before any lesson brought its own.
  long seed() {
    return (saved == null ? run.settings() : saved).seed();
  }

  void forget() {
    saved = null;
  }

  private boolean isCurrent(ClusterSettings wanted) {
    return choice.prepare(wanted).withHopNanos(wanted.hopNanos()).equals(choice.setup());
  }

  private boolean isHealthy() {
    var now = run.latest();
    return !now.isPaused()
        && !now.waitsForUser()
        && now.down().isEmpty()
        && now.links().values().stream().allMatch(link -> link.faults().equals(LinkFaults.NONE));
  }
}
