package hearsay.docs;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static java.util.stream.Collectors.joining;

import hearsay.base.text.Language;
import hearsay.cli.RootCommand;
import hearsay.story.BundledLecture;
import hearsay.story.Lecture;
import hearsay.story.Press;
import hearsay.story.StoryException;
import hearsay.teach.course.Course;
import hearsay.teach.course.CourseTopic;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import javax.imageio.ImageIO;

/// Builds the project's web site: a front page with a question, and a page for each bundled
/// lecture.
public final class Site {
  private static final Path SOURCES = Path.of("src/deploy/site");
  private static final Path ICON = Path.of("src/deploy/debian/hearsay.svg");
  private static final String ADDRESS_OPTION = "--address=";

  /// A picture's size in pixels, which has the shape of a link's preview.
  private static final int WIDTH = 800;

  private static final int HEIGHT = 420;

  /// The height in pixels of the status below an exported graph. It is cut off, because it would
  /// answer the front page's question.
  private static final int STATUS_HEIGHT = 104;

  /// The end of a release file's name, and the system that it is for.
  private static final List<Map.Entry<String, String>> SYSTEMS =
      List.of(
          Map.entry("windows-x86_64.zip", "Windows"),
          Map.entry("osx-aarch_64.zip", "macOS, Apple silicon"),
          Map.entry("osx-x86_64.zip", "macOS, Intel"),
          Map.entry("linux-x86_64.tar.xz", "Linux, x64"),
          Map.entry("linux-aarch_64.tar.xz", "Linux, ARM"));

  /// What introduces a page, on the front page and where its link is shared.
  ///
  /// @param id the title of its picture's scene in `pictures.story`
  /// @param view the view that the picture shows
  /// @param picture the picture in words
  private record Teaser(String id, String title, String sentence, String view, String picture) {
    static final Teaser FRONT =
        new Teaser(
            "question",
            "Hearsay: watch replicas drift apart and agree again",
            "Two servers lose touch, and both go on counting likes. What will they show after the"
                + " repair? Make a guess in these free lectures on distributed systems.",
            "graph",
            "The cable between two servers is cut. America shows 1, and Europe 2");

    static Teaser of(BundledLecture lecture) {
      return switch (lecture) {
        case REPLICAS ->
            new Teaser(
                lecture.id(),
                lecture.title(),
                "Copies of the same data disagree. See how they merge without losing an update, and"
                    + " why a broken network forces a choice.",
                "graph",
                "Five servers in two groups that cannot reach each other");
        case GOSSIP ->
            new Teaser(
                lecture.id(),
                lecture.title(),
                "Each server passes the news to a random peer. See how fast it spreads, and what"
                    + " happens when servers crash.",
                "graph",
                "Arrows carry an update among 25 servers, half of which have it");
        case TIME ->
            new Teaser(
                lecture.id(),
                lecture.title(),
                "Clocks disagree, and messages overtake each other. See how computers can still"
                    + " tell a cause from its effect.",
                "diagram",
                "Messages between three timelines, with a vector clock at each event");
        case INSIDE ->
            new Teaser(
                lecture.id(),
                lecture.title(),
                "Follow a click as it becomes 13 bytes. See how a server finds its peers, repairs a"
                    + " lost message and survives a crash.",
                "inside",
                "Two servers with their memory and logs, and the bytes of a message");
      };
    }
  }

  private final Path folder;
  private final Optional<String> address;
  private final List<String> project;
  private final Map<BundledLecture, Lecture> lectures = new EnumMap<>(BundledLecture.class);

  private Site(Path folder, List<String> arguments) throws IOException, StoryException {
    this.folder = folder;
    address =
        arguments.stream()
            .filter(it -> it.startsWith(ADDRESS_OPTION))
            .map(it -> it.substring(ADDRESS_OPTION.length()).replaceFirst("/*$", "/"))
            .findFirst();
    project = arguments.stream().filter(it -> !it.startsWith(ADDRESS_OPTION)).toList();
    for (var lecture : BundledLecture.values()) {
      lectures.put(lecture, lecture.read());
    }
  }

  /// Takes the folder to write, and optionally the repository's address and those of the files of
  /// its latest release. `--address=URL` says where the site will be. Without it, a shared link has
  /// no picture, because that needs an absolute address.
  public static void main(String[] args) throws IOException, StoryException {
    Language.initialize();
    Language.set(Locale.ENGLISH);
    build(Path.of(args[0]), List.of(args).subList(1, args.length));
    System.out.println(Path.of(args[0], "index.html").toAbsolutePath());
    System.exit(0); // JavaFX has started its threads
  }

