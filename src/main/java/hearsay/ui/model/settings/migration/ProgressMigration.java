package hearsay.ui.model.settings.migration;

import hearsay.base.file.HeldFiles;
import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.WorkStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/// A store that takes over the progress which an earlier release has left in the settings. The
/// settings lose it only once the store has it. Until then, each read includes it.
public record ProgressMigration(Source settings, WorkStore store) implements WorkStore {
  private static final Logger LOG = LoggerFactory.getLogger(ProgressMigration.class);

  /// The settings file.
  public interface Source {
    Path path();

    /// Returns where a file that is not JSON is set aside. That file may hold progress too.
    Path badFile();

    /// Returns the progress that an earlier release has left in the file.
    Optional<ObjectNode> releasedProgress();

    /// Removes the progress from the file, if `mayGo` accepts what the file has at this moment.
    void dropReleasedProgress(Predicate<ObjectNode> mayGo) throws IOException;
  }

  @Override
  public Contents read() throws IOException {
    // In this order, so that another window's migration leaves the progress in one or the other.
    var progress = settings.releasedProgress();
    long millis = progress.isEmpty() ? 0 : Files.getLastModifiedTime(settings.path()).toMillis();
    var stored = store.read();
    if (progress.isEmpty()) {
      return stored;
    }
    var ids = stored.entries().stream().map(it -> it.entry().id()).collect(Collectors.toSet());
    var found = ReleasedProgress.of(progress.get(), millis);
    var fresh = found.stream().filter(it -> !ids.contains(it.entry().id())).toList();
    try {
      if (!fresh.isEmpty()) {
        store.append(fresh);
      }
      settings.dropReleasedProgress(progress.get()::equals);
    } catch (IOException e) {
      LOG.debug("The progress stays in {}", settings.path(), e);
    }
    var all = Stream.concat(stored.entries().stream(), fresh.stream()).toList();
    return new Contents(all, stored.damaged(), stored.unread(), stored.erasedMillis());
  }

  @Override
  public boolean hasShrunk() {
    return store.hasShrunk();
  }

  @Override
  public void append(List<Dated> entries) throws IOException {
    store.append(entries);
  }

  @Override
  public void erase() throws IOException {
    store.erase();
    HeldFiles.delete(settings.badFile());
    if (settings.releasedProgress().isPresent()) {
      settings.dropReleasedProgress(_ -> true);
    }
  }
}
