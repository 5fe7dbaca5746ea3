package hearsay.run;

import hearsay.base.text.Texts;
import hearsay.story.Lecture;
import hearsay.story.LectureWriter;
import hearsay.story.Press;
import hearsay.story.Story;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Writes a [StoryDraft]. The story's own text stays whole. Steps that the user took after the end
/// of a scene extend it, and all other runs become scenes of their own.
final class DraftWriter {
  private static final Texts TEXTS = Texts.of(DraftWriter.class);

  private final OpenStory open;
  private final List<Story> stories = new ArrayList<>();
  private final Set<String> omissions = new LinkedHashSet<>();

  /// How many of the lecture's stories are in [#stories], and how many others.
  private int copied;

  private int added;

  /// How many added scenes come before the story that was copied last.
  private int addedBefore;

  private int improvised;
  private boolean dependsOnTiming;

  // The place shown
  private int scene;
  private int taken;
  private int said;

  private DraftWriter(OpenStory open) {
    this.open = open;
  }

  static StoryDraft write(Script script) {
    var writer = new DraftWriter(script.story());
    for (var slot : script.slotsOfStory()) {
      writer.add(slot, script);
    }
    return writer.draft();
  }

  private void add(Slot slot, Script script) {
    var place = script.place();
    boolean isShown = place.run().slot.equals(slot);
    var run = script.runOf(slot);
    var planned = slot.scene();
    var source = planned.source();
    int index = open.scenes.stream().map(Scene::source).toList().indexOf(source);
    if (source != null) {
      copyUpTo(source.story() + 1);
      if (isShown) {
        int reached = Math.min(place.taken(), place.run().planned());
        mark(
            index + addedBefore,
            isAtQuestion(script) ? reached : place.taken(),
            isAtQuestion(script) ? slot.said(reached) : script.said());
      }
    }
    if (!isShown && planned.steps().isEmpty() && run.filter(it -> it.taken() == 0).isPresent()) {
      return;
    }
    switch (run.isPresent() ? WrittenRun.of(run.get()) : slot.written()) {
      case null -> {}
      case WrittenRun.Refused(var reason) -> omissions.add(reason);
      case WrittenRun.Text(var story, int steps, boolean isTimed) -> {
        dependsOnTiming |= isTimed;
        var extended =
            source == null || added > addedBefore
                ? Optional.<Story>empty()
                : LectureWriter.extend(stories.getLast(), story);
        if (extended.isPresent()) {
          stories.set(stories.size() - 1, extended.get());
          return;
        }
        if (endsInEmptyScene() && !story.entries().isEmpty()) {
          stories.set(stories.size() - 1, story);
        } else if (!repeatsLast(planned, story)
            && (!story.entries().isEmpty() || (isShown && copied == 0))) {
          stories.add(story);
          added++;
          improvised += source != null || (slot.isDetour() && copied > 0) ? 1 : 0;
        }
        if (isShown
            && !stories.isEmpty()
            && (source == null
                || (place.taken() > place.run().planned() && !isAtQuestion(script)))) {
          mark(
              new Lecture(stories).scenes().size() - 1,
              place.taken() - steps + story.entries().size(),
              0);
        }
      }
    }
  }

  /// Whether the user has improvised during a question. Their run then becomes a scene that would
  /// show the answer, so the place stays at the question.
  private static boolean isAtQuestion(Script script) {
    var outline = script.outline();
    return outline.isAside()
        && script.place().run().presses().get(outline.pressIndex()).isConcealed();
  }

  /// Whether the last scene has nothing but a setup, which the user has then changed.
  private boolean endsInEmptyScene() {
    if (stories.isEmpty()) {
      return false;
    }
    var prose = stories.getLast().prose();
    return stories.getLast().entries().isEmpty()
        && "".equals(prose.title())
        && prose.cues().isEmpty()
        && !prose.text().contains("#");
  }

  /// Whether a comparison has only played the previous scene again.
  private boolean repeatsLast(Scene planned, Story story) {
    if (planned.steps().isEmpty() || planned.source() != null || stories.isEmpty()) {
      return false;
    }
    var last = stories.getLast();
    return last.rule() == story.rule()
        && last.opening().equals(story.opening())
        && Collections.indexOfSubList(notation(last), notation(story)) == 0;
  }

  private static List<String> notation(Story story) {
    return story.sources().stream().map(Story.Source::toString).toList();
  }

  private void mark(int scene, int taken, int said) {
    this.scene = scene;
    this.taken = taken;
    this.said = said;
  }

  private void copyUpTo(int count) {
    for (; copied < count; copied++) {
      stories.add(open.lecture.stories().get(copied));
      addedBefore = added;
    }
  }

  private StoryDraft draft() {
    copyUpTo(open.lecture.stories().size());
    if (open.hasLostScene) {
      omissions.add(TEXTS.get("scene.forgotten"));
    }
    if (copied > 0
        && stories.stream().takeWhile(it -> it.prose().title() == null).count() > 1
        && stories.getFirst().rule() == null) {
      var rule = open.scenes.getFirst().setup().rule();
      stories.set(0, stories.getFirst().withRule(rule.isCustom() ? null : rule));
    }
    var lecture = open.lecture;
    var position = new Lecture.Position(0, 0);
    try {
      lecture = LectureWriter.join(stories);
      if (!stories.isEmpty()) {
        position =
            new Lecture.Position(
                scene, Press.indexAt(lecture.scenes().get(scene).presses(), taken, said));
      }
    } catch (StoryException tooLarge) {
      omissions.add(String.valueOf(tooLarge.getMessage()));
    }
    return new StoryDraft(lecture, position, List.copyOf(omissions), improvised, dependsOnTiming);
  }
}
