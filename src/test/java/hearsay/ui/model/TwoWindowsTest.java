package hearsay.ui.model;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.Seeds;
import hearsay.Sweep;
import hearsay.base.text.Phrase;
import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.teach.course.Course;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.file.Problem;
import hearsay.teach.lesson.grade.SavedAnswers;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.practice.PracticeTopic;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.lesson.Lessons.View;
import hearsay.ui.model.lesson.StudyPlan;
import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.Entry.Fact;
import hearsay.ui.model.work.SavedProblem;
import hearsay.ui.model.work.WorkFolder;
import hearsay.ui.model.work.WorkLog;
import hearsay.ui.model.work.WorkStore;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Two windows share one folder while they are killed, its files are cut off, damaged, renamed,
/// hidden and restored, its disk fills up and the lesson is edited. Two computers merge their work.
/// Each answer has a text of its own, by which it is found.
@Tag("long")
class TwoWindowsTest {
  private static final int STEPS = 150;
  private static final String PAGE =
      "- {say: Words %d., do: [add %d at n1], ask: {form: number, answer: value(n1), reveal: {say:"
          + " So.}}}\n";

  @TempDir private Path directory;
  private final List<Window> windows = new ArrayList<>();

  /// The answers that a window has shown as taken, without a warning.
  private final Set<String> taken = new HashSet<>();

  /// The lines that this test has spoiled.
  private final Set<String> spoiled = new HashSet<>();

  /// Where each file has been hidden, with the place to which it returns.
  private final Map<Path, Path> hidden = new HashMap<>();

  private Random random;
  private int answers;
  private volatile boolean isFull;

  /// A window, and the disk as it sees it.
  private final class Window implements WorkStore {
    final MemoryHost host = new MemoryHost();
    final PulsedLab lab = new PulsedLab(ClusterSettings.of(1).withHost(host));
    final LabViewModel model = lab.model();
    final Lessons lessons = model.lessons();
    final WorkFolder folder;

    /// The share of the next write that reaches the disk before the process dies; negative if it
    /// does not die.
    volatile double dyingAt = -1;

    final CompletableFuture<Void> died = new CompletableFuture<>();
    final CompletableFuture<Void> buried = new CompletableFuture<>();

    Window() throws IOException {
      this(store());
    }

    Window(Path computer) throws IOException {
      folder = new WorkFolder(computer);
      model.work().openAndRead(this);
    }

    @Override
    public Contents read() throws IOException {
      return folder.read();
    }

    @Override
    public void append(List<Dated> entries) throws IOException {
      if (dyingAt >= 0 && !died.isDone()) {
        var bytes = WorkLog.bytes(entries, true);
        Files.createDirectories(store());
        var file = Files.createTempFile(store(), "killed", WorkLog.EXTENSION);
        var part = Arrays.copyOf(bytes, (int) (bytes.length * dyingAt));
        Files.write(file, part);
        var whole = lines(bytes);
        lines(part).stream().filter(it -> !whole.contains(it)).forEach(spoiled::add);
        died.complete(null);
        buried.join();
      }
      if (isFull || died.isDone()) {
        throw new IOException("No space left on device");
      }
      folder.append(entries);
    }

    @Override
    public boolean hasShrunk() {
      return folder.hasShrunk();
    }

    @Override
    public void erase() throws IOException {
      folder.erase();
    }

    void settle() {
      lab.until(() -> !model.work().hasJob() && (!lessons.isOpen() || isWaiting()));
    }

    private boolean isWaiting() {
      lab.sleep(Lessons.REVEAL_HOLD_NANOS / 4);
      return phase() != null && !phase().isWaiting();
    }

    Phase phase() {
      return lessons.viewProperty().get() instanceof View.Playing it ? it.progress().phase() : null;
    }

    int pages() {
      return ((View.Playing) lessons.viewProperty().get()).lesson().pages().size();
    }

    boolean warns(String key) {
      return model.notices().shown().stream()
          .anyMatch(it -> it.problem() instanceof Phrase phrase && phrase.key().equals(key));
    }

    boolean shows(String answer) {
      return lessons.viewProperty().get() instanceof View.Playing it
          && it.progress().visits().stream()
              .anyMatch(visit -> visit.answer() != null && visit.answer().reason().equals(answer));
    }

    /// Returns the answers that this window would hand in, and those to problems.
    List<String> stored() {
      return Stream.concat(
              model.study().progress("").attempts().stream()
                  .flatMap(it -> it.answers().pages().values().stream())
                  .map(SavedAnswers.Work::reason),
              model.work().get().problems().flatMap(it -> it.answers().stream()))
          .toList();
    }

    List<String> ready() {
      return model.study().planProperty().get().topics().stream()
          .filter(StudyPlan.Standing::isReady)
          .map(it -> it.topic().id())
          .toList();
    }