  /// See [#main] for the arguments that follow the folder.
  public static void build(Path folder, List<String> arguments) throws IOException, StoryException {
    Files.createDirectories(folder);
    for (var file : List.of(Path.of("assets/pictures/explore.png"), ICON)) {
      Files.copy(file, folder.resolve(file.getFileName()), REPLACE_EXISTING);
    }
    var site = new Site(folder, arguments);
    for (var lecture : BundledLecture.values()) {
      site.writeLecture(lecture);
    }
    site.writeFrontPage();
  }

  private void writeLecture(BundledLecture lecture) throws IOException, StoryException {
    var teaser = Teaser.of(lecture);
    drawPictures(teaser);
    var file = export(Path.of("assets/lectures", lecture.fileName()), page(lecture), "--as=html");
    // The last lecture ends with the problem that the first one solves.
    var all = List.of(BundledLecture.values());
    var next = all.get((all.indexOf(lecture) + 1) % all.size());
    var onward =
        link(page(next), "Next lecture: " + next.title())
            + "<a href=\"index.html\" rel=\"home\">Hearsay</a>"
            + link("index.html#app", "Get the app");
    var html = Files.readString(file);
    html =
        replaced(
            html,
            "<footer id=\"onward\"></footer>",
            "<footer id=\"onward\">" + onward + "</footer>");
    html =
        replaced(
            html, "</title>\n<style>", "</title>\n" + preview(teaser, page(lecture)) + "\n<style>");
    // The icon is part of the page, but the policy must still allow it.
    html = replaced(html, "default-src 'none';", "default-src 'none'; img-src data:;");
    Files.writeString(file, html);
  }

  private void writeFrontPage() throws IOException, StoryException {
    drawPictures(Teaser.FRONT);
    var story = SOURCES.resolve("question.story");
    var frame = export(story, "question.html", "--as=html");
    var addition = Files.readString(SOURCES.resolve("question.html"));
    Files.writeString(frame, replaced(Files.readString(frame), "</body>", addition + "</body>"));
    Files.writeString(
        folder.resolve("index.html"),
        Files.readString(SOURCES.resolve("index.html"))
            .replace("{{preview}}", preview(Teaser.FRONT, ""))
            .replace("{{question}}", stillQuestion(Lecture.parse(Files.readString(story))))
            .replace("{{lectures}}", lectures.keySet().stream().map(this::card).collect(joining()))
            .replace("{{topics}}", Course.TOPICS.stream().map(this::topic).collect(joining()))
            .replace("{{downloads}}", downloads()));
  }

  private Path export(Path story, String name, String... options) throws IOException {
    var file = folder.resolve(name);
    var arguments = new ArrayList<>(List.of("export", story.toString(), "--out=" + file));
    arguments.addAll(List.of(options));
    var output = new StringWriter();
    var out = new PrintWriter(output, true);
    if (RootCommand.execute(out, out, arguments.toArray(String[]::new)) != 0) {
      throw new IOException("cannot export " + story + ": " + output);
    }
    return file;
  }

  private void drawPictures(Teaser teaser) throws IOException, StoryException {
    var story = SOURCES.resolve("pictures.story");
    var titles =
        Lecture.parse(Files.readString(story)).scenes().stream().map(Lecture.Part::title).toList();
    boolean isDiagram = teaser.view().equals("diagram");
    var options =
        "--as=png --plain --scene=%d --width=%d --height=%d %s"
            .formatted(
                titles.indexOf(teaser.id()) + 1,
                WIDTH,
                isDiagram ? HEIGHT : HEIGHT + STATUS_HEIGHT,
                isDiagram ? "--labels=vector" : "--view=" + teaser.view());
    for (var file :
        List.of(
            export(story, teaser.id() + ".png", options.split(" ")),
            export(story, teaser.id() + "-dark.png", (options + " --dark").split(" ")))) {
      ImageIO.write(
          ImageIO.read(file.toFile()).getSubimage(0, 0, WIDTH, HEIGHT), "png", file.toFile());
    }
  }

  /// Returns the icon, and the tags from which other sites make the preview of a link.
  private String preview(Teaser teaser, String page) throws IOException {
    var tags = new ArrayList<String>();
    var icon = Base64.getEncoder().encodeToString(Files.readAllBytes(ICON));
    tags.add("<link rel=\"icon\" href=\"data:image/svg+xml;base64,%s\">".formatted(icon));
    tags.add(meta("description", teaser.sentence()));
    tags.add(meta("og:type", "website"));
    tags.add(meta("og:site_name", "Hearsay"));
    tags.add(meta("og:title", teaser.title()));
    tags.add(meta("og:description", teaser.sentence()));
    // Twitter takes the rest from the Open Graph tags.
    tags.add(meta("twitter:card", address.isPresent() ? "summary_large_image" : "summary"));
    address.ifPresent(site -> {
      tags.add(meta("og:url", site + page));
      tags.add(meta("og:image", site + teaser.id() + ".png"));
      tags.add(meta("og:image:width", String.valueOf(WIDTH)));
      tags.add(meta("og:image:height", String.valueOf(HEIGHT)));
      tags.add(meta("og:image:alt", teaser.picture()));
    });
    return String.join("\n", tags);
  }

