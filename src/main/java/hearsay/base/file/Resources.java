package hearsay.base.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;

/// The text files that ship with Hearsay.
public final class Resources {
  private Resources() {}

  /// Reads a UTF-8 resource that must exist. A relative name starts from the package of `owner`.
  public static String text(Class<?> owner, String name) {
    try (var in = requireNonNull(owner.getResourceAsStream(name), name)) {
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
