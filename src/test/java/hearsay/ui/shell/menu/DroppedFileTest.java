package hearsay.ui.shell.menu;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DroppedFileTest {
  @ParameterizedTest
  @ValueSource(strings = {"X.JSON", "Lesson.Yaml"})
  void theCaseOfTheExtensionIsIgnored(String name) {
    var file = new File(name);

    assertThat(FileMenu.fileToOpen(List.of(new File("photo.png"), file))).contains(file.toPath());
  }
}
