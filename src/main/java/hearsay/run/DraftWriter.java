package hearsay.run;

import hearsay.base.text.Texts;
import hearsay.journal.event.Step;
import hearsay.journal.steps.ExplicitPauses;
import hearsay.story.Cue;
import hearsay.story.Insertion;
import hearsay.story.Lecture;
import hearsay.story.LectureWriter;
import hearsay.story.Press;
import hearsay.story.Renaming;
import hearsay.story.Story;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Writes a [StoryDraft]. The story's own text stays whole. Steps that the user took in one of its
/// scenes are inserted there, and all other runs become scenes of their own.
final class DraftWriter {
  private static final Texts TEXTS = Texts.of(DraftWriter.class);

  private final OpenStory open;
  private final List<Story> stories = new ArrayList<>();
  private final Set<String> omissions = new LinkedHashSet<>();
  private final Set<StoryDraft.Extension> extended = new LinkedHashSet<>();
  private final Set<String> obstacles = new LinkedHashSet<>();

  /// How many of the lecture's stories are in [#stories], and how many others.
  private int copied;

  private int added;

  /// How many added scenes come before the story that was copied last.
  private int addedBefore;

  private int improvised;
  private boolean dependsOnTiming;

  /// The new names that trials have given, each with the index of its scene.
  private final List<Map.Entry<Integer, Renaming>> renamings = new ArrayList<>();

  /// The latest scene that has a text.
  private @Nullable Slot original;

  private @Nullable Inserted latest;
  private Place shown = new Place(0, 0, 0);

  /// A scene of the draft, and how many of its steps and of the words after them have been shown.
  private record Place(int scene, int taken, int said) {
    Lecture.Position in(Lecture lecture) {
      var presses = lecture.scenes().get(scene).presses();
      return new Lecture.Position(scene, Press.indexAt(presses, taken, said));
    }
  }

