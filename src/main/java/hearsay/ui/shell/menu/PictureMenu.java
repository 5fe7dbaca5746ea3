package hearsay.ui.shell.menu;

import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.ui.export.picture.PictureExport;
import hearsay.ui.export.picture.PictureExport.Format;
import hearsay.ui.export.picture.PictureExport.Options;
import hearsay.ui.export.picture.PictureExport.View;
import hearsay.ui.model.MomentLinks;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.session.Sessions;
import hearsay.ui.model.settings.Appearance;
import hearsay.ui.shell.action.Action;
import hearsay.ui.shell.action.ActionGroup;
import hearsay.ui.shell.action.MenuEntry;
import hearsay.ui.spacetime.OffscreenDiagramView.DisplayOptions;
import hearsay.ui.spacetime.SpaceTimeView;
import hearsay.ui.spacetime.SpaceTimeView.VisibleRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import javafx.stage.Window;
import org.jspecify.annotations.Nullable;

/// The menu items that export images and animations in the current theme. JavaFX thread only.
record PictureMenu(
    Timeline timeline,
    Appearance appearance,
    Sessions sessions,
    MomentLinks moments,
    FileMenu files) {
  private static final Texts TEXTS = Texts.of(PictureMenu.class);

  private static final double WIDTH = 1280;

  private static final double HEIGHT = 720;

  /// The scale of a PNG of the diagram, which keeps it sharp on a slide or on paper.
  private static final double DIAGRAM_SCALE = 2;

  private static final int ANIMATION_SECONDS = 10;

  List<MenuEntry> items(@Nullable Window owner) {
    var items = new ArrayList<MenuEntry>();
    for (var view : View.values()) {
      for (var format : List.of(Format.PNG, Format.SVG)) {
        items.add(imageItem(owner, view, format));
      }
    }
    items.add(animationMenu(owner, Format.GIF));
    items.add(animationMenu(owner, Format.APNG));
    items.add(Action.toggle("picture.caption", files.includeCaption()));
    return items;
  }

  private Action imageItem(@Nullable Window owner, View view, Format format) {
    return Action.named(
            TEXTS.get("picture." + view.name().toLowerCase(Locale.ROOT), format),
            () -> {
              var shown = timeline.positionProperty().get();
              var seen = view == View.DIAGRAM ? visibleRange(owner) : null;
              var all =
                  new VisibleRange(timeline.beginProperty().get(), shown, DisplayOptions.DEFAULT);
              write(owner, format, view, seen == null ? all : seen);
            })
        .enabledIf(files::canExportRun);
  }

  static @Nullable VisibleRange visibleRange(@Nullable Window owner) {
    return owner != null
            && owner.getScene().lookup("#spaceTimeView") instanceof SpaceTimeView diagram
        ? diagram.visibleRange()
        : null;
  }

  /// Creates the menu for exporting an animation that ends at the displayed time. The animation
  /// covers either the last ten seconds or the time since a bookmark.
  private ActionGroup animationMenu(@Nullable Window owner, Format format) {
    var items = new ArrayList<MenuEntry>();
    var shown = timeline.positionProperty().get();
    var recent = TEXTS.get("film.last", ANIMATION_SECONDS);
    items.add(
        Action.named(recent, () -> exportAnimation(owner, format, secondsBefore(shown), shown)));
    for (Bookmark mark : timeline.bookmarks()) {
      if (mark.position() < shown) {
        var text = TEXTS.get("film.from", mark.name());
        items.add(Action.named(text, () -> exportAnimation(owner, format, mark.position(), shown)));
      }
    }
    return ActionGroup.dynamic("film", () -> items)
        .withText(() -> TEXTS.get("film", format))
        .enabledIf(files::canExportRun);
  }

  private long secondsBefore(long position) {
    var beside = timeline.journal().read(Math.max(0, position - 1), 1);
    return beside.isEmpty()
        ? position
        : timeline.positionAt(beside.getFirst().wallMillis() - ANIMATION_SECONDS * 1_000L);
  }

  private void exportAnimation(@Nullable Window owner, Format format, long from, long to) {
    write(owner, format, View.GRAPH, new VisibleRange(from, to, DisplayOptions.DEFAULT));
  }

  private void write(@Nullable Window owner, Format format, View view, VisibleRange range) {
    var shown = timeline.positionProperty().get();
    var isDark = appearance.darkProperty().get();
    var from = Math.min(range.from(), range.to());
    var title = files.includeCaption().get() ? sessions.pictureTitle() : null;
    var session = files.sessionForExport(owner);
    var options =
        new Options(
            view == View.GRAPH ? WIDTH : 0,
            view == View.GRAPH ? HEIGHT : 0,
            view == View.GRAPH ? 1 : DIAGRAM_SCALE,
            isDark,
            shown,
            moments.wallMillis(),
            from,
            range.to(),
            range.options(),
            title);
    files.chooseExportFile(
        owner,
        (view.name() + "." + format.name()).toLowerCase(Locale.ROOT),
        file ->
            sessions.export(
                file,
                progress -> PictureExport.write(session, format, view, options, file, progress)));
  }
}
