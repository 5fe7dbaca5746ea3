package hearsay.teach.lesson.grade;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.teach.lesson.file.LessonLibrary;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("long")
class RewordedLessonsTest {
  /// Enough seeds to draw every variant of these lessons.
  private static final int SEEDS = 80;

  @ParameterizedTest
  @CsvSource({
    "bring-it-back, 2faaeb68",
    "lose-an-update, 8a7e3e37",
    "lamport-clocks, 13cfac2a 267e4219 65bc4820 708f6f4d 7bc1b385 93acd0c5 bdc1d72a d6db7cbb"
        + " e62e8e03"
  })
  void everyVariantAcceptsOneOfTheEarlierHashes(String id, String hashes) {
    var library = LessonLibrary.open();

    assertThat(IntStream.rangeClosed(1, SEEDS))
        .allSatisfy(
            seed -> {
              var lesson = library.find(id, seed).orElseThrow().lesson().orElseThrow();
              assertThat(hashes.split(" ", -1))
                  .filteredOn(saved -> RevisedLessons.fits(saved, lesson))
                  .hasSize(1);
            });
  }
}
