package hearsay.ui.model.command;

import hearsay.base.text.Texts;
import hearsay.cluster.Engine;
import hearsay.cluster.link.LinkEditor;
import hearsay.cluster.link.LinkEditor.Since;
import hearsay.cluster.link.Partitions;
import hearsay.cluster.link.Partitions.Cut;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.pulse.JournalReader;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

/// Undoable commands that cut, heal and degrade links. Application thread only.
public final class LinkCommands {
  private static final Texts TEXTS = Texts.of(LinkCommands.class);
  private static final Texts COMMANDS = Texts.of(LinkCommands.class, "commands");
  private static final String REWIND = "rewind";

  private final CommandGate gate;
  private final CommandGate cuts;
  private final CommandGate heals;
  private final CommandGate partitions;

  /// The gate for undo and redo. It allows them if the lesson has unlocked any link command.
  private final CommandGate links;

  private final CommandGate faultGate;
  private final Captions captions;
  private final ReadOnlyBooleanWrapper somethingToHeal = new ReadOnlyBooleanWrapper();
  private final ReadOnlyStringWrapper undoable = new ReadOnlyStringWrapper("");
  private final ReadOnlyStringWrapper redoable = new ReadOnlyStringWrapper("");
  private final ReadOnlyObjectWrapper<Set<Link>> preview = new ReadOnlyObjectWrapper<>(Set.of());
  private int linksSeen;

  public LinkCommands(CommandGate gate, Captions captions) {
    this.gate = gate;
    cuts = gate.requiring(Control.CUT);
    heals = gate.requiring(Control.HEAL);
    partitions = gate.requiring(Control.PARTITION);
    links = gate.requiring(Control.CUT, Control.HEAL, Control.PARTITION);
    faultGate = gate.requiring(Control.EVERYTHING);
    this.captions = captions;
  }

  /// Whether any link is cut or has another fault.
  public ReadOnlyBooleanProperty somethingToHealProperty() {
    return somethingToHeal.getReadOnlyProperty();
  }

  /// The message to show if the current lesson forbids cutting links; otherwise empty.
  public String cutRefusal() {
    return cuts.refusal();
  }

  /// The message to show if the current lesson forbids healing links; otherwise empty.
  public String healRefusal() {
    return heals.refusal();
  }

  /// A description of the link change that Undo would revert; empty if there is none.
  public ReadOnlyStringProperty undoableProperty() {
    return undoable.getReadOnlyProperty();
  }

  /// A description of the link change that Redo would repeat; empty if there is none.
  public ReadOnlyStringProperty redoableProperty() {
    return redoable.getReadOnlyProperty();
  }

  /// The directed links that the previewed partition would cut. The set can be huge, so it is
  /// replaced as a whole to avoid one change notification per link.
  public ReadOnlyObjectProperty<Set<Link>> previewProperty() {
    return preview.getReadOnlyProperty();
  }

  public void showPreview(Cut cut) {
    preview.set(Set.copyOf(cut.links()));
  }

  public void clearPreview() {
    preview.set(Set.of());
  }

  public void apply(Cut cut) {
    clearPreview();
    command(partitions, cut.caption(), cluster -> sever(cluster, cut));
  }

  public void isolate(String node) {
    partition(TEXTS.get("links.isolating", node), all -> Partitions.isolate(node, all));
  }

  /// Cuts the node's outgoing links.
  public void mute(String node) {
    partition(TEXTS.get("links.muting", node), all -> Partitions.mute(node, all));
  }

  /// Cuts the node's incoming links.
  public void deafen(String node) {
    partition(TEXTS.get("links.deafening", node), all -> Partitions.deafen(node, all));
  }

  private void partition(String words, Function<Set<Link>, Cut> cut) {
    command(partitions, words, cluster -> sever(cluster, cut.apply(links(cluster))));
  }

  /// Cuts both directions of a link, or heals both if both are already cut. If the current lesson
  /// forbids cutting, a link that is cut in one direction is healed too.
  public void toggle(Link link) {
    var onlyHeals = !cutRefusal().isEmpty();
    change(
        TEXTS.get("links.changing", NodeNames.undirected(link)),
        cluster -> {
          var isCut = isSevered(cluster, link);
          var isBackCut = isSevered(cluster, link.reversed());
          return onlyHeals ? isCut || isBackCut : isCut && isBackCut;
        },
        cluster -> heal(cluster, Set.of(link)),
        cluster -> cut(cluster, Set.of(link)));
  }

  public void toggleDirection(Link link) {
    change(
        TEXTS.get("links.changing", link.toString()),
        cluster -> isSevered(cluster, link),
        cluster -> heal(cluster, Set.of(link), TEXTS.get("links.healed", link.toString())),
        cluster ->
            sever(cluster, new Cut(Set.of(link), TEXTS.get("links.cut.one_way", link.toString()))));
  }

