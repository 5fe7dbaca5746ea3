package hearsay.ui.model.work;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.Entry.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StudentWorkTest {
  private final CompletableFuture<Void> responds = new CompletableFuture<>();
  private final List<Dated> written = new CopyOnWriteArrayList<>();
  private final List<String> heard = new ArrayList<>();
  @AutoClose private final StudentWork work = new StudentWork();

  @BeforeEach
  void open() {
    work.setListener(
        new StudentWork.Listener() {
          @Override
          public void onUnsaved(String reason) {
            heard.add("unsaved");
          }

          @Override
          public void onSaved() {
            heard.add("saved");
          }

          @Override
          public void onDamaged() {
            heard.add("damaged");
          }
        });
    work.openAndRead(new SlowStore());
  }

  private final class SlowStore implements WorkStore {
    @Override
    public Contents read() {
      return new Contents(written, Set.of("a line"), "", 0);
    }

    @Override
    public boolean hasShrunk() {
      return false;
    }

    @Override
    public void append(List<Dated> entries) {
      responds.join();
      written.addAll(entries);
    }

    @Override
    public void erase() {
      written.clear();
    }
  }

  private void letDiskFinish() {
    responds.complete(null);
    await()
        .pollInSameThread()
        .until(() -> {
          work.onFrame(0);
          return !work.hasJob();
        });
  }

  private static Fact watched(String scene) {
    return new Fact(Fact.Kind.WATCHED, scene);
  }

  @Test
  void diskThatDoesNotRespondIsReportedAndHoldsUpOnlyOneAnswer() {
    heard.clear();
    work.add(watched("a"));
    work.afterSaving(() -> heard.add("shown"));
    work.onFrame(0);
    work.onFrame(StudentWork.PATIENCE_NANOS - 1);
    assertThat(heard).isEmpty();

    work.onFrame(StudentWork.PATIENCE_NANOS);
    assertThat(heard).containsExactly("unsaved", "shown");
    work.add(watched("b"));
    work.onFrame(StudentWork.PATIENCE_NANOS);
    assertThat(work.isSaving()).isFalse();

    letDiskFinish();
    assertThat(heard).endsWith("saved");
    assertThat(written).extracting(Dated::entry).contains(watched("a"), watched("b"));
  }

  @Test
  void sameDamageIsReportedOnce() {
    letDiskFinish();
    work.refresh();
    letDiskFinish();

    assertThat(heard).containsOnlyOnce("damaged");
  }

  @Test
  void kioskWritesNothing() {
    letDiskFinish();
    written.clear();
    work.stopSaving();
    work.add(watched("a"));
    letDiskFinish();

    assertThat(written).isEmpty();
    assertThat(work.isSaving()).isFalse();
  }

  @Test
  void newEntryIsTheNewestEvenIfTheClockHasGoneBack() {
    work.addAll(List.of(new Dated(Long.MAX_VALUE / 2, new Entry.Place("old", "", ""))));
    work.add(new Entry.Place("new", "", ""));
    letDiskFinish();

    assertThat(Work.NONE.with(written).place().topic()).isEqualTo("new");
  }
}
