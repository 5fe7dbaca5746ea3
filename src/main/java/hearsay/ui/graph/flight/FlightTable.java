package hearsay.ui.graph.flight;

import hearsay.engine.protocol.Message;
import hearsay.journal.description.EntryStyle;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/// An immutable, indexed list of the message dots to draw. The table is rebuilt only when the
/// messages in flight or the card positions change.
public final class FlightTable {
  /// The message count above which all messages on a directed link are drawn as one dot.
  static final int MAX_UNMERGED = 300;

  /// The minimum transit time of a message drawn as a dot. A faster message makes its link flash.
  static final long SHORTEST_SHOWN_NANOS = 50_000_000;

  /// The number of messages with new state above which all are drawn as dots instead of badges.
  private static final int MAX_BADGES = 48;

  /// The number of messages with new state above which only those being told have their names.
  private static final int MAX_NAMES = 8;

  /// With more messages than this, those of a user's own rule show a value without its state.
  private static final int MAX_PRINTED_BADGES = 6;

  /// Redundant messages have badges only while about this many entries or fewer are in flight.
  private static final int MAX_REDUNDANT_ENTRIES = 16;

  /// The most entries that a badge lists between small cards, where links are short.
  private static final int MAX_SMALL_CELLS = 3;

  /// The fraction of its link over which a redundant message fades in, and fades out again once its
  /// side is up to date. What the last receivers forward thus never appears.
  private static final double FADE = 0.2;

  public static final FlightTable EMPTY = new FlightTable(List.of());

  /// A dot that represents one or more messages.
  ///
  /// @param hasNewState whether it carries state that is new to the receiver, or is a quorum
  ///   message
  /// @param isExternal whether the receiver is external, so that no delivery will be recorded
  /// @param frame the leading message
  /// @param position the journal position at which that message was sent
  public record Dot(
      Link link,
      MessageShape kind,
      int count,
      boolean hasNewState,
      boolean isExternal,
      Route route,
      long sentAtNanos,
      long dueNanos,
      FrameKey frame,
      long position,
      MessageContent content) {
    private Dot withoutContent(MessageShape shape, boolean isNew) {
      return with(shape, isNew, MessageContent.NONE);
    }

    private Dot with(MessageShape shape, boolean isNew, MessageContent shown) {
      return new Dot(
          link,
          shape,
          count,
          isNew,
          isExternal,
          route,
          sentAtNanos,
          dueNanos,
          frame,
          position,
          shown);
    }
  }

  private final List<Dot> dots;

  /// The list begins with the leaders of these, and their followers come next.
  private final Crossings crossings;

  private final List<Integer> badgeOrder;
  private final boolean isBeforeFirstUpdate;
  private final int omitted;
  private final ShownMessages shown;

  /// The messages whose badges come before all others.
  private final Set<FrameKey> told;

  public FlightTable(List<Dot> dots) {
    this(dots, Crossings.NONE, false, 0, ShownMessages.ALL, Set.of());
  }

  private FlightTable(
      List<Dot> dots,
      Crossings crossings,
      boolean isBeforeFirstUpdate,
      int omitted,
      ShownMessages shown,
      Set<FrameKey> told) {
    this.told = told;
    this.crossings = crossings;
    this.shown = shown;
    this.omitted = omitted;
    this.isBeforeFirstUpdate = isBeforeFirstUpdate;
    this.dots = List.copyOf(dots);
    badgeOrder =
        IntStream.range(0, size())
            .filter(dot -> !content(dot).cells().isEmpty() && route(dot).length() > 1)
            .boxed()
            .sorted(
                Comparator.comparingInt(this::rank)
                    .thenComparing(dot -> !kind(dot).isQuorum())
                    .thenComparingLong(this::position))
            .toList();
  }

  public static FlightTable of(ClusterSnapshot snapshot, CardPlan plan, ShownMessages shown) {
    return sampled(snapshot, plan, shown, false, Map.of());
  }

