package hearsay.docs;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.stream.Collectors.joining;

import hearsay.base.text.Language;
import hearsay.cli.RootCommand;
import hearsay.story.BundledLecture;
import hearsay.story.StoryException;
import hearsay.teach.course.Course;
import hearsay.ui.model.lesson.LectureScene;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/// Builds the project's web site: a front page, and a page for each bundled lecture.
public final class Site {
  /// The end of a release file's name, and the system that it is for.
  private static final List<Map.Entry<String, String>> SYSTEMS =
      List.of(
          Map.entry("windows-x86_64.zip", "Windows"),
          Map.entry("osx-aarch_64.zip", "macOS, Apple silicon"),
          Map.entry("osx-x86_64.zip", "macOS, Intel"),
          Map.entry("linux-x86_64.tar.xz", "Linux, x64"),
          Map.entry("linux-aarch_64.tar.xz", "Linux, ARM"));

  private Site() {}

  /// Takes the folder to write, and optionally the repository's address and those of the files of
  /// its latest release.
  public static void main(String[] args) throws IOException, StoryException {
    Language.initialize();
    Language.set(Locale.ENGLISH);
    build(Path.of(args[0]), List.of(args).subList(1, args.length));
    System.out.println(Path.of(args[0], "index.html").toAbsolutePath());
    System.exit(0); // JavaFX has started its threads
  }

  /// See [#main] for the addresses.
  public static void build(Path folder, List<String> addresses) throws IOException, StoryException {
    Files.createDirectories(folder);
    var scenes = LectureScene.readAll();
    var lectures = new StringBuilder();
    for (var lecture : BundledLecture.values()) {
      export(lecture, folder);
      lectures.append(section(lecture, scenes));
    }
    for (var file : List.of("assets/pictures/partition.gif", "src/deploy/debian/hearsay.svg")) {
      Files.copy(Path.of(file), folder.resolve(Path.of(file).getFileName()), REPLACE_EXISTING);
    }
    Files.writeString(
        folder.resolve("index.html"),
        Files.readString(Path.of("src/deploy/site/index.html"))
            .replace("{{lectures}}", lectures)
            .replace("{{topics}}", topics())
            .replace("{{downloads}}", downloads(addresses)));
  }

  private static void export(BundledLecture lecture, Path folder) throws IOException {
    var story = "assets/lectures/" + lecture.fileName();
    var page = folder.resolve(lecture.id() + ".html");
    var out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    if (RootCommand.execute(out, out, "export", story, "--as=html", "--out=" + page) != 0) {
      throw new IOException("cannot export " + story);
    }
  }

  private static String section(BundledLecture lecture, List<LectureScene> all)
      throws IOException, StoryException {
    var page = lecture.id() + ".html";
    var parts = lecture.read().scenes();
    var items = new StringBuilder();
    int presses = 0;
    for (var scene : all.stream().filter(it -> it.lecture() == lecture).toList()) {
      if (scene.hasConcept()) {
        var link = link(page + "#step=" + presses, scene.concept());
        items.append("<li>%s <span>%d min</span></li>\n".formatted(link, scene.minutes()));
      }
      presses += parts.get(scene.index()).presses().size();
    }
    return "<section>\n<h3>%s</h3>\n<ul>\n%s</ul>\n</section>\n"
        .formatted(link(page, lecture.title()), items);
  }

  private static String topics() {
    return Course.TOPICS.stream()
        .map(topic -> "<li>%s</li>".formatted(escaped(topic.title())))
        .collect(joining("\n"));
  }

  /// Lists only the files that the release has.
  private static String downloads(List<String> addresses) {
    if (addresses.isEmpty()) {
      return "<li>The README says how to run it from source.</li>";
    }
    var items = new ArrayList<String>();
    for (var system : SYSTEMS) {
      addresses.stream()
          .filter(it -> it.endsWith(system.getKey()))
          .forEach(it -> items.add(link(it, "Download for " + system.getValue())));
    }
    var repository = addresses.getFirst();
    var manual = repository + "/blob/HEAD/docs/";
    items.add(
        link(manual + "installation.md", items.isEmpty() ? "Run it from source" : "Installation"));
    items.add(link(manual + "limits.md#platforms", "Tested systems and known problems"));
    items.add(link(repository, "Source code and manual"));
    return items.stream().map("<li>%s</li>"::formatted).collect(joining("\n"));
  }

  private static String link(String address, String text) {
    return "<a href=\"%s\">%s</a>".formatted(escaped(address), escaped(text));
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
  }
}
