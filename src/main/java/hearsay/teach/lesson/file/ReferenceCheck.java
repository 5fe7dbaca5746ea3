package hearsay.teach.lesson.file;

import hearsay.base.text.NearestWord;
import hearsay.cluster.settings.ClusterSettings;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Command;
import hearsay.journal.event.Consistency;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.event.Step;
import hearsay.journal.event.Topology;
import hearsay.teach.lesson.Lesson;
import hearsay.teach.lesson.LessonCommands;
import hearsay.teach.lesson.Page;
import hearsay.teach.lesson.Page.Control;
import hearsay.teach.lesson.Page.Task;
import hearsay.teach.lesson.expression.Expression;
import hearsay.teach.lesson.play.LessonPlayer;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/// A static check that no page uses a node, link, snapshot or control before it is available.
final class ReferenceCheck {
  private final Lesson lesson;
  private final ParseContext context;
  private final Set<String> snapshotNames = new TreeSet<>(Set.of(LessonPlayer.START));
  private final Set<Control> unlocked = new HashSet<>();

  /// The number of nodes created so far, including removed ones.
  private int nodes;

  private final Set<String> removedNodes = new HashSet<>();

  private Topology topology;
  private Rule rule;
  private boolean isManual;

  /// Whether the run has events that logical clocks in expressions do not count.
  private boolean hasUncountedEvents;

  ReferenceCheck(Lesson lesson, ParseContext context) {
    this.lesson = lesson;
    this.context = context;
    this.nodes = lesson.setup().nodes();
    this.rule = lesson.setup().rule();
    this.topology = lesson.setup().topology();
  }

  void run() {
    lesson.pages().forEach(this::checkPage);
    lesson.claims().forEach(claim -> checkExpression(claim.condition()));
    lesson.harms().forEach(harm -> checkHarm(harm.condition()));
  }

  /// A harm is also evaluated in history, where a remembered snapshot may lie in the future.
  private void checkHarm(Expression condition) {
    condition.nodes().forEach(node -> checkNode(condition, node));
    if (!condition.snapshotNames().isEmpty()) {
      context.failAt(condition, "a harm depends only on the moment shown: remove 'at'");
    }
    for (var name : condition.functionsOfHistory()) {
      context.failAt(condition, "a harm depends only on the moment shown: remove '" + name + "'");
    }
  }

  private void checkPage(Page page) {
    unlocked.addAll(page.unlocks());
    page.entryCommands().forEach(this::checkCommand);
    hasUncountedEvents |= !isManual && !unlocked.isEmpty();
    checkExpression(page.ready());
    switch (page.task()) {
      case Task.Read _ -> {}
      case Task.Turn turn -> {
        turn.solution().forEach(this::checkCommand);
        turn.solution().forEach(this::checkControl);
        turn.notEnough().forEach(this::checkCommand);
        checkExpression(turn.goal());
        turn.mistakes().forEach(mistake -> checkExpression(mistake.condition()));
      }
      case Task.Question question -> {
        question
            .options()
            .forEach(option -> option.scenario().commands().forEach(this::checkCommand));
        question.reveal().commands().forEach(this::checkCommand);
        checkExpression(question.reveal().ready());
        question.options().forEach(option -> checkExpression(option.isRight()));
        if (question.form() != Page.Form.CHOICE) {
          checkExpression(question.answer());
        }
      }
    }
    checkNodes(page, new TreeSet<>(page.highlightedEntries()));
  }

  private void checkExpression(Expression expression) {
    checkExpression(expression, expression);
  }

  private void checkExpression(Object part, Expression expression) {
    expression.nodes().forEach(node -> checkNode(part, node));
    if (expression.readsLogicalClocks()
        && (!isManual || hasUncountedEvents || lesson.hasRounds())) {
      context.failAt(
          part,
          "logical clocks count only in manual mode: start with 'manual on', and use no quorums or"
              + " rounds");
    }
    if (!expression.snapshotNames().isEmpty()) {
      for (var name : expression.functionsOfHistory()) {
        context.failAt(part, "'" + name + "' cannot be combined with 'at': use two conditions");
      }
    }
    for (var moment : new TreeSet<>(expression.snapshotNames())) {
      if (!snapshotNames.contains(moment)) {
        var hint = NearestWord.hint(moment, snapshotNames);
        context.failAt(
            part,
            "'%s' has not been remembered at this point%s"
                .formatted(
                    moment, hint.isEmpty() ? ": add 'remember " + moment + "' earlier" : hint));
      }
    }
  }

  private boolean causesUncountedEvents(Command command) {
    return command instanceof Step.SetConsistency(var consistency)
        ? !consistency.isEventual()
        : command instanceof Step.SetManual(boolean isOn)
            ? !isOn
            : !isManual && (command instanceof Step.Operate || command instanceof Step.Together);
  }

