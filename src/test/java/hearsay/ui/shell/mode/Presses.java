package hearsay.ui.shell.mode;

import hearsay.story.BundledLecture;
import hearsay.teach.course.Course;
import hearsay.teach.practice.Handout;
import hearsay.ui.model.LabViewModel;
import hearsay.ui.model.editor.StoryEditor;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Study;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.MenuEntry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// All that the user can press in a [TestWindow], by name: every command of its menus and search,
/// and the buttons and files that no menu has.
record Presses(TestWindow window, Samples samples, Screens screens) {
  /// What the user has on disk.
  record Samples(Path lecture, Path story, Path captioned, Path recording, Handout problem) {}

  static final String NEXT = "menu.edit/command.forward";
  static final String COURSE = "menu.course/command.lessons";
  static final String CONTINUE = "menu.course/lessons.next";
  static final String FORGET = "menu.course/lessons.forget";
  static final String PICK = "pick A";
  static final String SOLVE = "problem solve";
  static final String BACK = "menu.edit/command.back";
  static final String EDIT = "menu.edit/story.edit";
  static final String RESET = "menu.cluster/name.resetAll";
  static final String START_OVER = "menu.cluster/name.startOver";
  static final String END_COMPARISON = "menu.cluster/twin/twin.end";
  static final String CLOSE_RECORDING = "menu.file/file.close";

  /// The index of the scene that "open scene" presents.
  static final int SCENE = 4;

  /// Commands that need a dialog or a real window, or change the texts by which others are found.
  private static final Set<String> SKIPPED =
      Set.of(
          "file.open",
          "file.rule",
          "file.save_lesson",
          "file.save_story",
          "file.save_story_as",
          "file.save",
          "file.link",
          "file.recent",
          "export",
          "edit.preferences",
          "partition.choose",
          "nodes.other",
          "view.scale",
          "presets",
          "language",
          "menu.help");

  /// The commands that lead from one feature to another, which are pressed more often.
  private static final List<String> FREQUENT =
      List.of(
          NEXT,
          NEXT,
          NEXT,
          BACK,
          EDIT,
          RESET,
          START_OVER,
          CLOSE_RECORDING,
          "menu.cluster/twin/",
          "menu.cluster/twin/",
          "menu.cluster/updates/node.increment/",
          "menu.course/lectures/",
          "menu.course/command.lessons",
          CONTINUE,
          "menu.view/view.history/");

  private static final List<String> LESSONS =
      List.of("one-click", "lamport-clocks", "stale-read", "dead-link", "push-and-pull", "lossy");
  private static final int MAX_NODES = 10;

  Presses(TestWindow window, Samples samples) {
    this(window, samples, new Screens(window));
  }

  /// Picks a press that is possible now.
  String pick(RandomGenerator random) {
    var buttons = List.copyOf(buttons().keySet());
    if (!window.question().isEmpty() && random.nextInt(8) > 0) {
      return any(buttons.stream().filter(it -> it.startsWith("answer ")).toList(), random);
    }
    if (random.nextInt(5) == 0) {
      return screens.pick(random);
    }
    int kind = random.nextInt(10);
    if (kind < 4) {
      var group = any(buttons.stream().map(it -> it.split(" ")[0]).distinct().toList(), random);
      return any(buttons.stream().filter(it -> it.startsWith(group)).toList(), random);
    }
    var prefix = kind < 8 ? any(FREQUENT, random) : "";
    var commands = commands().keySet().stream().filter(it -> it.startsWith(prefix)).toList();
    // Each menu entry is as likely as the next, however many entries its submenu has.
    for (int depth = 0; commands.size() > 1; depth++) {
      int level = depth;
      var part = any(commands.stream().map(it -> part(it, level)).distinct().toList(), random);
      commands = commands.stream().filter(it -> part(it, level).equals(part)).toList();
    }
    return commands.isEmpty() ? pick(random) : commands.getFirst();
  }

  private static String part(String path, int depth) {
    var parts = path.split("/", -1);
    return depth < parts.length ? parts[depth] : "";
  }

  private static <T> T any(List<T> all, RandomGenerator random) {
    return all.get(random.nextInt(all.size()));
  }

  /// Returns a press, unless it is not possible now.
  Optional<Runnable> find(String name) {
    var all =
        name.startsWith("menu.")
            ? commands()
            : name.startsWith(Screens.PREFIX) ? screens.presses() : buttons();
    return Optional.ofNullable(all.get(name));
  }

  private Map<String, Runnable> commands() {
    var found = new LinkedHashMap<String, Runnable>();
    window.actions.menus().forEach(menu -> collect(menu, "", found));
    found.put("menu.file/file.quit", this::quit);
    return found;
  }

  private void quit() {
    window.hasQuit |= window.lab.run().mayQuit(() -> window.hasQuit = true);
  }

  private static void collect(MenuEntry entry, String path, Map<String, Runnable> found) {
    switch (entry) {
      case MenuEntry _ when SKIPPED.contains(entry.id()) -> {}
      case Action action -> {
        var name = action.id().isEmpty() ? action.text().get() : action.id();
        boolean isLarge = name.matches("[0-9]+") && Integer.parseInt(name) > MAX_NODES;
        if (action.isEnabled() && !isLarge) {
          found.put(path + name, action::run);
        }
      }
      case ActionGroup group -> {
        if (group.enabled().getAsBoolean()) {
          var name = group.id().isEmpty() ? group.text().get() : group.id();
          group.entries().get().forEach(it -> collect(it, path + name + "/", found));
        }
      }
      case MenuEntry.Separator _ -> {}
    }
  }

