package hearsay.ui.export.picture;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import hearsay.ui.draw.BundledFonts;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import org.jspecify.annotations.Nullable;

/// The offscreen scene of an export: a caption, the stage, and lines of text below it. No text is
/// shortened. It wraps, then shrinks, and as a last resort makes the picture taller. JavaFX thread
/// only.
final class PictureFrame {
  private static final List<String> SHEETS =
      List.of("hearsay.css", "cards.css", "graph.css", "spacetime.css");

  private static final int PASSES = 3;

  /// The text shrinks while it takes more than this share of the height.
  private static final double TEXT_SHARE = 0.5;

  /// The share of the requested height that the stage keeps in any case.
  private static final double MIN_STAGE_SHARE = 0.25;

  private static final List<Integer> FONT_PERCENTS = List.of(100, 85, 70, 60, 50);

  private final VBox root = new VBox();
  private final VBox header = new VBox();
  private final VBox footer = new VBox();
  private final List<Label> lines = new ArrayList<>();
  private final @Nullable PictureCaption caption;
  private final boolean isDark;
  private Scene scene;

  /// The texts of one moment.
  ///
  /// @param moment the time in the caption; empty in an animation
  /// @param lines at most one for each call of [#addLine]
  record Words(String moment, List<String> lines) {}

  /// @param caption null for none
  PictureFrame(@Nullable PictureCaption caption, boolean isDark) {
    this.caption = caption;
    this.isDark = isDark;
    if (caption != null) {
      header.getChildren().add(caption);
    }
    BundledFonts.install();
    root.getStyleClass().addAll(isDark ? List.of("picture", "dark") : List.of("picture"));
    root.getChildren().addAll(header, new Region(), footer);
    scene = newScene(1, 1);
    root.applyCss(); // this also loads the fonts, which a stage needs for its layout
  }

  void setStage(Region stage) {
    VBox.setVgrow(stage, Priority.ALWAYS);
    root.getChildren().set(1, stage);
  }

  /// Names the picture for a screen reader, and in an SVG file.
  void setTitle(@Nullable String title) {
    root.setAccessibleText(title);
  }

  void addLine(String styleClass) {
    var label = new Label();
    label.getStyleClass().add(styleClass);
    label.setWrapText(true);
    label.setMinHeight(Region.USE_PREF_SIZE);
    label.setMaxWidth(Double.MAX_VALUE);
    lines.add(label);
    footer.getChildren().add(label);
  }

  void addLegend(Region legend) {
    footer.getChildren().add(legend);
  }

  /// Reserves room for the longest of `all`, so that the stage holds still during an animation.
  ///
  /// @param height the requested height in pixels, or 0 if there is no limit
  /// @return the height that remains for the stage, or 0 if there is no limit
  double reserve(Collection<Words> all, double width, double height) {
    for (int percent : FONT_PERCENTS) {
      measure(all, width, percent);
      if (height == 0 || textHeight() <= TEXT_SHARE * height) {
        break;
      }
    }
    return height == 0 ? 0 : Math.max(height - textHeight(), Math.floor(MIN_STAGE_SHARE * height));
  }

  private void measure(Collection<Words> all, double width, int fontPercent) {
    for (var part : List.of(header, footer)) {
      part.setStyle(fontPercent == 100 ? "" : "-fx-font-size: " + fontPercent + "%;");
      part.setMinHeight(0);
    }
    if (caption != null) {
      arrange(caption, all, width);
    }
    root.applyCss();
    for (var words : all) {
      set(words);
      for (var part : List.of(header, footer)) {
        part.setMinHeight(Math.max(part.getMinHeight(), Math.ceil(part.prefHeight(width))));
      }
    }
  }

  private void arrange(PictureCaption heading, Collection<Words> all, double width) {
    heading.setStacked(false);
    root.applyCss();
    for (var words : all) {
      heading.show(words.moment());
      if (heading.prefWidth(-1) > width) {
        heading.setStacked(true);
        return;
      }
    }
  }

  private double textHeight() {
    return header.getMinHeight() + footer.getMinHeight();
  }

  /// Gives the picture its size: that of the stage, and the room that [#reserve] has found.
  void resize(double width, double stageHeight) {
    scene.setRoot(new VBox());
    scene = newScene(width, stageHeight + textHeight());
  }

  /// Applies CSS and layout repeatedly, because nodes added in one pass are styled only in the
  /// next.
  Scene show(Words words) {
    set(words);
    for (var pass = 0; pass < PASSES; pass++) {
      root.applyCss();
      root.layout();
    }
    return scene;
  }

  private void set(Words words) {
    if (caption != null) {
      caption.show(words.moment());
    }
    for (int i = 0; i < lines.size(); i++) {
      lines.get(i).setText(i < words.lines().size() ? words.lines().get(i) : "");
    }
  }

  /// The scene's theme is independent of the window's.
  private Scene newScene(double width, double height) {
    var styled = new Scene(root, width, height);
    styled.setUserAgentStylesheet(
        isDark
            ? new PrimerDark().getUserAgentStylesheet()
            : new PrimerLight().getUserAgentStylesheet());
    for (var sheet : SHEETS) {
      var url = PictureFrame.class.getResource("/hearsay/assets/styles/" + sheet);
      styled.getStylesheets().add(Objects.requireNonNull(url, sheet).toExternalForm());
    }
    return styled;
  }
}
