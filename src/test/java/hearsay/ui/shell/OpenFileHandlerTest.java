package hearsay.ui.shell;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.glass.ui.Application;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxToolkit;

class OpenFileHandlerTest {
  @Test
  void opensTheFirstExistingFileAndOverridesEveryToolkitEvent(@TempDir Path directory)
      throws Exception {
    var file = Files.createFile(directory.resolve("week 1.hearsay"));
    String[] names = {"hearsay.cli.Main", file.toString(), "pom.xml"};
    var opened = new ArrayList<Path>();
    var toolkitEvents = new ArrayList<String>();
    FxToolkit.registerPrimaryStage();

    FxToolkit.setupFixture(() -> {
      var glass = Application.GetApplication();
      var toolkit = glass.getEventHandler();
      toolkitEvents.addAll(events(toolkit.getClass()));
      try {
        OpenFileHandler.install(opened::add);
        glass.getEventHandler().handleOpenFilesAction(glass, 0, names);
      } finally {
        glass.setEventHandler(toolkit);
      }
    });

    assertThat(opened).containsExactly(file);
    assertThat(toolkitEvents).isNotEmpty().isSubsetOf(events(OpenFileHandler.class));
  }

  private static List<String> events(Class<?> handler) {
    return Stream.of(handler.getDeclaredMethods())
        .map(Method::getName)
        .filter(name -> name.startsWith("handle"))
        .toList();
  }
}
