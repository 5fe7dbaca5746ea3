package hearsay.teach.lesson.expression;

import static hearsay.teach.lesson.expression.Value.Type.CART;
import static hearsay.teach.lesson.expression.Value.Type.COUNT;
import static hearsay.teach.lesson.expression.Value.Type.ITEM;
import static hearsay.teach.lesson.expression.Value.Type.LINK;
import static hearsay.teach.lesson.expression.Value.Type.NODE;
import static hearsay.teach.lesson.expression.Value.Type.NODES;
import static hearsay.teach.lesson.expression.Value.Type.TRUTH;
import static hearsay.teach.lesson.expression.Value.Type.VECTOR;

import hearsay.engine.crdt.Feature;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.ClientRequest.Status;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.verdict.Anomalies;
import hearsay.journal.verdict.Settling;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// The built-in functions of lesson expressions. The messages that explain each function's result
/// to students are in `shortfall.properties`.
enum ClusterFunction {
  VALUE("value(n1)", COUNT, ClusterQueries::value),
  VERSION("version(n1)", COUNT, ClusterQueries::version),
  ACTORS_OF("actors(n1)", COUNT, ClusterQueries::actorsOf),
  ACTORS("actors", COUNT, (all, _) -> ClusterQueries.actors(all)),
  TOTAL("total", COUNT, (all, _) -> ClusterQueries.total(all)),
  CLICKS("clicks(n1)", COUNT, ClusterQueries::clicks),
  LOST_OF("lost(n1)", COUNT, ClusterQueries::lostOf),
  LOST("lost", COUNT, (all, _) -> ClusterQueries.lost(all)),
  NODES_RUNNING("nodes", COUNT, (all, _) -> ClusterQueries.count(all.running().size())),
  VISITORS("visitors", COUNT, (all, _) -> ClusterQueries.externalNodeCount(all)),
  GROUPS("groups", COUNT, (all, _) -> ClusterQueries.count(all.groups().size())),
  CUTS("cuts", COUNT, (all, _) -> ClusterQueries.cuts(all)),
  TRUTHS("truths", COUNT, (all, _) -> ClusterQueries.distinctValues(all)),
  FRAMES("frames", COUNT, (all, _) -> ClusterQueries.frames(all)),
  SOCKETS("sockets(n1, n2)", COUNT, ClusterQueries::sockets),
  HOPS("hops(n1, n2)", COUNT, ClusterQueries::hops),
  HOPS_OF_NEWS("hops", COUNT, (all, _) -> ClusterQueries.hops(all)),
  INFORMED("informed", COUNT, (all, _) -> RoundQueries.informed(all)),
  SPREADING("spreading", COUNT, (all, _) -> RoundQueries.spreading(all)),
  ROUNDS("rounds", COUNT, (all, _) -> RoundQueries.rounds(all)),
  MESSAGES("messages", COUNT, (all, _) -> RoundQueries.messages(all)),
  PULLING("pulling", TRUTH, (all, _) -> RoundQueries.pulling(all)),
  READ("read(n1)", COUNT, RequestQueries::readValue),
  ANSWERS("answers(n1)", COUNT, RequestQueries::answers),
  CONFIRMED("confirmed", COUNT, (all, _) -> ClusterQueries.count(all.requests().confirmed())),
  UNKNOWN("unknown", COUNT, (all, _) -> ClusterQueries.count(all.requests().unknown())),
  WAITING("waiting", COUNT, (all, _) -> ClusterQueries.count(all.requests().waiting().size())),
  CONFIRMED_AT("confirmed(n1)", TRUTH, RequestQueries.lastWriteIs(Status.CONFIRMED)),
  UNKNOWN_AT("unknown(n1)", TRUTH, RequestQueries.lastWriteIs(Status.UNKNOWN)),
  ANSWERED("answered(n1)", TRUTH, RequestQueries.lastReadIs(Status.CONFIRMED, Status.STALE)),
  STALE("stale(n1)", TRUTH, RequestQueries.lastReadIs(Status.STALE)),
  FAILED("failed(n1)", TRUTH, RequestQueries.lastReadIs(Status.FAILED)),
  SETTLED("settled", TRUTH, (all, _) -> new Value.Bool(Settling.isSettled(all))),
  STUCK("stuck", TRUTH, (all, _) -> ClusterQueries.stuck(all)),
  CONVERGED("converged", TRUTH, (all, _) -> ClusterQueries.converged(all)),
  AGREED("agreed", TRUTH, (all, _) -> new Value.Bool(all.isAgreed())),
  RUNNING("running(n1)", TRUTH, ClusterQueries::running),
  CUT("cut(n1, n2)", TRUTH, ClusterQueries::cut),
  CUT_ONE_WAY("cut(n1->n2)", TRUTH, ClusterQueries::cutOneWay),
  HEARS("hears(n1, n2)", TRUTH, ClusterQueries::hears),
  SAME("same(n1, n2)", TRUTH, ClusterQueries::same),
  VISITOR("visitor", NODE, (all, _) -> ClusterQueries.firstExternalNode(all)),
  LINK_BETWEEN("link(n1, n2)", LINK, (_, ends) -> link(ends)),
  FAULTY("faulty", LINK, (all, _) -> ClusterQueries.faulty(all)),
  SIDE("side(n1)", NODES, ClusterQueries::side),
  BEHIND("behind", NODES, (all, _) -> ClusterQueries.behind(all)),
  ONLY("only(n1, n2)", NODES, (_, names) -> new Value.Nodes(Set.copyOf(names))),
  CART_OF("cart(n1)", CART, CartQueries::cart),
  EXPECTED("expected", CART, (all, _) -> new Value.Cart(ExpectedCart.ofAll(all))),
  ITEMS("items(milk, eggs)", CART, (_, keywords) -> CartQueries.items(keywords)),
  EMPTY("empty", CART, (_, _) -> new Value.Cart(Set.of())),
  HAS("has(n1, milk)", TRUTH, CartQueries::has),
  SIBLINGS("siblings(n1)", COUNT, CartQueries::siblings),
  SEEN("seen(n1, n2)", COUNT, CartQueries::seen),
  VERSIONS("versions(n1)", VECTOR, CartQueries::versionVector),
  CLOCK("clock(n1)", COUNT, CartQueries::clockSeconds),
  BUFFERED("buffered(n1)", COUNT, OperationQueries::buffered),
  DELIVERED("delivered(n1)", VECTOR, OperationQueries::delivered),
  VANISHED("vanished", TRUTH, (all, _) -> CartQueries.anyItem(all, Anomalies::lostItems)),
  REVIVED("revived", TRUTH, (all, _) -> CartQueries.anyItem(all, Anomalies::returnedItems)),
  PREMATURE("premature", ClusterQueries::showsEffectBeforeCause),
  REGRESSED("regressed", run -> !Anomalies.newThenOld(run.history()).isEmpty()),
  LAMPORT("lamport(n1)", ClockQueries::lamport, COUNT),
  VECTOR_TIME("vector(n1)", ClockQueries::vector, VECTOR),
  PRECEDES("precedes(n1, n2)", ClockQueries::precedes, TRUTH);