  private void change(
      String words,
      Predicate<Engine> isCut,
      Function<Engine, Caption> heal,
      Function<Engine, Caption> cut) {
    var healing = heals.refusal();
    var cutting = cuts.refusal();
    command(
        links,
        words,
        cluster -> {
          var isHealed = isCut.test(cluster);
          var refusal = isHealed ? healing : cutting;
          return refusal.isEmpty() ? (isHealed ? heal : cut).apply(cluster) : Caption.of(refusal);
        });
  }

  /// Cuts both directions of each link.
  public void cut(Set<Link> links) {
    command(cuts, TEXTS.get("links.cutting"), cluster -> cut(cluster, links));
  }

  /// Heals both directions of each link.
  public void heal(Collection<Link> links) {
    command(heals, TEXTS.get("links.healing"), cluster -> heal(cluster, links));
  }

  /// Changes the faults of all directed links as one undo step. `change` runs on another thread.
  public void applyFaults(BiFunction<Link, LinkFaults, LinkFaults> change, String caption) {
    command(
        faultGate,
        caption,
        cluster -> {
          var faults = new LinkedHashMap<Link, LinkFaults>();
          cluster
              .journal()
              .latest()
              .links()
              .forEach((link, now) -> faults.put(link, change.apply(link, now.faults())));
          cluster.steps().setFaults(faults, caption);
          return undoable(caption);
        });
  }

  /// Drops an in-flight message. `words` describes the dropped message to the user.
  public void dropFrame(FrameKey frame, String words) {
    var picked = TwinnedFrame.of(frame, faultGate);
    command(
        faultGate,
        TEXTS.get("frame.dropping"),
        cluster ->
            ofFrame(
                picked,
                picked.in(cluster).filter(cluster.asCluster().manual()::drop).isPresent(),
                TEXTS.get("frame.dropped", words)));
  }

  /// Duplicates an in-flight message. `words` describes the duplicated message to the user.
  public void duplicateFrame(FrameKey frame, String words) {
    var picked = TwinnedFrame.of(frame, faultGate);
    command(
        faultGate,
        TEXTS.get("frame.duplicating"),
        cluster ->
            ofFrame(
                picked,
                picked.in(cluster).filter(cluster.asCluster().manual()::duplicate).isPresent(),
                TEXTS.get("frame.duplicated", words)));
  }

  private static Caption ofFrame(TwinnedFrame frame, boolean isDone, String caption) {
    if (!isDone) {
      return Caption.of(TEXTS.phrase("frame.late"));
    }
    return frame.waits() ? Caption.of(caption) : undoable(caption);
  }

  public void healAll() {
    command(
        heals,
        TEXTS.get("links.healing"),
        cluster -> {
          if (!hasFaults(cluster.journal().latest())) {
            return Caption.NONE;
          }
          cluster.steps().healAll();
          return undoable(TEXTS.get("links.healed.all"));
        });
  }

  /// Names what [#undoLatest] would do; empty if it would do nothing. Under a lesson's lock, the
  /// step is not named, because it may be a fault that the student must find.
  public String undoText() {
    if (!links.refusal().isEmpty()) {
      return "";
    }
    if (gate.find().filter(its -> its.steps().sinceUndoable() == Since.UPDATE).isPresent()) {
      return COMMANDS.get("undo.update");
    }
    return undoable.get().isEmpty() ? "" : COMMANDS.get("undo", undoable.get());
  }

  /// Names what [#redo] would do; empty if it would do nothing.
  public String redoText() {
    return redoable.get().isEmpty() || !links.refusal().isEmpty()
        ? ""
        : COMMANDS.get("redo", redoable.get());
  }

  /// Like [#undo], but offers to rewind instead if the user's latest action was an update.
  public void undoLatest(Runnable rewind) {
    undo(Optional.of(new Caption.Run(COMMANDS.phrase(REWIND), rewind)));
  }

  /// Undoes the latest link change. Asks first if the cluster has changed in another way since.
  public void undo() {
    undo(Optional.empty());
  }

  private void undo(Optional<Caption.Action> rewind) {
    replay(
        TEXTS.get("undoing"),
        LinkEditor::sinceUndoable,
        steps -> steps.undo().map(LinkCommands::undone),
        (since, force) -> {
          if (since == Since.UPDATE && rewind.isPresent()) {
            captions.offer(COMMANDS.get("undo.rewind"), rewind.get());
          } else {
            ask("undo", undoable.get(), force);
          }
        });
  }

  /// Undoes or redoes a step if nothing else has happened since. Otherwise, `outdated` receives the
  /// command that does so anyway. The check runs on the command thread, so that it sees the effect
  /// of the previous key press, and one result applies to both clusters of a comparison.
  private void replay(
      String words,
      Function<LinkEditor, Since> check,
      Function<LinkEditor, Optional<Caption>> step,
      BiConsumer<Since, Runnable> outdated) {
    RunningCluster.Command<Caption> run = its -> step.apply(its.steps()).orElse(Caption.NONE);
    var since = new CompletableFuture<Since>();
    links.command(
        words + " …",
        cluster -> {
          since.complete(check.apply(cluster.steps()));
          return since.join() == Since.NOTHING ? run.run(cluster) : Caption.NONE;
        },
        caption -> {
          captions.show(caption);
          if (since.join() != Since.NOTHING) {
            readSteps();
            outdated.accept(since.join(), () -> links.command(words + " …", run, captions::show));
          }
        });
  }

