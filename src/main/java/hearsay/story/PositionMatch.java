package hearsay.story;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntBiFunction;
import java.util.stream.Stream;

/// Follows a position through an edit.
///
/// - Another story starts at its title. It differs in more than a few presses, and has a new
///   beginning or lacks most of what had been shown.
/// - Otherwise the scenes are aligned, and then the presses of the scene shown.
/// - The result is never past a question that the user had not passed.
final class PositionMatch {
  /// The most presses that a correction changes.
  private static final int FEW = 2;

  /// What identifies a press or the lecture's title, wherever it stands.
  private record Key(Press.Kind kind, String text) {
    int likeness(Key other) {
      return equals(other) ? 4 : kind == other.kind ? 1 : 0;
    }
  }

  /// The keys of a lecture's presses, by scene.
  private record Keys(Lecture lecture, List<List<Key>> scenes) {
    static Keys of(Lecture lecture) {
      return new Keys(
          lecture,
          lecture.scenes().stream()
              .map(scene -> scene.presses().stream().map(it -> key(lecture, scene, it)).toList())
              .toList());
    }

    List<Key> all() {
      return withTitle(scenes.stream().flatMap(List::stream));
    }

    List<Key> before(Lecture.Position position) {
      return withTitle(
          Stream.concat(
              scenes.stream().limit(position.scene()).flatMap(List::stream),
              scenes.get(position.scene()).stream().limit(position.press())));
    }

    private List<Key> withTitle(Stream<Key> keys) {
      return Stream.concat(Stream.of(new Key(Press.Kind.SCENE, lecture.title())), keys)
          .filter(it -> !it.text().isEmpty())
          .toList();
    }

    List<Key> questionsBefore(Lecture.Position position) {
      return before(position).stream().filter(it -> it.kind() == Press.Kind.ASK).toList();
    }

    /// Whether steps have followed a question whose answer is still to be marked.
    boolean awaitsAnswer(Lecture.Position position) {
      var press = lecture.scenes().get(position.scene()).presses().get(position.press());
      return press.kind() == Press.Kind.STEP && press.question() != null;
    }

    Lecture.Position question(int index) {
      for (int scene = 0, left = index; ; scene++) {
        for (int press = 0; press < scenes.get(scene).size(); press++) {
          if (scenes.get(scene).get(press).kind() == Press.Kind.ASK && left-- == 0) {
            return new Lecture.Position(scene, press);
          }
        }
      }
    }
  }

  private PositionMatch() {}

  static Lecture.Position find(Lecture before, Lecture.Position position, Lecture after) {
    var old = Keys.of(before);
    var edited = Keys.of(after);
    var oldKeys = old.all();
    var keys = edited.all();
    var shown = old.before(position);
    boolean isCorrection = Math.max(missing(oldKeys, keys), missing(keys, oldKeys)) <= FEW;
    boolean beginsAlike = oldKeys.stream().findFirst().equals(keys.stream().findFirst());
    if (!isCorrection && (!beginsAlike || 2 * missing(shown, keys) > shown.size())) {
      return new Lecture.Position(0, 0);
    }
    var found = align(old.scenes(), position, edited.scenes());
    var passed = old.questionsBefore(position);
    if (old.awaitsAnswer(position) && !edited.awaitsAnswer(found)) {
      passed = passed.subList(0, passed.size() - 1);
    }
    var asked = edited.questionsBefore(found);
    for (int index = 0; index < asked.size(); index++) {
      var question = asked.get(index);
      boolean isReworded =
          isCorrection && asked.size() == passed.size() && !oldKeys.contains(question);
      if (!isReworded
          && Collections.frequency(asked.subList(0, index + 1), question)
              > Collections.frequency(passed, question)) {
        return edited.question(index);
      }
    }
    return found;
  }

  static Lecture.Position align(Lecture before, Lecture.Position position, Lecture after) {
    return align(Keys.of(before).scenes(), position, Keys.of(after).scenes());
  }

  /// Counts the keys that `others` lacks.
  private static long missing(List<Key> keys, List<Key> others) {
    var known = Set.copyOf(others);
    return keys.stream().filter(it -> !known.contains(it)).count();
  }

  private static Key key(Lecture lecture, Lecture.Part scene, Press press) {
    var sources = lecture.stories().get(scene.story()).sources();
    return new Key(
        press.kind(),
        press.kind() == Press.Kind.STEP
            ? sources.get(scene.first() + press.taken() - 1).toString()
            : press.text());
  }

  private static Lecture.Position align(
      List<List<Key>> old, Lecture.Position position, List<List<Key>> edited) {
    var shown = old.get(position.scene());
    boolean isIntact =
        Collections.frequency(old, shown) == 1 && Collections.frequency(edited, shown) == 1;
    int scene =
        isIntact
            ? edited.indexOf(shown)
            : align(old, position.scene(), edited, (a, b) -> a.size() - (int) missing(a, b));
    int press =
        position.press() == 0
            ? 0
            : align(shown, position.press(), edited.get(scene), Key::likeness);
    return new Lecture.Position(scene, press);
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