  private void checkCommand(Command command) {
    hasUncountedEvents |= causesUncountedEvents(command);
    switch (command) {
      case Command.Remember(var moment) -> remember(command, moment);
      case Step.Join(int count, _) -> join(command, count);
      case Command.Wait wait -> checkExpression(command, LessonCommands.condition(wait));
      case Step.Rewire(var next) -> topology = next;
      case Step.SetConsistency(var consistency) -> checkConsistency(command, consistency);
      case Command.StartOver(var next) -> rule = next == null ? rule : next;
      case Step.Leave(var names) -> {
        checkNodes(command, names);
        removedNodes.addAll(names);
      }
      case Step.Cut(var links) -> checkLinks(command, links);
      case Step.Heal(var links) -> checkLinks(command, links);
      case Step.Lose(_, var links) -> checkLinks(command, links);
      case Step.SetFaults(var groups) -> groups.forEach(it -> checkLinks(command, it.links()));
      case Step.Intercept it -> {
        checkLinks(command, Set.of(it.link()));
        if (isManual) {
          context.failAt(command, "no message moves in manual mode: name one, as in 'm1>n2'");
        }
      }
      case Step.SetManual(boolean isOn) -> setManual(command, isOn);
      case Command.StoryStep it when lesson.hasRounds() && !it.step().needsTree() ->
          checkNodes(command, it.step().nodes());
      case Command.StoryStep it -> checkMove(command, it.step().nodes());
      case Step.OnMessage it -> checkMove(command, it.nodes());
      case Step it -> checkNodes(command, it.nodes());
      case Command.StartExternalNode _ -> {}
    }
  }

  private void setManual(Command command, boolean isOn) {
    isManual = isOn;
    if (lesson.hasRounds()) {
      return; // the limit depends on the style, which GossipCheck follows
    }
    try {
      ClusterSettings.checkManualNodes(isOn ? nodes - removedNodes.size() : 1);
    } catch (IllegalArgumentException tooMany) {
      context.failAt(command, String.valueOf(tooMany.getMessage()));
    }
  }

  private void checkMove(Command command, List<String> names) {
    checkNodes(command, names);
    if (!isManual) {
      context.failAt(command, "this command needs manual mode: add 'manual on' before it");
    }
  }

  private void join(Command command, int count) {
    nodes += count;
    if (nodes - removedNodes.size() > rule.maxNodes()) {
      context.failAt(
          command,
          "'rule: %s' allows at most %d nodes: add fewer"
              .formatted(rule.keyword(), rule.maxNodes()));
    }
  }

  private void checkConsistency(Command command, Consistency consistency) {
    int replicas = nodes - removedNodes.size();
    int required = Math.max(consistency.write().count(), consistency.read().count());
    if (rule.isStateBasedCounter() && !rule.supportsQuorums() && !consistency.isEventual()) {
      context.failAt(command, "the versioned counter does not support quorums: use 'rule: pn'");
    } else if (required > replicas) {
      context.failAt(
          command,
          "a quorum of %d exceeds the number of nodes at this point: use at most %d"
              .formatted(required, replicas));
    }
  }

  private void remember(Command command, String moment) {
    if (!snapshotNames.add(moment)) {
      context.warnAt(
          command, "'%s' has already been remembered: choose a different name".formatted(moment));
    }
  }

  private void checkNodes(Object part, Collection<String> names) {
    names.forEach(name -> checkNode(part, name));
  }

  private void checkNode(Object part, String node) {
    if (!names().contains(node)) {
      context.failAt(
          part,
          "there is no node %s: the cluster has n1 to n%d at this point".formatted(node, nodes));
    }
  }

  private List<String> names() {
    return IntStream.rangeClosed(1, nodes).mapToObj(number -> "n" + number).toList();
  }

  private void checkLinks(Command command, Set<Link> links) {
    var there =
        topology.links(names().stream().filter(name -> !removedNodes.contains(name)).toList(), 0);
    for (var link : links) {
      checkNode(command, link.from());
      checkNode(command, link.to());
      // The links of a random topology are not known in advance.
      if (topology != Topology.RANDOM
          && names().containsAll(List.of(link.from(), link.to()))
          && !there.contains(link)) {
        context.failAt(
            command,
            "the %s topology has no link %s: use an existing link or a different topology"
                .formatted(topology.text(), NodeNames.undirected(link)));
      }
    }
  }

  private void checkControl(Command command) {
    Control.of(command)
        .filter(control -> !unlocked.contains(control) && !unlocked.contains(Control.EVERYTHING))
        .ifPresent(control ->
            context.warnAt(
                command,
                "the control for this command is still locked: add 'unlock: [%s]'"
                    .formatted(StepReader.keyword(control))));
  }
}
