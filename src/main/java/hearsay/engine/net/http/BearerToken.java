package hearsay.engine.net.http;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.TextFile;
import hearsay.base.text.Texts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Optional;
import java.util.regex.Pattern;

/// A bearer token (RFC 6750, section 2.1) that is never printed and is compared in constant time.
public final class BearerToken {
  private static final Texts TEXTS = Texts.of(BearerToken.class);
  private static final String SCHEME = "bearer ";
  private static final int MAX_FILE_BYTES = 8 * 1024;

  /// The token syntax. A token has at least 16 characters so that it is hard to guess, and at most
  /// 1,024 so that it fits in a header.
  private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]{16,1024}=*");

  private final byte[] secret;

  private BearerToken(String secret) {
    this.secret = bytes(secret);
  }

  /// Reads a file that contains only the token. Error messages never quote the file's content.
  public static BearerToken read(Path file) throws IOException {
    String text;
    try {
      text = TextFile.read(file, MAX_FILE_BYTES).text().strip();
    } catch (IOException e) {
      throw new IOException(TEXTS.get("unreadable", file, AtomicFile.reason(e)), e);
    }
    if (!TOKEN.matcher(text).matches()) {
      throw new IOException(TEXTS.get("token.none", file));
    }
    return new BearerToken(text);
  }

  boolean matches(Optional<String> authorization) {
    var text = authorization.orElse("");
    var isOurScheme = text.regionMatches(true, 0, SCHEME, 0, SCHEME.length());
    return isOurScheme
        && MessageDigest.isEqual(secret, bytes(text.substring(SCHEME.length()).strip()));
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }

  @Override
  public String toString() {
    return "BearerToken[not shown]";
  }
}
