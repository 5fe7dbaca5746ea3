package hearsay.verify.conformance;

import hearsay.engine.crdt.Rule;
import hearsay.verify.conformance.CaseResult.Outcome;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The marking scale of `docs/assignment.md`, lowest first. A mark requires that every case passed
/// in its own topics and in those of the lower marks.
enum Mark {
  NONE,
  PASS,
  GOOD,
  VERY_GOOD,
  EXCELLENT;

  /// Returns the highest mark earned, or nothing unless `results` has every PN-counter case.
  static Optional<Mark> of(List<CaseResult> results) {
    var all = ConformanceSuite.cases(Rule.PN).stream().map(Case::id).toList();
    if (!results.stream().map(CaseResult::id).toList().containsAll(all)) {
      return Optional.empty();
    }
    return Stream.of(values())
        .takeWhile(mark -> mark.missingTopics(results).isEmpty())
        .reduce((_, higher) -> higher);
  }

  /// Returns the topics that this mark adds to the one below it.
  List<CaseTopic> topics() {
    return switch (this) {
      case NONE -> List.of();
      case PASS ->
          List.of(CaseTopic.FRAMING, CaseTopic.PACKING, CaseTopic.TRICKLING, CaseTopic.COUNTING);
      case GOOD -> List.of(CaseTopic.DIGESTS, CaseTopic.PAGING);
      case VERY_GOOD -> List.of(CaseTopic.LIVENESS, CaseTopic.DISCOVERY, CaseTopic.RESTART);
      case EXCELLENT -> List.of(CaseTopic.HOSTILE);
    };
  }

  /// Returns those of this mark's own topics in which a case failed or was skipped.
  List<CaseTopic> missingTopics(List<CaseResult> results) {
    return results.stream()
        .filter(result -> result.outcome() != Outcome.PASSED)
        .map(CaseResult::topic)
        .filter(topics()::contains)
        .distinct()
        .toList();
  }

  Optional<Mark> next() {
    return Stream.of(values()).filter(mark -> mark.compareTo(this) > 0).findFirst();
  }

  /// Returns the value of the JSON field `mark`.
  String code() {
    return name().toLowerCase(Locale.ROOT);
  }
}
