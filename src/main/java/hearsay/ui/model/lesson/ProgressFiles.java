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
          recordings.export(
              file,
              _ -> {
                AtomicFile.write(
                    file,
                    out -> {
                      out.write((progress.text() + "\n").getBytes(UTF_8));
                      out.write(WorkLog.bytes(entries, true));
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
    var copy =
        WorkLog.atEndOf(TextFile.read(file, SavedProgress.MAX_BYTES).text())
            .orElseThrow(() -> new IOException(TEXTS.get("work.cut")));
    return () -> {
      work.addAll(copy.entries());
      if (copy.damage().isEmpty()) {
        captions.showText(TEXTS.phrase("work.added"));
      } else {
        notices.add(
            Notice.warning(TEXTS.phrase("work.partly"), TEXTS.phrase("work.damaged.remedy")));
      }
    };
  }
}
