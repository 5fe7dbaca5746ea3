package hearsay.teach.practice;

import hearsay.teach.lesson.expression.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The slips that best explain a student's first wrong box, judged by all the boxes.
///
/// Each wrong rule is played through the whole story, both as a habit and as a single slip. Of
/// those that give the student's boxes up to the first wrong one, the ones that also give the most
/// later boxes win.
///
/// @param slips more than one if the boxes cannot tell them apart
/// @param origins the boxes at which the student may first have slipped
/// @param repeats the later boxes at which the student has made the same slip
record Diagnosis(List<Slip> slips, List<Integer> origins, List<Integer> repeats) {
  static final Diagnosis NONE = new Diagnosis(List.of(), List.of(), List.of());

  /// A wrong rule that gives the first wrong box.
  ///
  /// @param slipped the boxes at which it departs from the right rule
  private record Fit(WrongRule<?> rule, List<Integer> slipped, long explainedBoxes) {}

  private static final Comparator<Fit> QUALITY =
      Comparator.comparingLong(Fit::explainedBoxes).thenComparing(fit -> !fit.rule.isVariant());

  /// Explains the box `first`.
  ///
  /// @param typed the student's answers by box
  static <S> Diagnosis of(Moves<S> right, Map<Integer, Value> typed, int first) {
    var suspects =
        right
            .all()
            .get(first)
            .past()
            .map(Move::index)
            .filter(box -> box == first || !typed.containsKey(box))
            .limit(Exercise.MAX_BOXES)
            .toList();
    var fits = new ArrayList<Fit>();
    for (var rule : right.solver().wrongRules()) {
      var forms = new ArrayList<>(List.of(rule, rule.where(move -> move.index() >= first)));
      suspects.forEach(box -> forms.add(rule.where(move -> move.index() == box)));
      forms.forEach(form -> fit(right, form, typed, first).ifPresent(fits::add));
    }
    var best = fits.stream().max(QUALITY).orElse(null);
    if (best == null) {
      return NONE;
    }
    fits.removeIf(fit -> QUALITY.compare(fit, best) < 0);
    var played = fits.stream().map(Fit::slipped).toList();
    return new Diagnosis(
        fits.stream().map(fit -> fit.rule.slip()).distinct().toList(),
        played.stream().map(List::getFirst).distinct().toList(),
        best.slipped.stream()
            .filter(box -> box > first && typed.containsKey(box))
            .filter(box -> played.stream().allMatch(it -> it.contains(box)))
            .toList());
  }

  private static <S> Optional<Fit> fit(
      Moves<S> right, WrongRule<S> rule, Map<Integer, Value> typed, int first) {
    var slipped = new ArrayList<Integer>();
    var answers = right.answersUnder(rule, slipped::add);
    var key = right.answers();
    // After a single slip, a student may find back to the right answers.
    boolean isSingle = slipped.size() == 1;
    var unexplained =
        typed.keySet().stream()
            .filter(box -> !answers.get(box).equals(typed.get(box)))
            .filter(box -> !(isSingle && box > first && key.get(box).equals(typed.get(box))))
            .toList();
    slipped.removeAll(unexplained);
    return slipped.isEmpty() || unexplained.stream().anyMatch(box -> box <= first)
        ? Optional.empty()
        : Optional.of(new Fit(rule, slipped, typed.size() - unexplained.size()));
  }

  /// Returns the slip, if only one fits.
  Optional<Slip> slip() {
    return slips.stream().findFirst().filter(_ -> slips.size() == 1);
  }
}
