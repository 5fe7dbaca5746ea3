package hearsay.ui.graph.flight;

import static java.util.Objects.requireNonNull;

import hearsay.engine.crdt.ActorId;
import hearsay.journal.description.Description.Cell;
import hearsay.journal.description.Replicas;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.landing.Forecast;
import hearsay.journal.landing.Landing;
import hearsay.journal.landing.Landings;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.PnOperations;
import hearsay.ui.graph.geometry.Point;
import hearsay.ui.graph.geometry.Route;
import hearsay.ui.graph.model.CardPlan;
import hearsay.ui.graph.model.CardSize;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.model.pulse.ShownMessages;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// An immutable, indexed list of the moving messages to draw. The table is rebuilt only when the
/// messages in flight or the card positions change.
public final class FlightTable {
  /// The message count above which all messages on a directed link are drawn as one dot.
  static final int MAX_UNMERGED = 300;

  /// The minimum transit time of a message drawn as a dot. A faster message makes its link flash.
  static final long SHORTEST_SHOWN_NANOS = 50_000_000;

  /// The number of stacks of landing messages above which only the told one is a token.
  private static final int MAX_TOKENS = 48;

  /// The fraction of its link over which a redundant message fades in, and fades out again once its
  /// side is up to date. What the last receivers forward thus never appears.
  private static final double FADE = 0.2;

  /// The times of a [Motion] at which held messages stand on a link, the latest first. The first is
  /// used only if a message comes the other way.
  static final List<Double> LEADS = List.of(0.2, 0.36, 0.48, 0.58);

  public static final FlightTable EMPTY = new FlightTable(List.of());

  /// One or more messages on a link.
  ///
  /// @param lands whether it is among the [Landings]; any other is faint
  /// @param colour that of the update that it brings, as an index, or [Cell#NEUTRAL]
  /// @param isExternal whether the receiver is external, so that no delivery will be recorded
  /// @param frame the leading message
  /// @param position the journal position at which that message was sent
  /// @param token what is drawn in place of a dot, if there is room
  public record Dot(
      Link link,
      int count,
      boolean lands,
      int colour,
      boolean isExternal,
      Route route,
      long sentAtNanos,
      long dueNanos,
      FrameKey frame,
      long position,
      @Nullable Token token) {}

  /// What decides beside the journal how messages are drawn.
  ///
  /// @param ahead null unless even the fastest messages are drawn. A message without a delay is due
  ///   at the instant it is sent, so its arrival is then read from these later entries.
  public record View(
      CardPlan plan,
      ShownMessages shown,
      Set<Concealed> concealed,
      @Nullable List<JournalEntry> ahead) {
    public View(CardPlan plan, ShownMessages shown) {
      this(plan, shown, Set.of(), null);
    }

    public Token token(Landing landing, Replicas replicas) {
      return Token.of(landing, replicas, plan.metrics().size(), shown.areNamed(), concealed);
    }

    /// Returns the messages that have ended and leave a mark, oldest first.
    public List<Token> ended(ClusterSnapshot now, Landings landings) {
      if (landings.ended().isEmpty()
          || plan.metrics().size() == CardSize.TINY
          || concealed.contains(Concealed.STATE)
          || now.isTraced()) {
        return List.of();
      }
      var hasRoom = plan.boxes().size() <= LandingMarks.MAX_CARDS;
      var replicas = Replicas.of(now);
      return landings.ended().stream()
          .filter(it -> hasRoom || landings.isTold(it.frame()))
          // The arrows of a round show which calls were lost.
          .filter(it -> it.outcome() != Landing.Outcome.LOST || !now.rounds().isOn())
          .map(it -> token(it, replicas))
          .toList();
    }

    /// Returns the token of a waiting message that is about to be delivered.
    public Optional<Token> leaving(InFlightMessage flight, ClusterSnapshot now) {
      return Forecast.of(flight, now)
          .map(it -> token(it, Replicas.of(now)).waitedAs(String.valueOf(flight.name())));
    }
  }

  private final List<Dot> dots;
  private final int omitted;
  private final ShownMessages shown;

  public FlightTable(List<Dot> dots) {
    this(dots, 0, ShownMessages.ALL);
  }

  private FlightTable(List<Dot> dots, int omitted, ShownMessages shown) {
    this.dots = List.copyOf(dots);
    this.omitted = omitted;
    this.shown = shown;
  }

