package hearsay.ui.model.narration;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.fault.LinkFaults;
import hearsay.engine.node.peer.Reception;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.StoredText;
import hearsay.journal.landing.Landing;
import hearsay.journal.landing.Landings;
import hearsay.journal.text.EventText;
import hearsay.journal.text.FaultText;
import hearsay.journal.text.RequestText;
import hearsay.ui.model.narration.claim.RequestSentences;
import hearsay.ui.model.narration.claim.RuleValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/// Journal events as sentences for a screen reader. Routine traffic and addresses are omitted, and
/// similar consecutive events share a sentence.
public final class SpokenEvents {
  private static final Texts SPEECH = Texts.of(SpokenEvents.class, "speech");

  /// The sentences to announce, formatted lazily because only the last few are spoken.
  private final List<Supplier<String>> lines = new ArrayList<>();

  /// The links changed by a series of consecutive events, grouped by their new fault settings.
  private final Map<LinkFaults, Set<Link>> changed = new LinkedHashMap<>();

  /// The receivers in a run of consecutive deliveries, grouped by sender and resulting value.
  private final Map<Update, List<String>> receivers = new LinkedHashMap<>();

  private record Update(String from, Texts texts, String key, String result) {}

  private final List<String> started = new ArrayList<>();

  private final List<String> registered = new ArrayList<>();

  private SpokenEvents() {}

  /// Leaves out the refusals and losses of messages that do not land.
  ///
  /// @param landings those just after the entries, which are found only if there is such an event
  public static List<JournalEntry> withoutRoutine(
      List<JournalEntry> entries, Supplier<Landings> landings) {
    if (entries.stream().noneMatch(SpokenEvents::mayBeRoutine)) {
      return entries;
    }
    var ends = landings.get().ended().stream().map(Landing::end).toList();
    return entries.stream().filter(it -> !mayBeRoutine(it) || ends.contains(it)).toList();
  }

  /// Any other delivery that is spoken brings something, and so always lands.
  private static boolean mayBeRoutine(JournalEntry entry) {
    return entry.event() instanceof JournalEvent.FrameLost
        || (entry.event() instanceof JournalEvent.FrameDelivered it
            && it.reception() == Reception.REFUSED);
  }

  /// Describes the events in order, and returns at most the last `limit` sentences.
  ///
  /// @param isStatusHidden whether a lesson withholds conclusions, so that a request is described
  ///   only as its badge describes it
  public static List<String> of(List<JournalEvent> events, int limit, boolean isStatusHidden) {
    // A topology change caused by a node joining or leaving is not announced.
    var isRewired = events.stream().noneMatch(SpokenEvents::isMembershipChange);
    var spoken = new SpokenEvents();
    for (var event : events) {
      if (event instanceof JournalEvent.LinkFaultsChanged(var link, var faults)) {
        spoken.changed.computeIfAbsent(faults, _ -> new LinkedHashSet<>()).add(link);
      } else if (event instanceof JournalEvent.FrameDelivered frame
          && frame.reception() == Reception.CHANGED
          && !frame.isRemarkable()) {
        var update = update(frame);
        spoken.receivers.computeIfAbsent(update, _ -> new ArrayList<>()).add(frame.link().to());
      } else if (event instanceof JournalEvent.NodeStarted node && !node.isExternal()) {
        spoken.started.add(node.node());
      } else if (event instanceof JournalEvent.DiscoveryContacted contact && isAnnounced(contact)) {
        spoken.registered.add(contact.node());
      } else if (isAnnounced(event)
          && (isRewired || !(event instanceof JournalEvent.TopologyChanged))) {
        spoken.flush();
        spoken.lines.add(() -> sentence(event, isStatusHidden));
      }
    }
    spoken.flush();
    return spoken.lines.stream()
        .skip(Math.max(0, spoken.lines.size() - limit))
        .map(Supplier::get)
        .toList();
  }

  private static boolean isMembershipChange(JournalEvent event) {
    return event instanceof JournalEvent.NodeStarted || event instanceof JournalEvent.NodeRemoved;
  }