  private static final Pattern EXAMPLE = Pattern.compile("n[12]|milk|eggs");

  private final String usage;
  private final Value.Type type;

  @SuppressWarnings("ImmutableEnumChecker") // all implementations are stateless
  private final BiFunction<Snapshots, List<String>, Value> answer;

  private final boolean needsHistory;

  interface Query {
    /// Evaluates the function on the names of nodes and the keywords of items.
    Value of(ClusterSnapshot cluster, List<String> arguments);
  }

  ClusterFunction(String usage, Value.Type type, Query answer) {
    this.usage = usage;
    this.type = type;
    this.answer = (snapshots, arguments) -> answer.of(snapshots.now(), arguments);
    needsHistory = false;
  }

  /// Creates a condition on the run's history.
  ClusterFunction(String usage, Predicate<Snapshots> condition) {
    this(usage, (snapshots, _) -> new Value.Bool(condition.test(snapshots)), TRUTH);
  }

  /// Creates a function of the run's history.
  ClusterFunction(
      String usage, BiFunction<Snapshots, List<String>, Value> answer, Value.Type type) {
    this.usage = usage;
    this.type = type;
    this.answer = answer;
    needsHistory = true;
  }

  boolean needsHistory() {
    return needsHistory;
  }

  boolean readsLogicalClocks() {
    return this == LAMPORT || this == VECTOR_TIME || this == PRECEDES;
  }

