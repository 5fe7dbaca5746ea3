package hearsay.ui.model.session;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.file.Session;
import java.lang.ref.WeakReference;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.FormatStyle;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Unsaved runs that can be restored: the last run, and a few that the user has bookmarked,
/// reopened or forked. Application thread only.
public final class RecentRuns {
  private static final Texts TEXTS = Texts.of(RecentRuns.class);

  /// Maximum number of older runs kept in memory. Runs with unsaved bookmarks are evicted last.
  static final int MAX_OTHERS = 5;

  /// A run that can be restored.
  ///
  /// @param session a supplier of the recording, which may be slow and may be called on any thread
  /// @param note the name of the run's first unsaved bookmark; empty if there is none
  public record Item(Supplier<String> title, Supplier<Session> session, String note) {
    boolean hasUnsavedBookmarks() {
      return !note.isEmpty();
    }

    public String text() {
      return hasUnsavedBookmarks() ? TEXTS.get("away.noted", title.get(), note) : title.get();
    }
  }

  private final List<Item> others = new ArrayList<>();

  /// For each journal, the bookmarks that have been saved to a file.
  private final Map<Journal, List<Bookmark>> savedBookmarks = new WeakHashMap<>();

  private @Nullable Item lastRun;
  private LocalTime lastEnded = LocalTime.MIDNIGHT;

  private @Nullable Item latest;

  private WeakReference<Journal> restored = new WeakReference<>(null);

  private boolean isLastRunRestored;
  private boolean isRestoredSaved;
  private Runnable warning = () -> {};

  RecentRuns() {}

  public Optional<Item> lastRun() {
    return Optional.ofNullable(lastRun);
  }

  /// The runs other than the last one, newest first.
  public List<Item> others() {
    return List.copyOf(others);
  }

  /// The most recently closed run that has not been restored.
  public Optional<Item> latest() {
    return Optional.ofNullable(latest).filter(others::contains).or(this::lastRun);
  }

  void markSaved(Journal journal, List<Bookmark> bookmarks) {
    savedBookmarks.put(journal, List.copyOf(bookmarks));
    isRestoredSaved |= restored.refersTo(journal);
  }

  boolean hasUnsavedBookmarks(Journal journal, List<Bookmark> bookmarks) {
    return !firstUnsavedBookmark(journal, bookmarks).isEmpty();
  }

  String firstUnsavedBookmark(Journal journal, List<Bookmark> bookmarks) {
    var saved = savedBookmarks.getOrDefault(journal, List.of());
    return bookmarks.stream()
        .filter(note -> !saved.contains(note))
        .findFirst()
        .map(Bookmark::name)
        .orElse("");
  }

  /// Sets the callback that warns that the list of runs is full, meaning that the next run with
  /// unsaved bookmarks would evict a stored run.
  void whenFull(Runnable warning) {
    this.warning = warning;
  }

  /// Whether any stored run, other than the displayed one, has unsaved bookmarks.
  boolean anyUnsavedBookmarks(Journal shown) {
    return others.stream().anyMatch(Item::hasUnsavedBookmarks)
        || (lastRun != null && lastRun.hasUnsavedBookmarks() && !isLastRun(shown));
  }

  boolean isShown(Item item, Journal shown) {
    return item.equals(lastRun) && isLastRun(shown);
  }

  private boolean isLastRun(Journal journal) {
    return isLastRunRestored && restored.refersTo(journal);
  }

  void onRestored(Item item, Session session) {
    others.remove(item);
    restored = new WeakReference<>(session.journal());
    isLastRunRestored = item.equals(lastRun);
    markSaved(session.journal(), item.hasUnsavedBookmarks() ? List.of() : session.bookmarks());
    isRestoredSaved = false;
  }

  /// Marks an unsaved recording as the source of a fork. Such a recording is kept after it closes.
  void forkedFrom(Journal shown) {
    isLastRunRestored = isLastRun(shown);
    restored = new WeakReference<>(shown);
    isRestoredSaved = false;
  }

  /// Stores a recording that is being closed, if it has unsaved bookmarks or is a restored run that
  /// was never saved. Returns whether the recording has unsaved bookmarks.
  boolean onClosed(Supplier<String> title, Session session) {
    var item =
        new Item(
            title, () -> session, firstUnsavedBookmark(session.journal(), session.bookmarks()));
    if (isLastRun(session.journal())) {
      lastRun = item;
    } else if (item.hasUnsavedBookmarks()
        || (restored.refersTo(session.journal()) && !isRestoredSaved)) {
      keep(item);
    }
    latest = item.hasUnsavedBookmarks() ? item : latest;
    return item.hasUnsavedBookmarks();
  }

  /// Stores a run that has just ended as the new last run.
  ///
  /// @param isShownKept the result of [#onClosed] for `shown`; false if `shown` is the run's
  ///   journal
  /// @param isFork whether the run was forked from an earlier run; if so, both runs are kept
  void onEnded(
      Supplier<Session> run, String note, Journal shown, boolean isShownKept, boolean isFork) {
    latest = isShownKept ? latest : null;
    var former = lastRun;
    var formerEnded = lastEnded;
    lastEnded = LocalTime.now(ZoneId.systemDefault());
    var wasShown = isLastRun(shown);
    lastRun = new Item(() -> TEXTS.get("session.last"), run, note);
    isLastRunRestored = false;
    if (former != null && (wasShown || isFork || former.hasUnsavedBookmarks())) {
      var earlier = new Item(() -> earlier(formerEnded), former.session(), former.note());
      keep(earlier);
      latest = wasShown ? earlier : latest;
    }
  }

  private static String earlier(LocalTime ended) {
    var format =
        DateTimeFormatter.ofLocalizedTime(FormatStyle.MEDIUM).withLocale(Language.current());
    return TEXTS.get("session.earlier", format.format(ended));
  }

  private void keep(Item item) {
    others.addFirst(item);
    if (others.size() > MAX_OTHERS) {
      others.remove(
          others.reversed().stream()
              .filter(old -> !old.hasUnsavedBookmarks())
              .findFirst()
              .orElse(others.getLast()));
    }
    if (others.stream().filter(Item::hasUnsavedBookmarks).count() == MAX_OTHERS) {
      warning.run();
    }
  }
}
