package hearsay.ui.model;

import hearsay.base.file.AtomicFile;
import hearsay.base.text.Phrase;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.SaveDialogs;
import hearsay.ui.model.mode.UnsavedWork;
import hearsay.ui.model.session.Sessions;
import hearsay.ui.model.work.Entry.Dated;
import hearsay.ui.model.work.StudentWork;
import hearsay.ui.model.work.WorkLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Shows and speaks each failure of the store of a student's work, and saves a copy elsewhere in
/// its place. Application thread only.
public final class WorkAlerts implements StudentWork.Listener {
  private static final Texts TEXTS = Texts.of(WorkAlerts.class);

  private final StudentWork work;
  private final Sessions sessions;
  private final ModeSwitch modes;
  private final Captions captions;
  private final Notices notices;
  private final Announcer announcer;

  private Object folder = "";
  private @Nullable Notice unsaved;

  /// What the last copy holds.
  private Set<Dated> copied = Set.of();

  WorkAlerts(
      StudentWork work,
      Sessions sessions,
      ModeSwitch modes,
      Captions captions,
      Notices notices,
      Announcer announcer) {
    this.work = work;
    this.sessions = sessions;
    this.modes = modes;
    this.captions = captions;
    this.notices = notices;
    this.announcer = announcer;
  }

  /// Sets the folder that the messages name.
  public void setFolder(Path store) {
    folder = new ProcessNames.Verbatim(store.toString());
  }

  @Override
  public void onUnsaved(String reason) {
    if (!notices.shown().contains(unsaved)) {
      var problem =
          reason.isEmpty()
              ? TEXTS.phrase("work.stalled", folder)
              : TEXTS.phrase("work.unsaved", folder, reason);
      unsaved =
          new Notice(
              problem, TEXTS.phrase("work.elsewhere"), () -> saveCopy(modes.dialogs(), () -> {}));
      tell(unsaved);
    }
  }

  @Override
  public void onSaved() {
    notices.shown().remove(unsaved);
  }

  @Override
  public void onDamaged() {
    warn(TEXTS.phrase("work.damaged", folder), "work.damaged.remedy");
  }

  @Override
  public void onUnread(String reason) {
    warn(TEXTS.phrase("work.unread", folder, reason), "work.unread.remedy");
  }

  @Override
  public void onNotErased(String reason) {
    warn(TEXTS.phrase("work.unerased", folder, reason), "work.unerased.remedy");
  }

  private void warn(Phrase problem, String remedy) {
    tell(Notice.warning(problem, TEXTS.phrase(remedy)));
  }

  private void tell(Notice notice) {
    notices.addLasting(notice);
    announcer.announce(notice.text());
  }

  /// Returns the work that is neither in the store nor in a copy.
  List<UnsavedWork> unsaved() {
    return copied.containsAll(work.unsavedWork())
        ? List.of()
        : List.of(
            new UnsavedWork(
                new UnsavedWork.Answers(), TEXTS.phrase("work.name", folder), this::saveCopy));
  }

  private void saveCopy(SaveDialogs dialogs, Runnable then) {
    dialogs.chooseFile(
        "my-answers" + WorkLog.EXTENSION,
        file -> {
          var entries = work.get().entries();
          sessions.export(
              file,
              _ -> {
                AtomicFile.write(file, out -> out.write(WorkLog.bytes(entries, true)));
                return TEXTS.get("work.copied");
              },
              () -> {
                copied = Set.copyOf(entries);
                onSaved();
                then.run();
              });
        });
  }

  /// Reads a copy, which blocks, and returns what adds it to the student's work.
  public Runnable load(Path file) throws IOException {
    var copy = WorkLog.read(file);
    return () -> {
      work.addAll(copy.entries());
      if (copy.damage().isEmpty()) {
        captions.showText(TEXTS.phrase("work.added"));
      } else {
        warn(
            TEXTS.phrase("work.damaged", new ProcessNames.Verbatim(file.toString())),
            "work.damaged.remedy");
      }
    };
  }
}
