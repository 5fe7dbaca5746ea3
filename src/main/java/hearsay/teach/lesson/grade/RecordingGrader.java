package hearsay.teach.lesson.grade;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import hearsay.journal.Journal;
import hearsay.journal.event.Command;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.play.LessonCluster;
import hearsay.teach.lesson.play.LessonPlayer;
import hearsay.teach.lesson.play.Phase;
import hearsay.teach.lesson.play.Progress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// The grader that replays a student's recording and checks the lesson's goals. Extra actions are
/// not penalised. A claim of the lesson passes if it holds at any time after the last page is
/// complete.
final class RecordingGrader {
  private static final Texts TEXTS = Texts.of(RecordingGrader.class);

  private final Lesson lesson;
  private final RecordedCluster cluster;
  private final LessonPlayer player;
  private final Set<String> held = new HashSet<>();

  private RecordingGrader(Lesson lesson, Journal journal) {
    this.lesson = lesson;
    this.cluster = new RecordedCluster(journal);
    this.player = new LessonPlayer(lesson, cluster, 0);
  }

  /// Grades a recording and returns one result for each hands-on task and each claim.
  static List<Grade.Criterion> mark(Lesson lesson, Journal journal) {
    var recorded = journal.latest().rule();
    if (isOtherDelivery(lesson, recorded)) {
      return List.of(Grade.Criterion.byHand("file", TEXTS.get("other_rule", recorded.keyword())));
    }
    var restarts =
        lesson.pages().stream()
            .flatMap(Page::commands)
            .anyMatch(Command.StartOver.class::isInstance);
    return new RecordingGrader(lesson, journal)
        .mark().stream()
            .map(each ->
                restarts && !each.isMet()
                    ? Grade.Criterion.byHand(each.name(), TEXTS.get("restarts"))
                    : each)
            .toList();
  }

  /// Whether the lesson never delivers as the recording does, which could make its goals easier.
  private static boolean isOtherDelivery(Lesson lesson, Rule recorded) {
    var order = recorded.deliveryOrder();
    return !lesson.setup().rule().deliveryOrder().equals(order)
        && lesson.pages().stream()
            .flatMap(Page::commands)
            .noneMatch(it ->
                it instanceof Command.StartOver(var rule)
                    && rule != null
                    && rule.deliveryOrder().equals(order));
  }

  private List<Grade.Criterion> mark() {
    do {
      turnPages();
      if (player.progress().phase() == Phase.FINISHED) {
        lesson.claims().stream()
            .filter(claim -> claim.condition().holds(player.snapshots()))
            .forEach(claim -> held.add(claim.id()));
      }
    } while (!isComplete() && cluster.advance());
    return criteria();
  }

  private boolean isComplete() {
    return player.progress().phase() == Phase.FINISHED && held.size() == lesson.claims().size();
  }

  private void turnPages() {
    Progress before;
    do {
      before = player.progress();
      player.pulse(0);
      if (player.progress().phase() == Phase.ASKING) {
        player.skip();
      }
      player.next();
    } while (!player.progress().equals(before));
  }

  private List<Grade.Criterion> criteria() {
    var criteria = new ArrayList<Grade.Criterion>();
    var reached = player.progress().visits().size();
    var isFinished = player.progress().phase() == Phase.FINISHED;
    for (var page = 1; page <= lesson.pages().size(); page++) {
      if (lesson.pages().get(page - 1).task() instanceof Task.Turn) {
        var isDone = isFinished || page < reached;
        var lacking = isDone ? "" : page == reached ? player.explainUnmet() : "not reached";
        criteria.add(new Grade.Criterion("page " + page, lacking));
      }
    }
    for (var claim : lesson.claims()) {
      var missing = isFinished ? claim.condition().explainUnmet(player.snapshots()) : "not reached";
      criteria.add(new Grade.Criterion(claim.id(), held.contains(claim.id()) ? "" : missing));
    }
    return criteria;
  }

  /// A [LessonCluster] that steps through a recording. The recording already contains the effects
  /// of the lesson's commands.
  private static final class RecordedCluster implements LessonCluster {
    /// The maximum number of journal events that one call to `advance` replays.
    private static final int STEP = 100;

    private final Journal journal;
    private ClusterSnapshot now;

    /// Links that the lesson has healed but that are still cut at this point of the recording.
    private final Set<Link> awaitingHeal = new HashSet<>();

    RecordedCluster(Journal journal) {
      this.journal = journal;
      this.now = journal.base();
    }

    /// Replays the next part of the recording. Returns false if the recording has ended. Replay
    /// stops before each user action and before a request ends, so that goals that hold only until
    /// then can be checked.
    boolean advance() {
      var next = journal.read(now.position(), STEP);
      var passiveEvents =
          next.stream().skip(1).takeWhile(entry -> !canUndoGoal(entry.event())).count();
      now = journal.snapshotAt(now.position() + Math.min(next.size(), 1 + passiveEvents));
      awaitingHeal.retainAll(now.cutLinks());
      return !next.isEmpty();
    }

    private static boolean canUndoGoal(JournalEvent event) {
      return event instanceof JournalEvent.OperationClicked
          || event instanceof JournalEvent.Moved
          || event instanceof JournalEvent.DeliveryChanged
          || event instanceof JournalEvent.GossipChanged
          || event instanceof JournalEvent.GossipRoundBegan
          || event instanceof JournalEvent.RequestStarted
          || event instanceof JournalEvent.RequestEnded
          || event instanceof JournalEvent.LinkFaultsChanged
          || event instanceof JournalEvent.ClockChanged
          || event instanceof JournalEvent.TopologyChanged
          || event instanceof JournalEvent.NodeCrashed
          || event instanceof JournalEvent.DiskErased
          || event instanceof JournalEvent.NodeStarted;
    }

    @Override
    public ClusterSnapshot snapshot() {
      return now;
    }

    @Override
    public Journal journal() {
      return journal;
    }

    @Override
    public void perform(Command command) {
      if (command instanceof Step.Heal(var links)) {
        now.cutLinks().stream()
            .filter(link -> links.isEmpty() || links.contains(link))
            .forEach(awaitingHeal::add);
      }
    }

    @Override
    public boolean isIdle() {
      return awaitingHeal.isEmpty();
    }

    @Override
    public String failure() {
      return "";
    }
  }
}
