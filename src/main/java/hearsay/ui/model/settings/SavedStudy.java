package hearsay.ui.model.settings;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// What a student has shown in the course, and where they were last. What a settings file omits is
/// empty, and a name that the course does not know has no effect.
///
/// @param watchedScenes the IDs of the scenes that were watched to their end
/// @param passedLessons the IDs of the lessons that were passed without a mistake or help
/// @param practisedTopics the IDs of the topics with enough unaided problems in a row
/// @param tab the course panel's tab
public record SavedStudy(
    List<String> watchedScenes,
    List<String> passedLessons,
    List<String> practisedTopics,
    Place place,
    String tab) {
  public static final SavedStudy NONE =
      new SavedStudy(List.of(), List.of(), List.of(), Place.NONE, "");

  /// The part of a topic that was opened last.
  ///
  /// @param otherLesson the key of a lesson outside the topics, if one was opened since
  public record Place(String topic, String part, String otherLesson) {
    public static final Place NONE = new Place("", "", "");

    public Place {
      topic = Objects.requireNonNullElse(topic, "");
      part = Objects.requireNonNullElse(part, "");
      otherLesson = Objects.requireNonNullElse(otherLesson, "");
    }
  }

  public SavedStudy {
    watchedScenes = names(watchedScenes);
    passedLessons = names(passedLessons);
    practisedTopics = names(practisedTopics);
    place = Objects.requireNonNullElse(place, Place.NONE);
    tab = Objects.requireNonNullElse(tab, "");
  }

  private static List<String> names(List<String> stored) {
    return Stream.ofNullable(stored)
        .flatMap(List::stream)
        .filter(Objects::nonNull)
        .distinct()
        .sorted()
        .toList();
  }

  private static List<String> with(List<String> names, String name) {
    return Stream.concat(names.stream(), Stream.of(name)).toList();
  }

  public SavedStudy withWatched(String scene) {
    return new SavedStudy(with(watchedScenes, scene), passedLessons, practisedTopics, place, tab);
  }

  public SavedStudy withPassed(String lesson) {
    return new SavedStudy(watchedScenes, with(passedLessons, lesson), practisedTopics, place, tab);
  }

  public SavedStudy withPractised(String topic) {
    return new SavedStudy(watchedScenes, passedLessons, with(practisedTopics, topic), place, tab);
  }

  public SavedStudy at(Place next) {
    return new SavedStudy(watchedScenes, passedLessons, practisedTopics, next, tab);
  }

  public SavedStudy withTab(String next) {
    return new SavedStudy(watchedScenes, passedLessons, practisedTopics, place, next);
  }
}
