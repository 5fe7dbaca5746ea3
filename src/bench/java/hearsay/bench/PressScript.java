package hearsay.bench;

import static hearsay.bench.PressTimer.Sequel.LOADING;
import static hearsay.bench.PressTimer.Sequel.MOTION;
import static hearsay.bench.PressTimer.Sequel.NOTHING;
import static hearsay.bench.PressTimer.Sequel.PAGE;

import java.io.IOException;
import java.util.List;

/// The presses that are timed. Each part leaves the window fit for its repeat and the later parts.
record PressScript(PressTimer window) {
  /// Each part is played this often: for the first use, and again.
  static final int USES = 2;

  private static final String SEARCH = "Control_L+k";

  private interface Part {
    void play() throws IOException, InterruptedException;
  }

  /// Plays all parts, or only the first if `isQuick`.
  void play(boolean isQuick) throws IOException, InterruptedException {
    List<Part> parts =
        List.of(
            () -> toggle("pause", "space", "space", NOTHING),
            () -> toggle("search", SEARCH, "Escape", LOADING),
            () -> toggle("course", "F2", "F2", LOADING),
            () -> toggle("inside", "a", "a", MOTION),
            () -> toggle("details", "e", "e", MOTION),
            () -> toggle("editor", "Control_L+e", "Escape", NOTHING),
            () -> toggle("present", "F5", "Escape", NOTHING),
            () -> toggle("help", "F1", "Escape", NOTHING),
            this::steps,
            this::plus,
            this::link,
            this::menu,
            // These come last, because they replace the nodes with their own.
            () -> open("lesson", "a lossy network", PAGE),
            () -> toggle("lesson, next page", "Next", "Prior", PAGE),
            () -> open("lecture", "lectures replicas", LOADING),
            () -> toggle("lecture, next press", "Next", "Prior", NOTHING));
    for (var part : isQuick ? parts.subList(0, 1) : parts) {
      for (int use = 0; use < USES; use++) {
        part.play();
      }
    }
  }

  private void toggle(String name, String keys, String undo, PressTimer.Sequel sequel)
      throws IOException, InterruptedException {
    window.timeKeys(name, keys, sequel);
    window.press(undo);
  }

  private void steps() throws IOException, InterruptedException {
    window.timeKeys("update", "1", MOTION);
    window.timeKeys("back", "Prior", NOTHING);
    window.timeKeys("next", "Next", MOTION);
    window.press("End");
  }

  private void link() throws IOException, InterruptedException {
    var link = window.landmarks().link();
    window.timeClick("click a link", link, NOTHING);
    if (link.isPresent()) {
      window.click();
      window.leave();
    }
  }

  private void menu() throws IOException, InterruptedException {
    window.timeClick("click a menu", window.landmarks().firstMenu(), NOTHING);
    window.press("Escape");
    window.timeClick("click in the toolbar", window.landmarks().firstToolbarButton(), NOTHING);
    window.leave();
    window.press("End");
  }

  /// A small node shows its + only under the pointer.
  private void plus() throws IOException, InterruptedException {
    var node = window.landmarks().node();
    if (node.isPresent()) {
      window.hover(node.get());
    }
    window.timeClick("click +", node.flatMap(window.landmarks()::plusOf), MOTION);
    window.leave();
  }

  private void open(String name, String query, PressTimer.Sequel sequel)
      throws IOException, InterruptedException {
    window.press(SEARCH);
    window.type(query);
    window.timeKeys(name, "Return", sequel);
  }
}
