package hearsay.ui.export.picture;

import hearsay.journal.Journal;
import hearsay.journal.file.Recording;
import hearsay.journal.series.QuickRun;
import hearsay.journal.steps.RunStart;
import hearsay.journal.steps.StepLog;
import hearsay.ui.draw.Argb;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.PixelSurface;
import hearsay.ui.draw.PngWriter;
import hearsay.ui.export.picture.Subtitles.Subtitle;
import hearsay.ui.model.history.Playback;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.DoubleConsumer;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import javafx.scene.Scene;
import javafx.scene.image.Image;

/// The renderer of animated exports. Recordings play in real time, except that long recordings are
/// sped up and quick gossip rounds and a [QuickRun] are slowed down. A story plays one [StepShot]
/// after another, and takes as long as they and its [Subtitles] need.
final class AnimationExport {
  static final long MAX_MILLIS = 20_000;

  /// The frame duration in hundredths of a second, which gives 11 frames per second.
  static final int FRAME_CENTIS = 9;

  /// How long the last frame is shown before the animation repeats.
  static final int LAST_CENTIS = 150;

  private static final long FRAME_NANOS = 10_000_000L * FRAME_CENTIS;

  /// The frames after a step's gossip, in which effects fade. More follow until the cards rest.
  private static final int TAIL_FRAMES = 10;

  /// How long the picture then stands still before the next step.
  static final int HOLD_CENTIS = 120;

  /// The maximum playback duration of an idle period. The timeline uses the same limit.
  private static final long MAX_IDLE_MILLIS = 2_000;

  /// The least time for a gossip round, on average, unless that would exceed [#MAX_MILLIS].
  static final long ROUND_MILLIS = 2_000;

  private static final int SAMPLES = 5;

  /// The number of strengths at which a GIF's palette has each colour of a fading effect.
  private static final int FADE_STEPS = 16;

  /// The number of state changes that fit in an animation at the timeline's slow-motion speed.
  private static final int CHANGES_AT_NORMAL_SPEED = 9;

  private final Recording recording;
  private final PictureExport.View view;
  private final PictureExport.Options options;
  private final long from;

  /// Empty unless the animation goes step by step.
  private final List<StepShot> shots;

  private final List<Long> changes;
  private final long millis;
  private final long playedMillis;
  private final int frames;

  private AnimationExport(
      Recording recording, PictureExport.View view, PictureExport.Options options) {
    this.recording = recording;
    this.view = view;
    this.options = options;
    shots =
        options.isStory()
            ? StepShot.within(recording.journal(), options.from(), options.to())
            : List.of();
    // Skip the empty start, because previews show the first frame.
    var start =
        shots.isEmpty() ? RunStart.position(recording.journal()) : shots.getFirst().step().begin();
    from = start < options.to() ? Math.max(options.from(), start) : options.from();
    changes = QuickRun.changes(recording.journal(), from, options.to());
    millis =
        changes.isEmpty()
            ? Math.max(1, duration(recording.journal(), from, options.to()))
            : MAX_MILLIS;
    playedMillis = playedMillis(recording.journal(), from, options.to(), millis);
    frames = 1 + (int) (playedMillis / (10 * FRAME_CENTIS));
  }

  /// Returns the encoded file, reporting progress from 0 to 1.
  static byte[] of(
      Recording recording,
      PictureExport.Format format,
      PictureExport.View view,
      PictureExport.Options options,
      DoubleConsumer progress)
      throws IOException {
    FxThread.start();
    return new AnimationExport(recording, view, options).render(format, progress);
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
    return switch (view) {
      case GRAPH, INSIDE -> renderGraph(format, progress);
      case DIAGRAM -> renderDiagram(format, progress);
    };
  }

