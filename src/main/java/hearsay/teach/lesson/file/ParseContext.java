package hearsay.teach.lesson.file;

import hearsay.teach.lesson.file.Problem.Place;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/// The problems, source positions and variables collected while parsing a lesson. Not thread-safe.
final class ParseContext {
  private static final int MAX_PROBLEMS = 100;

  private final String file;
  private final List<Problem> problems = new ArrayList<>();

  /// The source position of each element. Keys are compared by identity because equal elements may
  /// occur in several places.
  private final IdentityHashMap<Object, Place> places = new IdentityHashMap<>();

  private final Set<String> usedVariables = new HashSet<>();
  private Variant variant = Variant.NONE;

  ParseContext(String file) {
    this.file = file;
  }

  boolean isNamed(String id) {
    var name = file.substring(Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\')) + 1);
    return name.startsWith(id + ".") || LessonFile.slug(name).equals(id);
  }

  /// Substitutes the variables in a text and marks them as used.
  String substitute(String text) {
    usedVariables.addAll(Variant.names(text));
    return variant.substitute(text);
  }

  boolean isUsed(String name) {
    return usedVariables.contains(name);
  }

  Variant variant() {
    return variant;
  }

  void setVariant(Variant chosen) {
    variant = chosen;
  }

  void fail(Place place, String message) {
    add(new Problem(file, place, message, Problem.Kind.ERROR));
  }

  void warn(Place place, String message) {
    add(new Problem(file, place, message, Problem.Kind.WARNING));
  }

  void misread(Place place, String message) {
    add(new Problem(file, place, message, Problem.Kind.MISREAD));
  }

  void failAt(Object part, String message) {
    fail(placeOf(part), message);
  }

  void warnAt(Object part, String message) {
    warn(placeOf(part), message);
  }

  private void add(Problem problem) {
    // The first error is kept even beyond the limit, or an invalid lesson would run.
    boolean hasRoom = problems.size() < MAX_PROBLEMS || (problem.isFatal() && !hasFailed());
    if (hasRoom && !problems.contains(problem)) {
      problems.add(problem);
    }
  }

  boolean hasFailed() {
    return problems.stream().anyMatch(Problem::isFatal);
  }

  List<Problem> problems() {
    return problems.stream().sorted(Problem.ORDER).toList();
  }

  <T> T recordPlace(T part, Place place) {
    places.put(part, place);
    return part;
  }

  /// Returns an element's source position, or the start of the file if no position was recorded.
  Place placeOf(Object part) {
    return Objects.requireNonNullElse(places.get(part), Place.START);
  }
}
