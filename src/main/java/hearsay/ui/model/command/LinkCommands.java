package hearsay.ui.model.command;

import hearsay.base.text.Texts;
import hearsay.cluster.Engine;
import hearsay.cluster.link.Partitions;
import hearsay.cluster.link.Partitions.Cut;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.run.RunController.Action;
import hearsay.run.StepTargets;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.pulse.ShownMoment;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// Commands that cut, heal and degrade links. Application thread only.
public final class LinkCommands {
  private static final Texts TEXTS = Texts.of(LinkCommands.class);

  private final CommandGate cuts;
  private final CommandGate heals;
  private final CommandGate partitions;

  /// The gate for a click on a link, which is open if the lesson has unlocked any link command.
  private final CommandGate links;

  private final CommandGate faultGate;
  private final MessageCommands messages;
  private final Captions captions;
  private final Supplier<List<String>> leftToRight;
  private final ReadOnlyBooleanWrapper somethingToHeal = new ReadOnlyBooleanWrapper();
  private final ReadOnlyObjectWrapper<Set<Link>> preview = new ReadOnlyObjectWrapper<>(Set.of());
  private int linksSeen;

  /// @param leftToRight the nodes as they stand on the stage
  public LinkCommands(CommandGate gate, Captions captions, Supplier<List<String>> leftToRight) {
    cuts = gate.requiring(Control.CUT);
    heals = gate.requiring(Control.HEAL);
    partitions = gate.requiring(Control.PARTITION);
    links = gate.requiring(Control.CUT, Control.HEAL, Control.PARTITION);
    faultGate = gate.requiring(Control.EVERYTHING);
    messages = new MessageCommands(gate, captions);
    this.captions = captions;
    this.leftToRight = leftToRight;
  }

  /// The commands for the messages on these links.
  public MessageCommands messages() {
    return messages;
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
    act(partitions, cut.caption(), sides -> sever(sides, cut));
  }

  /// Makes some nodes one side of a partition; see [Partitions#makeSide].
  public void makeSide(Set<String> side) {
    var healing = heals.refusal();
    act(
        partitions,
        TEXTS.get("links.cutting"),
        sides -> {
          if (!healing.isEmpty() && sideStep(side, sides.main()) instanceof Step.SetFaults) {
            return healing;
          }
          sides.takeEach(cluster -> sideStep(side, cluster));
          return "";
        });
  }