  public static FlightTable of(ClusterSnapshot snapshot, Landings landings, View view) {
    var landing = new HashMap<FrameKey, Landing>();
    landings.moving().forEach(it -> landing.put(it.frame(), it));
    var sample = FlightSample.of(snapshot, landing.keySet(), view.shown(), view.ahead() != null);
    var arrivals = new HashMap<FrameKey, Long>();
    for (var entry : Objects.requireNonNullElse(view.ahead(), List.<JournalEntry>of())) {
      if (entry.event() instanceof JournalEvent.FrameDelivered delivered) {
        arrivals.put(delivered.frame(), entry.atNanos());
      }
    }
    var tokens = tokens(snapshot, landings, view);
    var leads = leads(landings);
    var replicas = Replicas.of(snapshot);
    var drawn = new ArrayList<Dot>();
    var plain = new ArrayList<Dot>();
    for (var flights : List.of(sample.informative(), sample.redundant())) {
      for (var flight : flights) {
        var route = view.plan().route(flight.link());
        var frame = flight.frame();
        double lead = leads.getOrDefault(frame, 0.0);
        long earlyNanos = (long) ((flight.dueNanos() - flight.sentAtNanos()) * lead / (1 - lead));
        if (route != null) {
          (tokens.containsKey(frame) ? drawn : plain)
              .add(
                  new Dot(
                      flight.link(),
                      1,
                      landing.containsKey(frame),
                      colour(landing.get(frame), replicas, view),
                      flight.isExternal(),
                      route,
                      flight.sentAtNanos() - earlyNanos,
                      arrivals.getOrDefault(frame, flight.dueNanos()),
                      frame,
                      flight.position(),
                      tokens.get(frame)));
        }
      }
    }
    // A write covers the gossip that travels with it. Otherwise the next to arrive is on top, or
    // during a pause the latest.
    drawn.sort(
        Comparator.comparing(
                (Dot it) -> !requireNonNull(it.token()).landing().message().kind().isQuorum())
            .thenComparingLong(Dot::dueNanos)
            .thenComparingLong(it -> snapshot.isPaused() ? -it.position() : it.position()));
    var dots = plain.size() + sample.omitted() > MAX_UNMERGED ? merged(plain) : plain;
    dots.sort(FlightTable::topFirst);
    drawn.addAll(dots);
    return new FlightTable(drawn, sample.omitted(), view.shown());
  }

  /// Returns the fraction of its way from which each held message starts. At 0, it would cover its
  /// sender's entry for as long as the pause lasts.
  public static Map<FrameKey, Double> leads(Landings landings) {
    var leads = new HashMap<FrameKey, Double>();
    var links = landings.held().stream().map(InFlightMessage::link).collect(Collectors.toSet());
    var counts = new HashMap<List<Object>, Integer>();
    for (var flight : landings.held().reversed()) {
      var link = flight.link();
      int place = counts.merge(List.of(link, flight.message().kind().isQuorum()), 1, Integer::sum);
      place -= links.contains(link.reversed()) ? 1 : 0;
      leads.put(flight.frame(), LEADS.get(Math.min(place, LEADS.size() - 1)));
    }
    return leads;
  }

  /// The colour would tell whose update a message brings, which a lesson may hide.
  private static int colour(@Nullable Landing landing, Replicas replicas, View view) {
    return landing == null || view.concealed().contains(Concealed.STATE)
        ? Cell.NEUTRAL
        : replicas.colour(landing.flight(), landing.held());
  }

  /// Between tiny cards, only the told message has room for a token, in the gap between two
  /// islands. On *Inside*, it always has one, and so has the message that the user has picked.
  public static Map<FrameKey, Token> tokens(
      ClusterSnapshot snapshot, Landings landings, View view) {
    var tokens = new HashMap<FrameKey, Token>();
    if (view.concealed().contains(Concealed.STATE) || snapshot.flights().isEmpty()) {
      return tokens;
    }
    var plan = view.plan();
    var isNamed = view.shown().areNamed();
    var areTiny = plan.metrics().size() == CardSize.TINY;
    double hopNanos = snapshot.hopNanos() * snapshot.clockRate();
    var stacks = areTiny ? List.<List<Landing>>of() : stacks(landings, hopNanos);
    var wanted = new ArrayList<List<Landing>>();
    if (!areTiny && stacks.size() <= MAX_TOKENS) {
      wanted.addAll(stacks);
    } else if (isNamed || !areTiny || (!plan.islands().isEmpty() && !snapshot.rounds().isOn())) {
      landings.told().filter(it -> it.end() == null).map(List::of).ifPresent(wanted::add);
    }
    Optional.ofNullable(view.shown().selected())
        .filter(_ -> isNamed)
        .map(snapshot.flights()::get)
        .flatMap(it -> Forecast.of(it, snapshot))
        .map(List::of)
        .ifPresent(wanted::add);
    if (!wanted.isEmpty()) {
      var replicas = Replicas.of(snapshot);
      for (var stack : wanted) {
        var newest = view.token(stack.getLast(), replicas);
        tokens.putIfAbsent(stack.getFirst().frame(), newest.standingFor(stack.size()));
        stack.forEach(it -> tokens.putIfAbsent(it.frame(), newest.standingFor(0)));
      }
    }
    // What a message of an imported trace carries is not known.
    tokens.values().removeIf(it -> snapshot.isTraced());
    return tokens;
  }

