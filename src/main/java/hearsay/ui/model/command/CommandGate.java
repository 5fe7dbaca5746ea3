package hearsay.ui.model.command;

import hearsay.base.text.Texts;
import hearsay.cluster.Engine;
import hearsay.cluster.settings.Capability;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.StepText;
import hearsay.run.Callback;
import hearsay.run.RunController;
import hearsay.run.StepTargets;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Confirmation;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.jspecify.annotations.Nullable;

/// The guard through which user commands reach the running cluster. A step in history or in a
/// recording continues the run from there, and other commands are refused then. A lesson can also
/// lock individual commands. Each is judged when its turn comes. Application thread only.
public final class CommandGate {
  private static final Texts TEXTS = Texts.of(CommandGate.class);

  /// What a cluster's gates share.
  private static final class Shared {
    final ReadOnlyStringWrapper obstacle = new ReadOnlyStringWrapper("");
    Confirmation confirmation = new Confirmation();
    final ReadOnlyStringWrapper progress = new ReadOnlyStringWrapper("");
    @Nullable History history;
    boolean isOtherSide;
  }

  private final RunController run;
  private final Captions captions;
  private final Supplier<Set<Control>> unlocked;

  /// During a lesson, commands are allowed only if at least one of these controls is unlocked. If
  /// the set is empty, lessons never lock this gate.
  private final Set<Control> controls;

  private final Shared shared;

  /// Creates a gate for commands that lessons never lock, such as pause.
  public CommandGate(RunController run, Captions captions, Supplier<Set<Control>> unlocked) {
    this(run, captions, unlocked, Set.of(), new Shared());
  }

  private CommandGate(
      RunController run,
      Captions captions,
      Supplier<Set<Control>> unlocked,
      Set<Control> controls,
      Shared shared) {
    this.run = run;
    this.captions = captions;
    this.unlocked = unlocked;
    this.controls = controls;
    this.shared = shared;
  }

  /// Sets the history of the main view. Without one, the present is always shown.
  public void follow(History history) {
    shared.history = history;
  }

  /// Makes this the gate of a comparison's other side.
  public void setOtherSide() {
    shared.isOtherSide = true;
  }

  /// Makes this gate ask its questions through the main view, which alone shows them.
  public void shareConfirmation(Confirmation main) {
    shared.confirmation = main;
  }

  /// Runs a command that reads the state of the run, once all earlier presses have finished.
  public void press(Runnable command) {
    run.submit(command);
    shared.progress.set(run.progress());
  }

  /// Runs a command in its turn; see [RunController#submitStep].
  public void pressStep(Runnable command) {
    run.submitStep(command);
  }

  boolean can(Capability ability) {
    return run.abilities().supported().contains(ability);
  }

  /// Returns a gate that allows commands only if the current lesson has unlocked one of `anyOf`.
  public CommandGate requiring(Control... anyOf) {
    return new CommandGate(run, captions, unlocked, Set.of(anyOf), shared);
  }

  /// Whether the window shows the running cluster's present.
  public boolean isLive() {
    return shared.history == null || shared.history.isLive();
  }

  /// The message to show if the lesson locks this gate; otherwise empty.
  public String refusal() {
    return controls.isEmpty() || !Collections.disjoint(unlocked.get(), controls)
        ? ""
        : TEXTS.get("later");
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
    return shared.progress.getReadOnlyProperty();
  }

  public Confirmation confirmation() {
    return shared.confirmation;
  }

  /// Returns whether steps are allowed. If they are not, shows the reason as a caption.
  public boolean isOpen() {
    var reason = obstacle().orElseGet(this::refusal);
    captions.showText(reason);
    boolean isOpen = reason.isEmpty();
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
    var isAbsent = !run.isBusy() && latest().node(node).isEmpty();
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

  private void ifOpen(Runnable step) {
    pressStep(() -> {
      if (isOpen()) {
        if (shared.history != null) {
          shared.history.finishStep();
        }
        step.run();
      }
    });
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
  public <T> void act(String words, RunController.Action<T> action, Consumer<T> done) {
    act(words, action, done, captions::showText);
  }

  public <T> void act(
      String words, RunController.Action<T> action, Consumer<T> done, Consumer<String> failed) {
    ifOpen(() -> run.act(latest().names().in(words), action, Callback.of(done, failed)));
  }

  /// Takes an update or a read. A node's refusal appears in the journal.
  void operate(Step step) {
    ifOpen(() -> {
      captions.withdrawOutdated();
      run.update(step, Callback.of(_ -> {}, captions::showText));
    });
  }

  /// Something that is no step, for one cluster. It runs on another thread.
  public interface Command<T> {
    T run(Engine cluster) throws Exception;
  }

  /// Submits a command for the main cluster and any comparison cluster. `done` receives the main
  /// one's result, and a failure is shown as a caption.
  public <T> void command(String words, Command<T> command, Consumer<T> done) {
    command(words, command, done, captions::showText);
  }

  public <T> void command(
      String words, Command<T> command, Consumer<T> done, Consumer<String> failed) {
    pressStep(() -> {
      if (isOpenNow()) {
        run.actLive(words, sides -> onEach(sides, command), Callback.of(done, failed));
      }
    });
  }

  private static <T> T onEach(StepTargets sides, Command<T> command) throws Exception {
    var result = command.run(sides.main());
    if (sides.all().size() > 1) {
      var _ = command.run(sides.all().getLast());
    }
    return result;
  }

  /// Submits a command whose result appears only in the journal.
  void command(String words, Consumer<Engine> command) {
    pressStep(() -> {
      if (isOpenNow()) {
        configure(words, command);
      }
    });
  }

  /// Changes a setting of the running cluster, if there is one, even while history is shown.
  void configure(String words, Consumer<Engine> change) {
    run.actLive(
        words,
        sides -> {
          sides.all().forEach(change);
          return sides;
        },
        Callback.of(_ -> {}, captions::showText));
  }

  /// The state from which a step would start on this gate's side.
  public ClusterSnapshot latest() {
    return shared.isOtherSide ? run.otherBasis().orElseGet(run::basis) : run.basis();
  }

  /// [#latest] of this side and, during a comparison, of the other.
  public List<ClusterSnapshot> snapshots() {
    var sides = Stream.concat(Stream.of(run.basis()), run.otherBasis().stream()).toList();
    return shared.isOtherSide ? sides.reversed() : sides;
  }

  public void onFrame() {
    shared.progress.set(run.progress());
    var now = obstacle().orElse("");
    if (!now.equals(shared.obstacle.get())) {
      captions.withdraw(shared.obstacle.get());
      shared.obstacle.set(now);
    }
  }
}
