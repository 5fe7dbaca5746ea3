package hearsay.story;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntBiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Follows a position through an edit, by aligning first the scenes and then the presses.
final class PositionMatch {
  /// What identifies a press, wherever it stands.
  private record Key(Press.Kind kind, String text) {
    int likeness(Key other) {
      return equals(other) ? 4 : kind == other.kind ? 1 : 0;
    }
  }

  private PositionMatch() {}

  static Lecture.Position find(Lecture before, Lecture.Position position, Lecture after) {
    var old = keys(before);
    var edited = keys(after);
    var known = old.stream().flatMap(List::stream).collect(Collectors.toSet());
    boolean isSingleStep =
        Stream.of(old, edited).allMatch(it -> it.size() == 1 && it.getFirst().size() == 2);
    if (!isSingleStep
        && edited.stream()
            .flatMap(List::stream)
            .noneMatch(it -> !it.text().isEmpty() && known.contains(it))) {
      return new Lecture.Position(0, 0); // another story was pasted
    }
    var shown = old.get(position.scene());
    boolean isIntact =
        Collections.frequency(old, shown) == 1 && Collections.frequency(edited, shown) == 1;
    int scene =
        isIntact
            ? edited.indexOf(shown)
            : align(
                sets(old),
                position.scene(),
                sets(edited),
                (a, b) -> (int) a.stream().filter(b::contains).count());
    int press =
        position.press() == 0
            ? 0
            : align(shown, position.press(), edited.get(scene), Key::likeness);
    return new Lecture.Position(scene, press);
  }

  private static List<Set<Key>> sets(List<List<Key>> scenes) {
    return scenes.stream().<Set<Key>>map(Set::copyOf).toList();
  }

  /// Describes each press of each scene.
  private static List<List<Key>> keys(Lecture lecture) {
    return lecture.scenes().stream()
        .map(
            scene ->
                scene.presses().stream()
                    .map(press -> key(lecture.stories().get(scene.story()), scene, press))
                    .toList())
        .toList();
  }

  private static Key key(Story story, Lecture.Part scene, Press press) {
    return new Key(
        press.kind(),
        press.kind() == Press.Kind.STEP
            ? story.sources().get(scene.first() + press.taken() - 1).toString()
            : press.text());
  }

  /// Returns an item's partner in the best alignment, or its predecessor's if it was deleted. Items
  /// that have nothing in common pair up if they are left over.
  private static <T> int align(
      List<T> old, int index, List<T> edited, ToIntBiFunction<T, T> likeness) {
    var paired = new int[old.size()][edited.size()];
    var best = new int[old.size() + 1][edited.size() + 1];
    for (int i = old.size() - 1; i >= 0; i--) {
      for (int j = edited.size() - 1; j >= 0; j--) {
        paired[i][j] =
            1 + old.size() * likeness.applyAsInt(old.get(i), edited.get(j)) + best[i + 1][j + 1];
        best[i][j] = Math.max(paired[i][j], Math.max(best[i + 1][j], best[i][j + 1]));
      }
    }
    int partner = 0;
    for (int i = 0, j = 0; i <= index && j < edited.size(); ) {
      if (best[i][j] == paired[i][j]) {
        partner = j++;
        i++;
      } else if (best[i][j] == best[i + 1][j]) {
        i++;
      } else {
        j++;
      }
    }
    return partner;
  }
}
