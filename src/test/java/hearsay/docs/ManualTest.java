package hearsay.docs;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.FrameDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ManualTest {
  @ParameterizedTest
  @MethodSource("hearsay.docs.ManualPages#all")
  void linksAndAnchorsResolve(Path page) throws IOException {
    for (var link : links(page)) {
      var parts = link.split("#", 2);
      var target = parts[0].isEmpty() ? page : page.resolveSibling(parts[0]);
      assertThat(target).as("%s in %s", link, page).exists();
      if (parts.length == 2) {
        assertThat(anchors(target)).as("%s in %s", link, page).contains(parts[1]);
      }
    }
  }

  @Test
  void everyPageCanBeReachedFromTheReadme() throws IOException {
    var pages = ManualPages.all();
    var reached = new ArrayList<>(List.of(ManualPages.README));
    for (int i = 0; i < reached.size(); i++) {
      var page = reached.get(i);
      for (var link : links(page)) {
        var target = page.resolveSibling(link.split("#", 2)[0]).normalize();
        if (pages.contains(target) && !reached.contains(target)) {
          reached.add(target);
        }
      }
    }

    assertThat(reached).containsAll(pages);
  }

  @Test
  void readmeHasATableOfAllPages() throws IOException {
    var readme = ManualPages.read(ManualPages.README);
    var table = readme.substring(readme.indexOf("## Documentation"), readme.indexOf("## Licence"));

    assertThat(find("]\\(([^)]+)\\)", table))
        .map(Path::of)
        .containsExactlyInAnyOrderElementsOf(
            ManualPages.all().stream().filter(page -> page.startsWith("docs")).toList());
  }

  @Test
  void readmeIsShort() throws IOException {
    assertThat(find("(\\S+)", ManualPages.read(ManualPages.README))).hasSizeLessThan(1_000);
  }

  @Test
  void everyImageIsUsed() throws IOException {
    var used = new ArrayList<Path>();
    for (var page : ManualPages.all()) {
      links(page).forEach(link -> used.add(page.resolveSibling(link).normalize()));
    }

    try (var files = Files.list(Path.of("assets/pictures"))) {
      assertThat(files.filter(file -> file.toString().matches(".*\\.(png|gif)"))).isSubsetOf(used);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"docs/protocol.md", "src/test/resources/hearsay/docs/whole-state-frames.md"})
  void protocolExamplesAreValidFrames(Path page) throws IOException {
    var examples = find("(?s)```hex\n(.*?)```", ManualPages.read(page));

    assertThat(examples).isNotEmpty();
    for (var example : examples) {
      var bytes = HexFormat.of().parseHex(example.replaceAll(" {2}.*|\\s", ""));
      var frames = new ArrayList<Frame>();
      var decoder = new FrameDecoder();
      decoder.feed(bytes, 0, bytes.length, frames::add);
      assertThat(frames).hasSize(1);
      assertThat(decoder.isInsideFrame()).isFalse();
    }
  }

  private static List<String> links(Path page) throws IOException {
    return find("(?:]\\(|<img src=\")(?!https?:)([^)\"]+)", prose(page));
  }

  /// Derives anchors from headings in the same way as GitHub.
  private static List<String> anchors(Path page) throws IOException {
    return find("(?m)^#+ (.+)", prose(page)).stream()
        .map(title ->
            title.toLowerCase(Locale.ROOT).replaceAll("(?U)[^\\w -]", "").replace(' ', '-'))
        .toList();
  }

  private static String prose(Path page) throws IOException {
    return ManualPages.read(page).replaceAll("(?s)```.*?```", "");
  }

  private static List<String> find(String regex, String text) {
    return Pattern.compile(regex).matcher(text).results().map(match -> match.group(1)).toList();
  }
}
