package hearsay.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KeptCasesTest {
  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void examplesAreTaken(Readers reader) throws Exception {
    for (var example : reader.reader().examples()) {
      assertThat(reader.reader().accepts(example)).as("%d bytes", example.length).isTrue();
    }
  }

  @ParameterizedTest
  @EnumSource
  void whatOnceBrokeAReaderIsTakenOrRefused(Readers reader) throws Exception {
    for (var file : reader.keptFiles()) {
      var bytes = Files.readAllBytes(file);

      assertThatCode(() -> reader.reader().accepts(bytes))
          .as("%s", file)
          .doesNotThrowAnyException();
    }
  }
}
