package hearsay.teach.lesson;

import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A what-if scenario, which changes a lesson's cluster so that a claim fails or a different answer
/// becomes correct. A null field means that the lesson's own setting is used.
public record AlternativeSetup(
    @Nullable Rule rule,
    @Nullable Boolean isLogged,
    @Nullable Topology topology,
    @Nullable GossipMode gossip,
    List<Command> commands) {
  /// The placeholder for an answer option that has no what-if scenario. Compare it by identity.
  public static final AlternativeSetup SAME =
      new AlternativeSetup(null, null, null, null, List.of());

  public AlternativeSetup {
    commands = List.copyOf(commands);
  }

  public boolean changesGossip() {
    return gossip != null || commands.stream().anyMatch(Step.SetGossip.class::isInstance);
  }

  /// Returns a copy of the lesson that uses this scenario's settings. The scenario's commands run
  /// before the lesson's own commands.
  public Lesson applyTo(Lesson lesson) {
    var pages = new ArrayList<>(lesson.pages());
    pages.set(0, pages.getFirst().withCommandsFirst(commands));
    return lesson.with(needs(lesson.setup()), pages);
  }

  /// Returns a copy of the lesson that uses this scenario's settings. The scenario's commands run
  /// just before the answer on `page` is revealed. Pages are numbered from 0.
  public Lesson applyTo(Lesson lesson, int page) {
    var pages = new ArrayList<>(lesson.pages());
    pages.set(page, pages.get(page).withRevealCommandsFirst(commands));
    return lesson.with(needs(lesson.setup()), pages);
  }

  private ClusterSettings needs(ClusterSettings usual) {
    return usual
        .withRule(Objects.requireNonNullElse(rule, usual.rule()))
        .withNodes(usual.nodes()) // refuses a rule that allows fewer
        .withGossipMode(Objects.requireNonNullElse(gossip, usual.gossipMode()))
        .withTopology(Objects.requireNonNullElse(topology, usual.topology()))
        .withLog(Objects.requireNonNullElse(isLogged, usual.isLogged()));
  }
}
