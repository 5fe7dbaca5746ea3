package hearsay.ui.model;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import hearsay.base.text.Texts;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.practice.PracticeTopic;
import hearsay.ui.model.lesson.Attempts;
import hearsay.ui.model.lesson.Lessons;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.Entry.Fact;
import hearsay.ui.model.work.WorkFolder;
import hearsay.ui.model.work.WorkLog;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A lesson file moves to another folder, and a student's work to another computer.
class MovingWorkTest {
  private static final Texts TEXTS = Texts.of(Lessons.class);
  private static final String LESSON =
      SmallLesson.of(
          "rule: pn, nodes: 2, hop: 0 ms",
          """
          - say: First.
            do: [add 3 at n1]
            ask: {form: number, answer: value(n1), reveal: {say: So.}}
          - say: Second.
            ask: {form: number, answer: total, reveal: {say: So.}}
          """);

  @TempDir private Path directory;
  private PlayedLesson played;
  private LabViewModel model;
  private Lessons lessons;

  @BeforeEach
  void answerTheFirstPage() throws IOException {
    start("home");
    assertThat(open("Downloads", LESSON)).isOne();
    answer();
  }

  @AfterEach
  void close() {
    played.close();
  }

  private void start(String computer) throws IOException {
    if (played != null) {
      played.close();
    }
    played = new PlayedLesson(directory);
    model = played.lab().model();
    lessons = played.lessons();
    model.work().openAndRead(new WorkFolder(directory.resolve(computer)));
  }

  private Path file(String folder) throws IOException {
    return Files.createDirectories(directory.resolve(folder)).resolve("sum.yaml");
  }

  /// Returns the page on which the lesson opens.
  private int open(String folder, String text) throws IOException {
    lessons.opener().open(Files.writeString(file(folder), text));
    return page();
  }

  private int page() {
    played.lab().pulse();
    played.until(Phase.ASKING);
    return played.view().progress().shownPage() + 1;
  }

  private void answer() {
    lessons.answer().draftProperty().set(new Value.Count(BigInteger.valueOf(3)));
    lessons.commit();
    played.seeAnswer();
  }

  private Path saveProgress() {
    var file = directory.resolve("progress.txt");
    var isSaved = new AtomicBoolean();
    model.progressFiles().save((_, then) -> then.accept(file), () -> isSaved.set(true));
    played.lab().until(isSaved::get);
    return file;
  }

  /// Returns what the window says.
  private String add(Path file) throws IOException {
    model.captions().clear();
    model.progressFiles().load(file).run();
    played.lab().until(() -> !model.work().hasJob());
    return model.captions().currentProperty().get().text();
  }

  @ParameterizedTest
  @CsvSource({
    "First., First., 2",
    "First., Firstly., 2",
    "Small, Tiny, 2",
    "add 3, add 4, 1",
    "'id: small', 'id: other', 1",
    "Small|First, Other, 1"
  })
  void fileInAnotherFolderContinuesOnlyIfItIsTheSameLesson(String from, String to, int page)
      throws IOException {
    start("home");

    assertThat(open("Course", LESSON.replaceAll(from, to))).isEqualTo(page);

    assertThat(model.notices().shown()).isEmpty();
    assertThat(lessons.opener().attempts().files()).hasSize(page == 2 ? 1 : 2);
    start("home");
    assertThat(open("Downloads", LESSON)).isEqualTo(2);
  }

  @Test
  void copyOfATemplateWithItsTranslatedTitleIsAnotherLesson() throws IOException {
    var template = LESSON.replaceFirst("title: .*", "title: {en: Mine, de: Meine}");
    open("Downloads", template.replace("add 3", "add 5"));
    answer();

    var copy = template.replace("add 3", "add 5").replaceAll("Mine|First", "Week 2");

    assertThat(open("Course", copy)).isOne();
  }

  @Test
  void originalThatChangesAfterACopyWasOpenedOffersItsAnswers() throws IOException {
    open("Course", LESSON);
    assertThat(model.study().progress("").attempts()).hasSize(1);

    assertThat(open("Downloads", LESSON.replace("add 3", "add 4"))).isOne();

    assertThat(model.notices().shown())
        .extracting(Notice::text)
        .containsExactly(TEXTS.get("lesson.changed"));
  }

