package hearsay.verify.rule.program;

import hearsay.base.platform.OperatingSystem;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Where Python may be installed: on the search path, and then where its installers put it. An app
/// that the Finder starts has a short search path, and Windows' installer does not extend it.
///
/// @param environment returns an environment variable
/// @param root the folder that holds macOS's `Library`
record PythonPlaces(
    OperatingSystem system, Function<String, @Nullable String> environment, Path root) {
  private static final List<String> MAC_FOLDERS =
      List.of(
          "opt/homebrew/bin",
          "usr/local/bin",
          "Library/Frameworks/Python.framework/Versions/Current/bin",
          "opt/local/bin",
          "opt/anaconda3/bin",
          "opt/miniconda3/bin");
  private static final List<String> MAC_HOME_FOLDERS =
      List.of(".local/bin", ".pyenv/shims", "anaconda3/bin", "miniconda3/bin", "miniforge3/bin");
  private static final List<String> APPLE_FOLDERS =
      List.of(
          "Library/Developer/CommandLineTools/usr/bin",
          "Applications/Xcode.app/Contents/Developer/usr/bin");
  private static final List<String> WINDOWS_HOME_FOLDERS =
      List.of("anaconda3", "miniconda3", "miniforge3");

  static PythonPlaces here() {
    return new PythonPlaces(OperatingSystem.current(), System::getenv, Path.of("/"));
  }

  /// Returns the programs that exist, best first.
  List<String> candidates() {
    // Apple's /usr/bin/python3 only forwards to the developer tools, or offers to install them.
    var searched =
        searchPath()
            .filter(it -> system != OperatingSystem.MAC || !it.equals(root.resolve("usr/bin")))
            .toList();
    return Stream.of(searched, usualFolders().toList())
        .flatMap(
            folders -> Stream.of("python3", "python", "py").flatMap(it -> programs(folders, it)))
        .distinct()
        .toList();
  }

  /// Returns what to start for `--python`. By itself, Windows would find only an `.exe` file.
  String resolve(String name) {
    return system == OperatingSystem.WINDOWS && name.matches("[\\w.-]+")
        ? programs(searchPath().toList(), name).findFirst().orElse(name)
        : name;
  }

  private Stream<String> programs(List<Path> folders, String name) {
    var endings = system == OperatingSystem.WINDOWS ? List.of(".exe", ".bat", ".cmd") : List.of("");
    return folders.stream()
        .flatMap(folder -> endings.stream().map(ending -> folder.resolve(name + ending)))
        // Java cannot follow the link that the Microsoft Store installs.
        .filter(file -> Files.exists(file, LinkOption.NOFOLLOW_LINKS))
        .map(Path::toString);
  }

  private Stream<Path> searchPath() {
    var folders = Objects.requireNonNullElse(environment.apply("PATH"), "");
    return Arrays.stream(folders.split(File.pathSeparator)).flatMap(PythonPlaces::path);
  }

  private Stream<Path> usualFolders() {
    var groups =
        switch (system) {
          case LINUX -> Stream.<Stream<Path>>empty();
          case MAC ->
              Stream.of(
                  MAC_FOLDERS.stream().map(root::resolve),
                  below("HOME", MAC_HOME_FOLDERS),
                  APPLE_FOLDERS.stream().map(root::resolve));
          case WINDOWS ->
              Stream.of(
                  below("LOCALAPPDATA", List.of("Python/bin")),
                  below("LOCALAPPDATA", List.of("Programs/Python")).flatMap(PythonPlaces::versions),
                  below("ProgramFiles", List.of("")).flatMap(PythonPlaces::versions),
                  below("USERPROFILE", WINDOWS_HOME_FOLDERS),
                  below("ProgramData", WINDOWS_HOME_FOLDERS));
        };
    return groups.flatMap(group -> group);
  }

  private Stream<Path> below(String variable, List<String> folders) {
    return path(Objects.requireNonNullElse(environment.apply(variable), ""))
        .flatMap(parent -> folders.stream().map(parent::resolve));
  }

  /// Returns folders such as `Python313` and `Python39-32`, newest first.
  private static Stream<Path> versions(Path parent) {
    return Arrays.stream(Objects.requireNonNullElse(parent.toFile().list(), new String[0]))
        .filter(name -> name.matches("Python3\\d{1,3}(-.*)?"))
        .sorted(
            Comparator.<String>comparingInt(
                    it -> -Integer.parseInt(it.replaceAll("Python|-.*", "")))
                .thenComparing(Comparator.naturalOrder()))
        .map(parent::resolve);
  }

  private static Stream<Path> path(String text) {
    try {
      return text.isBlank() ? Stream.empty() : Stream.of(Path.of(text.replace("\"", "")));
    } catch (InvalidPathException _) {
      return Stream.empty();
    }
  }
}
