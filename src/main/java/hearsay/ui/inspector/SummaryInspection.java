package hearsay.ui.inspector;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.engine.node.InjectedBug;
import hearsay.journal.description.CartText;
import hearsay.journal.event.CartNames;
import hearsay.journal.event.InjectedBugText;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.StoredText;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.ExpectedCart;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.journal.text.GossipText;
import hearsay.journal.text.SideNames;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.narration.claim.QuorumSummary;
import hearsay.ui.model.setup.ClusterChoice;
import java.util.ArrayList;
import java.util.List;

/// The cluster summary, shown when nothing is selected.
final class SummaryInspection {
  private static final Texts TEXTS = Texts.of(SummaryInspection.class);
  private static final Texts CART = Texts.of(SummaryInspection.class, "cart");

  private SummaryInspection() {}

  static Inspection of(InspectionContext context) {
    if (context.snapshot().isTraced()) {
      return TraceInspection.cluster(context);
    }
    var sections = new ArrayList<Section>();
    sections.add(Section.of("", Row.text(TEXTS.get("cluster.hint"))));
    var totals = LinkTotals.of(context.snapshot());
    sections.add(configuration(context, totals));
    sections.add(traffic(context, totals));
    sections.add(groups(context));
    var isPaused = context.snapshot().isPaused();
    var isLive = context.showing().isLive();
    return new Inspection(
        TEXTS.get("cluster"),
        TEXTS.get("cluster.nodes", context.snapshot().nodes().size()),
        TEXTS.get(isPaused ? "cluster.paused" : isLive ? "cluster.running" : "cluster.ran"),
        isPaused || !isLive ? Tone.QUIET : Tone.PLAIN,
        sections,
        List.of());
  }

  private static Section configuration(InspectionContext context, LinkTotals totals) {
    var snapshot = context.snapshot();
    var rows = new ArrayList<Row>();
    rows.add(Row.labelled(TEXTS.get("make.rule"), ClusterChoice.name(snapshot.rule())));
    if (snapshot.rule().isCustom()) {
      rows.add(
          Row.labelled(
              TEXTS.get("field.ruleName"),
              ProcessNames.verbatim(NodeNames.printable(snapshot.ruleName()))));
    }
    var bug = snapshot.environment().bug();
    if (bug != InjectedBug.NONE) {
      rows.add(Row.labelled(TEXTS.get("make.mistake"), InjectedBugText.name(bug)));
    }
    var level = snapshot.consistency();
    if (!level.isEventual()) {
      var n = snapshot.replicaCount();
      rows.add(
          Row.labelled(
              TEXTS.get("field.consistency"),
              "N = %s, W = %s, R = %s".formatted(n, level.writeQuorum(n), level.readQuorum(n))));
    }
    var counts = QuorumSummary.counts(snapshot.requests());
    if (!counts.isEmpty()) {
      rows.add(Row.labelled(TEXTS.get("field.requests"), counts));
    }
    if (snapshot.rounds().isOn()) {
      rows.add(Row.labelled(TEXTS.get("field.mode"), GossipText.of(snapshot.rounds().mode())));
    }
    rows.add(Row.labelled(TEXTS.get("make.topology"), StoredText.translate(snapshot.topology())));
    rows.add(Row.labelled(TEXTS.get("make.nodes"), nodes(context)));
    rows.add(
        Row.labelled(
            TEXTS.get("make.links"),
            TEXTS.get(
                totals.severed() == 0 ? "make.links.all" : "make.links.cut",
                snapshot.links().size(),
                totals.severed())));
    rows.add(
        Row.labelled(TEXTS.get("make.sockets"), TEXTS.get("make.sockets.open", totals.sockets())));
    rows.addAll(
        switch (snapshot.rule().type()) {
          case PN, VERSIONED, CUSTOM_COUNTER -> counterRows(context);
          case CART -> cartRows(snapshot);
        });
    rows.add(
        Row.labelled(
            TEXTS.get("make.log"),
            TEXTS.get(snapshot.environment().isLogged() ? "make.log.every" : "make.log.none")));
    return Section.of(TEXTS.get("make"), SectionColumn.SUMMARY, rows);
  }

