package hearsay.ui.inspector;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.StoredText;
import hearsay.journal.snapshot.InFlightMessage;
import hearsay.journal.snapshot.Latency;
import hearsay.journal.snapshot.LinkSnapshot;
import hearsay.journal.snapshot.SocketSnapshot;
import hearsay.journal.text.FaultText;
import hearsay.ui.inspector.content.Action;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.format.TimeFormat;
import hearsay.ui.model.selection.Selection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/// The inspector content for a link, with both directions side by side.
///
/// @param sides `direction`, and then its reverse
record LinkInspection(InspectionContext context, Link direction, List<LinkSnapshot> sides) {
  private static final Texts TEXTS = Texts.of(LinkInspection.class);

  private static final int MAX_FLIGHTS = 20;

  private static LinkSnapshot side(InspectionContext context, Link link) {
    return context.snapshot().link(link).orElseGet(() -> LinkSnapshot.fresh(link));
  }

  /// Builds the inspector content for a link, with `direction` in the left column.
  static Inspection of(InspectionContext context, Link direction) {
    var sides = List.of(side(context, direction), side(context, direction.reversed()));
    return new LinkInspection(context, direction, sides).inspection();
  }

  private Inspection inspection() {
    if (sides.stream().noneMatch(this::exists)) {
      return Inspection.notice(
          NodeNames.undirected(direction), TEXTS.get("link"), TEXTS.get("link.gone"));
    }
    var sections = List.of(state(), traffic(), latency(), flights());
    return new Inspection(
        NodeNames.undirected(direction),
        TEXTS.get("link"),
        statusText(),
        tone(),
        sections,
        actions());
  }

  private boolean exists(LinkSnapshot side) {
    return context.snapshot().links().containsKey(side.link());
  }

  private long severed() {
    return sides.stream().filter(side -> side.faults().isSevered()).count();
  }

  private String statusText() {
    return switch ((int) severed()) {
      case 0 -> TEXTS.get("link.open");
      case 1 -> TEXTS.get("link.severed.one_way");
      default -> TEXTS.get("link.severed");
    };
  }

  private Tone tone() {
    return severed() == 0 ? Tone.PLAIN : Tone.CUT;
  }

  private Section state() {
    var rows = new ArrayList<Row>();
    rows.add(
        Row.cells(
            Cell.quiet(""),
            Cell.strong(direction.toString()),
            Cell.strong(direction.reversed().toString())));
    rows.add(row("link.state", this::state));
    if (sides.stream()
        .anyMatch(side -> !side.faults().withSevered(false).equals(LinkFaults.NONE))) {
      rows.add(row("link.faults", this::faults));
    }
    rows.add(row("link.sockets", this::sockets));
    if (sides.stream().anyMatch(LinkSnapshot::isEncrypted)) {
      rows.add(row("link.proved", LinkInspection::provenPeers));
    }
    return Section.of("", SectionColumn.TWO_VALUES, rows);
  }

  private String faults(LinkSnapshot side) {
    var faults = side.faults().withSevered(false);
    return faults.equals(LinkFaults.NONE)
        ? "–"
        : FaultText.of(faults, context.snapshot().clockRate());
  }

  private String state(LinkSnapshot side) {
    if (!exists(side)) {
      return TEXTS.get("link.no_direction");
    }
    if (side.faults().isSevered()) {
      return context.cutText(side.link());
    }
    var receiver = context.snapshot().nodes().get(side.link().to());
    return receiver != null && !receiver.isRunning() && !receiver.isExternal()
        ? TEXTS.get("link.down", receiver.name())
        : TEXTS.get("link.open");
  }

  /// Lists the peer names authenticated by TLS certificates.
  private static String provenPeers(LinkSnapshot side) {
    return orDash(
        side.sockets().values().stream()
            .map(SocketSnapshot::verifiedPeer)
            .map(name -> name == null ? TEXTS.get("link.proved.nobody") : name)
            .distinct()
            .collect(Collectors.joining("\n")));
  }

  private String sockets(LinkSnapshot side) {
    var listener = context.snapshot().nodes().get(side.link().to());
    var address = listener == null ? null : listener.address();
    var port = address == null ? "?" : Integer.toString(address.port());
    return orDash(
        side.sockets().values().stream()
            .sorted(Comparator.comparingLong(SocketSnapshot::connection))
            .map(socket ->
                TEXTS.get(
                    "link.socket", socket.port(), port, context.timeText(socket.openedAtNanos())))
            .collect(Collectors.joining("\n")));
  }

