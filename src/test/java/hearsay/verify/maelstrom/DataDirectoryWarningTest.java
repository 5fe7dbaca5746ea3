package hearsay.verify.maelstrom;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import hearsay.base.text.Texts;
import hearsay.cli.support.SelfLauncher;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
class DataDirectoryWarningTest {
  private static final Texts TEXTS = Texts.of(MaelstromStorage.class);
  private static final String INIT =
      "{'src':'c0','dest':'n0','body':{'type':'init','node_id':'n0','node_ids':['n0']}}\n";

  @Test
  void relativeAndReusedDirectoriesAreNamed(@TempDir Path directory) throws Exception {
    assumeTrue(
        Path.of("").toAbsolutePath().getRoot().equals(directory.getRoot()), "needs one drive");
    var relative = Path.of("").toAbsolutePath().relativize(directory);
    var log = relative.resolve("node-n0").toAbsolutePath().toString();

    assertThat(errorsOfRun(directory)).doesNotContain("--data-dir");
    assertThat(errorsOfRun(relative))
        .contains(TEXTS.get("data.relative", log), TEXTS.get("data.reused", log));
  }

  private static String errorsOfRun(Path data) throws Exception {
    var process =
        SelfLauncher.with(List.of("--lang", "en", "maelstrom", "--data-dir", data.toString()))
            .start();
    try (var in = process.outputWriter()) {
      in.write(INIT.replace('\'', '"'));
    }
    var errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).isZero();
    return errors;
  }
}
