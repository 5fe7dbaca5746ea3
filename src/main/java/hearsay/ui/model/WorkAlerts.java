package hearsay.ui.model;

import hearsay.base.text.Phrase;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.Texts;
import hearsay.ui.model.lesson.ProgressFiles;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.mode.ModeSwitch;
import hearsay.ui.model.mode.UnsavedWork;
import hearsay.ui.model.work.StudentWork;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reports each failure of the store of a student's work, and offers to save a progress file
/// instead. Application thread only.
public final class WorkAlerts implements StudentWork.Listener {
  private static final Texts TEXTS = Texts.of(WorkAlerts.class);

  private final ProgressFiles files;
  private final ModeSwitch modes;
  private final Notices notices;

  private Object folder = "";
  private @Nullable Notice unsaved;
  private @Nullable Notice unread;

  WorkAlerts(ProgressFiles files, ModeSwitch modes, Notices notices) {
    this.files = files;
    this.modes = modes;
    this.notices = notices;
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
              : TEXTS.phrase("work.unsaved", reason, folder);
      unsaved =
          new Notice(
              problem,
              TEXTS.phrase("work.elsewhere"),
              () -> files.save(modes.dialogs(), this::onSaved));
      notices.addUrgent(unsaved);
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
    onRead();
    unread = warn(TEXTS.phrase("work.unread", folder, reason), "work.unread.remedy");
  }

  @Override
  public void onRead() {
    notices.shown().remove(unread);
  }

  @Override
  public void onNotErased(String reason) {
    warn(TEXTS.phrase("work.unerased", folder, reason), "work.unerased.remedy");
  }

  private Notice warn(Phrase problem, String remedy) {
    var notice = Notice.warning(problem, TEXTS.phrase(remedy));
    notices.addUrgent(notice);
    return notice;
  }

  /// Returns the work that is neither in the store nor in a progress file.
  List<UnsavedWork> unsaved() {
    var name = TEXTS.phrase("work.name", folder);
    return files.isAllSaved()
        ? List.of()
        : List.of(new UnsavedWork(new UnsavedWork.Answers(), name, files::save));
  }
}
