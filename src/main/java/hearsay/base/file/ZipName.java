package hearsay.base.file;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.base.file.SubmissionFolder.NameEncoding;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import org.apache.commons.compress.archivers.zip.UnicodePathExtraField;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry;
import org.apache.commons.compress.archivers.zip.ZipArchiveEntry.NameSource;

/// The name of an entry in a zip file. The format states UTF-8 by a flag or by a Unicode path field
/// whose checksum fits, and otherwise prescribes code page 437. macOS and Linux write UTF-8 without
/// stating it, so a name that is valid UTF-8 is read as that.
///
/// @param path the name, separated by slashes
record ZipName(String path, NameEncoding encoding) {
  /// It has a character for every byte, so different names stay different.
  static final Charset CODE_PAGE_437 = Charset.forName("IBM437");

  static ZipName of(ZipArchiveEntry entry) {
    var bytes =
        entry.getNameSource() == NameSource.UNICODE_EXTRA_FIELD
                && entry.getExtraField(UnicodePathExtraField.UPATH_ID)
                    instanceof UnicodePathExtraField field
                && !entry.getName().isEmpty()
            ? field.getUnicodeName()
            : entry.getRawName();
    try {
      return new ZipName(
          UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString().replace('\\', '/'),
          entry.getNameSource() == NameSource.NAME ? NameEncoding.UTF_8 : NameEncoding.KNOWN);
    } catch (CharacterCodingException _) {
      // In East Asian code pages, the second byte of a character may be that of a backslash.
      var path = new String(bytes, CODE_PAGE_437).replaceAll("(?<!\\P{ASCII})\\\\", "/");
      return new ZipName(path, NameEncoding.CODE_PAGE_437);
    }
  }

  /// Returns the encoding of one of the names in the path. ASCII reads the same in all encodings.
  NameEncoding encodingOf(String part) {
    return part.chars().allMatch(c -> c < 128) ? NameEncoding.KNOWN : encoding;
  }
}
