package hearsay.teach.lesson.record;

import hearsay.journal.Bookmark;
import hearsay.journal.Journal;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.verdict.Settling;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The part of a recording that becomes one lesson page. If the part starts with a bookmark, the
/// page is named after that bookmark.
record RecordedPage(
    String name, List<Command> commands, ClusterSnapshot before, ClusterSnapshot after) {
  /// A new lesson page starts when two user actions are further apart than this interval.
  private static final long PAUSE_MILLIS = 4_000;

  RecordedPage {
    commands = List.copyOf(commands);
  }

  private record Beginning(long position, String name) {}

  static List<RecordedPage> of(
      List<RecordedAction> acts, List<Bookmark> bookmarks, Journal journal, long end) {
    var beginnings = beginnings(acts, bookmarks, journal);
    var pages = new ArrayList<RecordedPage>();
    for (int page = 0; page < beginnings.size(); page++) {
      var begin = beginnings.get(page).position();
      var next = page + 1 < beginnings.size() ? beginnings.get(page + 1).position() : end;
      var own = acts.stream().filter(act -> act.begin() >= begin && act.begin() < next).toList();
      var commands = new ArrayList<Command>();
      for (var act : ActionMerger.merge(own, journal.latest().rule())) {
        var before = journal.snapshotAt(act.begin());
        var isTimingRelevant =
            act.command() instanceof Step.Read
                || act.command() instanceof Step.SetGossip
                || before.rounds().isOn()
                || !before.consistency().isEventual()
                || !before.rule().isStateBasedCounter();
        if (isTimingRelevant
            && !commands.isEmpty()
            && !before.waitsForUser()
            && isSettled(before)) {
          commands.add(new Command.Wait());
        }
        commands.add(act.command());
      }
      var name = beginnings.get(page).name();
      pages.add(
          new RecordedPage(name, commands, journal.snapshotAt(begin), journal.snapshotAt(next)));
    }
    return pages.stream()
        .filter(page -> !page.name().isEmpty() || !page.commands().isEmpty())
        .toList();
  }

  private static List<Beginning> beginnings(
      List<RecordedAction> acts, List<Bookmark> bookmarks, Journal journal) {
    var beginnings = new ArrayList<Beginning>();
    bookmarks.forEach(mark -> beginnings.add(new Beginning(mark.position(), mark.name())));
    RecordedAction last = null;
    for (var act : acts) {
      var lastBegin = last == null ? -1 : last.begin();
      var isMarked =
          bookmarks.stream()
              .anyMatch(mark -> mark.position() > lastBegin && mark.position() <= act.begin());
      if (!isMarked
          && (last == null || millis(journal, act) - millis(journal, last) > PAUSE_MILLIS)) {
        beginnings.add(new Beginning(act.begin(), ""));
      }
      last = act;
    }
    beginnings.sort(Comparator.comparingLong(Beginning::position));
    return beginnings;
  }

  private static long millis(Journal journal, RecordedAction act) {
    return journal.entry(act.begin()).wallMillis();
  }

  /// Whether the lesson must run this page's commands itself, because a goal would not cover them.
  boolean isDemonstration() {
    return after.waitsForUser()
        || before.waitsForUser()
        || commands.stream()
            .anyMatch(it ->
                it instanceof Step.Read
                    || it instanceof Step.SetManual
                    || it instanceof Step.SetGossip
                    || it instanceof Step.Round
                    || it instanceof Step.SetConsistency
                    || it instanceof Step.SetFaults
                    || it instanceof Step.SetClock);
  }

  boolean isQuestion() {
    return name.strip().endsWith("?");
  }

  /// Whether the cluster was unpaused and all updates had finished spreading when the page began.
  boolean isSettledBefore() {
    return isSettled(before);
  }

  boolean isSettledAfter() {
    return isSettled(after);
  }

  private static boolean isSettled(ClusterSnapshot cluster) {
    return !cluster.isPaused() && Settling.isSettled(cluster);
  }
}
