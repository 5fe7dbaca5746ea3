package hearsay.ui.model.lesson;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.base.file.AtomicFile;
import hearsay.base.file.TextFile;
import hearsay.base.text.Texts;
import hearsay.teach.lesson.grade.SavedProgress;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.mode.SaveDialogs;
import hearsay.ui.model.recording.Recordings;
import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.StudentWork;
import hearsay.ui.model.work.Work;
import hearsay.ui.model.work.WorkCopy;
import hearsay.ui.model.work.WorkLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;

/// Saves and opens the file of *Save my progress*. It has what the grader reads, followed by a copy
/// of the student's work. Application thread only.
public final class ProgressFiles {
  private static final Texts TEXTS = Texts.of(ProgressFiles.class);

  private final StudentWork work;
  private final HandIn handIn;
  private final Study study;
  private final Recordings recordings;
  private final Captions captions;
  private final Notices notices;

  /// What the last file holds.
  private Set<Dated> copied = Set.of();

  public ProgressFiles(
      StudentWork work,
      HandIn handIn,
      Study study,
      Recordings recordings,
      Captions captions,
      Notices notices) {
    this.work = work;
    this.handIn = handIn;
    this.study = study;
    this.recordings = recordings;
    this.captions = captions;
    this.notices = notices;
  }

  /// Whether all work is in the store or in the last file.
  public boolean isAllSaved() {
    return copied.containsAll(work.unsavedWork());
  }

  /// Asks for a file, and runs `then` once it has been written.
  public void save(SaveDialogs dialogs, Runnable then) {
    dialogs.chooseFile(
        handIn.progressFileName(),
        file -> {
          var progress = study.progress(handIn.studentProperty().get().strip());
          var entries = work.get().entries();
          var copy = WorkCopy.of(work.get());
          recordings.export(
              file,
              _ -> {
                AtomicFile.write(
                    file,
                    out -> {
                      out.write((progress.text() + "\n").getBytes(UTF_8));
                      out.write(WorkLog.bytes(copy.entries(), true));
                    });
                return "";
              },
              () -> {
                copied = Set.copyOf(entries);
                then.run();
              });
        });
  }

  /// Reads a file, which blocks, and returns what adds it to the student's work.
  public Runnable load(Path file) throws IOException {
    var text = TextFile.read(file, SavedProgress.MAX_BYTES).text();
    var log = WorkLog.atEndOf(text).orElseThrow(() -> new IOException(TEXTS.get("work.cut")));
    // The files of earlier releases have the paths of another computer.
    var copy = WorkCopy.of(Work.NONE.with(log.entries()));
    boolean isWhole = log.damage().isEmpty() && hasStatedWork(text, copy);
    if (!copy.hasAny()) {
      throw new IOException(TEXTS.get(isWhole ? "work.none" : "work.unreadable"));
    }
    return () -> add(copy, isWhole);
  }

  /// Whether the copy has what the first part of its file lists. A cut between two lines leaves no
  /// other trace.
  private static boolean hasStatedWork(String text, Work copy) {
    try {
      return StudyPlan.progress(copy, "").isAsFarAs(SavedProgress.parse(text));
    } catch (IOException _) {
      return true; // a file from the store has no first part
    }
  }

  private void add(Work copy, boolean isWhole) {
    var before = WorkCopy.of(work.get());
    work.addAll(copy.entries().stream().filter(it -> !before.contains(it.entry())).toList());
    boolean isNew =
        WorkCopy.of(work.get()).entries().stream()
            .anyMatch(it -> it.entry().hasWork() && !before.contains(it.entry()));
    if (!isWhole) {
      notices.add(Notice.warning(TEXTS.phrase("work.partly"), TEXTS.phrase("work.partly.remedy")));
    } else if (!isNew) {
      captions.showText(TEXTS.phrase("work.known"));
    } else {
      work.afterSaving(() ->
          captions.showText(
              TEXTS.phrase(work.unsavedWork().isEmpty() ? "work.added" : "work.added.unsaved")));
    }
  }
}