  /// Returns the question for a browser without scripts, where each choice unfolds its explanation.
  private static String stillQuestion(Lecture story) {
    Press.Question question = story.scenes().getFirst().presses().getLast().question();
    var offer = link(page(BundledLecture.REPLICAS), "Read the whole lecture");
    return picture(Teaser.FRONT)
        + "<p>%s</p>\n".formatted(escaped(question.text()))
        + question.choices().stream()
            .map(it ->
                "<details><summary>%s</summary><p><b>%s</b> %s %s</p></details>"
                    .formatted(
                        escaped(it.text()),
                        it.isRight() ? "Right." : "Wrong.",
                        escaped(it.why()),
                        it.isRight() ? offer : ""))
            .collect(joining("\n"));
  }

  private String card(BundledLecture lecture) {
    var teaser = Teaser.of(lecture);
    var scenes = lectures.get(lecture).scenes();
    long questions =
        scenes.stream()
            .flatMap(it -> it.presses().stream())
            .filter(it -> it.kind() == Press.Kind.ASK)
            .count();
    return "<li>%s<h3>%s</h3><p>%s</p><p class=\"size\">%d scenes · %d questions</p></li>\n"
        .formatted(
            picture(teaser),
            link(page(lecture), teaser.title()),
            escaped(teaser.sentence()),
            scenes.size(),
            questions);
  }

  /// Leaves out a lecture's opening, which is only a board.
  private String topic(CourseTopic topic) {
    var links = new ArrayList<String>();
    for (var scene : topic.scenes()) {
      int step = 0;
      for (var part : lectures.get(scene.lecture()).scenes()) {
        if (part.title().equals(scene.title()) && step > 0) {
          links.add(link(page(scene.lecture()) + "#step=" + step, scene.title()));
        }
        step += part.presses().size();
      }
    }
    return "<li><h3>%s</h3><p class=\"pills\">%s</p></li>\n"
        .formatted(escaped(topic.title()), String.join(" ", links));
  }

  /// Lists only the files that the release has.
  private String downloads() {
    if (project.isEmpty()) {
      return "The README says how to run it from source.";
    }
    var links = new ArrayList<String>();
    for (var system : SYSTEMS) {
      project.stream()
          .filter(it -> it.endsWith(system.getKey()))
          .forEach(it ->
              links.add(
                  link(it, "Download for " + system.getValue())
                      .replace("<a ", "<a class=\"download\" ")));
    }
    var repository = project.getFirst();
    var manual = repository + "/blob/HEAD/docs/";
    links.add(
        link(manual + "installation.md", links.isEmpty() ? "Run it from source" : "Installation"));
    links.add(link(manual + "limits.md#platforms", "Tested systems and known problems"));
    links.add(link(repository, "Source code and manual"));
    return String.join("\n", links);
  }

  private static String page(BundledLecture lecture) {
    return lecture.id() + ".html";
  }

  private static String picture(Teaser teaser) {
    return """
    <picture><source srcset="%1$s-dark.png" media="(prefers-color-scheme: dark)">
    <img src="%1$s.png" width="%2$d" height="%3$d" loading="lazy" alt="%4$s"></picture>
    """
        .formatted(teaser.id(), WIDTH, HEIGHT, escaped(teaser.picture()));
  }

  private static String meta(String key, String content) {
    return "<meta %s=\"%s\" content=\"%s\">"
        .formatted(key.startsWith("og:") ? "property" : "name", key, escaped(content));
  }

  /// Replaces a part of an exported page, which must occur exactly once.
  private static String replaced(String html, String part, String replacement) {
    if (!html.contains(part) || html.indexOf(part) != html.lastIndexOf(part)) {
      throw new IllegalStateException("an exported page must have exactly one " + part);
    }
    return html.replace(part, replacement);
  }

  private static String link(String address, String text) {
    return "<a href=\"%s\">%s</a>".formatted(escaped(address), escaped(text));
  }

  private static String escaped(String text) {
    return text.replace("&", "&amp;").replace("<", "&lt;").replace("\"", "&quot;");
  }
}
