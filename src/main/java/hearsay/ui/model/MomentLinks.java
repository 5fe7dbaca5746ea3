package hearsay.ui.model;

import hearsay.base.platform.OperatingSystem;
import hearsay.base.text.ProcessNames;
import hearsay.base.text.ShellWord;
import hearsay.base.text.Texts;
import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.event.Link;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.format.Moment;
import hearsay.ui.model.format.PointInTime;
import hearsay.ui.model.history.Timeline;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import hearsay.ui.model.recording.Recordings;
import hearsay.ui.model.selection.Selection;
import hearsay.ui.model.selection.SelectionState;
import java.nio.file.Path;
import java.util.Optional;

/// Shareable command lines that open a recording at a particular moment. Application thread only.
public record MomentLinks(
    Timeline timeline,
    SelectionState selectionState,
    Recordings recordings,
    Captions captions,
    Notices notices) {
  private static final Texts TEXTS = Texts.of(MomentLinks.class);

  public Moment current() {
    var position = timeline.positionProperty().get();
    return new Moment(
        PointInTime.of(timeline.journal(), position, timeline.isLive() ? 0 : wallMillis()),
        format(selectionState.selectionProperty().get()),
        timeline.bookmarkModel().at(position).map(Bookmark::text).orElse(""));
  }

  /// The displayed wall-clock time in epoch milliseconds, which may fall between two events.
  public long wallMillis() {
    return timeline.isLive()
        ? System.currentTimeMillis()
        : Math.round(timeline.playback().wallNanos() / 1e6);
  }

  /// Seeks to a journal position. The displayed time is `wallMillis`, clamped to the interval
  /// between the events before and after that position.
  ///
  /// @param wallMillis the time since the epoch, or 0 for the time of the preceding event
  public void seek(long position, long wallMillis) {
    timeline.seek(position);
    timeline.playback().setSeekTime(wallMillis);
  }

  /// The recording file that contains the displayed journal position, if one has been saved.
  public Optional<Path> file() {
    return recordings.fileOf(timeline.positionProperty().get());
  }

  /// Returns a command line that opens `file` at `moment`, and shows a "copied" caption. The caller
  /// must put the command line on the clipboard.
  public String copy(Path file, Moment moment) {
    var what = moment.at() + (moment.selection().isEmpty() ? "" : ", " + moment.selection());
    captions.showText(
        TEXTS.phrase(
            "moment.copied", new ProcessNames.Verbatim(String.valueOf(file.getFileName())), what));
    return command(file.toAbsolutePath().normalize(), moment, OperatingSystem.WINDOWS.isCurrent());
  }

  static String command(Path file, Moment moment, boolean isWindows) {
    var command =
        new StringBuilder("hearsay ").append(ShellWord.quoted(file.toString(), isWindows));
    if (moment.at() != null) {
      command.append(" --at=").append(ShellWord.quoted(moment.at().toString(), isWindows));
    }
    if (!moment.selection().isEmpty()) {
      command.append(" --select=").append(ShellWord.quoted(moment.selection(), isWindows));
    }
    if (!moment.note().isEmpty()) {
      // A line break would make the shell run an incomplete command.
      var note = moment.note().replaceAll("\\s+", " ");
      command.append(" --note=").append(ShellWord.quoted(note, isWindows));
    }
    return command.toString();
  }

  /// Seeks to a moment in the open recording. An out-of-range moment is clamped and reported.
  public void show(Moment moment) {
    var journal = timeline.journal();
    if (moment.at() != null) {
      var wanted = moment.at().positionIn(journal);
      seek(wanted, moment.at().wallMillisIn(journal));
      if (wanted != timeline.positionProperty().get()) {
        var nearest = PointInTime.of(journal, timeline.positionProperty().get());
        var problem = TEXTS.phrase("moment.outside", moment.at());
        notices.add(Notice.info(problem, TEXTS.phrase("moment.nearest", nearest)));
      }
    }
    var position = timeline.positionProperty().get();
    if (!moment.selection().isEmpty()) {
      var problem = TEXTS.phrase("moment.unselected", moment.selection());
      var notFound = Notice.info(problem, TEXTS.phrase("moment.select"));
      find(moment.selection(), journal, journal.snapshotAt(position))
          .ifPresentOrElse(selectionState::select, () -> notices.add(notFound));
    }
    if (!moment.note().isBlank()) {
      timeline.bookmarkModel().put(position, moment.note());
    }
  }

  private static String format(Selection selection) {
    return switch (selection) {
      case Selection.None _ -> "";
      case Selection.Node(var name) -> name;
      case Selection.Direction(var link) -> format(link);
      case Selection.Frame frame -> format(frame.sentPosition());
      case Selection.Event(var position) -> format(position);
    };
  }

  private static String format(Link link) {
    return link.from() + "-" + link.to();
  }

  private static String format(long position) {
    return "#" + (position + 1);
  }

  /// Finds the node, link or event named by `text`. The text is compared with the known node names
  /// instead of being parsed, because a node name may contain any character.
  private static Optional<Selection> find(String text, Journal journal, ClusterSnapshot then) {
    if (then.node(text).isPresent()) {
      return Optional.of(new Selection.Node(text));
    }
    var link =
        then.links().keySet().stream()
            .filter(each -> text.equals(format(each)) || text.equals(each.toString()))
            .findFirst();
    if (link.isPresent()) {
      return link.map(Selection.Direction::new);
    }
    try {
      var at = PointInTime.parse(text).positionIn(journal) - 1;
      return journal.read(at, 1).stream()
          .filter(entry -> entry.position() == at)
          .findFirst()
          .map(Selection::of);
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
