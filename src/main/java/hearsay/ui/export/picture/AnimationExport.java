package hearsay.ui.export.picture;

import hearsay.journal.Journal;
import hearsay.journal.file.Session;
import hearsay.journal.series.QuickRun;
import hearsay.journal.steps.RunStart;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelSurface;
import hearsay.ui.draw.PngWriter;
import hearsay.ui.model.history.Playback;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleConsumer;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.scene.image.Image;

/// The renderer of animated exports. Recordings play in real time, except that long recordings are
/// sped up and quick gossip rounds and a [QuickRun] are slowed down.
final class AnimationExport {
  static final long MAX_MILLIS = 20_000;

  /// The frame duration in hundredths of a second, which gives 11 frames per second.
  static final int FRAME_CENTIS = 9;

  /// How long the last frame is shown before the animation repeats.
  static final int LAST_CENTIS = 150;

  /// The maximum playback duration of an idle period. The timeline uses the same limit.
  private static final long MAX_IDLE_MILLIS = 2_000;

  /// The least time for a gossip round, on average, unless that would exceed [#MAX_MILLIS].
  static final long ROUND_MILLIS = 2_000;

  private static final int SAMPLES = 5;

  /// The number of levels per channel that [GifPalette] distinguishes.
  private static final int FADE_STEPS = 16;

  /// The number of state changes that fit in an animation at the timeline's slow-motion speed.
  private static final int CHANGES_AT_NORMAL_SPEED = 9;

  private final Session session;
  private final PictureExport.View view;
  private final PictureExport.Options options;
  private final long from;
  private final List<Long> changes;
  private final long millis;
  private final long playedMillis;
  private final int frames;

  private AnimationExport(Session session, PictureExport.View view, PictureExport.Options options) {
    this.session = session;
    this.view = view;
    this.options = options;
    // Skip the empty start, because previews show the first frame.
    var start = RunStart.position(session.journal());
    from = start < options.to() ? Math.max(options.from(), start) : options.from();
    changes = QuickRun.changes(session.journal(), from, options.to());
    millis =
        changes.isEmpty()
            ? Math.max(1, duration(session.journal(), from, options.to()))
            : MAX_MILLIS;
    playedMillis = playedMillis(session.journal(), from, options.to(), millis);
    frames = 1 + (int) (playedMillis / (10 * FRAME_CENTIS));
  }

  /// Returns the encoded file, reporting progress from 0 to 1.
  static byte[] of(
      Session session,
      PictureExport.Format format,
      PictureExport.View view,
      PictureExport.Options options,
      DoubleConsumer progress)
      throws IOException {
    FxThread.start();
    return new AnimationExport(session, view, options).render(format, progress);
  }

  /// The duration of a journal range in milliseconds, with idle periods shortened.
  static long duration(Journal journal, long from, long to) {
    var entries = journal.read(from, Math.clamp(to - from, 0, Integer.MAX_VALUE));
    var millis = 0L;
    for (var i = 1; i < entries.size(); i++) {
      var gap = entries.get(i).wallMillis() - entries.get(i - 1).wallMillis();
      millis += Math.clamp(gap, 0, MAX_IDLE_MILLIS);
    }
    return millis;
  }

  /// How long the animation of a journal range lasts, if the range itself took `millis`.
  static long playedMillis(Journal journal, long from, long to, long millis) {
    int rounds =
        journal.snapshotAt(to).rounds().round() - journal.snapshotAt(from).rounds().round();
    return Math.min(MAX_MILLIS, Math.max(millis, rounds * ROUND_MILLIS));
  }

  private byte[] render(PictureExport.Format format, DoubleConsumer progress) throws IOException {
    try (var file =
        format == PictureExport.Format.GIF ? new GifWriter(palette()) : new ApngWriter()) {
      switch (view) {
        case GRAPH -> renderGraph(file, progress);
        case DIAGRAM -> renderDiagram(file, progress);
      }
      return file.bytes();
    }
  }

