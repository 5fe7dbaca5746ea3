package hearsay.story;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.MemoryHost;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.run.RecordedScene;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShownNumbersTest {
  private static List<StoryWarning> warnings(String text) throws IOException, StoryException {
    var lecture = Lecture.parse(text);
    var asked = lecture.scenes().stream().filter(ShownNumbers::areAskedFor).toList();
    var base = ClusterSettings.of(1).withHost(new MemoryHost());
    return RecordedScene.of(lecture, asked, it -> base.withRule(it.ruleAfter(Rule.PN))).stream()
        .flatMap(it -> it.warnings().stream())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '!',
      textBlock =
          """
          n1+4; n2+2                                           ! 7           ! true
          n1+4; n2+2                                           ! €7          ! true
          n1+4; n2+2                                           ! 7 €         ! true
          n1+4; n2+2                                           ! 7 likes     ! true
          n1+4; n2+2                                           ! 1           ! true
          n1+4; n2+2                                           ! 2           ! true
          n1+4; n2+2                                           ! 3           ! true
          n1+4; n2+2                                           ! −6          ! true
          n1+4; n2+2                                           ! 0           ! false
          n1+4; n2+2                                           ! 4           ! false
          n1+4; n2+2                                           ! 6 everywhere ! false
          n1-4                                                 ! −€4         ! false
          n1-4                                                 ! 4           ! true
          n1+4                                                 ! seven       ! false
          n1+4                                                 ! n3          ! false
          n1+4                                                 ! 50 %        ! false
          n1+4                                                 ! 2 or 3      ! false
          n1+4                                                 ! Less than 7 ! false
          isolate n1; n1+4; n2+2                               ! 6           ! false
          n1+4; isolate n1; n1+3; crash n1; restart n1; heal all ! 3         ! false
          rule versioned; n1+5; together n1 +1, n2 +1          ! 1           ! false
          rule versioned; n1+5; together n1 +1, n2 +1          ! 2           ! true
          manual on; n1+1; n2+2; n3+4; consistency write 1 read 2; read at n2; m1>n3; m2>n2 ! 6 ! false
          rule versioned; together n1 +5, n2 +3                ! 4           ! true
          n1+4; crash n2; restart n2                           ! 0           ! false
          rule or-set; n1+milk                                 ! 7           ! false
          gossip push; n1+1                                    ! 7           ! false
          show inside; n1+1                                    ! 13 bytes    ! false
          show diagram lamport; n1+1                           ! 7           ! false
          show diagram state; n1+1                             ! 7           ! true
          """)
  void rightAnswerMustBeANumberThatIsShown(String steps, String answer, boolean isWarned)
      throws IOException, StoryException {
    var text = "nodes 3; manual off; " + steps + "\nask: q\nwrong: 99\nright: " + answer;

    assertThat(warnings(text))
        .isEqualTo(isWarned ? List.of(StoryWarning.of(2, "advice.answer", answer)) : List.of());
  }

  @Test
  @Tag("long")
  void noBundledOrReleasedStoryIsWarned() throws IOException, StoryException {
    try (var bundled = Files.list(Path.of("assets/lectures"));
        var released = Files.walk(Path.of("src/test/resources/hearsay/released"))) {
      for (var file : Stream.concat(bundled, released).toList()) {
        if (file.toString().endsWith(StoryFile.EXTENSION)) {
          assertThat(warnings(Files.readString(file))).as("%s", file).isEmpty();
        }
      }
    }
  }
}
