package hearsay.ui.export.page;

import hearsay.base.text.ProcessNames;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.link.CallPainter;
import hearsay.ui.graph.model.CallArrow;
import hearsay.ui.graph.model.CardPlan;
import java.util.List;
import java.util.Locale;
import java.util.NavigableMap;
import java.util.Set;
import java.util.stream.Stream;

/// The calls of a scene's gossip rounds, for still pictures. A page cannot store the drawing of
/// every round in every layout, so only those that the handout asks for are drawn.
///
/// @param arrows the calls, by the time from which they are shown
/// @param layouts the plans of each of the scene's layouts, by the time from which each holds
record StillCalls(
    NavigableMap<Long, List<CallArrow>> arrows,
    List<NavigableMap<Long, CardPlan>> layouts,
    ProcessNames names) {

  /// Returns the SVG of the arrows in the layout with an index.
  String at(int layout, long millis) {
    var painter =
        new CallPainter(
            PagePictures.PALETTE,
            Track.at(layouts.get(layout), millis),
            Track.at(arrows, millis),
            Set.of());
    return String.join("", SvgSurface.elements(surface -> painter.paint(surface, names)));
  }

  /// Returns the names of the kinds of arrows that are shown at a time.
  Stream<String> kinds(long millis) {
    return Track.at(arrows, millis).stream().map(it -> it.kind().name().toLowerCase(Locale.ROOT));
  }
}
