package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.ReleasedLessons;
import hearsay.teach.lesson.expression.Value;
import hearsay.teach.lesson.play.LessonRun;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class VectorAnswerTest {
  private static final Value VECTOR = new Value.Vector(List.of(2L, 1L, 0L));
  private static final TypedAnswer IN_FILE = new TypedAnswer(Page.Form.VECTOR, List.of(), 3);

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(2, 1, 0)",
        "[2,1,0]",
        "<2 1 0>",
        "2,1,0",
        "210",
        "(210)",
        "２１０",
        "2.1.0",
        "(2.1.0).",
        " 2  1\t0 ",
        "(2; 1; 0).",
        "(2|1|0)",
        "⟨2, 1, 0⟩",
        "〈2、1、0〉",
        "（２，１，０）",
        "‹2\u00a01\u20090›",
        "“2, 1, 0”",
        "n1:2 n2:1 n3:0",
        "N3 = 0, N1 = 2, N2 = 1",
        "ｎ１：２　ｎ２：１",
        "{\"n1\": 2, \"n2\": 1}",
        "n1→2, n2→1",
        "V(n3) = (2, 1, 0)",
        "n2: [2, 1, 0]"
      })
  void readsAVectorAsPeopleTypeIt(String typed) {
    assertThat(TypedVector.parse(typed, 3, ProcessNames.NONE).vector()).isEqualTo(VECTOR);
    assertThat(IN_FILE.parse(typed)).contains(VECTOR);
    assertThat(IN_FILE.parse(typed.strip() + " (the maximum, plus one)")).contains(VECTOR);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "21",
        "2100",
        "21 0",
        "P:2 Q:1",
        "2,1",
        "(2, 1, 0, 0)",
        "2,,1,0",
        "2.1",
        "2.1,0",
        "2.100.000",
        "2.01.26",
        "2.1.2026",
        "2-1-0",
        "(−2, 1, 0)",
        "2, 1.5, 0",
        "2², 1, 0",
        "n1:2 1 0",
        "n1:2 n1:1 n3:0",
        "n1:2 n4:1",
        "n0:2",
        "(2, 1, 0) or (2, 2, 0)",
        "(2, 1, 0) (2, 2, 0)",
        "(2, 1, 0)?",
        "n1:2  n2:x",
        "n1:2; n2 is 1",
        "n1:2 (and n2:1)",
        "99999999999999999999, 1, 0"
      })
  void refusesAnAmbiguousVector(String typed) {
    assertThat(TypedVector.parse(typed, 3, ProcessNames.NONE).problem()).isNotEmpty();
    assertThat(IN_FILE.parse(typed)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "P Q R|P:2 Q:1",
        "P Q R|q=1, p=2, r=0",
        "P Q R|n1:2 Q:1",
        "B A C|A:1 B:2",
        "P1 P2 P3|P₁:2 P₂:1",
        "Işık Groß Ayşe|IŞIK:2 GROSS:1",
        "Kır Kir X|Kir:1 Kır:2",
        "राम सीता 東京|{राम: 2, सीता: 1}",
        "Ayşe Q R|V(Ayşe) = (2, 1, 0)"
      })
  void readsEntriesByAStorysNames(String declared, String typed) {
    var names = new ProcessNames(List.of(declared.split(" ")));

    assertThat(TypedVector.parse(typed, 3, names).vector()).isEqualTo(VECTOR);
    assertThat(TypedAnswer.like(VECTOR, names).parse(typed)).contains(VECTOR);
  }

  @ParameterizedTest
  @ValueSource(strings = {"P:2 n1:1", "P:2 S:1", "P:2 (and Q:1)", "P:2; Q is 1"})
  void refusesDoubtfulNamedEntries(String typed) {
    var names = new ProcessNames(List.of("P", "Q", "R"));

    assertThat(TypedAnswer.like(VECTOR, names).parse(typed)).isEmpty();
  }

  @Test
  void digitsThatMayBeNoAnswerAreNotMarkedWrong() throws IOException {
    var answers = new AnswersFile("3. 232\n4. 101\n5: 999\n6: C");

    assertThat(marks(answers, 0)).containsExactly("met", "unclear", "wrong", "met");
  }

  @Test
  void messageNamesTheCause() {
    var texts = Texts.of(TypedVector.class);

    assertThat(TypedVector.parse("2,1", 3, ProcessNames.NONE).problem())
        .isEqualTo(texts.get("vector.size", 3, 2));
    assertThat(TypedVector.parse("n4:1", 3, ProcessNames.NONE).problem())
        .isEqualTo(texts.get("vector.unknown", "n4"));
    assertThat(TypedVector.parse("n2:1 n2:1", 3, ProcessNames.NONE).problem())
        .isEqualTo(texts.get("vector.twice", "n2"));
  }

  @Test
  void homeworkIsMarkedAgainstTheRunOfItsSeed() throws IOException {
    var answers = new AnswersFile("3: <2 3 2>\n4: n1:3 n2:3 n3:4\n5: 1,1\n6: C");

    assertThat(marks(answers, 0)).containsExactly("met", "met", "unclear", "met");
    assertThat(marks(answers, 7)).containsExactly("wrong", "wrong", "unclear", "wrong");
  }

  @Test
  void savedVectorIsReadBackUnchanged() throws IOException {
    var work =
        new SavedAnswers.Work(
            VECTOR.text(), "", "", SavedAnswers.Result.NOT_REVEALED, false, false);
    var saved = new SavedAnswers("Anna", "vector-clocks", "0", "", 1, Map.of(3, work));

    var read = SavedAnswers.parse(saved.text("")).pages().values();

    assertThat(read).map(page -> IN_FILE.parse(page.answer())).containsExactly(Optional.of(VECTOR));
  }

  private static List<String> marks(AnswersFile answers, long seed) throws IOException {
    var lesson = ReleasedLessons.of("vector-clocks", seed);
    return answers.mark(lesson, LessonRun.play(lesson, seed)).stream()
        .map(mark ->
            mark.isMet() ? "met" : mark.status() == Grade.Status.WRONG ? "wrong" : "unclear")
        .toList();
  }
}
