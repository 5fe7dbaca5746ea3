package hearsay.base.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import hearsay.base.file.SubmissionFolder.Item;
import hearsay.base.file.SubmissionFolder.NameEncoding;
import hearsay.base.text.Texts;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

  /// The Unicode path field holds the name, and the checksum of the bytes of `fieldFor`.
  @ParameterizedTest
  @CsvSource({
    "Łucja.py, IBM852, Łucja.py, Łucja.py, KNOWN",
    "Łucja.py, IBM852, older.py, ¥ucja.py, CODE_PAGE_437",
    "Jörg/a.py, IBM437, , Jörg/a.py, CODE_PAGE_437",
    "Çağrı.py, IBM857, , Çaºrì.py, CODE_PAGE_437",
    "Łucja/a.py, UTF-8, , Łucja/a.py, UTF_8",
    "anna.py, IBM437, , anna.py, KNOWN"
  })
  void namesAreReadByTheRulesOfTheFormat(
      String name,
      Charset charset,
      @Nullable String fieldFor,
      String expected,
      NameEncoding encoding)
      throws IOException {
    var entry = Zips.unstated(name, charset);
    if (fieldFor != null) {
      var checksum = new CRC32();
      checksum.update(fieldFor.getBytes(charset));
      var text = name.getBytes(UTF_8);
      var field = ByteBuffer.allocate(9 + text.length).order(ByteOrder.LITTLE_ENDIAN);
      field.putShort((short) 0x7075).putShort((short) (5 + text.length)).put((byte) 1);
      entry.setExtra(field.putInt((int) checksum.getValue()).put(text).array());
    }

    assertThat(folder.list(Zips.write(directory.resolve("all.zip"), List.of(entry))))
        .extracting(Item::name, Item::encoding)
        .containsExactly(tuple(expected, encoding));
  }

  @Test
  void nameWithTheUtf8FlagGetsNoRemark() throws IOException {
    assertThat(SubmissionFolder.encodingRemark(folder.list(zip("Łucja/ü.py", "")))).isEmpty();
  }

  /// Changes the signature, the flags or the method of the last entry in the archive's directory.
  @ParameterizedTest
  @CsvSource({"0, 0", "8, 1", "10, 95"})
  void damagedEncryptedOrUnusualArchiveIsRefused(int offset, byte value) throws IOException {
    var zip = zip("a.py", "first", "b.py", "second");
    var bytes = Files.readAllBytes(zip);
    bytes[new String(bytes, ISO_8859_1).lastIndexOf("PK\1\2") + offset] = value;
    Files.write(zip, bytes);

    assertThatThrownBy(() -> folder.list(zip)).hasMessageEndingWith(TEXTS.get("zip.broken"));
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
