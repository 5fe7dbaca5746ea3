package hearsay.ui.model.work;

import static java.util.Objects.requireNonNull;

import hearsay.base.concurrent.SerialExecutor;
import hearsay.ui.model.task.BackgroundWork;
import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.WorkStore.Contents;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// A window's copy of the student's [Work], which it keeps in a [WorkStore]. Without a store, the
/// work lasts as long as the window. Application thread only.
///
/// The store does one thing at a time, on another thread. A view shows an answer as taken only once
/// [#isSaving] is false. By then the answer is durable, or the listener has heard that it is not.
public final class StudentWork {
  /// How long the window waits for a disk that does not answer.
  static final long PATIENCE_NANOS = 2_000_000_000L;

  /// Hears of whatever the student must be told.
  public interface Listener {
    /// Work has not been saved. It is tried again with each change.
    ///
    /// @param reason empty if the disk does not answer
    default void onUnsaved(String reason) {}

    /// The store has all the work.
    default void onSaved() {}

    /// Work may be lost, because a file is damaged. The same damage is reported once.
    default void onDamaged() {}

    /// Work may be missing, because the store or a part of it could not be read this time.
    default void onUnread(String reason) {}

    /// The whole store has been read.
    default void onRead() {}

    default void onNotErased(String reason) {}
  }

  /// What the store is doing. Its result runs on the application thread.
  private record Job(CompletableFuture<Runnable> result, Consumer<String> failed) {}

  private final ReadOnlyObjectWrapper<Work> work = new ReadOnlyObjectWrapper<>(Work.NONE);
  private final SerialExecutor disk = new SerialExecutor("hearsay-work");
  private final Map<String, Dated> unsaved = new LinkedHashMap<>();
  private final List<Runnable> waiting = new ArrayList<>();
  private Listener listener = new Listener() {};
  private Runnable onErased = () -> {};
  private @Nullable WorkStore store;
  private @Nullable Job job;
  private boolean wantsErase;
  private boolean wantsRead;
  private boolean wantsWrite;

  /// Whether there is work that has been neither saved nor reported.
  private boolean isSaving;

  /// The first frame that waited for the current job. A stalled job is waited for only once.
  private @Nullable Long savingSinceNanos;

  public ReadOnlyObjectProperty<Work> property() {
    return work.getReadOnlyProperty();
  }

  public Work get() {
    return work.get();
  }

  public void setListener(Listener next) {
    listener = next;
  }

  /// Sets what runs when another window has forgotten all progress.
  public void setOnErased(Runnable next) {
    onErased = next;
  }

  /// Starts to use a store, which the next [#refresh] reads.
  public void open(WorkStore next) {
    store = next;
  }

  /// Like [#open], but waits until the store has been read. For use before the window opens.
  public void openAndRead(WorkStore next) {
    open(next);
    refresh();
    finishJob();
  }

  /// From now on, nothing reaches the store.
  public void stopSaving() {
    store = null;
    isSaving = false;
  }

  /// Reads the store, to which other windows may have added, and saves again what it has lost.
  public void refresh() {
    wantsRead = true;
    startJob();
  }

  private void take(Contents contents) {
    if (contents.erasedMillis() > 0) {
      unsaved.values().removeIf(it -> it.millis() <= contents.erasedMillis());
      checkSaved();
      onErased.run();
    }
    wantsWrite = true;
    set(kept(contents), Set.copyOf(contents.entries()));
    if (contents.unread().isEmpty()) {
      listener.onRead();
    } else {
      listener.onUnread(contents.unread());
    }
    var news = new TreeSet<>(contents.damaged());
    news.removeIf(it -> get().has(Entry.Fact.Kind.DAMAGE_TOLD, it));
    if (!news.isEmpty()) {
      listener.onDamaged();
      news.forEach(it -> add(new Entry.Fact(Entry.Fact.Kind.DAMAGE_TOLD, it)));
    }
  }

  /// Returns the work after a read. An erasure ends all that the window knew before it.
  private Work kept(Contents contents) {
    long erased = contents.erasedMillis();
    var later = unsaved.values().stream().filter(it -> it.millis() > erased).toList();
    return (erased == 0 ? get() : Work.NONE.with(later)).with(contents.entries());
  }

  /// Returns the time of the next entry, which is later than all others even if the clock is not.
  public long nextMillis() {
    var entries = get().entries();
    return Math.max(
        System.currentTimeMillis(), entries.isEmpty() ? 0 : entries.getFirst().millis() + 1);
  }

  /// Stores an entry, unless it is there already.
  public void add(Entry entry) {
    if (!get().contains(entry)) {
      addAll(List.of(new Dated(nextMillis(), entry)));
    }
  }

