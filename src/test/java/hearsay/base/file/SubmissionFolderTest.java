package hearsay.base.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import hearsay.base.file.SubmissionFolder.Item;
import hearsay.base.text.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SubmissionFolderTest {
  private static final Texts TEXTS = Texts.of(SubmissionFolder.class);

  private final SubmissionFolder folder =
      new SubmissionFolder(
          new SubmissionFolder.Wanted(name -> name.endsWith(".py"), _ -> false, "unwanted"));

  @TempDir private Path directory;

  @AfterEach
  void close() {
    folder.close();
  }

  private Path zip(String... namesAndTexts) throws IOException {
    return Zips.write(directory.resolve("all.zip"), namesAndTexts);
  }

  @Test
  void entriesKeepTheirNamesButStayInTheTemporaryFolder() throws IOException {
    var outside = directory.resolve("outside.py").toString().replace('\\', '/');
    var names =
        Stream.of("a.py", "../up.py", "b/../../up.py", outside, "C:/c.py", "nul.py", "a.py/d.py")
            .sorted()
            .toList();
    var items =
        folder.list(zip(names.stream().flatMap(it -> Stream.of(it, it)).toArray(String[]::new)));

    assertThat(items).map(Item::name).isEqualTo(names);
    var root = items.get(names.indexOf("a.py")).content().getParent();
    for (var item : items) {
      assertThat(item.content()).startsWith(root).hasContent(item.name());
    }
    folder.close();
    assertThat(root).doesNotExist();
  }

  @Test
  void entriesOfOneNameAreBothKept() throws IOException {
    var zip = zip("a/one.py", "first", "a/two.py", "second");
    Files.writeString(zip, Files.readString(zip, ISO_8859_1).replace("two.", "one."), ISO_8859_1);

    assertThat(folder.list(zip))
        .satisfiesExactly(
            item -> assertThat(item.content()).hasContent("first"),
            item -> assertThat(item.content()).hasContent("second"));
  }

  @Test
  @Tag("long")
  void whatIsNotReadIsListedWithItsReason() throws IOException {
    var deep = "g/".repeat(SubmissionFolder.MAX_DEPTH + 1);
    var large = "#".repeat(UnpackedZips.MAX_ENTRY_BYTES + 1);
    var zip =
        zip(
            ".a/x.py",
            "",
            "b/",
            "",
            "c.pdf",
            "",
            "d.zip",
            "no zip",
            "e/x.py",
            "",
            "e/pyvenv.cfg",
            "",
            "f.py",
            large,
            deep + "g/g/x.py",
            "");

    assertThat(folder.list(zip))
        .extracting(Item::name, Item::problem)
        .containsExactly(
            tuple(".a", TEXTS.get("submissions.hidden")),
            tuple("b", TEXTS.get("submissions.empty")),
            tuple("c.pdf", "unwanted"),
            tuple("d.zip", TEXTS.get("zip.broken")),
            tuple("e", TEXTS.get("submissions.environment")),
            tuple("f.py", TEXTS.get("zip.large", UnpackedZips.MAX_ENTRY_BYTES)),
            tuple(
                deep.substring(0, deep.length() - 1),
                TEXTS.get("submissions.too_deep", SubmissionFolder.MAX_DEPTH)));
  }

  @Test
  @Tag("long")
  void tooManyEntriesAreRefused() throws IOException {
    var entries =
        IntStream.rangeClosed(0, SubmissionFolder.MAX_FILES)
            .boxed()
            .flatMap(number -> Stream.of(number + ".pdf", ""));
    var zip = zip(entries.toArray(String[]::new));

    assertThatThrownBy(() -> folder.list(zip))
        .hasMessage(
            TEXTS.get(
                "submissions.too_many",
                zip,
                SubmissionFolder.MAX_FILES,
                UnpackedZips.MAX_TOTAL_BYTES));
  }
}
