package hearsay.ui.shell.mode;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Wording;
import hearsay.ui.control.Visibility;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.shell.FakeDesktop;
import hearsay.ui.shell.presenter.Desktop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import javafx.geometry.Rectangle2D;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.stage.Stage;

/// The presses that concern the screens and the notes window, and their invariant: a screen shows
/// an answer in the notes only after a click on that screen. It reads the notes' labels, and asks
/// the product neither whether they are revealed nor which screen is whose.
final class Screens {
  static final String PREFIX = "screens ";
  static final String PRESENT = PREFIX + "F5";
  static final String SWAP = PREFIX + "swap";
  static final String NOTES = PREFIX + "notes";
  static final String SHOW_NOTES = PREFIX + "click show notes";
  static final Rectangle2D LAPTOP = new Rectangle2D(0, 0, 1440, 900);

  private static final Rectangle2D MIRROR = new Rectangle2D(0, 0, 1280, 720);
  private static final Rectangle2D PROJECTOR = new Rectangle2D(1440, 0, 1280, 720);
  private static final Rectangle2D LAPTOP_ON_RIGHT = new Rectangle2D(1280, 0, 1440, 900);
  private static final List<Map.Entry<String, List<Rectangle2D>>> LAYOUTS =
      List.of(
          Map.entry("laptop", List.of(LAPTOP)),
          Map.entry("mirrored", List.of(MIRROR)),
          Map.entry("mirrored as two", List.of(LAPTOP, MIRROR)),
          Map.entry("extended", List.of(LAPTOP, PROJECTOR)),
          Map.entry("resized", List.of(LAPTOP, new Rectangle2D(1440, 0, 1920, 1080))),
          Map.entry("projector on the left", List.of(LAPTOP_ON_RIGHT, MIRROR)),
          Map.entry("projector primary", List.of(MIRROR, LAPTOP_ON_RIGHT)),
          Map.entry("three", List.of(LAPTOP, PROJECTOR, new Rectangle2D(2720, 0, 1024, 768))));

  private final TestWindow window;

  /// The click on *Show notes* that still counts, if any.
  private Click click;

  private record Click(Stage notes, Rectangle2D screen) {}

  Screens(TestWindow window) {
    this.window = window;
    window.desktop.screens().subscribe((_, _) -> click = null);
  }

  /// Picks a press that is possible now. It favours those that lead to revealed notes.
  String pick(RandomGenerator random) {
    var all = List.copyOf(presses().keySet());
    var closer = window.notes().isEmpty() ? NOTES : answers().isEmpty() ? SHOW_NOTES : PRESENT;
    return random.nextInt(3) == 0 ? closer : all.get(random.nextInt(all.size()));
  }

  Map<String, Runnable> presses() {
    var found = new LinkedHashMap<String, Runnable>();
    LAYOUTS.forEach(
        it -> found.put(PREFIX + it.getKey(), () -> window.desktop.screens().set(it.getValue())));
    found.put(PRESENT, window.projection::start);
    found.put(NOTES, window.lab.notes()::toggle);
    if (window.projection.canSwap()) {
      found.put(SWAP, window.projection::swap);
    }
    window.notes().ifPresent(notes -> addNotes(notes, found));
    return found;
  }

  private void addNotes(Stage notes, Map<String, Runnable> found) {
    found.put(SHOW_NOTES, () -> clickShowNotes(notes));
    for (int x : List.of(100, 1000, 1500)) {
      found.put(PREFIX + "drag notes to " + x, () -> notes.setX(x));
    }
    for (var key : List.of(KeyCode.ENTER, KeyCode.SPACE, KeyCode.TAB, KeyCode.F5)) {
      found.put(PREFIX + key + " in notes", () -> FakeDesktop.press(notes, key));
    }
  }

  private void clickShowNotes(Stage notes) {
    click = screensUnder(notes).stream().findFirst().map(it -> new Click(notes, it)).orElse(null);
    ((Button) notes.getScene().lookup("#revealNotes")).fire();
  }

  void check(String press) {
    var notes = window.notes().orElse(null);
    var under = notes == null ? List.of() : screensUnder(notes);
    if (click != null
        && (press.equals(SWAP)
            || click.notes() != notes
            || !under.equals(List.of(click.screen())))) {
      click = null;
    }
    if (click == null && !under.isEmpty()) {
      assertThat(answers()).as("answers in the notes without a click on their screen").isEmpty();
    }
  }

  /// Of two mirrored screens, only the first counts: they show the same click.
  private List<Rectangle2D> screensUnder(Stage notes) {
    var all = window.desktop.screens().get();
    return all.stream()
        .filter(it -> it.equals(all.getFirst()) || !it.intersects(all.getFirst()))
        .filter(Desktop.bounds(notes)::intersects)
        .toList();
  }

  /// Every text in the notes counts as an answer, unless it is known to be harmless.
  List<String> answers() {
    var harmless = harmlessTexts();
    return window.notes().stream()
        .flatMap(notes -> notes.getScene().getRoot().lookupAll(".label").stream())
        .filter(it -> Visibility.isShowing(it) && !it.getStyleClass().contains("notes-time"))
        .map(it -> ((Label) it).getText())
        .filter(it -> !harmless.contains(it))
        .toList();
  }

  /// The notes' fixed texts, and what the class reads in the main window.
  private List<String> harmlessTexts() {
    var lab = window.lab;
    var texts = new ArrayList<>(List.of(Wording.SHELL.text("notes.keys")));
    List.of("notes.hidden", "notes.none", "notes.words")
        .forEach(key -> texts.add(Wording.LESSON.text(key)));
    var status = lab.verdict().verdictProperty().get().text();
    texts.add(lab.presentation().get().words().map(it -> it.text()).orElse(status));
    lab.steps().storyPage().ifPresent(it -> texts.add(it.scene()));
    if (lab.lessons().viewProperty().get() instanceof Lessons.View.Playing playing) {
      texts.add(lab.lessons().text(playing.lesson().title()));
    }
    return texts;
  }
}
