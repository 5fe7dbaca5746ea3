package hearsay.bench;

import java.awt.Point;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Makes presses in the window of another process, and films the screen after each.
final class PressTimer {
  /// A look takes processor time from the window, so only the first change is watched closely.
  private static final Duration CLOSE_LOOKS = Duration.ofMillis(4);

  private static final Duration TIMED_LOOKS = Duration.ofMillis(12);
  private static final Duration IDLE_LOOKS = Duration.ofMillis(50);
  private static final Duration START_LIMIT = Duration.ofSeconds(60);
  private static final Duration WARM_UP = Duration.ofSeconds(4);
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(10);
  private static final Duration STILL_LIMIT = Duration.ofSeconds(40);

  /// How long the picture must be still after a press that is not timed.
  private static final Duration BRIEFLY = Duration.ofMillis(300);

  private static final Point MIDDLE = new Point(VirtualScreen.WIDTH / 2, VirtualScreen.HEIGHT / 2);
  private static final Point ASIDE = new Point(1, VirtualScreen.HEIGHT / 2);

  /// What follows a press, which decides how long it is filmed.
  enum Sequel {
    NOTHING(Duration.ofMillis(500), ANSWER_LIMIT),
    /// Content that is loaded in the background, while the picture stands still.
    LOADING(Duration.ofMillis(1_300), ANSWER_LIMIT),
    /// A lesson's page, beside a stage that plays its steps. Only the screen's left quarter is
    /// watched, until the next timed press.
    PAGE(Duration.ofMillis(2_500), ANSWER_LIMIT),
    /// Messages that move, or counters that tick. The film ends before the first message lands, at
    /// the default delay.
    MOTION(Duration.ofMillis(1_300), Duration.ofMillis(600));

    /// How long the picture must be still for the press to be over.
    private final Duration still;

    /// The longest film, from the first change on.
    private final Duration length;

    Sequel(Duration still, Duration length) {
      this.still = still;
      this.length = length;
    }
  }

  private final VirtualScreen screen;
  private final FakeInput input;
  private final @Nullable Path pictures;
  private final Picture picture;
  private final Map<String, List<Optional<Film.Latency>>> results = new LinkedHashMap<>();

  /// How long the picture must yet be still before a press can be timed.
  private Duration unrest = BRIEFLY;

  private int watchedWidth = VirtualScreen.WIDTH;

  /// @param pictures an existing folder for the last picture of each film, or null
  PressTimer(VirtualScreen screen, FakeInput input, @Nullable Path pictures) {
    this.screen = screen;
    this.input = input;
    this.pictures = pictures;
    picture = screen.picture();
  }

  /// For each press in the order of their first use, the latency of each use if it has one.
  Map<String, List<Optional<Film.Latency>>> results() {
    return results;
  }

  /// Looks at the picture once it is still.
  Landmarks landmarks() throws InterruptedException {
    var _ = awaitStill();
    return new Landmarks(screen.picture());
  }

  /// Waits until the window has started, and its start has no more work in the background.
  void awaitWindow(ProcessHandle window) throws IOException, InterruptedException {
    input.moveTo(ASIDE);
    long began = System.nanoTime();
    while (!new Landmarks(screen.picture()).hasStage()) {
      if (!window.isAlive() || System.nanoTime() - began > START_LIMIT.toNanos()) {
        throw new IOException("no graph came onto the screen");
      }
      WindowProbe.rest(BRIEFLY);
    }
    input.focusAt(MIDDLE);
    input.press("Shift_L"); // links the native calls before any is timed
    WindowProbe.rest(WARM_UP);
  }

  void timeKeys(String name, String keys, Sequel sequel) throws IOException, InterruptedException {
    time(name, () -> input.press(keys), sequel);
  }

  /// Times a click, once the control has answered the pointer's arrival.
  void timeClick(String name, Optional<Point> target, Sequel sequel)
      throws IOException, InterruptedException {
    if (target.isPresent()) {
      hover(target.get());
      time(name, input::click, sequel);
    } else {
      keep(name, Optional.empty());
    }
  }

  private void time(String name, Runnable press, Sequel sequel)
      throws IOException, InterruptedException {
    boolean wasStill = awaitStill();
    watchedWidth = sequel == Sequel.PAGE ? VirtualScreen.WIDTH / 4 : VirtualScreen.WIDTH;
    var film =
        film(
            press,
            it -> it.hasChanged() ? TIMED_LOOKS : CLOSE_LOOKS,
            it ->
                it.hasChanged()
                    ? it.isStillFor(sequel.still)
                        || it.sinceFirstChange().compareTo(sequel.length) > 0
                    : it.isStillFor(ANSWER_LIMIT));
    var latency = sequel == Sequel.MOTION ? film.latencyAmidMotion() : film.latency();
    int use = keep(name, latency.filter(_ -> wasStill));
    if (pictures != null) {
      picture.save(pictures.resolve("%s %d.png".formatted(name, use)));
    }
    unrest = film.isStillFor(sequel.still) ? Duration.ZERO : sequel.still;
  }

  private int keep(String name, Optional<Film.Latency> latency) {
    var uses = results.computeIfAbsent(name, _ -> new ArrayList<>());
    uses.add(latency);
    return uses.size();
  }

  /// Presses keys without timing them, and waits for their answer.
  void press(String keys) throws InterruptedException {
    answer(() -> input.press(keys));
  }

  void type(String text) throws InterruptedException {
    answer(() -> input.type(text));
  }

  /// Clicks without timing it.
  void click() {
    input.click();
    unrest = Sequel.MOTION.still;
  }

  void hover(Point point) {
    input.moveTo(point);
    unrest = unrest.isZero() ? BRIEFLY : unrest;
  }

  /// Moves the pointer off the window, so that no tooltip appears during a later press.
  void leave() {
    hover(ASIDE);
  }

  private void answer(Runnable press) throws InterruptedException {
    var _ = film(press, _ -> IDLE_LOOKS, it -> it.hasChanged() || it.isStillFor(ANSWER_LIMIT));
    unrest = BRIEFLY;
    var _ = awaitStill();
    input.focusAt(MIDDLE); // without a window manager, a window that closes keeps the keyboard
  }

  /// Returns false if the picture does not come to rest.
  private boolean awaitStill() throws InterruptedException {
    var time = unrest;
    unrest = Duration.ZERO;
    return time.isZero()
        || film(
                () -> {},
                _ -> IDLE_LOOKS,
                it -> it.isStillFor(time) || it.sinceFirstChange().compareTo(STILL_LIMIT) > 0)
            .isStillFor(time);
  }

  private Film film(Runnable press, Function<Film, Duration> betweenLooks, Predicate<Film> isOver)
      throws InterruptedException {
    screen.copyTo(picture);
    var film = new Film(picture, watchedWidth);
    long began = System.nanoTime();
    press.run();
    while (!isOver.test(film)) {
      WindowProbe.rest(betweenLooks.apply(film));
      screen.copyTo(picture);
      film.add(picture, System.nanoTime() - began);
    }
    return film;
  }
}
