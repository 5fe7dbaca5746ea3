package hearsay.ui.model.history;

import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.ui.model.message.Caption;
import hearsay.ui.model.message.Captions;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyLongProperty;
import javafx.beans.property.ReadOnlyLongWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/// The bookmarks of the displayed journal, sorted by position. Application thread only.
public final class Bookmarks {
  private static final Texts TEXTS = Texts.of(Bookmarks.class);

  /// The maximum number of bookmarks. More would be hard to tell apart on the timeline.
  public static final int MAX_BOOKMARKS = 200;

  /// How long a bookmark stays visible after playback has passed it.
  private static final long DISPLAY_NANOS = 5_000_000_000L;

  private final Captions captions;
  private final ObservableList<Bookmark> marks = FXCollections.observableArrayList();
  private final ReadOnlyLongWrapper editing = new ReadOnlyLongWrapper(-1);
  private final ReadOnlyObjectWrapper<@Nullable Bookmark> shown = new ReadOnlyObjectWrapper<>();

  private long lastPosition;

  private long shownSinceNanos;

  Bookmarks(Captions captions) {
    this.captions = captions;
  }

  public ObservableList<Bookmark> all() {
    return marks;
  }

  public Optional<Bookmark> at(long position) {
    return marks.stream().filter(mark -> mark.position() == position).findFirst();
  }

  public Optional<Bookmark> upTo(long position) {
    return marks.stream()
        .filter(mark -> mark.position() <= position)
        .reduce((former, later) -> later);
  }

  public Optional<Bookmark> after(long position) {
    return marks.stream().filter(mark -> mark.position() > position).findFirst();
  }

  /// The bookmark at the displayed position, or one that playback has just passed; null if none.
  public ReadOnlyObjectProperty<@Nullable Bookmark> shownProperty() {
    return shown.getReadOnlyProperty();
  }

  /// Chooses the bookmark to show for a journal position. `position` is -1 in the live view.
  ///
  /// @param silent the bookmarks that leave the message bar to its own explanation
  void onFrame(long position, boolean isPlaying, long realNanos, List<Bookmark> silent) {
    var reached =
        isPlaying ? upTo(position).filter(mark -> mark.position() > lastPosition) : at(position);
    var here = reached.filter(mark -> !silent.contains(mark));
    lastPosition = position;
    if (here.isPresent() || !isPlaying || realNanos - shownSinceNanos > DISPLAY_NANOS) {
      shown.set(here.orElse(null));
      shownSinceNanos = realNanos;
    }
  }

  /// Adds or replaces the bookmark at a position. The text must not be blank.
  public void put(long position, String text) {
    put(Bookmark.of(position, text));
  }

  public void put(Bookmark mark) {
    if (at(mark.position()).isEmpty() && marks.size() >= MAX_BOOKMARKS) {
      captions.showText(TEXTS.phrase("bookmark.many", MAX_BOOKMARKS));
      return;
    }
    marks.removeIf(old -> old.position() == mark.position());
    marks.add(mark);
    marks.sort(Comparator.comparingLong(Bookmark::position));
  }

  /// The journal position of the bookmark being edited; -1 if there is none.
  public ReadOnlyLongProperty editingProperty() {
    return editing.getReadOnlyProperty();
  }

  public void beginEdit(long position) {
    editing.set(position);
  }

  /// Finishes the edit begun by [#beginEdit]. If `text` is blank, the bookmarks are left unchanged.
  public void finishEdit(String text) {
    var position = editing.get();
    editing.set(-1);
    if (position >= 0 && !text.isBlank()) {
      put(position, text);
    }
  }

  /// Removes a bookmark and offers to undo the removal.
  public void remove(Bookmark mark) {
    if (marks.remove(mark)) {
      captions.offer(
          TEXTS.phrase("bookmark.removed", mark.name()), new Caption.RestoreBookmark(mark));
    }
  }

  void setAll(Collection<Bookmark> others) {
    marks.setAll(others);
  }

  void removeBefore(long begin) {
    if (!marks.isEmpty() && marks.getFirst().position() < begin) {
      marks.removeIf(mark -> mark.position() < begin);
    }
  }
}