    Path saveProgress() throws IOException {
      var file = Files.createTempFile(directory, "progress", ".txt");
      var isSaved = new AtomicBoolean();
      model.progressFiles().save((_, then) -> then.accept(file), () -> isSaved.set(true));
      lab.until(isSaved::get);
      return file;
    }

    void kill() {
      model.work().stopSaving();
      buried.complete(null);
      lab.close();
    }
  }

  static LongStream seeds() {
    return Seeds.from(1, 6);
  }

  @AfterEach
  void close() {
    windows.forEach(Window::kill);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Sweep.Sample(every = 3)
  void noAnswerThatWasShownAsTakenIsLost(long seed) throws IOException {
    random = new Random(seed);
    editLesson();
    windows.add(new Window());
    windows.add(new Window());
    for (int step = 0; step < STEPS; step++) {
      act(random.nextInt(2));
    }
    restart(0);
    assertThat(taken).as("answers that were checked").hasSizeGreaterThan(10);
  }

  /// One computer's mistakes fall between the problems that the other has solved.
  @ParameterizedTest
  @MethodSource("seeds")
  @Sweep.Sample(every = 3)
  void mergingTwoComputersInEitherOrderTakesNothingAway(long seed) throws IOException {
    random = new Random(seed);
    editLesson();
    var computers = List.of(directory.resolve("home"), directory.resolve("lab"));
    for (var computer : computers) {
      windows.add(new Window(computer));
    }
    var topics = Course.TOPICS.stream().filter(it -> it.problems().isPresent()).toList();
    for (var topic : topics) {
      windows.forEach(it -> it.model.work().add(new Fact(Fact.Kind.PASSED, topic.lesson())));
    }
    long millis = windows.getLast().model.work().nextMillis();
    for (int step = 0; step < 40; step++) {
      var window = windows.get(random.nextInt(2));
      if (step % 10 == 0) {
        toQuestion(window);
        var answer = answer(window);
        window.lab.until(() -> window.shows(answer));
        taken.add(answer);
      } else {
        int topic = random.nextInt(topics.size());
        var kind = topics.get(topic).problems().orElseThrow().keyword();
        var id = "problem" + step;
        boolean isSolved = topic % 2 == windows.indexOf(window);
        var problem = new SavedProblem(id, kind, "easy", id, List.of(id), !isSolved, isSolved);
        window.model.work().addAll(List.of(new Dated(millis + step, problem)));
        taken.add(id);
      }
    }
    var ready = windows.stream().flatMap(it -> it.ready().stream()).toList();
    var files = List.of(windows.getFirst().saveProgress(), windows.getLast().saveProgress());

    for (int index = 0; index < 2; index++) {
      var window = windows.get(index);
      window.model.progressFiles().load(files.get(1 - index)).run();
      window.settle();
      window.kill();
      windows.set(index, new Window(computers.get(index)));
      assertThat(windows.get(index).stored()).containsAll(taken);
      assertThat(windows.get(index).ready()).isNotEmpty().containsAll(ready);
    }
  }

  private void rename() throws IOException {
    var files = files();
    if (!files.isEmpty()) {
      var file = files.get(random.nextInt(files.size()));
      Files.move(file, store().resolve("conflicted copy " + answers++ + WorkLog.EXTENSION));
    }
  }

  /// Hides files that a window has read. Once it has the focus, a new window must find all answers.
  private void hide(int index) throws IOException {
    var window = windows.get(index);
    isFull = false;
    window.model.work().refresh();
    window.settle();
    for (var file : files()) {
      if (random.nextBoolean()) {
        hidden.put(Files.move(file, directory.resolve("hidden " + answers++)), file);
      }
    }
    window.model.work().refresh();
    window.settle();
    restart(1 - index);
  }

  private void restore() throws IOException {
    for (var file : hidden.entrySet()) {
      Files.move(file.getKey(), file.getValue(), StandardCopyOption.REPLACE_EXISTING);
    }
    hidden.clear();
  }

  private void act(int index) throws IOException {
    var window = windows.get(index);
    switch (random.nextInt(28)) {
      case 0 -> restart(index);
      case 1, 2 -> killWhileAnswering(index);
      case 3 -> damage(index);
      case 4 -> isFull = true;
      case 5, 6, 7 -> isFull = false;
      case 8 -> editLesson();
      case 9 -> window.model.work().refresh();
      case 10 -> window.lessons.opener().open(lesson());
      case 11 -> practise(window);
      case 12 -> rename();
      case 13, 14 -> hide(index);
      case 15 -> restore();
      default -> {
        toQuestion(window);
        int pages = window.pages();
        var answer = answer(window);
        // An edit that arrives just now may remove the page before its answer is shown.
        window.lab.until(() -> window.shows(answer) || window.pages() < pages);
        if (window.shows(answer)) {
          note(window, answer);
        }
      }
    }
    windows.get(index).settle();
  }

  private void note(Window window, String answer) {
    assertThat(window.warns("work.unsaved")).as("the warning for %s", answer).isEqualTo(isFull);
    if (!isFull) {
      taken.add(answer);
    }
  }

  private void toQuestion(Window window) {
    while (window.phase() != Phase.ASKING) {
      if (window.phase() == null) {
        window.lessons.opener().open(lesson());
      } else if (window.phase() == Phase.FINISHED) {
        window.lessons.opener().restart();
      } else {
        window.lessons.next();
      }
      window.settle();
    }
  }

  private String answer(Window window) {
    var answer = "answer " + answers++ + ";";
    var draft = window.lessons.answer();
    draft.draftProperty().set(new Value.Count(BigInteger.valueOf(random.nextInt(4))));
    draft.reasonProperty().set(answer);
    window.lessons.commit();
    return answer;
  }

  private void practise(Window window) {
    var practice = window.model.study().practice();
    window.lessons.close();
    practice.open(PracticeTopic.LAMPORT);
    practice.another();
    window.lab.until(() -> practice.attemptProperty().get() != null);
    var answer = "answer " + answers++ + ";";
    practice.attemptProperty().get().boxes().textProperty(0).set(answer);
    practice.check();
    assertThat(practice.markingProperty().get()).as("the marks before the write").isNull();
    window.lab.until(() -> practice.markingProperty().get() != null);
    note(window, answer);
    practice.close();
  }

  private void killWhileAnswering(int index) throws IOException {
    var window = windows.get(index);
    toQuestion(window);
    window.dyingAt = Math.min(1, 1.3 * random.nextDouble());
    var answer = answer(window);
    await() // the write may need a frame to begin
        .pollInSameThread()
        .pollInterval(Duration.ofMillis(1))
        .until(() -> {
          window.model.pulse(window.model.frameNanos());
          return window.died.isDone();
        });
    for (int frame = random.nextInt(3); frame > 0; frame--) {
      window.model.pulse(window.model.frameNanos());
    }
    if (window.shows(answer) && !window.warns("work.stalled") && !window.warns("work.unsaved")) {
      taken.add(answer);
    }
    restart(index);
  }

  private void restart(int index) throws IOException {
    windows.get(index).kill();
    windows.set(index, new Window());
    assertThat(windows.get(index).stored()).containsAll(taken);
  }

  /// Cuts a file off or overwrites some bytes. An answer may be lost only if no intact line has it.
  private void damage(int index) throws IOException {
    var files = files().stream().filter(it -> it.toFile().length() > 100).toList();
    if (files.isEmpty()) {
      return;
    }
    var file = files.get(random.nextInt(files.size()));
    var bytes = Files.readAllBytes(file);
    var before = lines(bytes);
    int at = random.nextInt(bytes.length);
    if (random.nextBoolean()) {
      bytes = Arrays.copyOf(bytes, at);
    } else {
      Arrays.fill(bytes, at, Math.min(bytes.length, at + 1 + random.nextInt(40)), (byte) 0);
    }
    Files.write(file, bytes);
    var broken = lines(bytes).stream().filter(it -> !before.contains(it)).toList();
    spoiled.addAll(broken);
    var intact = new ArrayList<String>();
    for (var each : files()) {
      intact.addAll(lines(Files.readAllBytes(each)));
    }
    intact.removeAll(spoiled);
    taken.removeIf(answer ->
        before.stream().anyMatch(it -> it.contains(answer))
            && intact.stream().noneMatch(it -> it.contains(answer)));
    restart(index);
    assertThat(broken.isEmpty() || windows.get(index).warns("work.damaged"))
        .as("the warning")
        .isTrue();
  }

  private static List<String> lines(byte[] bytes) {
    return new String(bytes, ISO_8859_1).lines().filter(it -> !it.isEmpty()).toList();
  }

  private List<Path> files() throws IOException {
    try (var files = Files.list(Files.createDirectories(store()))) {
      return files.sorted(Comparator.comparingLong(it -> it.toFile().length())).toList();
    }
  }

  /// Changes the words, the steps or the number of pages, and at times returns to an old version.
  private void editLesson() throws IOException {
    var pages =
        PAGE.formatted(random.nextInt(2), 1 + random.nextInt(2)).repeat(2 + random.nextInt(2));
    Files.writeString(lesson(), SmallLesson.of("rule: pn, nodes: 2, hop: 0 ms", pages));
    assertThat(LessonFile.read(lesson(), 0).problems()).noneMatch(Problem::isFatal);
  }

  private Path lesson() {
    return directory.resolve("small.yaml");
  }

  private Path store() {
    return directory.resolve("work");
  }
}