  /// Groups the messages that follow each other closely on a link, for the same slots, oldest
  /// first. A stack moves with its oldest message, and stays docked until its newest has arrived.
  /// Fixed intervals of time decide, so that no stack changes its place as messages come and go.
  private static List<List<Landing>> stacks(Landings landings, double hopNanos) {
    var held = landings.held().stream().map(InFlightMessage::frame).collect(Collectors.toSet());
    double interval = Math.max(1, Motion.DOCKED_SHARE * hopNanos);
    var stacks = new LinkedHashMap<Object, List<Landing>>();
    for (var landing : landings.moving()) {
      var flight = landing.flight();
      var slots = new HashSet<ActorId>();
      PnOperations.carried(landing.message()).forEach((replica, _) -> slots.add(replica));
      var key =
          held.contains(landing.frame()) || landing.outcome() == Landing.Outcome.LOST
              ? landing.frame()
              : List.of(
                  landing.link(),
                  landing.message().kind(),
                  slots,
                  (long) (flight.dueNanos() / interval));
      stacks.computeIfAbsent(key, _ -> new ArrayList<>()).add(landing);
    }
    return List.copyOf(stacks.values());
  }

  /// Compares dots by stacking order, topmost first. Dots that land come first, and ties go to the
  /// most recently sent dot.
  private static int topFirst(Dot one, Dot other) {
    if (one.lands() != other.lands()) {
      return one.lands() ? -1 : 1;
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

  /// The order of the arguments does not affect the result.
  private static Dot merge(Dot one, Dot other) {
    var isAhead =
        one.dueNanos() == other.dueNanos()
            ? one.position() < other.position()
            : one.dueNanos() < other.dueNanos();
    var foremost = isAhead ? one : other;
    return new Dot(
        one.link(),
        one.count() + other.count(),
        one.lands() || other.lands(),
        (foremost.lands() ? foremost : isAhead ? other : one).colour(),
        foremost.isExternal(),
        one.route(),
        foremost.sentAtNanos(),
        foremost.dueNanos(),
        foremost.frame(),
        foremost.position(),
        null);
  }

  public int messageCount() {
    return dots.stream().mapToInt(Dot::count).sum();
  }

  /// The number of messages that [FlightSample] left out.
  public int omitted() {
    return omitted;
  }

  /// Whether the tokens show their types, as on the *Inside* stage.
  boolean areNamed() {
    return shown.areNamed();
  }

  /// Whether a token moves that will change nothing.
  public boolean hasBounce() {
    return dots.stream()
        .anyMatch(
            it -> it.token() != null && it.token().landing().outcome() != Landing.Outcome.TAKEN);
  }

  public int size() {
    return dots.size();
  }

  @Nullable Token token(int dot) {
    return dots.get(dot).token();
  }

  int count(int dot) {
    return dots.get(dot).count();
  }

  int colour(int dot) {
    return dots.get(dot).colour();
  }

  boolean lands(int dot) {
    return dots.get(dot).lands();
  }

  /// Whether a dot has faded out, or has reached an external node, for which no delivery will be
  /// recorded.
  boolean isGone(int dot, double fraction) {
    return (dots.get(dot).isExternal() && fraction >= 1) || opacity(dot, fraction) <= 0;
  }

  /// A dot's opacity, from 0 to 1, after a fraction of its way.
  double opacity(int dot, double fraction) {
    var it = dots.get(dot);
    if (it.lands() || shown.isPinned(it.frame())) {
      return 1;
    }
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
          && (dots.get(dot).lands() || !skipsRedundant)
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
}