  private byte[] renderGraph(PictureExport.Format format, DoubleConsumer progress)
      throws IOException {
    var graph =
        FxThread.get(() -> new OffscreenGraph(recording, view, options, /* isStill= */ false));
    // A rehearsal without the graph is quick, and finds the longest words and the frame count.
    var words = new ArrayList<PictureFrame.Words>();
    play(graph, _ -> words.add(FxThread.get(graph::words)));
    FxThread.run(() -> graph.open(words));
    LongFunction<Scene> moment =
        position -> {
          graph.seek(position, 0);
          return graph.scene();
        };
    try (var file = writer(format, moment, samplePositions())) {
      var done = new AtomicInteger();
      play(
          graph,
          centis -> {
            add(file, FxThread.get(() -> graph.scene().snapshot(null)), centis);
            progress.accept(Math.min(1, (double) done.getAndIncrement() / words.size()));
          });
      return file.bytes();
    }
  }

  /// Takes a frame of the graph as it is.
  private interface Camera {
    /// @param centis how long the frame is shown, in hundredths of a second
    void take(int centis) throws IOException;
  }

  private void play(OffscreenGraph graph, Camera camera) throws IOException {
    FxThread.run(() -> graph.seek(from, 0));
    rest(opening(), graph, camera);
    if (shots.isEmpty()) {
      camera.take(FRAME_CENTIS);
      playByClock(graph, camera);
    }
    for (var shot : shots) {
      play(shot, graph, camera);
    }
    FxThread.run(() -> graph.seek(options.to(), 0));
    camera.take(LAST_CENTIS);
  }

  private static void rest(List<Subtitle> subtitles, OffscreenGraph graph, Camera camera)
      throws IOException {
    for (var subtitle : subtitles) {
      FxThread.run(() -> graph.show(subtitle));
      camera.take(subtitle.centis());
    }
  }

  /// Returns what is shown before anything moves.
  private List<Subtitle> opening() {
    var subtitles = options.subtitles();
    if (shots.isEmpty()) {
      var taken = StepLog.of(recording.journal()).stream().filter(it -> it.begin() < from);
      return subtitles.after((int) taken.count(), "");
    }
    var first = shots.getFirst();
    var said = subtitles.after(first.number() - 1, "");
    return said.isEmpty() || first.step().begin() < from ? List.of(subtitles.during(first)) : said;
  }

  /// Returns what is shown while the picture rests after a step.
  private List<Subtitle> after(StepShot shot) {
    var said = options.subtitles().after(shot.number(), shot.label());
    boolean isCutShort = shot.next() == options.to() && !shot.isOver();
    return said.isEmpty() || isCutShort ? List.of(options.subtitles().during(shot)) : said;
  }

  private void playByClock(OffscreenGraph graph, Camera camera) throws IOException {
    var speed = changes.isEmpty() ? (double) millis / playedMillis : Playback.ONE_BY_ONE;
    // If not all changes fit anyway, show the first ones at normal speed.
    var speedup =
        changes.size() == QuickRun.MAX_CHANGES ? 1 : 1 + changes.size() / CHANGES_AT_NORMAL_SPEED;
    FxThread.run(() -> graph.setSpeed(speed));
    FxThread.run(graph::play);
    for (var frame = 1; frame < frames && graph.position() < options.to(); frame++) {
      FxThread.run(() -> graph.advance(speedup * FRAME_NANOS));
      camera.take(FRAME_CENTIS);
    }
  }

  private void play(StepShot shot, OffscreenGraph graph, Camera camera) throws IOException {
    FxThread.run(() -> graph.show(options.subtitles().during(shot)));
    FxThread.run(() -> graph.play(shot.step()));
    long gossipFrames = shot.playedMillis() / (10 * FRAME_CENTIS);
    var slow = (double) shot.recordedMillis() / shot.playedMillis();
    int tailFrames = 0;
    for (int frame = 0; tailFrames < TAIL_FRAMES || FxThread.get(graph::areCardsMoving); frame++) {
      boolean isGossip = frame < gossipFrames && graph.position() < shot.settled();
      tailFrames += isGossip ? 0 : 1;
      FxThread.run(() -> graph.setSpeed(isGossip ? slow : 1));
      FxThread.run(() -> graph.advance(FRAME_NANOS));
      if (graph.position() >= from && graph.position() <= options.to()) {
        camera.take(FRAME_CENTIS);
      }
    }
    FxThread.run(graph::finishStep);
    if (shot.next() == options.to()) {
      FxThread.run(() -> graph.seek(options.to(), 0));
    }
    rest(after(shot), graph, camera);
  }

