package hearsay.verify.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One bug that can be planted in the program.
///
/// @param name what goes wrong
/// @param finder the test that finds it, as `node.PeerTableTest#method`, or the simulator
/// @param file the source that has it
/// @param change lines that begin with `-`, `+` or a blank, as in a patch without places
record PlantedBug(String name, String finder, String file, List<String> change) {
  static final String SIMULATOR = "simulator";

  private static final Path LIST =
      Path.of("src/test/resources/hearsay/verify/simulation/planted-bugs.md");
  private static final Path SOURCES = Path.of("src/main/java/hearsay");
  private static final Path CLASSES = rootOf(Simulation.class);
  private static final Path TEST_CLASSES = rootOf(PlantedBug.class);

  private static final Pattern ROW = Pattern.compile("(?m)^\\| (.+?) \\| `?(.+?)`? \\|.*\\|$");

  /// Where this build has put a class of this package; profiles have directories of their own.
  private static Path rootOf(Class<?> type) {
    var file = Objects.requireNonNull(type.getResource(type.getSimpleName() + ".class"));
    return Path.of(URI.create(file.toString()).resolve("../../.."));
  }

  /// All there are, in the order of their table.
  static List<PlantedBug> all() throws IOException {
    var text = Files.readString(LIST).replace("\r\n", "\n");
    return ROW.matcher(text)
        .results()
        .skip(1)
        .map(row -> of(text, row.group(1), row.group(2)))
        .toList();
  }

  private static PlantedBug of(String text, String name, String finder) {
    var section =
        Pattern.compile("### " + Pattern.quote(name) + "\n```diff (\\S+)\n(.+?)```", Pattern.DOTALL)
            .matcher(text);
    assertThat(section.find()).as("there is a change for: %s", name).isTrue();
    return new PlantedBug(name, finder, section.group(1), section.group(2).lines().toList());
  }

  /// The source with the bug. How far lines are indented does not matter.
  String source() throws IOException {
    var source = Files.readString(SOURCES.resolve(file));
    var before =
        Pattern.compile(
            lines('-').map(Pattern::quote).collect(Collectors.joining("\\s+", "(?m)^\\s*", "$")));
    assertThat(before.matcher(source).results())
        .as("places in %s where this can be planted: %s", file, name)
        .hasSize(1);
    var after = lines('+').collect(Collectors.joining("\n"));
    return before.matcher(source).replaceFirst(Matcher.quoteReplacement("\n" + after));
  }

  private Stream<String> lines(char sign) {
    return change.stream()
        .filter(line -> line.charAt(0) == sign || line.charAt(0) == ' ')
        .map(line -> line.substring(1).strip());
  }

  /// Compiles the source with the bug and loads all of the program anew, the bug in it.
  ///
  /// @param directory empty
  ClassLoader plant(Path directory) throws IOException {
    var source = directory.resolve(Path.of(file).getFileName());
    Files.writeString(source, source());
    var libraries =
        Stream.of("jdk.module.path", "java.class.path")
            .map(System::getProperty)
            .filter(Objects::nonNull)
            .collect(Collectors.joining(File.pathSeparator));
    var said = new ByteArrayOutputStream();
    var out = new PrintStream(said);
    int result =
        ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(
                out,
                out,
                "-proc:none",
                "-nowarn",
                "-implicit:none",
                "-cp",
                CLASSES + File.pathSeparator + libraries,
                "-d",
                directory.toString(),
                source.toString());
    assertThat(result).as("%s: %s", name, said).isZero();
    return new Loader(new URL[] {url(directory), url(CLASSES), url(TEST_CLASSES)});
  }

  private static URL url(Path directory) throws MalformedURLException {
    return directory.toUri().toURL();
  }

  /// Runs the test that is named as the finder.
  ///
  /// @return whether it failed
  boolean isFoundByTest(ClassLoader loader) throws ReflectiveOperationException {
    var names = finder.split("#");
    var test = Class.forName("hearsay." + names[0], true, loader);
    var constructor = test.getDeclaredConstructor();
    constructor.setAccessible(true);
    var method = test.getDeclaredMethod(names[1]);
    method.setAccessible(true);
    try {
      method.invoke(constructor.newInstance());
      return false;
    } catch (InvocationTargetException failure) {
      if (failure.getCause() instanceof LinkageError broken) {
        throw broken;
      }
      return true;
    }
  }

  /// What runs the schedule of a seed with the bug and says which law it broke; "" for none.
  @SuppressWarnings("unchecked")
  static LongFunction<String> simulator(ClassLoader loader) throws ReflectiveOperationException {
    var constructor =
        Class.forName(BrokenLaw.class.getName(), true, loader).getDeclaredConstructor();
    constructor.setAccessible(true);
    return (LongFunction<String>) constructor.newInstance();
  }

  /// Lives in the loader that has the bug.
  static final class BrokenLaw implements LongFunction<String> {
    @Override
    public String apply(long seed) {
      return Simulation.run(Schedule.generate(seed, Schedule.Constraints.NONE))
          .violation()
          .map(violation -> violation.invariant().name())
          .orElse("");
    }
  }

  /// Finds the program's classes itself, and leaves all others to the usual loader.
  private static final class Loader extends URLClassLoader {
    Loader(URL[] places) {
      super(places, PlantedBug.class.getClassLoader());
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (!name.startsWith("hearsay.")) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        var loaded = findLoadedClass(name);
        return loaded != null ? loaded : findClass(name);
      }
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