  private Map<String, Runnable> buttons() {
    var lab = window.lab;
    var screen = Screen.of(lab);
    var found = new LinkedHashMap<String, Runnable>();
    found.put("open lecture", () -> openCopy(samples.lecture()));
    found.put("open story", () -> openCopy(samples.story()));
    found.put("open captioned", () -> openCopy(samples.captioned()));
    found.put("open recording", () -> window.files.open(samples.recording()));
    found.put("open scene", () -> lab.run().present(BundledLecture.REPLICAS, SCENE));
    var practice = lab.study().practice();
    if (screen.has("practice")) {
      found.put("practice close", practice::close);
      found.put("practice check", practice::check);
    } else {
      found.put("practice open", () -> practice.open(samples.problem()));
    }
    if (screen.get("practice").equals("solving")) {
      found.put("watch", practice::watch);
      addProblem(lab.study(), found);
    } else {
      addStage(lab, found);
      addLesson(lab.lessons(), found);
      addStudy(lab, found);
      addEditor(lab, found);
    }
    if (screen.get("practice").equals("watching")) {
      found.put("practice resume", practice::open);
    }
    var question = lab.gate().confirmation();
    if (!window.question().isEmpty()) {
      found.put("answer yes", question::confirm);
      found.put("answer cancel", question::dismiss);
    }
    if (!question.alternativeProperty().get().isEmpty()) {
      found.put("answer discard", question::chooseAlternative);
    }
    return found;
  }

  /// Opens a copy of a story, because the user may save it.
  private void openCopy(Path sample) {
    try {
      var folder = Files.createTempDirectory(window.directory, "copy");
      window.files.open(Files.copy(sample, folder.resolve(sample.getFileName())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void addStage(LabViewModel lab, Map<String, Runnable> found) {
    var steps = lab.steps();
    var scenes = steps.scenesProperty().get();
    for (int index = 0; scenes.isShown() && index < scenes.scenes().size(); index++) {
      int scene = index;
      found.put("scene " + (scene + 1), () -> steps.goToScene(scene));
    }
    var list = steps.listProperty().get();
    for (int index = 0; list.canJump() && index < list.chips().size(); index++) {
      var chip = list.chips().get(index);
      found.put("chip " + (index + 1), () -> steps.goTo(chip));
    }
    if (scenes.canReturn()) {
      found.put("return", steps::returnToStory);
    }
    var timeline = lab.timeline();
    if (!lab.gate().confirmation().questionProperty().get().isEmpty()) {
      return;
    }
    if (!lab.lessons().isPlaying()) {
      long start = timeline.run().start();
      found.put("history scrub", () -> timeline.seek((start + timeline.journal().end()) / 2));
    }
    found.put(
        "history bookmark",
        () -> timeline.bookmarkModel().put(timeline.positionProperty().get(), "mark"));
  }

  private static void addLesson(Lessons lessons, Map<String, Runnable> found) {
    LESSONS.forEach(id -> found.put("start " + id, () -> lessons.opener().resume(id)));
    if (lessons.isPlaying()) {
      found.put("lesson close", lessons::close);
      found.put("lesson list", lessons::choose);
      found.put("lesson skip", lessons::skip);
      found.put(
          "lesson answer",
          () -> {
            if (lessons.answer().press(1)) {
              lessons.commit();
            }
          });
    }
  }

  private static void addStudy(LabViewModel lab, Map<String, Runnable> found) {
    for (var id : List.of("lost-updates", "merging", "fifo")) {
      var topic = Course.withId(id).orElseThrow();
      for (var part : topic.parts()) {
        found.put("study " + part + " " + id, () -> lab.study().open(topic, part));
      }
    }
    if (lab.picks().openChoices() > 0) {
      found.put(PICK, () -> lab.picks().pick(0));
    }
  }

  private static void addProblem(Study study, Map<String, Runnable> found) {
    var attempt = study.practice().attemptProperty().get();
    if (attempt == null || attempt.handout().problem() == null) {
      return;
    }
    found.put("problem scene", study::explainProblem);
    found.put(
        SOLVE,
        () -> {
          var answers = attempt.boxes().exercise().boxes();
          for (int box = 0; box < answers.size(); box++) {
            attempt.boxes().textProperty(box).set(answers.get(box).answer().text());
          }
          study.practice().check();
        });
  }

  private void addEditor(LabViewModel lab, Map<String, Runnable> found) {
    var editor = lab.editor();
    if (editor.shownProperty().get()) {
      var text = editor.text().textProperty();
      found.put(
          "type",
          () ->
              editor
                  .text()
                  .type(text.get().stripTrailing() + "\nsay: Line " + text.get().length() + "\n"));
      found.put("editor apply", editor.revisions()::apply);
      found.put("editor scene", () -> editor.additions().addScene(_ -> {}));
      found.put("editor words", () -> editor.additions().addWords(at -> fillIn(editor, at)));
      found.put("editor question", () -> editor.additions().addQuestion(at -> fillIn(editor, at)));
      found.put("editor save", () -> lab.storyFiles().save(window));
      found.put("editor close", editor::close);
    }
  }

  private static void fillIn(StoryEditor editor, int caret) {
    editor
        .text()
        .type(
            new StringBuilder(editor.text().textProperty().get())
                .insert(caret, "Words")
                .toString());
  }
}