  /// A frame of the diagram.
  private record Still(long position, int centis, Subtitle subtitle) {}

  private byte[] renderDiagram(PictureExport.Format format, DoubleConsumer progress)
      throws IOException {
    var stills = stills();
    var samples = samplePositions();
    var positions = Stream.concat(stills.stream().map(Still::position), samples.stream()).toList();
    var subtitles = stills.stream().map(Still::subtitle).distinct().toList();
    var diagram =
        FxThread.get(() -> new OffscreenDiagram(recording, options, positions, subtitles));
    try (var file = writer(format, at -> diagram.at(at, subtitles.getFirst()), samples)) {
      for (var frame = 0; frame < stills.size(); frame++) {
        var still = stills.get(frame);
        add(
            file,
            FxThread.get(() -> diagram.at(still.position(), still.subtitle()).snapshot(null)),
            still.centis());
        progress.accept((double) frame / stills.size());
      }
      return file.bytes();
    }
  }

  private List<Still> stills() {
    var stills = new ArrayList<Still>();
    opening().forEach(it -> stills.add(new Still(from, it.centis(), it)));
    var opened = stills.isEmpty() ? Subtitle.NARRATION : stills.getLast().subtitle();
    if (!shots.isEmpty()) {
      for (var shot : shots) {
        long gossipFrames = shot.playedMillis() / (10 * FRAME_CENTIS);
        var during = options.subtitles().during(shot);
        stills.addAll(
            byClock(Math.max(from, shot.step().begin()), shot.settled(), gossipFrames, during));
        stills.add(new Still(shot.next(), TAIL_FRAMES * FRAME_CENTIS, during));
        after(shot).forEach(it -> stills.add(new Still(shot.next(), it.centis(), it)));
      }
    } else if (changes.isEmpty()) {
      stills.addAll(byClock(from, options.to(), frames, opened));
    } else {
      var centis = (int) Math.min(100, MAX_MILLIS / 10 / (changes.size() + 2));
      stills.add(new Still(from, centis, opened));
      changes.forEach(position -> stills.add(new Still(position, centis, opened)));
    }
    var last = stills.isEmpty() ? opened : stills.getLast().subtitle();
    stills.add(new Still(options.to(), LAST_CENTIS, last));
    return stills;
  }

  /// Returns `count` frames of a journal range, evenly spaced in time.
  private List<Still> byClock(long first, long end, long count, Subtitle subtitle) {
    var entries = recording.journal().read(first, (int) (end - first));
    long total = Math.max(1, duration(recording.journal(), first, end));
    var stills = new ArrayList<Still>();
    var passed = 0L;
    for (var i = 0; i < entries.size(); i++) {
      var gap = i == 0 ? 0 : entries.get(i).wallMillis() - entries.get(i - 1).wallMillis();
      passed += Math.clamp(gap, 0, MAX_IDLE_MILLIS);
      while (stills.size() < count && passed * count >= stills.size() * total) {
        stills.add(new Still(first + i + 1, FRAME_CENTIS, subtitle));
      }
    }
    return stills;
  }

  private List<Long> samplePositions() {
    return LongStream.range(0, SAMPLES)
        .mapToObj(i -> from + (options.to() - from) * i / (SAMPLES - 1))
        .toList();
  }

  /// A GIF has one palette for all frames, to avoid flicker.
  private AnimationWriter writer(
      PictureExport.Format format, LongFunction<Scene> moment, List<Long> positions)
      throws IOException {
    if (format != PictureExport.Format.GIF) {
      return new ApngWriter();
    }
    var samples = new ArrayList<int[]>();
    for (long at : positions) {
      samples.add(PngWriter.pixels(FxThread.get(() -> moment.apply(at).snapshot(null))));
    }
    return new GifWriter(GifPalette.of(samples, fades(Palette.of(options.isDark()))));
  }

  /// Generates the colours of fading effects. Few of these colours occur in the sampled frames.
  private static int[] fades(Palette palette) {
    var colours =
        List.of(palette.good(), palette.accent(), palette.cut(), palette.ink(), palette.muted());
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