  /// Builds a table that includes even the fastest messages. A message without a delay is scheduled
  /// to arrive at the instant it is sent, which leaves no time to animate it. Its actual arrival
  /// time is therefore read from `ahead`, the journal entries that follow the snapshot.
  public static FlightTable inSlowMotion(
      ClusterSnapshot snapshot, CardPlan plan, ShownMessages shown, List<JournalEntry> ahead) {
    var arrivals = new HashMap<FrameKey, Long>();
    for (var entry : ahead) {
      if (entry.event() instanceof JournalEvent.FrameDelivered delivered) {
        arrivals.put(delivered.frame(), entry.atNanos());
      }
    }
    return sampled(snapshot, plan, shown, true, arrivals);
  }

  private static FlightTable sampled(
      ClusterSnapshot snapshot,
      CardPlan plan,
      ShownMessages shown,
      boolean isSlowMotion,
      Map<FrameKey, Long> arrivals) {
    var sample = FlightSample.of(snapshot, shown, isSlowMotion);
    var crossings = Crossings.of(sample.informative(), snapshot, plan);
    var others = crossings.others();
    var informative = others.size();
    Function<Message, MessageContent> none = _ -> MessageContent.NONE;
    var isCustom = snapshot.rule().isCustom();
    var size =
        isCustom && informative > MAX_PRINTED_BADGES ? CardSize.SMALL : plan.metrics().size();
    var content = informative > MAX_BADGES ? none : contents(snapshot, size);
    var redundant =
        sample.redundant().stream()
            .filter(it -> hasBadge(it.message(), snapshot))
            .mapToInt(it -> Math.max(1, it.message().size()))
            .sum();
    var hasRoom =
        informative + redundant <= MAX_REDUNDANT_ENTRIES
            && crossings.leaders().isEmpty()
            && !snapshot.operations().acknowledged().isEmpty();
    // Every round of whole states ends in a redundant one, which would be too loud at full size.
    var isBrief =
        (isCustom || !snapshot.rule().type().isCounter()) && plan.metrics().size() == CardSize.FULL;
    var quiet = isBrief ? contents(snapshot, CardSize.SMALL) : content;
    Function<Message, MessageContent> redundantContent =
        message -> (hasRoom && hasBadge(message, snapshot) ? quiet : none).apply(message);
    var dots = dots(others, true, plan, arrivals, content);
    if (!isCustom) { // equal badges may stand for different states
      markCopies(dots);
    }
    dots.addAll(dots(crossings.copies(), false, plan, arrivals, none));
    dots.addAll(dots(sample.redundant(), false, plan, arrivals, redundantContent));
    var drawn = dots.size() + sample.omitted() > MAX_UNMERGED ? merged(dots) : dots;
    drawn.sort(FlightTable::topFirst);
    drawn.addAll(0, dots(crossings.followers(), true, plan, arrivals, none));
    drawn.addAll(0, dots(crossings.leaders(), true, plan, arrivals, it -> whole(it, snapshot)));
    var isUnused = snapshot.operations().acknowledged().isEmpty();
    return new FlightTable(drawn, crossings, isUnused, sample.omitted(), shown, Set.of());
  }

  /// Several peers may send a node the same entries. Only the copy that is due first can change its
  /// state, so the others are drawn as redundant, which leaves room for one large badge.
  private static void markCopies(List<Dot> dots) {
    var seen = new HashSet<Map.Entry<String, MessageContent>>();
    dots.sort(Comparator.comparingLong(Dot::dueNanos).thenComparingLong(Dot::position));
    dots.replaceAll(
        dot ->
            dot.kind().isQuorum()
                    || dot.content().cells().size() < 2
                    || seen.add(Map.entry(dot.link().to(), dot.content()))
                ? dot
                : dot.withoutContent(dot.kind(), false));
  }

  /// A large badge has room for the entries, whatever the cards show.
  private static MessageContent whole(Message message, ClusterSnapshot snapshot) {
    return MessageContent.of(message, Replicas.of(snapshot), Replicas.MAX_ROW_ENTRIES);
  }

  /// Whether a redundant message gets a badge if there is room.
  private static boolean hasBadge(Message message, ClusterSnapshot snapshot) {
    return snapshot.rounds().isOn() || MessageShape.of(message).transfersState();
  }

