package hearsay.ui.model;

import static hearsay.base.text.Wording.ANY;
import static hearsay.base.text.Wording.SPEECH;
import static java.util.Comparator.naturalOrder;

import hearsay.cluster.Cluster;
import hearsay.cluster.StepRunner;
import hearsay.cluster.settings.DiscoveryChoice;
import hearsay.journal.Journal;
import hearsay.journal.event.Command;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.play.LessonCluster;
import hearsay.ui.model.narration.SpokenEvents;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.Consumer;

/// A real cluster on which a lesson is played, and what is heard of its commands.
final class HeardStage implements LessonCluster, AutoCloseable {
  private static final long HOP_NANOS = 60_000_000L;

  /// In a hunt they are the secret, and those of a visitor come when it comes.
  private final boolean areLinksSilent;

  private final Queue<Command> asked = new ArrayDeque<>();
  private Cluster cluster;
  private Consumer<String> listener = line -> {};

  HeardStage(Lesson lesson) throws IOException {
    areLinksSilent = lesson.kind() == Lesson.Kind.HUNT || lesson.hasExternalNodes();
    var needs = lesson.setup();
    var settings = needs.withHopNanos(HOP_NANOS).withSeed(lesson.clusterSeed(1));
    if (lesson.hasExternalNodes()) {
      settings = settings.withDiscovery(new DiscoveryChoice.Embedded(0));
    }
    cluster = Cluster.start(settings);
    if (lesson.hasExternalNodes()) {
      cluster.awaitDiscovery(); // before work() freezes the clock
    }
  }

  /// @param told what is heard of each command
  void listen(Consumer<String> told) {
    listener = told;
  }

  @Override
  public void perform(Command command) {
    asked.add(command);
  }

  /// Does all that was asked for.
  void work() {
    cluster.clock().freeze(); // so that a busy machine delivers nothing between two commands
    while (!asked.isEmpty()) {
      work(asked.remove());
    }
    cluster.clock().unfreeze();
  }

  private void work(Command command) {
    var begin = cluster.journal().end();
    try {
      if (command instanceof Command.StartOver(var rule)) {
        var settings = cluster.settings();
        cluster.close();
        cluster = Cluster.start(rule == null ? settings : settings.withRule(rule));
        cluster.clock().freeze();
        listener.accept(SPEECH.text("event.fresh"));
        return;
      }
      StepRunner.perform(cluster, command);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    var events =
        cluster.journal().read(begin, Integer.MAX_VALUE).stream()
            .map(JournalEntry::event)
            .filter(this::isSure)
            .toList();
    SpokenEvents.of(events, Integer.MAX_VALUE, false).stream()
        // What a node says by then may include what others told it meanwhile.
        .map(line -> isDelivery(line) ? line.replaceAll("(?<= )−?[0-9,]+$", "…") : line)
        // Nobody is first among those that are clicked at once.
        .sorted(command instanceof Step.Together ? naturalOrder() : (one, other) -> 0)
        .forEach(listener);
  }

  /// Whether it is the same in every run.
  private boolean isSure(JournalEvent event) {
    return switch (event) {
      case JournalEvent.FrameEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _,
          JournalEvent.RequestEnded _,
          JournalEvent.ActorRenewed _ ->
          false;
      case JournalEvent.NodeStarted started -> !started.isExternal(); // comes when it comes
      case JournalEvent.LinkEvent _ -> !areLinksSilent;
      case JournalEvent _ -> true;
    };
  }

  @Override
  public Journal journal() {
    return cluster.journal();
  }

  @Override
  public ClusterSnapshot snapshot() {
    return cluster.journal().latest();
  }

  @Override
  public boolean isIdle() {
    return asked.isEmpty();
  }

  @Override
  public String failure() {
    return "";
  }

  @Override
  public void close() {
    cluster.close();
  }

  private static boolean isDelivery(String line) {
    return line.matches(SPEECH.pattern("event.heard", ANY, ANY, ANY, 1))
        || line.matches(SPEECH.pattern("event.heard", ANY, ANY, ANY, 2));
  }
}
