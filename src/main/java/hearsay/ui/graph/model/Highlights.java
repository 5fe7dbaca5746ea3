package hearsay.ui.graph.model;

import hearsay.base.text.Texts;
import hearsay.engine.fault.LinkFaults;
import hearsay.journal.causality.Causality;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.spread.Rumour;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState.Highlight;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The cards, links and message highlighted by the selection, a traced update or a causal cone.
///
/// @param cards the highlights by node name; unaffected nodes are absent
/// @param frame the selected message, or null
/// @param legend the description of the trace or cone; empty if there is neither
/// @param hops the number of hop colours in use
public record Highlights(
    Map<String, CardHighlight> cards,
    List<LinkHighlight> links,
    @Nullable FrameKey frame,
    String legend,
    int hops) {
  private static final Texts TEXTS = Texts.of(Highlights.class);

  public static final Highlights NONE = new Highlights(Map.of(), List.of(), null, "", 0);

  public Highlights {
    cards = Map.copyOf(cards);
    links = List.copyOf(links);
  }

  CardHighlight of(String node) {
    return cards.getOrDefault(node, CardHighlight.NONE);
  }

  /// Computes the highlights for a snapshot.
  ///
  /// @param eventNodes the nodes involved in the selected event, if any
  /// @param when formats the time of a journal position, such as "0:12.4"
  public static Highlights of(
      ClusterSnapshot snapshot,
      Selection selection,
      Collection<String> eventNodes,
      Highlight light,
      LongFunction<String> when) {
    if (light instanceof Highlight.None && selection instanceof Selection.None) {
      return NONE;
    }
    var lit =
        switch (light) {
          case Highlight.None _ -> NONE;
          case Highlight.Trace(var rumour) -> trace(snapshot, rumour, when);
          case Highlight.Cone(var causality) -> cone(snapshot, causality);
        };
    return lit.with(snapshot, selection, eventNodes);
  }

  private static Highlights trace(
      ClusterSnapshot snapshot, Rumour rumour, LongFunction<String> when) {
    var cards = new HashMap<String, CardHighlight>();
    var links = new ArrayList<LinkHighlight>();
    var hopText = new HashMap<Integer, String>();
    var hops = 0;
    for (var node : snapshot.nodes().keySet()) {
      var heard = rumour.receipts().get(node);
      if (heard == null || heard.position() >= snapshot.position()) {
        cards.put(
            node,
            new CardHighlight(CardHighlight.Kind.NOT_RECEIVED, 0, TEXTS.get("light.unheard")));
        continue;
      }
      var card =
          new CardHighlight(
              CardHighlight.Kind.RECEIVED,
              heard.hop(),
              hopText.computeIfAbsent(heard.hop(), Highlights::hopText)
                  + " · "
                  + when.apply(heard.position()));
      cards.put(node, card);
      hops = Math.max(hops, card.hopColour() + 1);
      if (heard.from() != null) {
        links.add(new LinkHighlight(new Link(heard.from(), node), card.hopColour()));
      }
    }
    links.sort(Comparator.comparing((LinkHighlight lit) -> lit.link().toString()));
    return new Highlights(
        cards, links, null, TEXTS.get("light.trace", snapshot.names().in(rumour.text())), hops);
  }

  private static String hopText(int hop) {
    return hop == 0 ? TEXTS.get("light.origin") : TEXTS.get("light.hop", hop);
  }

  /// Highlights the nodes that are in the causal past or causal future of the selected event at the
  /// snapshot's time.
  private static Highlights cone(ClusterSnapshot snapshot, Causality causality) {
    var moment = snapshot.position();
    var cards = new HashMap<String, CardHighlight>();
    for (var node : snapshot.nodes().keySet()) {
      var past = causality.pastUpTo().getOrDefault(node, -1L);
      var future = causality.futureFrom().getOrDefault(node, Long.MAX_VALUE);
      var isPicked = past == causality.position();
      cards.put(
          node,
          isPicked
              ? new CardHighlight(CardHighlight.Kind.INVOLVED, 0, TEXTS.get("light.picked"))
              : future < moment
                  ? new CardHighlight(
                      CardHighlight.Kind.INVOLVED,
                      0,
                      TEXTS.get(past < 0 ? "light.future" : "light.both"))
                  : past >= moment
                      ? new CardHighlight(CardHighlight.Kind.INVOLVED, 0, TEXTS.get("light.past"))
                      : new CardHighlight(CardHighlight.Kind.DIMMED, 0, ""));
    }
    return new Highlights(cards, List.of(), null, TEXTS.get("light.cone"), 0);
  }

  private Highlights with(
      ClusterSnapshot snapshot, Selection selection, Collection<String> eventNodes) {
    return switch (selection) {
      case Selection.None _, Selection.Node _ -> this;
      case Selection.Direction(var link) -> withLink(snapshot, link, null, false);
      case Selection.Frame(var key, var link, _) ->
          withLink(snapshot, link, key, !snapshot.flights().containsKey(key));
      case Selection.Event _ -> withEnds(eventNodes, links, null);
    };
  }

  private Highlights withLink(
      ClusterSnapshot snapshot, Link link, @Nullable FrameKey key, boolean areEndsLit) {
    var more = new ArrayList<>(links);
    var isFaulty =
        Stream.of(link, link.reversed())
            .flatMap(direction -> snapshot.link(direction).stream())
            .anyMatch(direction -> !direction.faults().equals(LinkFaults.NONE));
    more.add(
        new LinkHighlight(link, isFaulty ? LinkHighlight.SELECTED_FAULTY : LinkHighlight.SELECTED));
    return withEnds(areEndsLit ? List.of(link.from(), link.to()) : List.of(), more, key);
  }

  private Highlights withEnds(
      Collection<String> ends, List<LinkHighlight> lit, @Nullable FrameKey selected) {
    var more = new HashMap<>(cards);
    ends.forEach(node -> more.putIfAbsent(node, CardHighlight.END));
    return new Highlights(more, lit, selected, legend, hops);
  }
}
