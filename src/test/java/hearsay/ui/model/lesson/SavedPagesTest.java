package hearsay.ui.model.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Item;
import hearsay.journal.event.Link;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LocalizedText;
import hearsay.teach.lesson.Page.Form;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.file.LessonFile;
import hearsay.teach.lesson.play.AnswerKey;
import hearsay.teach.lesson.play.PageVisit;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import hearsay.ui.model.SmallLesson;
import hearsay.ui.model.lesson.Attempts.Start;
import hearsay.ui.model.lesson.LessonLoader.Loaded;
import hearsay.ui.model.settings.SettingsFile;
import hearsay.ui.model.work.SavedAttempt;
import hearsay.ui.model.work.SavedAttempt.Seed;
import hearsay.ui.model.work.SavedPages;
import hearsay.ui.model.work.StudentWork;
import hearsay.ui.model.work.Work;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Every form of answer survives the store.
class SavedPagesTest {
  /// Released settings, with an attempt for each form. It must stay readable.
  private static final Path SAMPLE =
      Path.of("src/test/resources/hearsay/ui/model/attempts/settings.json");

  private static final Seed SEED = new Seed(Long.MIN_VALUE, true, "Işık");

  @TempDir private Path directory;

  private record Example(String ask, Value answer, Value right) {}

  private static Example example(Form form) {
    return switch (form) {
      case CHOICE ->
          new Example(
              "options: [{text: A, right: stuck, because: Not A}, {text: B, right: agreed}]",
              count("1"),
              count("2"));
      case NUMBER -> new Example("answer: value(n1)", count("-" + "9".repeat(30)), count("0"));
      case NODE -> new Example("answer: n1", new Value.Node("n2"), new Value.Node(""));
      case LINK -> new Example("answer: faulty", link("n2", "n1"), link("", ""));
      case SIDE ->
          new Example(
              "answer: side(n1)", new Value.Nodes(Set.of("n1", "n2")), new Value.Nodes(Set.of()));
      case ORDER ->
          new Example(
              "options: [{text: A, by: total}, {text: B, by: cuts}]",
              new Value.Ranking(List.of(2, 1)),
              new Value.Ranking(List.of(1, 2)));
      case CART ->
          new Example(
              "answer: cart(n1)", new Value.Cart(Set.of()), new Value.Cart(Set.of(Item.values())));
      case VECTOR ->
          new Example(
              "answer: vector(n1)",
              new Value.Vector(List.of(0L, 3L)),
              new Value.Vector(List.of(3L, 0L)));
    };
  }

  private static Value count(String number) {
    return new Value.Count(new BigInteger(number));
  }

  private static Value link(String from, String to) {
    return new Value.UndirectedLink(new Link(from, to));
  }

  /// Returns a lesson that asks the same question four times.
  private static Lesson lesson(Form form) {
    var page =
        "- {say: Guess., do: [manual on], ask: {form: %s, %s, reveal: {say: So.}}}\n"
            .formatted(form.name().toLowerCase(Locale.ROOT), example(form).ask());
    var text =
        SmallLesson.of(
                "rule: %s, nodes: 2".formatted(form == Form.CART ? "or-set" : "pn"), page.repeat(4))
            .replaceAll("claims: .*", "");
    var read = LessonFile.read(text, "small.yaml", 0);
    return read.lesson().orElseThrow(() -> new AssertionError(read.problems()));
  }

  /// Returns a wrong answer, a right one, a skipped question and an answer without an outcome.
  private static Progress checkpoint(Form form) {
    var example = example(form);
    var isChoice = form == Form.CHOICE;
    var key = new AnswerKey(example.right(), isChoice ? List.of(false, true) : List.of());
    var feedback = isChoice ? new LocalizedText(Map.of("en", "Not A")) : LocalizedText.NONE;
    var wrong = new PageVisit.Answer(example.answer(), "It is \"so\",\nçünkü");
    var right = new PageVisit.Answer(example.right(), "");
    var none = LocalizedText.NONE;
    var visits =
        List.of(
            new PageVisit(0, 2, false, wrong, new PageVisit.Outcome(key, false, feedback)),
            new PageVisit(0, 0, true, right, new PageVisit.Outcome(key, true, none)),
            new PageVisit(
                0, 0, false, null, new PageVisit.Outcome(key, false, none), 0, true, 3, false),
            new PageVisit(0, 0, false, wrong, null));
    return new Progress(3, Phase.ENTERING, visits, false, false, List.of());
  }

  private SavedAttempt stored(Form form) throws IOException {
    return Work.NONE
        .with(settings().openWork().read().entries())
        .attempts(form.name())
        .findFirst()
        .orElseThrow();
  }

  private SettingsFile settings() {
    return new SettingsFile(directory.resolve("settings.json"));
  }

  @ParameterizedTest
  @EnumSource
  void answersAndOutcomesAreReadAsTheyWereWritten(Form form) throws IOException {
    var work = new StudentWork();
    var open = new Loaded(form.name(), Start.fresh(SEED), lesson(form), "", null);
    new AttemptKeeper(work, open, null).keep(checkpoint(form));
    settings().openWork().append(work.get().entries());

    assertThat(stored(form)).isEqualTo(work.get().attempts().findFirst().orElseThrow());
    assertThat(SavedPages.read(stored(form), lesson(form))).contains(checkpoint(form));
  }

  @ParameterizedTest
  @EnumSource
  void releasedAttemptOpensOnceItsLessonIsThere(Form form) throws IOException {
    Files.copy(SAMPLE, settings().path());
    var saved = stored(form);
    assertThat(saved.seed()).isEqualTo(SEED);
    assertThat(SavedPages.read(saved, lesson(form))).contains(checkpoint(form));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "CHOICE|[ \"1\" ]|[ \"3\" ]",
        "CHOICE|[ \"1\" ]|[ \"0\" ]",
        "NUMBER|[ \"0\" ]|[ ]",
        "LINK|\"n1\", \"n2\"|\"n1\"",
        "ORDER|\"2\", \"1\"|\"3\", \"1\"",
        "CART|\"milk\"|\"silk\"",
        "VECTOR|\"3\"|\"three\""
      })
  void answerThatDoesNotFitItsQuestionIsRefused(Form form, String intact, String damaged)
      throws IOException {
    Files.writeString(settings().path(), Files.readString(SAMPLE).replace(intact, damaged));
    assertThat(SavedPages.read(stored(form), lesson(form))).isEmpty();
  }
}
