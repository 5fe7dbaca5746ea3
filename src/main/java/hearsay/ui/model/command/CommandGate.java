package hearsay.ui.model.command;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.cluster.Engine;
import hearsay.cluster.settings.Capability;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.StepText;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Confirmation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.jspecify.annotations.Nullable;

/// The guard through which user commands reach the running cluster. A step in history or in a
/// recording continues the run from there, and other commands are refused then. A lesson can also
/// lock individual commands. Application thread only.
public final class CommandGate {
  private static final Texts TEXTS = Texts.of(CommandGate.class);

  /// What a cluster's gates share.
  private static final class Shared {
    final ReadOnlyStringWrapper obstacle = new ReadOnlyStringWrapper("");
    final Confirmation confirmation = new Confirmation();
    @Nullable History history;
  }

  private final RunningCluster running;
  private final Captions captions;
  private final LessonPermissions permissions;

  /// During a lesson, commands are allowed only if at least one of these controls is unlocked. If
  /// the set is empty, lessons never lock this gate.
  private final Set<Control> controls;

  private final Shared shared;

  /// Creates a gate for commands that lessons never lock, such as pause.
  public CommandGate(RunningCluster running, Captions captions, LessonPermissions permissions) {
    this(running, captions, permissions, Set.of(), new Shared());
  }

  private CommandGate(
      RunningCluster running,
      Captions captions,
      LessonPermissions permissions,
      Set<Control> controls,
      Shared shared) {
    this.running = running;
    this.captions = captions;
    this.permissions = permissions;
    this.controls = controls;
    this.shared = shared;
  }

  /// Sets the history of the main view. Without one, the present is always shown.
  public void follow(History history) {
    shared.history = history;
  }

  boolean can(Capability ability) {
    return running.abilities().supported().contains(ability);
  }

  /// Returns a gate that allows commands only if the current lesson has unlocked one of `anyOf`.
  public CommandGate requiring(Control... anyOf) {
    return new CommandGate(running, captions, permissions, Set.of(anyOf), shared);
  }

  /// Whether the window shows the running cluster's present.
  public boolean isLive() {
    return shared.history == null || shared.history.isLive();
  }

  /// The message to show if the lesson locks this gate; otherwise empty.
  public String refusal() {
    return permissions.refusal(controls).map(Phrase::toString).orElse("");
  }

  /// Why no step can be taken at the moment shown; empty if one can.
  public ReadOnlyStringProperty obstacleProperty() {
    return shared.obstacle.getReadOnlyProperty();
  }

  /// Whether a step can be taken at the moment shown.
  public boolean canAct() {
    return shared.obstacle.get().isEmpty();
  }

  private Optional<String> obstacle() {
    return shared.history == null ? Optional.empty() : shared.history.obstacle();
  }

  public ReadOnlyStringProperty progressProperty() {
    return running.progressProperty();
  }

  public Confirmation confirmation() {
    return shared.confirmation;
  }

  /// Returns whether steps are allowed. If they are not, shows the reason as a caption.
  public boolean isOpen() {
    var reason = obstacle().orElseGet(this::refusal);
    captions.showText(reason);
    boolean isOpen = reason.isEmpty() && (!isLive() || running.find().isPresent());
    if (isOpen) {
      // Continuing to use the cluster declines any pending confirmation.
      confirmation().dismiss();
    }
    return isOpen;
  }

  /// Whether steps are allowed and the node exists. A shortcut key may refer to an absent node.
  boolean isOpenFor(String node) {
    if (!isOpen()) {
      return false;
    }
    var isAbsent = !running.isBusy() && latest().node(node).isEmpty();
    if (isAbsent) {
      captions.showText(TEXTS.phrase("gate.no_node", node));
    }
    return !isAbsent;
  }

  /// Returns whether a command that is no step is allowed, which also needs the present.
  public boolean isOpenNow() {
    if (!isLive()) {
      captions.showText(TEXTS.phrase("gate.past"));
    }
    return isLive() && isOpen();
  }

  /// Returns whether steps are allowed, and if so makes the moment shown the present.
  private boolean enter() {
    return isOpen() && (shared.history == null || shared.history.continueHere());
  }

  /// Takes one step. A failure is shown as a caption.
  public void take(Step step) {
    take(step, () -> {});
  }

  public void take(Step step, Runnable done) {
    act(
        StepText.of(step) + " …",
        sides -> sides.take(step),
        _ -> {
          captions.withdrawOutdated();
          done.run();
        });
  }

  /// Submits an action that takes steps. A failure is shown as a caption.
  public <T> void act(String words, RunningCluster.Action<T> action, Consumer<T> done) {
    act(words, action, done, captions::showText);
  }

  public <T> void act(
      String words, RunningCluster.Action<T> action, Consumer<T> done, Consumer<String> failed) {
    if (enter()) {
      running.act(latest().names().in(words), action, done, failed);
    }
  }

  /// Takes an update or a read, which is not queued behind a stuck command.
  void operate(Step step) {
    if (enter()) {
      captions.withdrawOutdated();
      running.operate(step, captions::showText);
    }
  }

  /// Submits a command that is no step through [RunningCluster#command]. A failure is shown as a
  /// caption.
  public <T> void command(String words, RunningCluster.Command<T> command, Consumer<T> done) {
    command(words, command, done, captions::showText);
  }

  public <T> void command(
      String words, RunningCluster.Command<T> command, Consumer<T> done, Consumer<String> failed) {
    if (isOpenNow()) {
      running.command(words, command, done, failed);
    }
  }

  /// Submits a command whose result appears only in the journal.
  void command(String words, Consumer<Engine> command) {
    if (isOpenNow()) {
      configure(words, command);
    }
  }

  /// Changes a setting of the running cluster, if there is one, even while history is shown.
  void configure(String words, Consumer<Engine> change) {
    if (running.find().isPresent()) {
      running.command(
          words,
          cluster -> {
            change.accept(cluster);
            return cluster;
          },
          _ -> {},
          captions::showText);
    }
  }

  /// Shows a failure that came after its command had returned. Any thread may call this method.
  void reportLater(Engine source, Throwable failure) {
    running.reportLater(source, failure, captions::showText);
  }

  /// The state from which a step would start.
  public ClusterSnapshot latest() {
    return running.basis();
  }

  /// [#latest] of this cluster and, if there is one, its comparison cluster.
  public List<ClusterSnapshot> snapshots() {
    return running.snapshots();
  }

  public void onFrame(ClusterSnapshot shown) {
    var now = obstacle().orElse("");
    if (!now.equals(shared.obstacle.get())) {
      captions.withdraw(shared.obstacle.get());
      shared.obstacle.set(now);
    }
    running.setBasis(isLive() || !now.isEmpty() ? null : shown);
  }
}