  String usage() {
    return usage;
  }

  /// Returns the function's name in expressions. Overloads share a name.
  String keyword() {
    int bracket = usage.indexOf('(');
    return bracket < 0 ? usage : usage.substring(0, bracket);
  }

  Value.Type type() {
    return type;
  }

  /// Whether the arguments are written as a directed link, such as `n1->n2`.
  boolean isOneWay() {
    return usage.contains("->");
  }

  boolean acceptsArity(int arguments) {
    return (this == ONLY || this == ITEMS)
        ? arguments > 0
        : arguments == EXAMPLE.matcher(usage).results().count();
  }

  /// Returns the type of an argument, counted from 0. It is the same for all overloads.
  Value.Type argumentType(int index) {
    return this == ITEMS || (this == HAS && index == 1) ? ITEM : NODE;
  }

  /// Whether the function has a meaning in a cluster with this rule.
  boolean appliesTo(Rule rule) {
    var dataType = rule.type();
    return switch (this) {
      case VALUE,
          TOTAL,
          LOST_OF,
          LOST,
          VISITORS,
          VISITOR,
          STUCK,
          READ,
          ANSWERS,
          CONFIRMED,
          UNKNOWN,
          WAITING,
          CONFIRMED_AT,
          UNKNOWN_AT,
          ANSWERED,
          STALE,
          PREMATURE,
          REGRESSED,
          FAILED ->
          dataType.isCounter();
      case CART_OF, EXPECTED, ITEMS, EMPTY, HAS, SIBLINGS, SEEN, VERSIONS, VANISHED, REVIVED ->
          switch (dataType) {
            case CART -> true;
            case PN, VERSIONED, CUSTOM_COUNTER -> false;
          };
      case BUFFERED, DELIVERED -> rule.isOperationBased();
      case INFORMED, SPREADING, ROUNDS, MESSAGES, PULLING -> rule.supports(Feature.GOSSIP_ROUNDS);
      case CLOCK -> dataType.hasClocks();
      case VERSION,
          ACTORS_OF,
          ACTORS,
          CLICKS,
          NODES_RUNNING,
          GROUPS,
          CUTS,
          TRUTHS,
          FRAMES,
          SOCKETS,
          HOPS,
          HOPS_OF_NEWS,
          SETTLED,
          CONVERGED,
          AGREED,
          RUNNING,
          CUT,
          CUT_ONE_WAY,
          HEARS,
          SAME,
          LINK_BETWEEN,
          FAULTY,
          SIDE,
          BEHIND,
          LAMPORT,
          VECTOR_TIME,
          PRECEDES,
          ONLY ->
          true;
    };
  }

  /// Whether the function's result depends only on its arguments and not on the cluster state.
  boolean isLiteral() {
    return this == LINK_BETWEEN || this == ONLY || this == ITEMS || this == EMPTY;
  }

  /// Whether the function is a condition on the states of all nodes.
  boolean isClusterWide() {
    return this == SETTLED || this == CONVERGED || this == AGREED;
  }

  /// Whether the function's result can change when the nodes passed to it receive updates.
  boolean dependsOnDelivery() {
    return EnumSet.of(VALUE, VERSION, SAME, HEARS, CART_OF, HAS, SIBLINGS, SEEN).contains(this);
  }

  Value evaluate(Snapshots snapshots, List<String> nodes) {
    return answer.apply(snapshots, nodes);
  }

  private static Value link(List<String> ends) {
    return new Value.UndirectedLink(new Link(ends.getFirst(), ends.getLast()));
  }
}
