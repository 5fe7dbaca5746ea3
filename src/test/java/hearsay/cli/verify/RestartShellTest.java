package hearsay.cli.verify;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.base.platform.OperatingSystem;
import org.junit.jupiter.api.Test;

class RestartShellTest {
  @Test
  void windowsUsesCmdAndKeepsInnerQuotes() {
    assertThat(CheckNodeCommand.inShell("\"my node.bat\" 1", OperatingSystem.WINDOWS))
        .containsExactly("cmd.exe", "/d", "/s", "/c", "\"\"my node.bat\" 1\"");
  }

  @Test
  void theLocalShellRunsACompoundCommand() throws Exception {
    var command = CheckNodeCommand.inShell("cd \".\" && exit 7", OperatingSystem.current());
    assertThat(new ProcessBuilder(command).start().waitFor()).isEqualTo(7);
  }
}
