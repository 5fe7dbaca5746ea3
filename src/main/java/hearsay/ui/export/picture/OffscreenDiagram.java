package hearsay.ui.export.picture;

import hearsay.journal.Journal;
import hearsay.journal.file.Recording;
import hearsay.journal.spacetime.DiagramReader;
import hearsay.ui.export.picture.PictureFrame.Words;
import hearsay.ui.export.picture.Subtitles.Subtitle;
import hearsay.ui.model.narration.StatusFollower;
import hearsay.ui.model.presentation.Concealed;
import hearsay.ui.spacetime.OffscreenDiagramView;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import javafx.scene.Scene;
import org.jspecify.annotations.Nullable;

/// The space–time diagram of a recording in an offscreen scene. JavaFX thread only.
final class OffscreenDiagram {
  private final OffscreenDiagramView picture;
  private final PictureFrame frame;
  private final Journal journal;
  private final @Nullable PictureCaption caption;
  private final Map<Long, Words> words = new HashMap<>();

  /// @param positions all journal positions that will be shown
  /// @param subtitles likewise; empty for a still picture, whose caption tells the time
  OffscreenDiagram(
      Recording recording,
      PictureExport.Options options,
      Collection<Long> positions,
      List<Subtitle> subtitles) {
    journal = recording.journal();
    var look = options.look();
    // A caption has the verdict and the times, and even a title may give the answer away.
    var title = look.labels().isBlank() ? null : options.title();
    caption = title == null ? null : new PictureCaption(title, journal);
    var said =
        subtitles.stream()
            .filter(it -> !it.lines().isEmpty())
            .map(it -> new Words("", it.lines()))
            .toList();
    frame = new PictureFrame(caption, options.isDark());
    if (caption != null) {
      var index = DiagramReader.readAll(journal, journal.end());
      frame.addLegend(OffscreenDiagramView.legend(look.filter(), index));
      frame.addLine("picture-verdict");
      frame.addLine(said.isEmpty() ? "picture-detail" : "picture-story");
    }
    // The importer invents times for a trace that has none.
    var labels = look.labels().forPrint(caption == null && journal.latest().isTraced());
    BiFunction<Double, Double, OffscreenDiagramView> ofSize =
        (width, height) ->
            new OffscreenDiagramView(
                journal,
                recording.rows(),
                recording.bookmarks(),
                options.from(),
                options.to(),
                look.withLabels(labels),
                options.isDark(),
                width,
                height);
    var natural = ofSize.apply(options.width(), options.height());
    for (long position : positions) {
      words.computeIfAbsent(position, _ -> wordsAt(position, natural, subtitles.isEmpty()));
    }
    var least = caption != null && options.width() == 0 ? OffscreenDiagramView.USUAL_WIDTH : 0;
    var width = Math.max(least, natural.region().getMinWidth());
    var room = frame.reserve(said.isEmpty() ? words.values() : said, width, options.height());
    var isNatural = width == natural.region().getMinWidth() && room == options.height();
    picture = isNatural ? natural : ofSize.apply(width, room);
    var region = picture.region();
    var height = region.getMinHeight();
    if (caption == null && options.height() == 0) {
      var content = OffscreenDiagramView.content(picture.frame(options.to()));
      region.setTranslateY(-content.getMinY());
      height = content.getHeight();
    }
    frame.setTitle(caption == null ? region.getAccessibleText() : title);
    frame.setStage(region);
    frame.resize(region.getMinWidth(), height);
  }

  private Words wordsAt(long position, OffscreenDiagramView view, boolean isStill) {
    if (caption == null) {
      return new Words("", List.of());
    }
    var verdict = StatusFollower.at(journal, position, view.latestEvent(position)).text();
    return new Words(
        isStill ? caption.moment(position, 0) : "", List.of(verdict.text(), verdict.detail()));
  }

  String warning() {
    return picture.warning();
  }

  /// Shows the diagram as it was just before one of its journal positions.
  Scene at(long position, Subtitle subtitle) {
    if (subtitle.shown().hides(Concealed.FUTURE)) {
      picture.showUpTo(position);
    } else {
      picture.show(position);
    }
    return frame.show(
        subtitle.lines().isEmpty()
            ? Objects.requireNonNull(words.get(position))
            : new Words("", subtitle.lines()));
  }
}
