import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/// Ends the packaging by saying how to run the result. Usage: `HowToRun.java PLATFORM DIRECTORY`.
@NullMarked
final class HowToRun {
  static void main(String[] args) {
    var dist = Path.of(args[1]);
    var addToPath =
        switch (args[0]) {
          case "windows" ->
              "$env:Path = '%s;' + $env:Path"
                  .formatted(dist.resolve("hearsay").toString().replace("'", "''"));
          case "mac" -> export(dist.resolve("hearsay.app/Contents/MacOS"));
          default -> export(dist.resolve("hearsay/bin"));
        };
    System.out.printf(
        "%nHearsay is packaged. To run it from this terminal:%n%n  %s%n  hearsay%n%n", addToPath);
  }

  private static String export(Path directory) {
    return "export PATH='%s':\"$PATH\"".formatted(directory.toString().replace("'", "'\\''"));
  }
}