  private static Function<Message, MessageContent> contents(
      ClusterSnapshot snapshot, CardSize size) {
    var replicas = Replicas.of(snapshot);
    var maxCells = size == CardSize.FULL ? Replicas.MAX_ROW_ENTRIES : MAX_SMALL_CELLS;
    // A node sends the same message to all its peers.
    var contents = new HashMap<Message, MessageContent>();
    return size == CardSize.DOT || replicas.style() == EntryStyle.DOT
        ? _ -> MessageContent.NONE
        : message ->
            contents.computeIfAbsent(
                message,
                it ->
                    snapshot.rounds().isOn()
                        ? MessageContent.inRound(it, replicas, maxCells)
                        : MessageContent.of(it, replicas, maxCells));
  }

  private static List<Dot> dots(
      List<InFlightMessage> flights,
      boolean haveNewState,
      CardPlan plan,
      Map<FrameKey, Long> arrivals,
      Function<Message, MessageContent> content) {
    var dots = new ArrayList<Dot>();
    for (var flight : flights) {
      var route = plan.route(flight.link());
      if (route != null) {
        dots.add(
            new Dot(
                flight.link(),
                MessageShape.of(flight.message()),
                1,
                haveNewState,
                flight.isExternal(),
                route,
                flight.sentAtNanos(),
                arrivals.getOrDefault(flight.frame(), flight.dueNanos()),
                flight.frame(),
                flight.position(),
                content.apply(flight.message())));
      }
    }
    return dots;
  }

  /// Compares dots by stacking order, topmost first. Dots that carry new state come first, and ties
  /// go to the most recently sent dot.
  private static int topFirst(Dot one, Dot other) {
    if (one.hasNewState() != other.hasNewState()) {
      return one.hasNewState() ? -1 : 1;
    }
    return one.position() == other.position()
        ? Long.compare(other.dueNanos(), one.dueNanos())
        : Long.compare(other.position(), one.position());
  }

  /// Merges each directed link's dots into one dot, placed at the message that is furthest ahead.
  private static List<Dot> merged(List<Dot> dots) {
    var byLink = HashMap.<Link, Dot>newHashMap(dots.size());
    dots.forEach(dot -> byLink.merge(dot.link(), dot, FlightTable::merge));
    return new ArrayList<>(byLink.values());
  }

  /// Merges two dots, preferring the shape of a dot that carries new state. The order of the
  /// arguments does not affect the result.
  private static Dot merge(Dot one, Dot other) {
    var isFirst =
        one.hasNewState() == other.hasNewState()
            ? one.kind().compareTo(other.kind()) <= 0
            : one.hasNewState();
    var isAhead =
        one.dueNanos() == other.dueNanos()
            ? one.position() < other.position()
            : one.dueNanos() < other.dueNanos();
    var foremost = isAhead ? one : other;
    return new Dot(
        one.link(),
        isFirst ? one.kind() : other.kind(),
        one.count() + other.count(),
        one.hasNewState() || other.hasNewState(),
        foremost.isExternal(),
        one.route(),
        foremost.sentAtNanos(),
        foremost.dueNanos(),
        foremost.frame(),
        foremost.position(),
        MessageContent.NONE);
  }

  /// Returns the same messages as plain discs, which look alike for all data types.
  public FlightTable withoutContent() {
    var plain = dots.stream().map(dot -> dot.withoutContent(MessageShape.DELTA, dot.hasNewState()));
    return new FlightTable(
        plain.toList(), Crossings.NONE, isBeforeFirstUpdate, omitted, shown, Set.of());
  }

  /// Returns the same messages as the *Inside* stage draws them. Those in `told` have their names,
  /// and so have those with news while there are few. All others are dots.
  public FlightTable named(ClusterSnapshot snapshot, Set<FrameKey> told) {
    var replicas = Replicas.of(snapshot);
    var hasRoom = dots.stream().filter(Dot::hasNewState).count() <= MAX_NAMES;
    var named = new ArrayList<Dot>();
    for (var dot : dots) {
      var flight = snapshot.flights().get(dot.frame());
      var content =
          flight != null && (told.contains(dot.frame()) || (hasRoom && dot.hasNewState()))
              ? MessageContent.named(flight.message(), replicas)
              : MessageContent.NONE;
      named.add(dot.with(dot.kind(), dot.hasNewState(), content));
    }
    return new FlightTable(named, Crossings.NONE, isBeforeFirstUpdate, omitted, shown, told);
  }

  /// Whether the counter has never been updated. Messages are drawn paler until the first update.
  public boolean isBeforeFirstUpdate() {
    return isBeforeFirstUpdate;
  }

