package hearsay.teach.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.text.Approvals;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Each of the mistakes that authors make, planted into a good lesson, is found in its line.
class PlantedMistakesTest {
  @Test
  void theGoodLessonHasNone() {
    assertThat(LessonCheck.read(GoodLesson.TEXT, "good.yaml")).isEmpty();
  }

  private static final String[] MISTAKES = {
    "kind: lesson | kind: [lesson | 6:5",
    "kind: lesson | \tkind: lesson | 5:1",
    "kind: lesson | kind: {less} on | 5:14",
    "kind: lesson | kind: *lesson* | 5:14",
    "format: 1 | format: 2 | 1:9",
    "format: 1 | format: 0 | 1:9",
    "minutes: 3 | minuets: 3 | 4:1",
    "kind: lesson | color: red | 5:1",
    "kind: lesson | id: good | 5:1",
    "title: {en: Good, de: Gut} | # | 1:1",
    "goal: total > 0 and converged | # | 14:7",
    "title: {en: Good, de: Gut} | title: [Good] | 3:8",
    "id: good | id: Very good | 2:1",
    "id: good | id: better | 2:1",
    "minutes: 3 | minutes: 90 | 4:10",
    "minutes: 3 | minutes: few | 4:10",
    "kind: lesson | kind: lessen | 5:7",
    "rule: pn | rule: np | 7:15",
    "topology: line | topology: tree | 7:39",
    "log: off | log: maybe | 7:50",
    "hop: 150 ms | hop: 150 | 7:60",
    "unlock: [plus-minus] | unlock: [plus] | 11:14",
    "form: choice | form: choose | 20:13",
    "{en: Click., de: Klicke.} | {de: Klicke.} | 10:10",
    "{en: Click., de: Klicke.} | Click. | 10:10",
    "{en: Click., de: Klicke.} | {en: Click., dd: K.} | 10:27",
    "{en: Click., de: Klicke.} | '' | 10:10",
    "{en: Click., | {en: a a a a a a a a a a a a a a a a a a a a a a a a a a a a a a a a a a a a a"
        + " a a a a, | 10:10",
    "en: It heard. | en: \"It \\u202e heard.\" | 32:19",
    "en: It heard. | en: 'It heard {mroe}.' | 32:19",
    "\"add {more} at n1\" | add 2 at n1 | 8:8",
    "en: It heard. | en: Yes, it heard. | 32:24",
    "goal: total > 0 | goal: totl > 0 | 13:13",
    "goal: total > 0 and converged | goal: total | 13:13",
    "answer: total | answer: converged | 34:33",
    "answer: total | answer: 5 | 34:33",
    "add 1 at n1 | add 1 to n1 | 15:23",
    "add 1 at n1 | add 1 at n4 | 15:17",
    "until: cut(n2, n3) | until: cut(n2, n9) | 18:12",
    "remember before, cut n2-n3 | remember before, cut n1-n3 | 17:27",
    "at before | at befor | 26:18",
    "remember before, | remember before, remember before, | 17:27",
    "form: number, | form: number, vote: yes, | 34:25",
    "until: cut(n2, n3) | until: 1 = 2 | 18:12",
    "goal: total > 0 and converged | goal: 1 = 1 | 13:13",
    ", {en: C, de: C}] | ] | 13:7",
    "solution: add 1 at n1 | # | 13:7",
    "unlock: [plus-minus] | unlock: [cut] | 15:17",
    "right: value(n3) = total | # | 22:11",
    "right: value(n3) = total | right: 1 = 1 | 23:18",
    "value(n3) = value(n3) at before | value(n3) = total | 25:11",
    "{en: As before, de: Wie vorher} | {en: All of it, de: Alles} | 25:11",
    "because: {en: Yes., de: Ja.} | # | 22:11",
    "world: {do: crash n3} | world: {rule: pn} | 28:18",
    "form: number, answer: total, | form: number, | 34:10",
    "holds: value(every) = total | holds: 1 = 1 | 36:70",
    "fails: all-count | fails: all-cuont | 38:5",
    "- {do: isolate n2, fails: all-count} | [] | 36:5",
  };

  @Test
  @Tag("long")
  void aPlantedMistakeIsFoundInItsLine() {
    var report = new StringBuilder();
    for (var row : MISTAKES) {
      var cells = row.split(" \\| ");
      assertThat(GoodLesson.TEXT).contains(cells[0]);

      var problems =
          LessonCheck.read(GoodLesson.TEXT.replace(cells[0], cells[1]), "good.yaml").stream()
              .map(Problem::toString)
              .filter(found -> found.startsWith("good.yaml:" + cells[2] + ":"))
              .toList();

      assertThat(problems).as(row).isNotEmpty();
      report.append(row).append("\n  ").append(String.join("\n  ", problems)).append("\n");
    }
    Approvals.verify("lesson-mistakes", report.toString());
  }
}
