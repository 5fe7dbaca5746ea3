package hearsay.base.file;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.file.SubmissionFolder.Item;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SubmittersTest {
  /// A star marks the files that can be marked. The students without such a file follow the bar.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          *a/counter.py a/slides.pdf b/counter.py.txt c/x.ipynb c/y.pdf d/test_counter.py | b c d
          *a/counter.py __MACOSX .git .DS_Store README.md marks.csv venv tests/x.py       | ''
          *a/counter.py b/.DS_Store c d.zip e.tar.gz f.zip/g.zip/x.pdf | b c d.zip e.tar.gz f.zip
          *a/counter.py a/slides.pdf ben.pdf                           | ben.pdf
          *anna.py anna_report.pdf ben.pdf ben.docx test_cem.py        | ben.pdf test_cem.py
          *anna.py counter.ipynb ann.lee.pdf ann.kim.pdf | counter.ipynb ann.lee.pdf ann.kim.pdf
          *counter.py ben.pdf                                          | ben.pdf
          *counter.py test_laws.py README.md                           | ''
          *src/main/Counter.java pom.xml bin/Counter.class design.pdf  | ''
          *all/a/counter.py all/b/x.pdf README.txt __MACOSX            | all/b
          *all/a/counter.py all/b/x.pdf late.pdf                       | all/b late.pdf
          all/a/x.pdf all/b/x.pdf                                      | all/a all/b
          *g1/a/c.py *g1/b/c.py g1/c/x.pdf *g2/d/c.py g2/e/x.pdf       | g1/c g2/e
          *g1/a.py *g1/b.py g1/c.pdf *g2/d.py *g2/e.py                 | g1/c.pdf
          *a/v1/c.py *a/v2/c.py a/plots/x.png *b/c.py *c/c.py          | ''
          *a/code/c.py a/plots/x.png *b/c.py                           | ''
          *a/code/c.py a/plots/x.png *b/code/c.py b/plots/x.png        | ''
          *a/first.py *a/second.py a/slides.pdf b/x.pdf                | b
          *a_1_901_c.py a_1_902_x.pdf b_LATE_2_903_README.md b_2_904_y.pdf | b_LATE_2_903_README.md
          *A_1_assignsubmission_file/c.py A_1_assignsubmission_onlinetext/t.html | ''
          *A_1_assignsubmission_file_/c.py B_2_assignsubmission_file_/x | B_2_assignsubmission_file_
          *H_a_attempt_2026-03-01-10-30-00_c.py H_a_attempt_2026-03-01-10-30-00.txt | ''
          *hw_1_2026_anna/c.py hw_1_2026_ben/x.pdf                     | hw_1_2026_ben
          *hw_1_2026_anna.py hw_1_2026_ben.pdf                         | hw_1_2026_ben.pdf
          *hw_1_4711_anna.py hw_1_4712_ben.pdf                         | hw_1_4712_ben.pdf
          """)
  void findsTheStudentsWithNothingToMark(String layout, String expected) {
    var files = List.of(layout.split(" ", -1));
    var items = files.stream().map(it -> new Item(it.replace("*", ""), Path.of(""), "")).toList();

    var students = Submitters.of(items, item -> files.contains("*" + item.name()));

    assertThat(
            students.stream()
                .filter(it -> !it.hasWork())
                .map(Submitters.Submitter::path)
                .collect(Collectors.joining(" ")))
        .isEqualTo(expected);
  }

  /// A dash is a student whom no platform states.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Al Bo_1_assignsubmission_file/a.txt;Al Bo_1_assignsubmission_onlinetext/b.html | Al Bo
          Al_1_assignsubmission_file_a.txt;Al_2_assignsubmission_file_a.txt    | Al;Al
          g1/Al_1_assignsubmission_file/a.txt;g2/Team B_2_assignsubmission_file_/a.txt | Al;Team B
          Participant_7_assignsubmission_file/a.txt                            | Participant 7
          Al_1_assignsubmission_file/bo_107_9001_a.txt                         | Al
          hazelben_107_9001_2026_a.txt                                         | hazelben
          al_LATE_1_901_a.txt;al_1_902_b.zip/b.txt;team_1_2_903_a.txt          | al;team_1
          leeal_107_9001_a.txt;leeal_108_9002_a.txt                            | leeal;leeal
          al_101_9001_a.txt;bo_102_9002_a.txt;hw_1_2026_cy.txt;hw_1_2026_di.txt | al;bo;-;-
          leeal_107_9001_a.txt;wu_li_108_9002_a.txt;wu mei_LATE_109_9003_a.txt  | leeal;wu_li;wu mei
          110_9004_a.txt;Team A_111_9005_a.txt;kim_112_text.html;leeal_107_9001_a.txt | 110;Team A;kim;leeal
          Al_107_9001_a.txt;Bo_108_9002_a.txt                                  | -;-
          hw_1_2026_anna.txt                                                   | -
          cs_101_2026_anna.txt                                                 | -
          blatt_3_4711_anna.txt                                                | -
          hw1_123_4711_anna.txt                                                | -
          cs_101_4711_anna.txt;cs_101_4712_ben.txt                             | -;-
          al_3_4711_a.txt;bo_3_4712_a.txt                                      | -;-
          al_3_101_a.txt;bo_4_101_a.txt                                        | -;-
          anna_2026_01_15_a.txt;20260115_1030_ben.txt                          | -;-
          HW_1_al_attempt_2026-03-01-10-30-00_a.txt;HW_1_al_attempt_2026-03-02-10-30-00.txt | al
          H_a_bo_attempt_2026-03-01-10-30-00_a.txt;H_cy_attempt_2026-03-01-10-30-00_a.txt | a_bo;cy
          my_own_work_2026-03-01-10-30-00.txt                                  | -
          Hazel_Ben_bh_107/a.txt;van Ivy_Ida_u12_108/a.txt                     | Ben Hazel;Ida van Ivy
          x/Team 1/Hazel_Ben_bh_107/a.txt;x/Team 2/Ivy_Ida_ii_108/a.txt        | Ben Hazel;Ida Ivy
          Intro_To_DS_101/al.txt;Intro_To_DS_101/bo.txt                        | -;-
          Lee_Anna_hw_1/a.txt;Hazel_Ben_hw_1/a.txt                             | -;-
          """)
  void findsWhomThePlatformStates(String layout, String expected) {
    var items = Stream.of(layout.split(";", -1)).map(it -> new Item(it, Path.of(""), "")).toList();

    assertThat(Submitters.of(items, _ -> true))
        .map(it -> it.stated().map(StatedSubmitter::name).orElse("-"))
        .containsExactly(expected.split(";", -1));
  }
}