  private static Update update(JournalEvent.FrameDelivered frame) {
    var from = frame.link().from();
    return switch (frame.after()) {
      // A custom rule's value can have hundreds of digits, which this format shortens.
      case CustomCounterState counter ->
          new Update(from, SPEECH, "event.heard", RuleValue.shown(counter).text());
      case CounterState counter ->
          new Update(from, SPEECH, "event.heard", counter.value().toString());
      case CartState cart ->
          new Update(
              from,
              Texts.of(SpokenEvents.class, "cart"),
              "heard",
              new RuleValue.Cart(cart.items()).spoken());
    };
  }

  private static String sentence(JournalEvent event, boolean isStatusHidden) {
    return switch (event) {
      case JournalEvent.ClusterStarted _ -> say("event.fresh");
      case JournalEvent.TopologyChanged rewired ->
          say("event.rewired", StoredText.translate(rewired.topology()));
      case JournalEvent.LogRecovered read when read.dropped().isEmpty() ->
          say("event.log", read.node());
      case JournalEvent.RequestEvent it when isStatusHidden ->
          say("event.request", it.request().node(), RequestText.label(it.request()));
      case JournalEvent.RequestEvent request -> RequestSentences.sentence(request.request());
      case JournalEvent _ -> EventText.line(event);
    };
  }

  private void flush() {
    receivers.forEach((update, nodes) ->
        lines.add(() ->
            update
                .texts()
                .get(
                    update.key(),
                    NodeNames.namesOrCount(nodes, say("event.nodes")),
                    update.from(),
                    update.result(),
                    nodes.size())));
    receivers.clear();
    changed.forEach(this::addLinkLines);
    changed.clear();
    addNodeLine("event.started", started);
    addNodeLine("event.registered", registered);
  }

  private void addNodeLine(String key, List<String> gathered) {
    if (!gathered.isEmpty()) {
      var nodes = List.copyOf(gathered);
      lines.add(() -> say(key, NodeNames.namesOrCount(nodes, say("event.nodes")), nodes.size()));
      gathered.clear();
    }
  }

  private void addLinkLines(LinkFaults faults, Set<Link> links) {
    var whole = links.stream().filter(link -> links.contains(link.reversed())).toList();
    if (!whole.isEmpty()) {
      var names =
          NodeNames.links(
              whole.stream()
                  .map(Link::undirected)
                  .distinct()
                  .sorted(NodeNames.LINK_ORDER)
                  .toList());
      lines.add(() ->
          faults.equals(LinkFaults.NONE)
              ? say("event.healed", names)
              : faults.equals(LinkFaults.SEVERED)
                  ? say("event.cut", names)
                  : say("event.faults", names, FaultText.of(faults, 1)));
    }
    links.stream()
        .filter(link -> !links.contains(link.reversed()))
        .forEach(link -> lines.add(() -> oneWay(link, faults)));
  }

  private static String oneWay(Link link, LinkFaults faults) {
    if (faults.equals(LinkFaults.NONE)) {
      return say("event.way.open", link.from(), link.to());
    }
    return faults.equals(LinkFaults.SEVERED)
        ? say("event.way.cut", link.from(), link.to())
        : say("event.way.faults", link.from(), link.to(), FaultText.of(faults, 1));
  }

  private static String say(String key, Object... parts) {
    return SPEECH.get(key, parts);
  }

  private static boolean isAnnounced(JournalEvent event) {
    return switch (event) {
      case JournalEvent.FrameDelivered delivered ->
          switch (delivered.reception()) {
            case CHANGED, REFUSED, BUFFERED -> true;
            case KNEW, IGNORED -> delivered.isRemarkable();
          };
      // Failures repeat with every heartbeat, and the graph shows them.
      case JournalEvent.DiscoveryContacted contact ->
          contact.request() == JournalEvent.DiscoveryRequest.REGISTER && contact.isOk();
      case JournalEvent.RequestStarted(var request) -> request.required() > 1;
      case JournalEvent.OperationClicked _,
          JournalEvent.Stepped _,
          JournalEvent.GossipRoundBegan _,
          JournalEvent.GossipRoundEnded _,
          JournalEvent.UselessRounds _,
          JournalEvent.RequestProgressed _,
          JournalEvent.LogAppended _,
          JournalEvent.FrameSent _,
          JournalEvent.FrameUnsent _,
          JournalEvent.FrameHeld _,
          JournalEvent.SocketOpened _,
          JournalEvent.SocketClosed _,
          JournalEvent.PaceChanged _,
          JournalEvent.GossipEvent _ ->
          false;
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.DiscoveryEvent _ ->
          true;
    };
  }
}