  private static List<Row> counterRows(InspectionContext context) {
    var sum = acknowledged(context);
    var isAlone = context.snapshot().external().isAllLocal();
    return List.of(
        Row.labelled(TEXTS.get("make.acknowledged"), isAlone ? sum : TEXTS.get("make.here", sum)));
  }

  private static List<Row> cartRows(ClusterSnapshot snapshot) {
    var rows = new ArrayList<Row>();
    rows.add(
        Row.labelled(
            TEXTS.get("make.acknowledged"),
            CART.get("updates", snapshot.operations().increments())));
    rows.add(
        Row.labelled(CART.get("summary.expected"), CartNames.items(ExpectedCart.ofAll(snapshot))));
    var clocks =
        NodeNames.sorted(snapshot.nodes().keySet()).stream()
            .flatMap(name -> snapshot.node(name).stream())
            .filter(node -> node.clockOffsetMillis() != 0)
            .map(node -> node.name() + ": " + CartText.clockName(node.clockOffsetMillis()))
            .toList();
    if (!clocks.isEmpty()) {
      rows.add(Row.labelled(CART.get("summary.clocks"), String.join(", ", clocks)));
    }
    return rows;
  }

  private static String nodes(InspectionContext context) {
    var snapshot = context.snapshot();
    var external = snapshot.nodes().values().stream().filter(NodeSnapshot::isExternal).count();
    var failed = snapshot.failed().size();
    var crashed = snapshot.down().size() - failed;
    var parts = new ArrayList<String>();
    parts.add(TEXTS.get("make.nodes.running", snapshot.running().size()));
    add(parts, "make.nodes.crashed", crashed);
    add(parts, "make.nodes.failed", failed);
    add(parts, "make.nodes.foreign", external);
    return String.join(", ", parts);
  }

  private static void add(List<String> parts, String key, long count) {
    if (count > 0) {
      parts.add(TEXTS.get(key, count));
    }
  }

  private static String acknowledged(InspectionContext context) {
    var operations = context.snapshot().operations();
    return "%s = %s − %s"
        .formatted(
            InspectorFormat.number(operations.value()),
            InspectorFormat.number(operations.increments()),
            InspectorFormat.number(operations.decrements()));
  }

  private static Section traffic(InspectionContext context, LinkTotals totals) {
    var inFlight =
        context.snapshot().flights().values().stream()
            .filter(flight -> !flight.isExternal())
            .count();
    var rows = new ArrayList<Row>();
    rows.add(Row.labelled(TEXTS.get("traffic.sent"), InspectorFormat.grouped(totals.sent())));
    rows.add(
        Row.labelled(TEXTS.get("traffic.delivered"), InspectorFormat.grouped(totals.delivered())));
    rows.add(Row.labelled(TEXTS.get("traffic.lost"), InspectorFormat.grouped(totals.lost())));
    rows.add(Row.labelled(TEXTS.get("traffic.flying"), InspectorFormat.grouped(inFlight)));
    // Messages with no recorded delivery or loss.
    var unknown = totals.sent() - totals.delivered() - totals.lost() - inFlight;
    if (unknown > 0) {
      rows.add(
          Row.labelled(TEXTS.get("traffic.foreign"), TEXTS.get("traffic.foreign.count", unknown)));
    }
    rows.add(
        Row.labelled(
            TEXTS.get("traffic.redundant"),
            InspectorFormat.grouped(totals.delivered() - totals.effective())));
    rows.add(Row.labelled(TEXTS.get("traffic.unsent"), InspectorFormat.grouped(totals.unsent())));
    rows.add(Row.labelled(TEXTS.get("traffic.bytes"), InspectorFormat.bytes(totals.bytes())));
    return Section.of(TEXTS.get("traffic"), SectionColumn.SUMMARY, rows);
  }

  private static Section groups(InspectionContext context) {
    var rows = new ArrayList<Row>();
    for (var group : context.snapshot().groups()) {
      rows.add(
          Row.labelled(
              SideNames.brief(context.snapshot(), group), NodeNames.list(group.members())));
      for (var heard : SideNames.heardBy(context.snapshot(), group)) {
        rows.add(Row.labelled("", TEXTS.get("groups.hears", heard)));
      }
    }
    if (rows.isEmpty()) {
      rows.add(Row.text(TEXTS.get("groups.none")));
    }
    return Section.of(TEXTS.get("groups"), SectionColumn.SUMMARY, rows);
  }
}
