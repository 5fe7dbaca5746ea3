package hearsay.ui.export.picture;

import static hearsay.base.contract.Contract.require;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.journal.file.Recording;
import hearsay.ui.draw.PixelLayer;
import hearsay.ui.draw.PngWriter;
import hearsay.ui.draw.ShapedText;
import hearsay.ui.draw.SvgScene;
import hearsay.ui.spacetime.OffscreenDiagramView;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleConsumer;
import java.util.stream.Stream;
import javafx.application.Platform;
import javafx.geometry.Rectangle2D;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.SnapshotParameters;
import javafx.scene.control.Labeled;
import javafx.scene.image.Image;
import javafx.scene.transform.Scale;
import org.jspecify.annotations.Nullable;

/// Exports a recording's graph or diagram as an image or animation. The views are rendered
/// offscreen, so no cluster or window is needed. JavaFX is started if necessary and is left
/// running. System properties determine which platform JavaFX uses.
public final class PictureExport {
  private static final Texts TEXTS = Texts.of(PictureExport.class);

  public enum Format {
    PNG,
    SVG,
    /// An animation with at most 256 colours.
    GIF,
    /// A full-colour animation.
    APNG
  }

  public enum View {
    GRAPH,
    DIAGRAM,
    /// The graph with opened cards.
    INSIDE
  }

  /// The limits on image width and height, in pixels. Smaller images are illegible, and JavaFX
  /// cannot render larger ones.
  private static final double SMALLEST = 100;

  private static final double LARGEST = 8_000;

  /// The appearance and content of an export. Positions are clamped to the journal.
  ///
  /// @param width 100 to 8,000 pixels, or 0 to suit the content
  /// @param height likewise
  /// @param scale the number of a PNG's pixels along one such pixel
  /// @param at the journal position of a still image, exclusive
  /// @param atMillis the still image's time since the epoch, which positions the messages in
  ///   flight; 0 to use the time of the journal entry
  /// @param from the first position of a diagram or animation
  /// @param to the end position, exclusive
  /// @param title the caption's title; null for no caption and no added legend
  /// @param isStory whether an animation gives each step time, instead of following the clock
  public record Options(
      double width,
      double height,
      double scale,
      boolean isDark,
      long at,
      long atMillis,
      long from,
      long to,
      OffscreenDiagramView.DisplayOptions look,
      @Nullable String title,
      boolean isStory,
      Subtitles subtitles) {
    /// Throws [IllegalArgumentException] if the size is out of range or `from` is after `to`.
    public Options {
      if (!isSide(width) || !isSide(height)) {
        throw new IllegalArgumentException("the width and height must be 100 to 8,000 pixels");
      }
      if (from > to) {
        throw new IllegalArgumentException(TEXTS.get("range.reversed"));
      }
    }

    /// Creates options with no caption and the default diagram settings.
    public Options(double width, double height, boolean isDark, long at, long from, long to) {
      this(
          width,
          height,
          1,
          isDark,
          at,
          0,
          from,
          to,
          OffscreenDiagramView.DisplayOptions.DEFAULT,
          null,
          false,
          Subtitles.NONE);
    }

    private Options clampedTo(long begin, long end) {
      return new Options(
          width,
          height,
          scale,
          isDark,
          Math.clamp(at, begin, end),
          atMillis,
          Math.clamp(from, begin, end - 1),
          Math.clamp(to, begin + 1, end),
          look,
          title,
          isStory,
          subtitles);
    }

    private static boolean isSide(double length) {
      return length == 0 || (length >= SMALLEST && length <= LARGEST);
    }
  }

  private PictureExport() {}

  /// Renders the export and replaces the file atomically. Must not run on the JavaFX thread.
  ///
  /// @param progress receives values from 0 to 1
  /// @return a notice for the user if the positions were clamped, names were abbreviated, words
  ///   were left out or a figure will not print well; otherwise empty
  /// @throws IOException if the recording is empty, or rendering or writing fails
  public static String write(
      Recording recording,
      Format format,
      View view,
      Options options,
      Path out,
      DoubleConsumer progress)
      throws IOException {
    require(!Platform.isFxApplicationThread(), "an export must not block the JavaFX thread");
    var journal = recording.journal();
    if (journal.end() == journal.begin()) {
      throw new IOException(TEXTS.get("empty"));
    }
    long begin = journal.begin();
    long end = journal.end();
    var kept = options.clampedTo(begin, end);
    var notes = new ArrayList<>(List.of(kept.equals(options) ? "" : TEXTS.get("kept", begin, end)));
    if (options.subtitles().hasWords() && (format == Format.PNG || format == Format.SVG)) {
      notes.add(TEXTS.get("wordless"));
    } else if (options.subtitles().hasBoard()) {
      notes.add(TEXTS.get("boardless"));
    }
    progress.accept(0);
    try {
      FxThread.start();
      var bytes =
          switch (format) {
            case SVG ->
                FxThread.get(() -> SvgScene.document(scene(recording, view, kept, notes)))
                    .getBytes(StandardCharsets.UTF_8);
            case PNG ->
                PngWriter.bytes(
                    FxThread.get(
                        () -> image(scene(recording, view, kept, notes), options.scale())));
            case GIF, APNG -> AnimationExport.of(recording, format, view, kept, progress);
          };
      if (view != View.DIAGRAM && FxThread.get(() -> abbreviatesNames(recording, view, kept))) {
        notes.add(TEXTS.get("names.shortened"));
      }
      AtomicFile.write(out, file -> file.write(bytes));
    } catch (FxThread.Failure e) {
      throw new IOException(e.getMessage(), e);
    }
    progress.accept(1);
    notes.removeIf(String::isEmpty);
    return String.join(" · ", notes);
  }

  /// Whether the cards are too small for one of the names that a story gave to the nodes.
  private static boolean abbreviatesNames(Recording recording, View view, Options options) {
    var end = recording.journal().latest();
    if (end.names().isEmpty()) {
      return false;
    }
    var root = OffscreenGraph.still(recording, view, options).getRoot();
    var shown =
        Stream.of(".name", ".tiny-name")
            .flatMap(selector -> root.lookupAll(selector).stream())
            .filter(Node::isVisible)
            .map(name -> name instanceof ShapedText it ? it.text() : ((Labeled) name).getText())
            .toList();
    var names = end.shortNames();
    return shown.isEmpty()
        || end.names().list().stream()
            .map(ProcessNames::displayed)
            .anyMatch(it -> !names.in(it).equals(it) && shown.contains(names.in(it)));
  }

  private static Image image(Scene scene, double scale) {
    var size =
        new Rectangle2D(
            0, 0, Math.ceil(scene.getWidth() * scale), Math.ceil(scene.getHeight() * scale));
    if (size.getWidth() * size.getHeight() > LARGEST * LARGEST) {
      throw new FxThread.Failure(TEXTS.get("memory"));
    }
    PixelLayer.rescaleAll(scene.getRoot(), scale);
    var parameters = new SnapshotParameters();
    parameters.setTransform(new Scale(scale, scale));
    parameters.setViewport(size);
    return scene.getRoot().snapshot(parameters, null);
  }

  private static Scene scene(Recording recording, View view, Options options, List<String> notes) {
    return switch (view) {
      case GRAPH, INSIDE -> OffscreenGraph.still(recording, view, options);
      case DIAGRAM -> {
        var diagram = new OffscreenDiagram(recording, options, List.of(options.at()), List.of());
        notes.add(diagram.warning());
        yield diagram.at(options.at(), Subtitles.Subtitle.NARRATION);
      }
    };
  }
}
