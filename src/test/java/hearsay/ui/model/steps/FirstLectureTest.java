package hearsay.ui.model.steps;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.NodeNames;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Presents the stories of `docs/first-lecture.md` in one window, and compares what the nodes show
/// with the page's tables.
class FirstLectureTest {
  private static final Path PAGE = Path.of("docs/first-lecture.md");
  private static final Path STORIES = Path.of("assets/lectures");

  /// A row's last press of *Next*, and its last column.
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| (?:\\d+–)?(\\d+) \\|.*\\| (.+) \\|$");

  private record Row(int presses, String values) {}

  private record Part(String story, List<Row> rows) {}

  private Presenter teacher;

  @BeforeEach
  void start() throws IOException {
    teacher = new Presenter(5, Rule.PN);
  }

  @AfterEach
  void stop() {
    teacher.close();
  }

  @Test
  void pageUsesEveryStoryInOrder() throws IOException {
    try (var files = Files.list(STORIES)) {
      assertThat(parts())
          .map(Part::story)
          .isEqualTo(files.map(file -> file.getFileName().toString()).sorted().toList());
    }
  }

  @Test
  @Tag("long")
  void everyPressShowsTheValuesOnThePage() throws IOException {
    for (var part : parts()) {
      open(part.story());
      int presses = 0;
      for (var row : part.rows()) {
        next(row.presses() - presses);
        presses = row.presses();
        assertThat(values()).as("%s after press %d", part.story(), presses).isEqualTo(row.values());
      }
      assertThat(teacher.list().taken())
          .as("the table of %s covers all steps", part.story())
          .isEqualTo(teacher.list().steps().size());

      teacher.back();
      teacher.next();
      assertThat(values())
          .as("%s after Back and Next", part.story())
          .isEqualTo(part.rows().getLast().values());
    }
  }

  @Test
  @Tag("long")
  void majorityConfirmsItsWriteAndTheMinorityTimesOut() {
    open("5-majority.story");

    next(2);
    assertThat(teacher.lab.now().requests().confirmed()).isOne();
    assertThat(teacher.lab.now().requests().unknown()).isZero();

    next(1);
    assertThat(teacher.lab.now().requests().confirmed()).isOne();
    assertThat(teacher.lab.now().requests().unknown()).isOne();
  }

  private void open(String story) {
    var file = STORIES.resolve(story);
    teacher.act(it -> it.sessions().open(file, it.storyPlayer().opener(file)));
    teacher.lab.until(() -> teacher.list().taken() == 0 && !teacher.list().steps().isEmpty());
  }

  private void next(int presses) {
    for (int press = 0; press < presses; press++) {
      teacher.next();
    }
  }

  /// Writes what the nodes show in the notation of the page.
  private String values() {
    var now = teacher.lab.now();
    var separator = Rule.CARTS.contains(now.rule()) ? "; " : ", ";
    return NodeNames.sorted(now.nodes().keySet()).stream()
        .map(node -> value(now, node))
        .collect(joining(separator));
  }

  private static String value(ClusterSnapshot now, String node) {
    return switch (now.node(node).orElseThrow().state()) {
      case CounterState counter -> counter.value().toString();
      case CartState cart when cart.items().isEmpty() -> "empty";
      case CartState cart ->
          cart.items().stream()
              .map(item -> item.name().toLowerCase(Locale.ROOT))
              .sorted()
              .collect(joining(", "));
    };
  }

  /// Returns each story that the page opens, with the rows that follow it.
  private static List<Part> parts() throws IOException {
    var sections = List.of(Files.readString(PAGE).split("Open \\[", -1));
    var parts = new ArrayList<Part>();
    for (var section : sections.subList(1, sections.size())) {
      var rows =
          ROW.matcher(section)
              .results()
              .map(row -> new Row(Integer.parseInt(row.group(1)), row.group(2)))
              .toList();
      parts.add(new Part(section.substring(0, section.indexOf(']')), rows));
    }
    return parts;
  }
}