  private void ask(String key, String step, Runnable whenYes) {
    gate.confirmation()
        .ask(() -> COMMANDS.get(key + ".ask", step), () -> COMMANDS.get(key + ".yes"), whenYes);
  }

  private static Caption undone(LinkEditor.UndoResult step) {
    return Caption.of(
        step.isTooLate()
            ? TEXTS.phrase("undo.late", step.caption())
            : TEXTS.phrase("undone", step.caption()));
  }

  /// Repeats the link change that was undone last. Asks first if the cluster has changed since.
  public void redo() {
    replay(
        TEXTS.get("redoing"),
        LinkEditor::sinceRedoable,
        steps -> steps.redo().map(LinkCommands::redone),
        (_, force) -> ask("redo", redoable.get(), force));
  }

  private static Caption redone(LinkEditor.UndoResult step) {
    return step.isTooLate()
        ? Caption.of(TEXTS.phrase("redo.late", step.caption()))
        : undoable(TEXTS.get("redone", step.caption()));
  }

  /// Runs a link change and shows its caption. While two clusters are compared, both record an undo
  /// step, even if the links of only one cluster change.
  private void command(CommandGate commandGate, String words, Function<Engine, Caption> step) {
    var isTwinned = gate.snapshots().size() > 1;
    commandGate.command(
        words + " …",
        cluster ->
            isTwinned
                ? cluster.steps().asOneStep(words, () -> step.apply(cluster))
                : step.apply(cluster),
        captions::show);
  }

  public void onFrame(JournalReader.Reading reading) {
    var links = reading.snapshot().links().size();
    if (reading.isJump()
        || links != linksSeen
        || reading.fresh().stream().anyMatch(entry -> changesFaults(entry.event()))) {
      somethingToHeal.set(hasFaults(reading.snapshot()));
    }
    linksSeen = links;
    readSteps();
  }

  /// Whether an event can change link faults, and so requires a new scan of all links.
  private static boolean changesFaults(JournalEvent event) {
    return event instanceof JournalEvent.LinkFaultsChanged
        || event instanceof JournalEvent.TopologyChanged
        || event instanceof JournalEvent.NodeEvent
        || event instanceof JournalEvent.ClusterStarted;
  }

  private void readSteps() {
    undoable.set(gate.find().flatMap(cluster -> cluster.steps().undoable()).orElse(""));
    redoable.set(gate.find().flatMap(cluster -> cluster.steps().redoable()).orElse(""));
  }

  // The methods below run on the command thread, where they see the previous command's effect.

  private static Caption cut(Engine cluster, Set<Link> links) {
    return sever(
        cluster,
        new Cut(bothWays(cluster, links), TEXTS.get("links.cut", NodeNames.list(names(links)))));
  }

  private static Caption sever(Engine cluster, Cut cut) {
    // The twin may have a different topology.
    var severed = cut.among(links(cluster)).links();
    if (severed.isEmpty()) {
      return Caption.of(TEXTS.phrase("links.nothing"));
    }
    var caption = titled(cut.caption(), cluster);
    cluster.steps().sever(new Cut(severed, caption, cut.rule()));
    return undoable(caption);
  }

  private static String titled(String caption, Engine cluster) {
    return Stream.of(caption.split(" "))
        .map(
            word -> NodeNames.isAddress(word) ? cluster.journal().latest().displayName(word) : word)
        .collect(Collectors.joining(" "));
  }

  private static Caption heal(Engine cluster, Collection<Link> links) {
    return heal(
        cluster, bothWays(cluster, links), TEXTS.get("links.healed", NodeNames.list(names(links))));
  }

  private static Caption heal(Engine cluster, Set<Link> links, String caption) {
    if (links.isEmpty() || !links(cluster).containsAll(links)) {
      return Caption.NONE;
    }
    cluster.steps().heal(links, caption);
    return undoable(caption);
  }

  private static Caption undoable(String text) {
    return new Caption(text, new Caption.Undo());
  }

  private static Set<Link> bothWays(Engine cluster, Collection<Link> links) {
    var present = links(cluster);
    return links.stream()
        .flatMap(link -> Stream.of(link, link.reversed()))
        .filter(present::contains)
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Set<Link> links(Engine cluster) {
    return cluster.journal().latest().links().keySet();
  }

  private static boolean isSevered(Engine cluster, Link link) {
    var found = cluster.journal().latest().links().get(link);
    return found == null || found.faults().isSevered();
  }

  private static boolean hasFaults(ClusterSnapshot snapshot) {
    return snapshot.links().values().stream()
        .anyMatch(link -> !link.faults().equals(LinkFaults.NONE));
  }

  private static Set<String> names(Collection<Link> links) {
    return links.stream().map(NodeNames::undirected).collect(Collectors.toUnmodifiableSet());
  }
}
