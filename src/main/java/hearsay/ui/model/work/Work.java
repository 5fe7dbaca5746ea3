package hearsay.ui.model.work;

import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.Entry.Fact;
import hearsay.ui.model.work.Entry.Place;
import hearsay.ui.model.work.Entry.Score;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// All of a student's work, and what follows from it. Immutable.
public final class Work {
  public static final Work NONE = new Work(Map.of());

  /// Turning a page is no work, so it brings no attempt to the front.
  private static final Comparator<SavedAttempt> LAST_WORKED_FIRST =
      Comparator.comparingLong(SavedAttempt::workedMillis)
          .thenComparing(SavedAttempt::isFinished)
          .thenComparingInt(it -> it.pages().size())
          .reversed();

  private final Map<String, Dated> entries;
  private final List<Dated> newestFirst;
  private final Map<String, List<SavedAttempt>> attemptsByKey;

  private Work(Map<String, Dated> entries) {
    this.entries = entries;
    newestFirst =
        entries.values().stream()
            .sorted(Comparator.comparingLong(Dated::millis).reversed())
            .toList();
    attemptsByKey = attempts().collect(Collectors.groupingBy(SavedAttempt::key));
  }

  /// Returns this work and the entries. Of those with one ID, the newest stays. A topic that is
  /// ready in either is ready in the result.
  public Work with(Collection<Dated> more) {
    var added = merge(Map.of(), more);
    var all = merge(entries, added.values());
    if (more.stream().anyMatch(it -> it.entry() instanceof SavedProblem)) {
      Stream.of(added.values(), List.copyOf(all.values()))
          .flatMap(ProblemRows::facts)
          .forEach(it -> all.putIfAbsent(it.entry().id(), it));
    }
    return all.equals(entries) ? this : new Work(all);
  }

  private static Map<String, Dated> merge(Map<String, Dated> some, Collection<Dated> more) {
    var all = new HashMap<>(some);
    more.forEach(it -> all.merge(it.entry().id(), it, (a, b) -> b.millis() > a.millis() ? b : a));
    return all;
  }

  /// Returns every entry, the newest first.
  public List<Dated> entries() {
    return newestFirst;
  }

  /// Whether the student has done anything.
  public boolean hasAny() {
    return newestFirst.stream().anyMatch(it -> it.entry().hasWork());
  }

  public boolean contains(Entry entry) {
    return find(entry.id(), Entry.class).filter(entry::equals).isPresent();
  }

  public <T> Optional<T> find(String id, Class<T> type) {
    return Optional.ofNullable(entries.get(id))
        .map(Dated::entry)
        .filter(type::isInstance)
        .map(type::cast);
  }

  /// Returns when an entry was written, or 0 if it is unknown.
  public long millisOf(Entry entry) {
    var dated = entries.get(entry.id());
    return dated == null ? 0 : dated.millis();
  }

  private <T> Stream<T> all(Class<T> type) {
    return newestFirst.stream().map(Dated::entry).filter(type::isInstance).map(type::cast);
  }

  public Place place() {
    return find(Place.NONE.id(), Place.class).orElse(Place.NONE);
  }

  public boolean has(Fact.Kind kind, String name) {
    return contains(new Fact(kind, name));
  }

  /// Returns the practice problems that were opened, the newest first. One that was opened twice
  /// occurs twice.
  public Stream<SavedProblem> problems() {
    return all(SavedProblem.class);
  }

  /// Returns all attempts and reviews, the newest first.
  public Stream<SavedAttempt> attempts() {
    return all(SavedAttempt.class).filter(it -> !it.pages().isEmpty());
  }

  /// Returns the attempts at a lesson and its reviews, the newest first.
  public Stream<SavedAttempt> attempts(String key) {
    return attemptsByKey.getOrDefault(key, List.of()).stream();
  }

  /// Returns the attempts at a whole lesson that have answers, the last one worked on first.
  public Stream<SavedAttempt> answered(String key) {
    return attempts(key).filter(it -> it.isWhole() && it.hasWork()).sorted(LAST_WORKED_FIRST);
  }

  /// Returns the attempts at whole lessons that have answers, the last one worked on first, without
  /// those that another continues.
  public List<SavedAttempt> distinctAnswered() {
    var distinct = new ArrayList<SavedAttempt>();
    attemptsByKey.keySet().stream()
        .flatMap(this::answered)
        .sorted(LAST_WORKED_FIRST)
        .filter(it -> distinct.stream().noneMatch(it::isPartOf))
        .forEachOrdered(distinct::add);
    return List.copyOf(distinct);
  }

  /// Whether a lesson has been played to its end.
  public boolean hasCompleted(String key) {
    return has(Fact.Kind.COMPLETED, key) || bestScore(key).isPresent();
  }

  /// Returns the answers of an attempt, with the corrections that its reviews have made.
  public SavedAnswers corrected(SavedAttempt whole, String student) {
    var missed = whole.missedPages();
    var pages =
        attempts(whole.key())
            .filter(it -> !it.isWhole() && it.workedMillis() > whole.workedMillis())
            .filter(it -> missed.containsAll(it.review()))
            .flatMap(it -> it.earnedPages().stream())
            .toList();
    return whole.answers(student).corrected(pages::contains);
  }

  private Score score(SavedAttempt whole) {
    return new Score(whole.key(), corrected(whole, "").points(), (int) whole.tasks().count());
  }

  /// Returns the best of a lesson's [#corrected] scores that have the same total as the latest.
  public Optional<Score> bestScore(String key) {
    var scores =
        Stream.concat(
                attempts(key).filter(it -> it.isWhole() && it.isFinished()).map(this::score),
                all(Score.class).filter(it -> it.lesson().equals(key)))
            .toList();
    return scores.stream()
        .filter(it -> it.total() == scores.getFirst().total())
        .max(Comparator.comparingInt(Score::points));
  }

  /// Whether every question and task of a lesson has been done without a mistake or help, at once
  /// or in a review.
  public boolean hasPassed(String key) {
    return has(Fact.Kind.PASSED, key)
        || attempts(key).anyMatch(it -> it.isFinished() && it.missedPages().isEmpty());
  }

  /// Returns the attempt or review whose missed pages are to be asked again. There is none if the
  /// lesson has been passed, or if the attempt that was last worked on is unfinished.
  public Optional<SavedAttempt> toReview(String key) {
    return answered(key)
        .findFirst()
        .filter(whole -> whole.isFinished() && !hasPassed(key))
        .map(whole ->
            attempts(key)
                .filter(it -> !it.isWhole() && it.isFinished())
                .filter(it -> millisOf(it) > whole.workedMillis())
                .findFirst()
                .orElse(whole));
  }
}
