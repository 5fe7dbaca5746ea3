package hearsay.ui.model.command;

import hearsay.base.text.Phrase;
import hearsay.base.text.Texts;
import hearsay.cluster.Engine;
import hearsay.cluster.settings.Capability;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Confirmation;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

/// The guard through which user commands reach the running cluster. Commands are refused while
/// history or a recording is shown, since their effect would be invisible. A lesson can also lock
/// individual commands. Application thread only.
public final class CommandGate {
  private static final Texts TEXTS = Texts.of(CommandGate.class);

  /// What a cluster's gates share, above all the reason, if any, why all commands are refused.
  private static final class Obstacle {
    final ReadOnlyStringWrapper text = new ReadOnlyStringWrapper("");
    Optional<Phrase> reason = Optional.empty();
    boolean isRecording;
  }

  private final RunningCluster running;
  private final Captions captions;
  private final LessonPermissions permissions;

  /// During a lesson, commands are allowed only if at least one of these controls is unlocked. If
  /// the set is empty, lessons never lock this gate.
  private final Set<Control> controls;

  private final Obstacle obstacle;
  private final Confirmation confirmation;

  /// Creates a gate for commands that lessons never lock, such as pause and step.
  public CommandGate(RunningCluster running, Captions captions, LessonPermissions permissions) {
    this(running, captions, permissions, Set.of(), new Obstacle(), new Confirmation());
  }

  private CommandGate(
      RunningCluster running,
      Captions captions,
      LessonPermissions permissions,
      Set<Control> controls,
      Obstacle obstacle,
      Confirmation confirmation) {
    this.running = running;
    this.captions = captions;
    this.permissions = permissions;
    this.controls = controls;
    this.obstacle = obstacle;
    this.confirmation = confirmation;
  }

  boolean can(Capability ability) {
    return running.abilities().supported().contains(ability);
  }

  /// Returns a gate that allows commands only if the current lesson has unlocked one of `anyOf`.
  public CommandGate requiring(Control... anyOf) {
    return new CommandGate(running, captions, permissions, Set.of(anyOf), obstacle, confirmation);
  }

  /// Whether the window shows a recording, and not the running cluster or its history.
  public boolean isRecording() {
    return obstacle.isRecording;
  }

  /// The message to show if the lesson locks this gate; otherwise empty.
  public String refusal() {
    return permissions.refusal(controls).map(Phrase::toString).orElse("");
  }

  /// The message to show if all commands are refused; otherwise empty.
  public ReadOnlyStringProperty obstacleProperty() {
    return obstacle.text.getReadOnlyProperty();
  }

  public ReadOnlyStringProperty progressProperty() {
    return running.progressProperty();
  }

  public Confirmation confirmation() {
    return confirmation;
  }

  /// Returns whether commands are allowed. If they are not, shows the reason as a caption.
  public boolean isOpen() {
    var reason = obstacle.reason.or(() -> permissions.refusal(controls));
    reason.ifPresent(captions::showText);
    boolean isOpen = reason.isEmpty() && running.find().isPresent();
    if (isOpen) {
      // Continuing to use the cluster declines any pending confirmation.
      confirmation.dismiss();
    }
    return isOpen;
  }

  /// Whether commands are allowed and the node exists. A shortcut key may refer to an absent node.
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

  /// Submits a command through [RunningCluster#command]. Any failure is shown as a caption.
  public <T> void command(String words, RunningCluster.Command<T> command, Consumer<T> done) {
    command(words, command, done, captions::showText);
  }

  public <T> void command(
      String words, RunningCluster.Command<T> command, Consumer<T> done, Consumer<String> failed) {
    if (isOpen()) {
      running.command(words, command, done, failed);
    }
  }

  /// Submits a command whose result appears only in the journal.
  void command(String words, Consumer<Engine> command) {
    command(
        words,
        cluster -> {
          command.accept(cluster);
          return cluster;
        },
        cluster -> {});
  }

  /// Submits an update, which is not queued behind a stuck command. Any failure is shown as a
  /// caption.
  public void operate(Function<Engine, CompletableFuture<?>> operation) {
    if (isOpen()) {
      running.operate(operation, captions::showText);
    }
  }

  /// Shows a failure that came after its command had returned. Any thread may call this method.
  void reportLater(Engine source, Throwable failure) {
    running.reportLater(source, failure, captions::showText);
  }

  /// The running cluster's current state, even while the window shows an earlier one.
  public ClusterSnapshot latest() {
    return running.latest();
  }

  /// The live states of this cluster and, if there is one, its comparison cluster.
  public List<ClusterSnapshot> snapshots() {
    return running.snapshots();
  }

  List<Engine> engines() {
    return running.engines();
  }

  /// The running cluster, for reading state that is not in the journal.
  public Optional<Engine> find() {
    return running.find();
  }

  public void onFrame(boolean isLive, boolean isRecording) {
    obstacle.isRecording = isRecording;
    Optional<Phrase> now =
        isLive
            ? Optional.empty()
            : Optional.of(TEXTS.phrase(isRecording ? "gate.recording" : "gate.past"));
    if (!now.equals(obstacle.reason)) {
      captions.withdraw(obstacle.text.get());
      obstacle.reason = now;
    }
    obstacle.text.set(now.map(Phrase::toString).orElse(""));
  }
}