  public int messageCount() {
    return dots.stream().mapToInt(Dot::count).sum();
  }

  /// The number of messages that [FlightSample] left out.
  public int omitted() {
    return omitted;
  }

  public int size() {
    return dots.size();
  }

  /// Lists the dots that have content: by rank, quorum messages before gossip, and then the oldest
  /// first.
  List<Integer> badgeOrder() {
    return badgeOrder;
  }

  /// A badge gives way to those of a lower rank.
  int rank(int dot) {
    return isLeader(dot) || told.contains(frame(dot)) ? 0 : hasNewState(dot) ? 1 : 2;
  }

  boolean isNamed(int dot) {
    return content(dot).form() == MessageContent.Form.NAME;
  }

  /// Whether a dot leads the messages from one island to another, and is drawn large.
  boolean isLeader(int dot) {
    return dot < crossings.leaders().size();
  }

  /// Whether a dot accompanies a leader, and is drawn small.
  boolean isFollower(int dot) {
    return !isLeader(dot) && dot < crossings.leaders().size() + crossings.followers().size();
  }

  MessageShape kind(int dot) {
    return dots.get(dot).kind();
  }

  MessageContent content(int dot) {
    return dots.get(dot).content();
  }

  int count(int dot) {
    return dots.get(dot).count();
  }

  boolean hasNewState(int dot) {
    return dots.get(dot).hasNewState();
  }

  /// Whether a dot has faded out, or has reached an external node, for which no delivery will be
  /// recorded.
  boolean isGone(int dot, double fraction) {
    return (dots.get(dot).isExternal() && fraction >= 1) || opacity(dot, fraction) <= 0;
  }

  /// A dot's opacity, from 0 to 1, after a fraction of its way.
  double opacity(int dot, double fraction) {
    var it = dots.get(dot);
    if (it.hasNewState() || shown.isPinned(it.frame())) {
      return 1;
    }
    // Outside a catch-up, only a copy of an informative message is in the table.
    return shown
        .catchUp(it.link(), it.position(), it.sentAtNanos())
        .map(catchUp -> Math.min(fraction, fraction(dot, catchUp.untilNanos())))
        .map(until -> Math.max(0, Math.min(1, until / FADE) - (fraction - until) / FADE))
        .orElse(1.0);
  }

  Link link(int dot) {
    return dots.get(dot).link();
  }

  FrameKey frame(int dot) {
    return dots.get(dot).frame();
  }

  long position(int dot) {
    return dots.get(dot).position();
  }

  /// Returns the index of the nearest dot within reach of a point.
  ///
  /// @param reach the hit radius of each dot, in pixels
  /// @param sinceNanos the earliest time at which a dot's position counts as a hit, which allows
  ///   for the user's reaction time
  OptionalInt near(
      Point point,
      boolean skipsRedundant,
      IntToDoubleFunction reach,
      long sinceNanos,
      long clusterNanos) {
    var nearest = OptionalInt.empty();
    var least = Double.MAX_VALUE;
    for (var dot = 0; dot < size(); dot++) {
      var fraction = fraction(dot, clusterNanos);
      var distance = route(dot).part(fraction(dot, sinceNanos), fraction).distance(point);
      if (!isGone(dot, fraction)
          && (dots.get(dot).hasNewState() || !skipsRedundant)
          && distance <= reach.applyAsDouble(dot)
          && distance < least) {
        nearest = OptionalInt.of(dot);
        least = distance;
      }
    }
    return nearest;
  }

  Point pointAt(int dot, long clusterNanos) {
    return route(dot).at(fraction(dot, clusterNanos));
  }

  Route route(int dot) {
    return dots.get(dot).route();
  }

  /// A dot's progress from sender (0) to receiver (1). An overdue message stays at 1.
  double fraction(int dot, long clusterNanos) {
    var sentNanos = dots.get(dot).sentAtNanos();
    double durationNanos = Math.max(1, dots.get(dot).dueNanos() - sentNanos);
    return Math.clamp(((double) clusterNanos - sentNanos) / durationNanos, 0, 1);
  }

  double x(int dot, double fraction) {
    return route(dot).at(fraction).x();
  }

  double y(int dot, double fraction) {
    return route(dot).at(fraction).y();
  }
}
