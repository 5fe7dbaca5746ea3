package hearsay.teach.course;

import hearsay.base.text.Texts;
import hearsay.story.BundledLecture;
import hearsay.story.Lecture;
import hearsay.story.StoryException;
import hearsay.teach.practice.PracticeTopic;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Optional;

/// A part of the [Course]: scenes to watch, a lesson to try, and perhaps problems to practise.
///
/// @param scenes if there are problems, the last scene explains how to solve them
/// @param lesson the ID of a bundled lesson
/// @param minutes an estimate for all parts at the first try: the planned lengths of the scenes and
///   the lesson, and two problems of four minutes, rounded up to a multiple of five
public record CourseTopic(
    String id, List<Scene> scenes, String lesson, Optional<PracticeTopic> problems, int minutes) {
  private static final Texts TEXTS = Texts.of(CourseTopic.class);

  /// What a student does in a topic, in this order.
  public enum Part {
    WATCH,
    TRY,
    PRACTISE
  }

  /// A scene of a bundled lecture.
  public record Scene(BundledLecture lecture, String title) {
    /// Names the scene in a student's stored work.
    public String id() {
      return lecture.id() + ": " + title;
    }
  }

  public CourseTopic {
    scenes = List.copyOf(scenes);
  }

  CourseTopic with(PracticeTopic kind) {
    return new CourseTopic(id, scenes, lesson, Optional.of(kind), minutes);
  }

  /// Returns the position in the course, counted from 1.
  public int number() {
    return Course.TOPICS.indexOf(this) + 1;
  }

  /// Returns the name in the current language.
  public String title() {
    return TEXTS.get("topic." + id);
  }

  public List<Part> parts() {
    return problems.isPresent() ? List.of(Part.values()) : List.of(Part.WATCH, Part.TRY);
  }

  /// Reads the scenes as a lecture of their own, which may block.
  public Lecture readScenes() throws IOException, StoryException {
    var lectures = new EnumMap<BundledLecture, Lecture>(BundledLecture.class);
    var text = new StringBuilder("title: " + title() + "\n\n");
    for (var scene : scenes) {
      var lecture = lectures.get(scene.lecture);
      if (lecture == null) {
        lecture = scene.lecture.read();
        lectures.put(scene.lecture, lecture);
      }
      var written =
          lecture.stories().stream()
              .filter(it -> it.title().equals(scene.title))
              .findFirst()
              .orElseThrow()
              .prose()
              .text();
      text.append(written.substring(written.indexOf("scene: ")));
    }
    return Lecture.parse(text.toString());
  }
}