  /// A scene that has received the steps of a run, and its story without them.
  private record Inserted(Lecture.Part source, Story before, Story run) {}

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
    boolean isAfterClicks = isShown && place.taken() > place.run().planned();
    var run = script.runOf(slot);
    var planned = slot.scene();
    var source = planned.source();
    if (run.map(Run::isTrial).orElse(slot.isTrial(slot.isTouched()))) {
      addTrial(slot, script);
      return;
    } else if (source != null) {
      copyUpTo(source.story() + 1);
      original = slot;
      if (isShown) {
        int reached = Math.min(place.taken(), place.run().planned());
        int words = isAfterClicks ? place.run().said(reached) : script.said();
        mark(indexOf(source) + addedBefore, reached, words);
      }
    }
    if (!isShown && planned.steps().isEmpty() && run.filter(it -> it.taken() == 0).isPresent()) {
      return;
    }
    var written =
        run.isEmpty()
            ? slot.written()
            : isAfterClicks ? WrittenRun.of(run.get(), true) : WrittenRun.of(run.get());
    switch (written) {
      case null -> {}
      case WrittenRun.Refused(var reason) -> omissions.add(reason);
      case WrittenRun.Text text -> {
        dependsOnTiming |= text.dependsOnTiming();
        long unseen = isShown ? unseen(place, text.taken()) : 0;
        var end = source == null ? OptionalInt.empty() : insert(source, text);
        if (source != null && end.isPresent()) {
          var steps = new Lecture(stories).scenes().get(indexOf(source) + addedBefore).steps();
          int reached = without(unseen, steps.subList(0, end.getAsInt()));
          if (isAfterClicks && reached > shown.taken()) {
            mark(shown.scene(), reached, 0);
          }
        } else {
          append(slot, text.story(), isShown);
          if (!stories.isEmpty()
              && (source == null ? isShown : isAfterClicks && !isAtQuestion(script))) {
            mark(
                new Lecture(stories).scenes().size() - 1,
                without(unseen, text.story().entries()),
                0);
          }
        }
      }
    }
  }

  /// A trial leaves the text as it is, apart from new names, and is shown at the scene's own place.
  private void addTrial(Slot slot, Script script) {
    var source = original == null ? null : original.scene().source();
    if (original != null && source != null) {
      int scene = indexOf(source) + addedBefore;
      slot.renaming().ifPresent(it -> renamings.add(Map.entry(scene, it)));
      if (script.place().run().slot.equals(slot)) {
        int left = script.runOf(original).map(Run::takenAtExit).orElse(original.replay().planned());
        int taken = Math.min(script.place().taken(), left);
        mark(scene, taken, original.said(taken));
      }
    }
  }

  /// Counts the steps and timeouts that follow a place, up to the end of the first `taken` steps.
  private static long unseen(Run.Place place, int taken) {
    var run = place.run();
    var later = run.steps().stream().limit(taken).skip(place.taken()).toList();
    return ExplicitPauses.among(later, false, run.journal(), run.before(taken).position()).stream()
        .filter(it -> !(it.step() instanceof Step.OnTime))
        .count();
  }

  /// Counts the entries up to the user's step that `unseen` others follow.
  private static int without(long unseen, List<Story.Entry> entries) {
    return IntStream.iterate(entries.size(), count -> count > 0, count -> count - 1)
        .filter(count -> !(entries.get(count - 1).command() instanceof Step.OnTime))
        .skip(unseen)
        .findFirst()
        .orElse(0);
  }

  private int indexOf(Lecture.Part source) {
    return open.scenes.stream().map(Scene::source).toList().indexOf(source);
  }

  /// Inserts the user's steps in a scene of the story that was copied last. Returns how many of the
  /// scene's steps lead to the last of them, or nothing if they need a scene of their own.
  private OptionalInt insert(Lecture.Part source, WrittenRun.Text run) {
    var insertion = run.insertion();
    int at = copied + addedBefore - 1;
    // A comparison plays the scene again, with the same steps and then further ones.
    var earlier = latest != null && latest.source().equals(source) ? latest : null;
    if (endsInEmptyScene() && !stories.getLast().opening().equals(run.story().opening())) {
      return OptionalInt.empty();
    } else if (insertion == null || (earlier != null && !startsWith(run.story(), earlier.run()))) {
      obstacles.add(Texts.of(Insertion.class, "insertion").get("repeated"));
      return OptionalInt.empty();
    }
    var before = earlier == null ? stories.get(at) : earlier.before();
    int first = new Lecture(open.lecture.stories().subList(0, source.story())).scenes().size();
    try {
      var after =
          insertion.into(before, indexOf(source) - first, open.scenes.get(first).setup().rule());
      stories.set(at, after);
      latest = new Inserted(source, before, run.story());
      boolean isInside =
          insertion.steps() < source.steps().size()
              || source.cues().stream().filter(it -> it.content() instanceof Cue.Words).count()
                  > insertion.words();
      extended.add(new StoryDraft.Extension(indexOf(source) + addedBefore + 1, isInside));
      return OptionalInt.of(insertion.steps() + after.entries().size() - before.entries().size());
    } catch (StoryException invalid) {
      obstacles.add(String.valueOf(invalid.getMessage()));
      return OptionalInt.empty();
    }
  }

  private void append(Slot slot, Story story, boolean isShown) {
    var planned = slot.scene();
    if ((endsInEmptyScene() && !story.entries().isEmpty()) || replacesLast(slot, story)) {
      stories.set(stories.size() - 1, story);
    } else if (!repeatsLast(slot, story)
        && (!story.entries().isEmpty() || (isShown && copied == 0))) {
      stories.add(story);
      added++;
      improvised += planned.source() != null || (slot.isDetour() && copied > 0) ? 1 : 0;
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
    return endsInClickedScene()
        && stories.getLast().entries().isEmpty()
        && "".equals(stories.getLast().prose().title());
  }

  /// Whether the last scene has nothing that the user has typed.
  private boolean endsInClickedScene() {
    if (stories.isEmpty()) {
      return false;
    }
    var last = stories.getLast();
    return last.title().isEmpty()
        && last.prose().cues().stream().allMatch(it -> it.content() instanceof Cue.Show)
        && last.entries().stream().allMatch(it -> it.command() instanceof Step)
        && !last.prose().text().contains("#");
  }

  /// Whether the user has played all of the last scene again with another setup.
  private boolean replacesLast(Slot slot, Story story) {
    return slot.isVariation()
        && endsInClickedScene()
        && without(0, story.entries()) >= without(0, stories.getLast().entries());
  }

  /// Whether a comparison has only played the previous scene again.
  private boolean repeatsLast(Slot slot, Story story) {
    return slot.beganWithSteps()
        && slot.scene().source() == null
        && !stories.isEmpty()
        && startsWith(stories.getLast(), story);
  }

  private static boolean startsWith(Story story, Story start) {
    return story.rule() == start.rule()
        && story.opening().equals(start.opening())
        && Collections.indexOfSubList(notation(story), notation(start)) == 0;
  }

  private static List<String> notation(Story story) {
    return story.sources().stream().map(Story.Source::toString).toList();
  }

  private void mark(int scene, int taken, int said) {
    shown = new Place(scene, taken, said);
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
      for (var it : renamings) {
        lecture = it.getValue().in(lecture, lecture.scenes().get(it.getKey()));
      }
      if (!stories.isEmpty()) {
        position = shown.in(lecture);
      }
    } catch (StoryException tooLarge) {
      omissions.add(String.valueOf(tooLarge.getMessage()));
    }
    return new StoryDraft(
        lecture,
        position,
        List.copyOf(omissions),
        List.copyOf(extended),
        List.copyOf(obstacles),
        improvised,
        dependsOnTiming);
  }
}
