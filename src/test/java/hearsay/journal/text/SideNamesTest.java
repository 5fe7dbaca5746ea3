package hearsay.journal.text;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Direction;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.sides.Group;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class SideNamesTest {
  private static final Set<String> WEST = Set.of("n1", "n2", "n3");
  private static final Set<String> EAST = Set.of("n4", "n5");

  private final Story story =
      Story.of(Rule.PN, "n1", "n2", "n3", "n4", "n5")
          .happens(
              new JournalEvent.SidesNamed(
                  Map.of("n1", "West", "n2", "West", "n3", "West", "n4", "East", "n5", "East")))
          .partition(WEST, EAST);

  /// Returns the given name of each node's side, or "-" if it has none.
  private List<String> names(String... nodes) {
    var now = story.snapshot();
    return List.of(nodes).stream()
        .flatMap(node -> now.groups().stream().filter(side -> side.members().contains(node)))
        .map(side -> SideNames.given(side, now).orElse("-"))
        .toList();
  }

  private void healAll() {
    Story.mesh("n1", "n2", "n3", "n4", "n5").forEach(link -> story.heal(link.from(), link.to()));
  }

  @Test
  void fragmentsOfASideHaveLetters() {
    story.partition(Set.of("n1"), Set.of("n2", "n3"));

    var now = story.snapshot();
    assertThat(now.groups()).map(it -> SideNames.brief(now, it)).containsExactly("East", "B", "C");
    assertThat(now.groups())
        .map(it -> SideNames.title(now, it))
        .containsExactly("East", "Side B", "Side C");
  }

  @Test
  void sideKeepsItsNameWhenANodeCrashesOrLeaves() {
    story.crash("n1").remove("n5");

    assertThat(names("n2", "n4")).containsExactly("West", "East");
  }

  @Test
  void nodeThatJoinedLaterDoesNotChangeAName() {
    var grown = new Group(1, Set.of("n4", "n5", "n6"), Set.of());

    assertThat(SideNames.brief(story.start("n6").snapshot(), grown)).isEqualTo("East");
  }

  @Test
  void joinedSidesHaveNoName() {
    healAll();

    assertThat(names("n1")).containsExactly("-");
  }

  @Test
  void laterSplitHasANameOnlyForTheSameNodes() {
    healAll();
    story.partition(Set.of("n1", "n2"), Set.of("n3", "n4", "n5"));
    assertThat(names("n1", "n4")).containsExactly("-", "-");

    story.partition(Set.of("n3"), EAST);
    assertThat(names("n1", "n3", "n4")).containsExactly("-", "-", "East");
  }

  @Test
  void newNameReplacesOnlyThatOfItsNodes() {
    story.happens(new JournalEvent.SidesNamed(Map.of("n1", "North")));
    story.partition(Set.of("n1"), Set.of("n2", "n3"));

    assertThat(names("n1", "n2", "n4")).containsExactly("North", "-", "East");
  }

  @Test
  void nameThatIsUsedAgainMovesToItsNewNodes() {
    story.happens(new JournalEvent.SidesNamed(Map.of("n4", "WEST", "n5", "WEST")));

    assertThat(names("n1", "n4")).containsExactly("-", "WEST");
  }

  @Test
  void rightToLeftNameHasDirectionMarks() {
    story.happens(new JournalEvent.SidesNamed(Map.of("n4", "מזרח", "n5", "מזרח")));

    assertThat(names("n4"))
        .containsExactly(Direction.LEFT_TO_RIGHT + "מזרח" + Direction.LEFT_TO_RIGHT);
  }
}