  @Test
  void movedFileOnTheCommandLineContinues() throws IOException {
    var lesson = played.view().lesson();
    long seed = lessons.handIn().seed();
    start("home");

    lessons.opener().play(lesson, Files.move(file("Downloads"), file("Course")), seed);

    assertThat(page()).isEqualTo(2);
  }

  @Test
  void otherLessonAtTheSamePathSharesNothing() throws IOException {
    start("home");

    assertThat(open("Downloads", LESSON.replace("id: small", "id: other"))).isOne();

    assertThat(model.notices().shown()).isEmpty();
    lessons.opener().resume(lessons.opener().attempts().files().getLast().key());
    assertThat(page()).as("the stored copy").isEqualTo(2);
    assertThat(open("Course", LESSON)).isEqualTo(2);
  }

  @Test
  void progressFileHasNoPathAndNothingThatWasOnlyOpened() throws IOException {
    open("Private", LESSON.replace("small", "diary"));
    model.study().practice().open(PracticeTopic.LAMPORT);
    played.lab().until(() -> model.study().practice().attemptProperty().get() != null);
    model.work().add(new Fact(Fact.Kind.DAMAGE_TOLD, "Ada's laptop.work"));
    model.work().add(new Fact(Fact.Kind.COMPLETED, Attempts.key(file("Private"))));

    assertThat(saveProgress())
        .content()
        .contains("Answer: 3")
        .doesNotContain("Downloads", "Private", "diary", " problem ", "laptop");
  }

  @Test
  void lessonContinuesAtAnotherComputerWithOrWithoutItsFile() throws IOException {
    var progress = saveProgress();
    Files.delete(file("Downloads"));
    start("lab");
    add(progress);

    model.study().proceed();
    assertThat(page()).isEqualTo(2);

    assertThat(open("Course", LESSON)).isEqualTo(2);
    assertThat(lessons.opener().attempts().files())
        .extracting(Attempts.KeptFile::key)
        .containsExactly(Attempts.key(file("Course")));
  }

  @Test
  void openingAProgressFileSaysWhatItAdded() throws IOException {
    var progress = saveProgress();
    assertThat(add(progress)).isEqualTo(TEXTS.get("work.known"));

    start("lab");
    assertThat(add(progress)).isEqualTo(TEXTS.get("work.added"));
    assertThat(add(progress)).isEqualTo(TEXTS.get("work.known"));

    Files.writeString(directory.resolve("full"), "A file is in the folder's way.");
    start("full");
    assertThat(add(progress)).isEqualTo(TEXTS.get("work.added.unsaved"));
  }

  @Test
  void fileThatWasCutBetweenTwoLinesIsNotCalledComplete() throws IOException {
    var progress = saveProgress();
    var head = Files.readString(progress).split("(?=Hearsay work, format)")[0];
    var watched = new Dated(1, new Fact(Fact.Kind.WATCHED, "a scene"));
    start("lab");

    Files.writeString(progress, head + new String(WorkLog.bytes(List.of(), true), US_ASCII));
    assertThatIOException()
        .isThrownBy(() -> add(progress))
        .withMessage(TEXTS.get("work.unreadable"));

    Files.writeString(progress, head + new String(WorkLog.bytes(List.of(watched), true), US_ASCII));
    assertThat(add(progress)).isEmpty();
    assertThat(model.notices().shown())
        .extracting(Notice::text)
        .containsExactly(TEXTS.get("work.partly"));
  }

  @Test
  void everyRefusalIsSpokenAlsoWhenItIsRepeated() throws IOException {
    var said = new ArrayList<String>();
    model.announcer().lineProperty().subscribe((_, line) -> said.add(line));
    var cut = Files.writeString(directory.resolve("cut.txt"), "Hearsay progress, format 1");

    for (int time = 0; time < 2; time++) {
      said.clear();
      model.recordings().open(cut, _ -> model.progressFiles().load(cut));
      played.lab().until(() -> said.stream().anyMatch(it -> it.contains(TEXTS.get("work.cut"))));
    }
    lessons.handIn().ifNamed(said::clear);
    played.lab().pulse();

    assertThat(model.notices().shown()).hasSize(1);
    assertThat(said).anyMatch(it -> it.contains(TEXTS.get("work.name.first")));
  }
}
