package hearsay.ui.draw;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Keeps a user's text away from the parts of JavaFX that cannot wrap or order it. Use a label, a
/// [ShapedText] or `FormControls.textArea`; [TextLines] explains why.
class TextRulesTest {
  private static final Map<Path, String> SOURCES = new HashMap<>();

  @BeforeAll
  static void read() throws IOException {
    for (var folder : new String[] {"src/main/java/hearsay/ui", "src/main/resources/hearsay/ui"}) {
      try (var files = Files.walk(Path.of(folder))) {
        for (var file : files.filter(it -> it.toString().matches(".*\\.(java|fxml)")).toList()) {
          SOURCES.put(file, Files.readString(file));
        }
      }
    }
  }

  /// The files that are allowed implement the mechanism, measure, or show only figures.
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          [wW]rappingWidth; HeadlineRow
          (new |extends |<)TextArea[ (/]; FormControls
          (fill|stroke)Text\\(; ScrubberPainter
          (new |extends |<)(TextFlow|Hyperlink|TitledPane|(Table|Tree|TreeTable)View)\\b; ''
          setSkin\\(|createDefaultSkin; FormControls LessonPane VoteView
          javafx\\.scene\\.text\\.(Text\\b|\\*); HeadlineRow LineNumbers ShapedLabel ShapedText SvgScene \
          TextLines TextOutline TimeBar ToolbarFit
          """)
  void onlyTheKnownFilesUseTextOfJavaFx(String regex, String allowed) {
    var pattern = Pattern.compile(regex);

    var users =
        SOURCES.entrySet().stream()
            .filter(it -> pattern.matcher(it.getValue()).find())
            .map(it -> it.getKey().getFileName().toString().replaceFirst("\\..*", ""))
            .sorted();

    assertThat(String.join(" ", users.toList())).isEqualTo(allowed);
  }
}