  /// Stores entries with their own times, such as those of a copy.
  public void addAll(List<Dated> entries) {
    set(get().with(entries), Set.copyOf(get().entries()));
  }

  /// Takes `next` as the work, and saves all of it but the entries that need no saving.
  private void set(Work next, Set<Dated> settled) {
    if (store != null) {
      for (var dated : next.entries()) {
        if (!settled.contains(dated) && !dated.equals(unsaved.put(dated.entry().id(), dated))) {
          isSaving |= dated.entry().hasWork();
          wantsWrite = true;
        }
      }
    }
    work.set(next);
    startJob();
  }

  /// Deletes all work, also that of other windows.
  public void erase() {
    unsaved.clear();
    isSaving = false;
    wantsErase = true;
    job = null; // a read must not bring anything back
    work.set(Work.NONE);
    listener.onSaved();
    startJob();
  }

  public boolean isSaving() {
    return isSaving;
  }

  /// Whether the store has something to do that a frame must collect.
  public boolean hasJob() {
    return job != null;
  }

  /// Returns the work that the store lacks.
  public List<Dated> unsavedWork() {
    return unsaved.values().stream().filter(it -> it.entry().hasWork()).toList();
  }

  /// Tries again to save what the store lacks.
  public void retry() {
    isSaving = store != null && !unsavedWork().isEmpty();
    wantsWrite = true;
    startJob();
  }

  /// Runs `then` once [#isSaving] is false, which may be at once.
  public void afterSaving(Runnable then) {
    if (isSaving) {
      waiting.add(then);
    } else {
      then.run();
    }
  }

  private void startJob() {
    var target = store;
    if (job != null || target == null) {
      return;
    }
    if (wantsErase) {
      wantsErase = false;
      start(
          () -> {
            target.erase();
            return () -> {};
          },
          listener::onNotErased);
    } else if (wantsRead) {
      wantsRead = false;
      start(
          () -> {
            var contents = target.read();
            return () -> take(contents);
          },
          listener::onUnread);
    } else if (wantsWrite && !unsaved.isEmpty()) {
      wantsWrite = false;
      var batch = List.copyOf(unsaved.values());
      start(
          () -> {
            if (target.hasShrunk()) {
              return this::readBeforeWriting;
            }
            target.append(batch);
            return () -> onWritten(batch);
          },
          this::onNotWritten);
    }
  }

  private void start(Callable<Runnable> task, Consumer<String> failed) {
    job = new Job(disk.submit(task), failed);
  }

  private void readBeforeWriting() {
    wantsRead = true;
    wantsWrite = true;
  }

  private void onWritten(List<Dated> batch) {
    batch.forEach(it -> unsaved.remove(it.entry().id(), it));
    checkSaved();
  }

  private void checkSaved() {
    if (unsavedWork().isEmpty()) {
      isSaving = false;
      listener.onSaved();
    }
  }

  private void onNotWritten(String reason) {
    if (isSaving) {
      isSaving = false;
      listener.onUnsaved(reason);
    }
  }

  private void finishJob() {
    var done = requireNonNull(job);
    var outcome =
        done.result
            .exceptionally(cause -> () -> done.failed.accept(BackgroundWork.reason(cause)))
            .join();
    job = null;
    savingSinceNanos = null;
    outcome.run();
    startJob();
  }

  /// Collects what the store has done. `nanos` is the time of the frame.
  public void onFrame(long nanos) {
    if (job != null && job.result.isDone()) {
      finishJob();
    }
    if (isSaving) {
      savingSinceNanos = savingSinceNanos == null ? nanos : savingSinceNanos;
      if (nanos - savingSinceNanos >= PATIENCE_NANOS) {
        onNotWritten("");
      }
    }
    while (!isSaving && !waiting.isEmpty()) {
      waiting.removeFirst().run();
    }
  }

  /// Gives the store a last chance to finish. Any thread may call this once the window is no longer
  /// in use.
  public void close() {
    var target = store;
    store = null;
    if (target != null) {
      disk.submit(
              () -> {
                var batch = target.hasShrunk() ? lacking(target.read()) : unsaved.values();
                if (!batch.isEmpty()) {
                  target.append(List.copyOf(batch));
                }
                return true;
              })
          .completeOnTimeout(false, PATIENCE_NANOS, TimeUnit.NANOSECONDS)
          .exceptionally(_ -> false)
          .join();
    }
    disk.close();
  }

  private List<Dated> lacking(Contents contents) {
    var stored = Set.copyOf(contents.entries());
    return kept(contents).entries().stream().filter(it -> !stored.contains(it)).toList();
  }
}