  private static Step sideStep(Set<String> side, Engine cluster) {
    return Partitions.makeSide(side, cluster.journal().latest());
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
    act(partitions, words, sides -> sever(sides, cut.apply(links(sides.main()))));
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
        sides -> heal(sides, Set.of(link)),
        sides -> cut(sides, Set.of(link)));
  }

  public void toggleDirection(Link link) {
    change(
        TEXTS.get("links.changing", link.toString()),
        cluster -> isSevered(cluster, link),
        sides -> take(sides, new Step.Heal(Set.of(link))),
        sides -> take(sides, new Step.Cut(Set.of(link))));
  }

  private void change(
      String words, Predicate<Engine> isCut, Action<String> heal, Action<String> cut) {
    var healing = heals.refusal();
    var cutting = cuts.refusal();
    act(
        links,
        words,
        sides -> {
          var isHealed = isCut.test(sides.main());
          var refusal = isHealed ? healing : cutting;
          return refusal.isEmpty() ? (isHealed ? heal : cut).run(sides) : refusal;
        });
  }

  /// Cuts both directions of each link. If several links divide a side, the step is a split.
  public void cut(Set<Link> links) {
    var order = leftToRight.get();
    boolean maySplit =
        partitions.refusal().isEmpty()
            && links.stream().map(Link::undirected).distinct().count() > 1;
    act(
        cuts,
        TEXTS.get("links.cutting"),
        sides -> {
          var split = maySplit ? asSplit(sides, links, order) : Optional.<Step>empty();
          return split.isPresent() ? take(sides, split.get()) : cut(sides, links);
        });
  }

  /// Heals both directions of each link.
  public void heal(Collection<Link> links) {
    act(heals, TEXTS.get("links.healing"), sides -> heal(sides, links));
  }

  /// Heals the links between the sides of a partition. The step is *Heal all* if that does the
  /// same.
  public void healPartition(Set<Link> between) {
    act(
        heals,
        TEXTS.get("links.healing"),
        sides ->
            sides.all().stream().allMatch(side -> areOnlyFaults(between, side.journal().latest()))
                ? take(sides, new Step.Heal(Set.of()))
                : heal(sides, between));
  }

  private static boolean areOnlyFaults(Set<Link> cuts, ClusterSnapshot snapshot) {
    return hasFaults(snapshot)
        && snapshot.links().values().stream()
            .filter(it -> !it.faults().equals(LinkFaults.NONE))
            .allMatch(it ->
                it.faults().equals(LinkFaults.SEVERED) && cuts.contains(it.link().undirected()));
  }

  /// Changes the faults of all directed links as one step. `change` runs on another thread.
  public void applyFaults(BiFunction<Link, LinkFaults, LinkFaults> change, String caption) {
    act(
        faultGate,
        caption,
        sides -> {
          if (sides.all().stream().allMatch(side -> changed(side, change).isEmpty())) {
            return "";
          }
          sides.takeEach(side -> faultsStep(changed(side, change), links(side)));
          return titled(caption, sides);
        });
  }

  private static Map<Link, LinkFaults> changed(
      Engine cluster, BiFunction<Link, LinkFaults, LinkFaults> change) {
    var faults = new HashMap<Link, LinkFaults>();
    for (var now : cluster.journal().latest().links().values()) {
      var wanted = change.apply(now.link(), now.faults());
      if (!wanted.equals(now.faults())) {
        faults.put(now.link(), wanted);
      }
    }
    return faults;
  }

  private static Step faultsStep(Map<Link, LinkFaults> faults, Set<Link> all) {
    var step = Step.SetFaults.of(faults);
    return step.groups().size() == 1 && faults.size() == all.size()
        ? new Step.SetFaults(
            List.of(new Step.SetFaults.Group(Set.of(), step.groups().getFirst().faults())))
        : step;
  }

  public void healAll() {
    act(
        heals,
        TEXTS.get("links.healing"),
        sides ->
            sides.all().stream().anyMatch(side -> hasFaults(side.journal().latest()))
                ? take(sides, new Step.Heal(Set.of()))
                : "");
  }

  /// Runs a link change and shows the caption that it returns. A cut or a heal has none, because
  /// the message bar reports it from the journal.
  private void act(CommandGate gate, String words, Action<String> change) {
    gate.act(
        words + " …",
        change,
        caption -> {
          captions.withdrawOutdated();
          captions.showText(caption);
        });
  }

  public void onFrame(ShownMoment showing) {
    var now = showing.snapshot();
    if (showing.isJump()
        || now.links().size() != linksSeen
        || showing.fresh().stream().anyMatch(entry -> changesFaults(entry.event()))) {
      somethingToHeal.set(hasFaults(now));
    }
    linksSeen = now.links().size();
  }

  /// Whether an event can change link faults, and so requires a new scan of all links.
  private static boolean changesFaults(JournalEvent event) {
    return event instanceof JournalEvent.LinkFaultsChanged
        || event instanceof JournalEvent.TopologyChanged
        || event instanceof JournalEvent.NodeEvent
        || event instanceof JournalEvent.ClusterStarted;
  }

  // The methods below run on the command thread, where they see the previous command's effect.

  private static String take(StepTargets sides, Step step) throws IOException {
    sides.take(step);
    return "";
  }

  private static String cut(StepTargets sides, Set<Link> links) throws IOException {
    var present = bothWays(sides, links);
    return present.isEmpty() ? TEXTS.get("links.nothing") : take(sides, new Step.Cut(present));
  }

  /// Islands keep their order, whatever the usual places of their nodes.
  private static List<String> asSeated(List<String> usual, ClusterSnapshot now) {
    return now.seats().stream()
        .flatMap(seat -> usual.stream().filter(seat.nodes()::contains))
        .toList();
  }

  /// The clusters of a comparison may have different topologies, and so different sides. A split
  /// cannot name an external node.
  private static Optional<Step> asSplit(StepTargets sides, Set<Link> links, List<String> order) {
    var cut = bothWays(sides, links);
    var splits =
        sides.all().stream()
            .map(side -> side.journal().latest())
            .map(now ->
                Partitions.asSplit(cut, now)
                    .filter(_ -> !now.hasSeenExternal())
                    .map(it -> it.inOrderOf(asSeated(order, now)).step()))
            .distinct()
            .toList();
    return splits.size() == 1 ? splits.getFirst() : Optional.empty();
  }

  private static String sever(StepTargets sides, Cut cut) throws IOException {
    // The sides of a comparison may have different topologies.
    if (sides.all().stream().anyMatch(side -> cut.among(links(side)).links().isEmpty())) {
      return TEXTS.get("links.nothing");
    }
    sides.takeEach(side -> cut.among(links(side)).step());
    return "";
  }

  private static String titled(String caption, StepTargets sides) {
    return Stream.of(caption.split(" "))
        .map(word -> NodeNames.isAddress(word) ? sides.latest().displayName(word) : word)
        .collect(Collectors.joining(" "));
  }

  private static String heal(StepTargets sides, Collection<Link> links) throws IOException {
    var present = bothWays(sides, links);
    return present.isEmpty() ? "" : take(sides, new Step.Heal(present));
  }

  private static Set<Link> bothWays(StepTargets sides, Collection<Link> links) {
    var present = sides.all().stream().map(LinkCommands::links).toList();
    return links.stream()
        .flatMap(link -> Stream.of(link, link.reversed()))
        .filter(link -> present.stream().anyMatch(side -> side.contains(link)))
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
}
