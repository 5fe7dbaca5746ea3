import hearsay.base.platform.AotCache;
import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/// Starts one node of the engine in the given directory to record its ahead-of-time cache.
@NullMarked
final class TrainEngine {
  static void main(String[] args) throws IOException, InterruptedException {
    var home = Path.of(args[0]);
    var cache = home.resolve("node.aot");
    Files.deleteIfExists(cache);
    var command = new ArrayList<String>();
    command.add(Files.readString(home.resolve("java.path")).strip());
    command.addAll(AotCache.ANY_PROCESSOR);
    command.addAll(
        List.of(
            "-XX:AOTCacheOutput=" + cache,
            "-cp",
            home.resolve("lib") + File.separator + "*",
            "@" + home.resolve("java.args"),
            "name=n1",
            "host=127.0.0.1",
            "port=0"));
    var node = new ProcessBuilder(command).inheritIO().redirectInput(Redirect.PIPE).start();
    // A node exits at the end of its standard input.
    node.getOutputStream().close();
    System.exit(node.waitFor());
  }
}