  private Section traffic() {
    var rows = new ArrayList<Row>();
    rows.add(count("frames.sent", LinkSnapshot.Traffic::framesSent));
    rows.add(count("frames.delivered", LinkSnapshot.Traffic::framesDelivered));
    rows.add(count("frames.taught", LinkSnapshot.Traffic::framesUseful));
    rows.add(
        count("frames.redundant", traffic -> traffic.framesDelivered() - traffic.framesUseful()));
    rows.add(row("frames.bytes", side -> InspectorFormat.bytes(side.traffic().bytesSent())));
    rows.add(count("frames.lost", LinkSnapshot.Traffic::framesLost));
    rows.add(count("frames.unsent", LinkSnapshot.Traffic::framesUnsent));
    if (sides.stream().anyMatch(side -> !side.traffic().losses().isEmpty())) {
      rows.add(row("frames.why", LinkInspection::losses));
    }
    return Section.of(TEXTS.get("frames"), SectionColumn.TWO_VALUES, rows);
  }

  private static String losses(LinkSnapshot side) {
    return orDash(
        side.traffic().losses().entrySet().stream()
            .sorted(
                Map.Entry.<Detail, Long>comparingByValue()
                    .reversed()
                    .thenComparing(loss -> loss.getKey().text()))
            .map(loss ->
                InspectorFormat.grouped(loss.getValue())
                    + " "
                    + StoredText.translate(loss.getKey()))
            .collect(Collectors.joining("\n")));
  }

  private Section latency() {
    var rows =
        List.of(
            span("latency.last", Latency::lastNanos),
            span("latency.mean", Latency::meanNanos),
            span("latency.least", Latency::minNanos),
            span("latency.most", Latency::maxNanos));
    return Section.of(TEXTS.get("latency"), SectionColumn.TWO_VALUES, rows);
  }

  private Section flights() {
    var rows = new ArrayList<Row>();
    var flights =
        context.snapshot().flights().values().stream()
            .filter(flight -> flight.link().undirected().equals(direction.undirected()))
            .sorted(
                Comparator.comparingLong(InFlightMessage::position)
                    .thenComparingInt(flight -> flight.frame().copy()))
            .toList();
    flights.stream().limit(MAX_FLIGHTS).map(this::flight).forEach(rows::add);
    if (flights.isEmpty()) {
      rows.add(Row.text(TEXTS.get("flights.none")));
    } else if (flights.size() > MAX_FLIGHTS) {
      rows.add(Row.text(TEXTS.get("more", flights.size() - MAX_FLIGHTS)));
    }
    return Section.of(TEXTS.get("flights"), SectionColumn.FLIGHTS, rows);
  }

  private Row flight(InFlightMessage flight) {
    var due =
        flight.isExternal()
            ? TEXTS.get("flights.unknown")
            : flight.waits()
                ? TEXTS.get("message.waiting", String.valueOf(flight.name()))
                : TEXTS.get("flights.due", context.realSpanText(flight.dueNanos() - context.now()));
    return new Row.Cells(
        List.of(
            Cell.of(flight.message().kind().toString()),
            Cell.of("→ " + flight.link().to()),
            Cell.quiet(due)),
        Row.Highlight.NONE,
        new Selection.Frame(flight.frame(), flight.link(), flight.position()));
  }

  private Row row(String key, Function<LinkSnapshot, String> text) {
    return Row.cells(
        Cell.quiet(TEXTS.get(key)),
        Cell.of(text.apply(sides.getFirst())),
        Cell.of(text.apply(sides.getLast())));
  }

  private Row count(String key, ToLongFunction<LinkSnapshot.Traffic> count) {
    return row(key, side -> InspectorFormat.grouped(count.applyAsLong(side.traffic())));
  }

  private Row span(String key, ToLongFunction<Latency> nanos) {
    return row(
        key,
        side -> {
          var latency = side.traffic().latency();
          return latency.count() == 0 ? "–" : TimeFormat.span(nanos.applyAsLong(latency));
        });
  }

  private static String orDash(String text) {
    return text.isEmpty() ? "–" : text;
  }

  private List<Action> actions() {
    var label = TEXTS.get(severed() == 2 ? "do.heal" : "do.cut");
    return List.of(
        new Action(label, new Action.Command.ToggleLink(direction), context.canAct()),
        Action.of(
            direction.from(), new Action.Command.Select(new Selection.Node(direction.from()))),
        Action.of(direction.to(), new Action.Command.Select(new Selection.Node(direction.to()))));
  }
}