  private void renderGraph(AnimationWriter file, DoubleConsumer progress) throws IOException {
    var offscreen = FxThread.get(() -> new OffscreenGraph(session, options));
    var speed = changes.isEmpty() ? (double) millis / playedMillis : Playback.ONE_BY_ONE;
    // If not all changes fit anyway, show the first ones at normal speed.
    var speedup =
        changes.size() == QuickRun.MAX_CHANGES ? 1 : 1 + changes.size() / CHANGES_AT_NORMAL_SPEED;
    var first = FxThread.get(() -> offscreen.at(from).snapshot(null));
    add(file, first, FRAME_CENTIS);
    FxThread.run(() -> offscreen.play(speed));
    for (var frame = 1; frame < frames && offscreen.position() < options.to(); frame++) {
      add(
          file,
          FxThread.get(() -> offscreen.after(10_000_000L * speedup * FRAME_CENTIS).snapshot(null)),
          FRAME_CENTIS);
      progress.accept((double) frame / frames);
    }
    add(file, FxThread.get(() -> offscreen.at(options.to()).snapshot(null)), LAST_CENTIS);
  }

  private void renderDiagram(AnimationWriter file, DoubleConsumer progress) throws IOException {
    var offscreen = FxThread.get(() -> new OffscreenDiagram(session, options));
    var framePositions =
        changes.isEmpty()
            ? framePositions()
            : Stream.of(List.of(from), changes, List.of(options.to()))
                .flatMap(List::stream)
                .toList();
    var centis =
        changes.isEmpty()
            ? FRAME_CENTIS
            : (int) Math.min(100, MAX_MILLIS / 10 / framePositions.size());
    for (var frame = 0; frame < framePositions.size(); frame++) {
      var at = framePositions.get(frame);
      var image = FxThread.get(() -> offscreen.at(at).snapshot(null));
      add(file, image, frame == framePositions.size() - 1 ? LAST_CENTIS : centis);
      progress.accept((double) frame / framePositions.size());
    }
  }

  /// The journal position of each frame, evenly spaced in time.
  private List<Long> framePositions() {
    var journal = session.journal();
    var entries = journal.read(from, (int) (options.to() - from));
    var framePositions = new ArrayList<Long>();
    var passed = 0L;
    for (var i = 0; i < entries.size(); i++) {
      var gap = i == 0 ? 0 : entries.get(i).wallMillis() - entries.get(i - 1).wallMillis();
      passed += Math.clamp(gap, 0, MAX_IDLE_MILLIS);
      while (framePositions.size() < frames && passed * frames >= framePositions.size() * millis) {
        framePositions.add(from + i + 1);
      }
    }
    framePositions.add(options.to());
    return framePositions;
  }

  /// Chooses one palette for all frames, to avoid flicker.
  private GifPalette palette() {
    var samples = new ArrayList<int[]>();
    LongFunction<Scene> moment =
        switch (view) {
          case GRAPH -> FxThread.get(() -> new OffscreenGraph(session, options))::at;
          case DIAGRAM -> FxThread.get(() -> new OffscreenDiagram(session, options))::at;
        };
    for (var i = 0; i < SAMPLES; i++) {
      var at = from + (options.to() - from) * i / (SAMPLES - 1);
      samples.add(PngWriter.pixels(FxThread.get(() -> moment.apply(at).snapshot(null))));
    }
    return GifPalette.of(samples, fades(Palette.of(options.isDark())));
  }

  /// Generates the colours of fading effects. Few of these colours occur in the sampled frames.
  private static int[] fades(Palette palette) {
    var colours = List.of(palette.good(), palette.accent(), palette.cut(), palette.ink());
    var surface = new PixelSurface(FADE_STEPS, colours.size(), 1);
    surface.fill(0, 0, FADE_STEPS, colours.size(), palette.background());
    for (var row = 0; row < colours.size(); row++) {
      for (var step = 0; step < FADE_STEPS; step++) {
        surface.fill(step, row, 1, 1, Argb.faded(colours.get(row), (step + 1.0) / FADE_STEPS));
      }
    }
    return surface.pixels();
  }

  private static void add(AnimationWriter file, Image image, int centis) throws IOException {
    file.add(PngWriter.pixels(image), (int) image.getWidth(), (int) image.getHeight(), centis);
  }
}
