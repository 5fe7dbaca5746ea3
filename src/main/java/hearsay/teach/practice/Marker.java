package hearsay.teach.practice;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.grade.TypedAnswer;
import hearsay.teach.practice.Marking.Mark;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Marks a student's boxes, and explains the first mistake.
///
/// @param moves the run under its topic's rule, or null if no topic explains these answers
record Marker(
    List<String> names, List<Value> answers, @Nullable Moves<?> moves, ProcessNames processes) {
  private static final Texts TEXTS = Texts.of(Marker.class);

  /// In a box, unlike in a file of answers, a dash cannot mean that the answer was left out.
  private static final Pattern EMPTY_SET = Pattern.compile("[∅Øø\\p{Pd}−]|[{(\\[] ?[})\\]]");

  Marking mark(List<String> texts) {
    var typed = new ArrayList<>(answers);
    var marks = new ArrayList<Mark>();
    int first = -1;
    for (int box = 0; box < answers.size(); box++) {
      var value = parse(texts.get(box));
      typed.set(box, value.orElse(answers.get(box)));
      var mark = texts.get(box).isBlank() ? Mark.OPEN : Mark.UNREADABLE;
      if (value.isPresent()) {
        mark =
            value.get().equals(answers.get(box))
                ? Mark.RIGHT
                : first < 0 ? Mark.FIRST_MISTAKE : later(box, typed, marks);
      }
      marks.add(mark);
      first = first < 0 && (mark == Mark.FIRST_MISTAKE || mark == Mark.UNREADABLE) ? box : first;
    }
    if (first < 0) {
      return progress(marks);
    }
    return marks.get(first) == Mark.UNREADABLE
        ? new Marking(
            marks, first, Optional.empty(), TEXTS.get("unreadable", names.get(first)), format())
        : mistake(marks, first, typed.get(first));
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

  /// Returns the moves if they agree with the labels of a box and its inputs. They may not after a
  /// crash, for example, and an explanation would then be false.
  private @Nullable Moves<?> explained(int box) {
    if (moves == null) {
      return null;
    }
    var computed = moves.answers();
    return Stream.concat(Stream.of(box), moves.inputs(box).stream())
            .allMatch(it -> computed.get(it).equals(answers.get(it)))
        ? moves
        : null;
  }

  private Marking mistake(List<Mark> marks, int box, Value typed) {
    var explained = explained(box);
    var slip = explained == null ? Optional.<Slip>empty() : explained.slip(box, typed);
    var working =
        explained == null
            ? TEXTS.get("working.answer", answers.get(box).label())
            : explained.working(box, typed);
    return new Marking(
        marks,
        box,
        slip,
        TEXTS.get(
            slip.map(it -> "slip." + it.key()).orElse("mistake"), names.get(box), typed.label()),
        working + slip.map(it -> " " + TEXTS.get("reason." + it.key())).orElse(""));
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
