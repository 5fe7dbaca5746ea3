package hearsay.teach.practice;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.grade.TypedAnswer;
import hearsay.teach.practice.Marking.Mark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Marks a student's boxes, and explains the first mistake.
///
/// @param moves the run under the printed rules, or null if there are none
record Marker(
    List<String> names, List<Value> answers, @Nullable Moves<?> moves, ProcessNames processes) {
  private static final Texts TEXTS = Texts.of(Marker.class);

  /// In a box, unlike in a file of answers, a dash cannot mean that the answer was left out.
  private static final Pattern EMPTY_SET = Pattern.compile("[∅Øø\\p{Pd}−]|[{(\\[] ?[})\\]]");

  /// With more slips than this, naming them all would not help.
  private static final int MAX_ALTERNATIVES = 2;

  Marking mark(List<String> texts) {
    var typed = new HashMap<Integer, Value>();
    var marks = new ArrayList<Mark>();
    int first = -1;
    for (int box = 0; box < answers.size(); box++) {
      var value = parse(texts.get(box)).orElse(null);
      boolean isRight = answers.get(box).equals(value);
      boolean isEmpty = texts.get(box).isBlank();
      if (value != null) {
        typed.put(box, value);
      }
      marks.add(isRight ? Mark.RIGHT : isEmpty || value != null ? Mark.OPEN : Mark.UNREADABLE);
      first = first < 0 && !isRight && !isEmpty ? box : first;
    }
    if (first < 0) {
      return progress(marks);
    }
    return marks.get(first) == Mark.UNREADABLE
        ? new Marking(
            marks, first, Optional.empty(), TEXTS.get("unreadable", names.get(first)), format())
        : mistake(marks, first, typed);
  }

  Optional<Value> parse(String text) {
    var answer = answers.getFirst();

    return answer instanceof Value.Cart && EMPTY_SET.matcher(text.strip()).matches()
        ? Optional.of(new Value.Cart(Set.of()))
        : TypedAnswer.like(answer, processes).parse(text);
  }

  /// Says how to write an answer.
  String format() {
    return switch (answers.getFirst()) {
      case Value.Cart _ -> TEXTS.get("format.items");
      case Value.Vector(var entries) ->
          TEXTS.get(
              "format.vector",
              entries.size(),
              "2, 1" + ", 0".repeat(Math.max(0, entries.size() - 2)));
      case Value _ -> TEXTS.get("format.number");
    };
  }

  private Mark later(int box, List<Value> typed, List<Mark> marks) {
    var explained = explained(box);
    if (explained == null) {
      return Mark.OPEN;
    }
    var wrongInputs =
        explained.inputs(box).stream()
            .filter(it -> !typed.get(it).equals(answers.get(it)))
            .toList();
    boolean isCarried =
        !wrongInputs.isEmpty() && wrongInputs.stream().noneMatch(it -> marks.get(it) == Mark.OPEN);
    return isCarried && explained.follows(box, typed) ? Mark.FOLLOWS : Mark.OPEN;
  }

  /// Returns the moves if they agree with the labels of a box and its inputs. They may not in a
  /// lesson with gossip, for example, and an explanation would then be false. The arithmetic also
  /// has no place for the second entry of a node that has restarted.
  private @Nullable Moves<?> explained(int box) {
    if (moves == null || moves.all().get(box).past().anyMatch(it -> it.event().life() > 0)) {
      return null;
    }
    var computed = moves.answers();
    return Stream.concat(Stream.of(box), moves.inputs(box).stream())
            .allMatch(it -> computed.get(it).equals(answers.get(it)))
        ? moves
        : null;
  }

  private Marking mistake(List<Mark> marks, int first, Map<Integer, Value> typed) {
    var values = new ArrayList<>(answers);
    typed.forEach(values::set);
    var explained = explained(first);
    var diagnosis = explained == null ? Diagnosis.NONE : Diagnosis.of(explained, typed, first);
    boolean isLocated = moves != null && typed.keySet().containsAll(moves.inputs(first));
    marks.set(first, isLocated ? Mark.FIRST_MISTAKE : Mark.WRONG);
    var repeats = new ArrayList<String>();
    for (int box = first + 1; box < answers.size(); box++) {
      boolean isWrong = !values.get(box).equals(answers.get(box));
      if (isWrong && diagnosis.repeats().contains(box)) {
        marks.set(box, Mark.WRONG);
        repeats.add(names.get(box));
      } else if (isWrong) {
        marks.set(box, later(box, values, marks));
      }
    }
    var detail = new StringJoiner(" ");
    detail.add(
        explained == null
            ? TEXTS.get("working.answer", answers.get(first).label())
            : explained.working(first, values.get(first)));
    if (!isLocated) {
      detail.add(guess(diagnosis));
    } else if (diagnosis.slips().size() <= MAX_ALTERNATIVES) {
      diagnosis.slips().forEach(slip -> detail.add(TEXTS.get("reason." + slip.key())));
    }
    if (isLocated && !repeats.isEmpty()) {
      detail.add(TEXTS.get("repeated", String.join(", ", repeats)));
    }
    var headline =
        isLocated ? diagnosis.slip().map(it -> "slip." + it.key()).orElse("mistake") : "wrong";
    return new Marking(
        marks, first, diagnosis.slip(), TEXTS.get(headline, names.get(first)), detail.toString());
  }

  /// Says what can be told of a mistake that may have been made in an empty box.
  private String guess(Diagnosis diagnosis) {
    return diagnosis
        .slip()
        .filter(_ -> diagnosis.origins().size() == 1)
        .map(slip -> TEXTS.get("slip." + slip.key(), names.get(diagnosis.origins().getFirst())))
        .map(slip -> TEXTS.get("wrong.guess", slip))
        .orElseGet(() -> TEXTS.get("wrong.earlier"));
  }

  /// Marks the pairs of a student whose boxes are all right.
  Marking markPairs(List<Pair> pairs, List<String> chosen) {
    var marks = new ArrayList<>(Collections.nCopies(answers.size(), Mark.RIGHT));
    for (int i = 0; i < pairs.size(); i++) {
      boolean isRight = pairs.get(i).answer().keyword().equals(chosen.get(i));
      marks.add(isRight ? Mark.RIGHT : chosen.get(i).isEmpty() ? Mark.OPEN : Mark.WRONG);
    }
    int wrong = marks.indexOf(Mark.WRONG);
    if (wrong < 0) {
      int open = marks.indexOf(Mark.OPEN);
      return new Marking(
          marks,
          open,
          Optional.empty(),
          TEXTS.get(open < 0 ? "solved" : "pairs.open"),
          open < 0 ? "" : TEXTS.get("pairs.keys"));
    }
    var pair = pairs.get(wrong - answers.size());
    var order = pair.answer().keyword();
    return new Marking(
        marks,
        wrong,
        Optional.empty(),
        TEXTS.get("pairs." + order, names.get(pair.first()), names.get(pair.second())),
        TEXTS.get(
            "pairs.reason." + order,
            answers.get(pair.first()).text(),
            answers.get(pair.second()).text()));
  }

  private Marking progress(List<Mark> marks) {
    int open = Collections.frequency(marks, Mark.OPEN);
    var key = open == 0 ? "solved" : open == marks.size() ? "empty" : "so_far";
    return new Marking(
        marks,
        marks.indexOf(Mark.OPEN),
        Optional.empty(),
        TEXTS.get(key, marks.size() - open, marks.size()),
        open == 0 ? "" : format());
  }
}
