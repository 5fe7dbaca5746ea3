package hearsay.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.Base64Intrinsics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EngineLauncherTest {
  @Test
  void anEngineWithoutJavaArgumentsUsesItsExecutable(@TempDir Path home) throws IOException {
    assertThat(EngineLauncher.command(home, Map.of()))
        .containsExactly(home.resolve("bin/node").toString());
  }

  @Test
  void aJavaEngineStartsWithoutAShell(@TempDir Path home) throws IOException {
    var arguments = Files.createFile(home.resolve("java.args"));
    var cache = Files.createFile(home.resolve("node.aot"));
    Files.writeString(home.resolve("java.path"), "C:\\Program Files\\java.exe\r\n");

    assertThat(EngineLauncher.command(home, Map.of()))
        .startsWith("C:\\Program Files\\java.exe", "-XX:AOTCache=" + cache)
        .containsSequence("-XX:+UnlockDiagnosticVMOptions", "-XX:-AOTAdapterCaching")
        .contains(Base64Intrinsics.OFF)
        .endsWith("@" + arguments);
    assertThat(EngineLauncher.command(home, Map.of("HEARSAY_JAVA", "other"))).startsWith("other");
  }
}
