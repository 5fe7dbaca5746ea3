package hearsay.ui.draw;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.List;
import java.util.Objects;
import javafx.scene.text.Font;
import org.jspecify.annotations.Nullable;

/// Registers the fonts that the style sheets use.
public final class BundledFonts {
  private static boolean isInstalled;

  private BundledFonts() {}

  /// Loads the fonts on the first call. Call this method before styling a scene.
  public static synchronized void install() {
    if (!isInstalled) {
      for (var name : List.of("Inter-Regular.otf", "Inter-SemiBold.otf", "Inter-Bold.otf")) {
        var url = BundledFonts.class.getResource("/hearsay/assets/fonts/" + name);
        load(Objects.requireNonNull(url, name));
      }
      isInstalled = true;
    }
  }

  /// Returns null if JavaFX rejects the font. A stream is used because JavaFX does not decode a
  /// font's file URL, so it fails on paths with spaces or non-ASCII letters.
  static @Nullable Font load(URL url) {
    try (var in = url.openStream()) {
      return Font.loadFont(in, 12);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
