package hearsay.story;

import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.Command;
import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Checks the commands of a story in order, and completes them with what the whole story implies.
final class StoryBuilder {
  private final Opening opening;
  private final List<Story.Source> sources = new ArrayList<>();
  private final Mistakes mistakes;
  private final CueList cues;
  private final List<Story.Entry> written = new ArrayList<>();

  /// The completed commands before those of [#messages].
  private final List<Command> resolved = new ArrayList<>();

  private final Map<String, Long> offsetsMillis = new HashMap<>();
  private final Set<String> eventNames = new HashSet<>();
  private LookAhead messages = new LookAhead(false);
  private boolean isManual;
  private boolean hasRounds;
  private boolean hasQuorums;
  private boolean isAfterWait;
  private boolean isPaused;
  private @Nullable Integer arrivals;
  private int highestNode = 1;

  StoryBuilder(Opening opening, Mistakes mistakes) {
    this.opening = opening;
    this.mistakes = mistakes;
    cues = new CueList(sources, mistakes);
  }

  boolean isEmpty() {
    return sources.isEmpty();
  }

  boolean isBlank() {
    return isEmpty() && opening.isEmpty() && cues.isEmpty();
  }

  boolean hasPress() {
    return !isEmpty() || cues.endsInWords();
  }

  int nextPosition() {
    return sources.size() + 1;
  }

  static void requireRoom(int steps) throws StoryException {
    if (steps >= Story.MAX_STEPS) {
      throw StoryException.of(ErrorKind.FATAL, "story.long", Story.MAX_STEPS, Story.MAX_CHARS);
    }
  }

  static int highestNode(List<String> nodes) {
    return nodes.stream().mapToInt(it -> Integer.parseInt(it.substring(1))).max().orElse(1);
  }

  /// Gives an update without a time its position as the correct time.
  static Step timed(Step step, long position, long offsetMillis) {
    return switch (step) {
      case Step.Update it when it.timeMillis() == null ->
          new Step.Update(
              it.node(), it.operation(), position + offsetMillis, it.message(), it.to());
      case Step.Operate it when it.clockMillis() == null ->
          new Step.Operate(it.node(), it.operation(), position);
      case Step.Together it when it.clockMillis() == null ->
          new Step.Together(it.operations(), position);
      case Step _ -> step;
    };
  }

  CueList cues() {
    return cues;
  }

  /// Makes the next step come early; see [Story.Entry#arrivals].
  void takeNextAfter(int count) {
    arrivals = count;
  }

  /// Adds a command that has been parsed.
  void add(Story.Source source, boolean isMarkedConcurrent) throws StoryException {
    var command = source.written();
    var text = source.place().command();
    if (ShortNotation.lowerCase(text).equals(new Command.Wait().toString())) {
      isAfterWait = true;
      return;
    }
    requireRoom(sources.size());
    if (isEmpty()) {
      isManual = opening.isManual();
      hasRounds = opening.gossip().hasRounds();
      hasQuorums = !opening.consistency().isEventual();
      messages = new LookAhead(hasQuorums);
    }
    boolean isConcurrent =
        (isMarkedConcurrent || (command instanceof Step.Intercept && !isPaused))
            && !(holdsMessages()
                || isAfterWait
                || arrivals != null
                || isEmpty()
                || command instanceof Command.StartOver);
    var name = command instanceof Step.Local local ? local.name() : source.name();
    if (!name.isEmpty() && !eventNames.add(name)) {
      var quoted = new ProcessNames.Verbatim(name);
      throw StoryException.atStep("step.name.taken", nextPosition(), text, quoted);
    }
    switch (command) {
      case Step step -> add(step, text);
      case Command.StartOver _ -> {
        endMessages();
        resolved.add(command);
        offsetsMillis.clear();
        eventNames.clear();
        isPaused = false;
      }
      case Command _ ->
          throw StoryException.of(ErrorKind.SYNTAX, "story.lesson", Printable.shortened(text));
    }
    boolean isAfterStart = !isEmpty() && sources.getLast().written() instanceof Command.StartOver;
    if (isConcurrent && !isAfterStart && cues.endsInWords()) {
      throw StoryException.atStep("step.interrupted", nextPosition(), text);
    }
    written.add(new Story.Entry(command, isConcurrent && !isAfterStart, source.name(), arrivals));
    arrivals = null;
    sources.add(source);
    isAfterWait = false;
  }

  /// Adds a step that suits every story in place of one that was refused.
  void addStandIn(Story.Place place) {
    try {
      add(new Story.Source(new Step.Heal(Set.of()), place, ""), false);
    } catch (StoryException tooLong) {
      mistakes.add(tooLong.orAtLine(place.line()));
    }
  }

  private boolean holdsMessages() {
    return isManual && !hasRounds;
  }

  private void add(Step typed, String text) throws StoryException {
    int position = nextPosition();
    if (hasRounds && typed.needsTree()) {
      throw StoryException.atStep(
          "step.impossible", position, text, RuleFit.reason("refused.gossip.step"));
    }
    if (!isManual && (LookAhead.sent(typed) != null || typed instanceof Step.Merge)) {
      throw StoryException.atStep("step.manual", position, text);
    }
    if (isManual && typed instanceof Step.Intercept) {
      throw StoryException.atStep("step.automatic", position, text);
    }
    if (typed.updates().stream().map(Step.Operate::operation).anyMatch(StoryBuilder::isLarge)) {
      throw StoryException.atStep("step.amount", position, text, "" + Story.MAX_AMOUNT)
          .as(ErrorKind.SYNTAX);
    }
    highestNode = Math.max(highestNode, highestNode(typed.nodes()));
    long offset = typed instanceof Step.Update it ? offsetsMillis.getOrDefault(it.node(), 0L) : 0;
    var step = timed(typed, position, offset);
    if (!holdsMessages() && step instanceof Step.Update it) {
      long correctTime = Objects.requireNonNull(it.timeMillis()) - offset;
      step = new Step.Operate(it.node(), it.operation(), correctTime);
    }
    messages.add(step, position, text);
    if (LookAhead.leavesNamesOpen(step, holdsMessages())) {
      messages.allowUnnamed();
    }
    switch (step) {
      case Step.SetClock(var node, long millis) -> offsetsMillis.put(node, millis);
      case Step.OnTime it -> isPaused = it instanceof Step.Pause;
      case Step.SetConsistency(var levels) -> hasQuorums = !levels.isEventual();
      case Step.SetGossip(var mode) -> hasRounds = mode.hasRounds();
      case Step.SetManual(boolean isOn) -> {
        if (isManual && !isOn) { // all waiting messages arrive, and their names become free
          endMessages();
        }
        isManual = isOn;
      }
      case Step _ -> {}
    }
  }

  private static boolean isLarge(Operation operation) {
    var tally = operation.tally();
    return Math.max(tally.increments(), tally.decrements()) > Story.MAX_AMOUNT;
  }

  /// See [LookAhead#keep].
  boolean keep(String message, @Nullable List<String> to) {
    highestNode = Math.max(highestNode, highestNode(to == null ? List.of() : to));
    return messages.keep(message, to);
  }

  private void endMessages() {
    resolved.addAll(messages.resolved(/* waitsIfUnused= */ false));
    messages = new LookAhead(hasQuorums);
  }

  Story story(@Nullable String title, int line, String text, @Nullable Rule chosen)
      throws StoryException {
    if (isBlank() && title == null && mistakes.isEmpty()) {
      throw StoryException.of("story.empty");
    }
    endMessages();
    var entries =
        IntStream.range(0, sources.size())
            .mapToObj(i -> written.get(i).with(resolved.get(i)))
            .toList();
    var story =
        new Story(
            opening.rule(),
            opening.seed(),
            opening.setup(highestNode, chosen),
            opening.consistency(),
            entries,
            sources,
            new Prose(title, line, opening.lines(), cues.finish(!opening.isEmpty()), text));
    NodeCheck.check(story, mistakes);
    checkWaiting(story);
    return story;
  }

  /// Refuses a switch to rounds while a message is certain to wait. After any other kind of step,
  /// such as a cut, only the cluster can tell.
  private static void checkWaiting(Story story) throws StoryException {
    int waiting = 0;
    for (int i = 0; i < story.entries().size(); i++) {
      switch (story.entries().get(i).command()) {
        case Step.SetGossip(var mode) -> {
          if (mode.hasRounds() && waiting > 0) {
            throw story.error(i, "step.impossible", RuleFit.reason("refused.gossip.waiting"));
          }
        }
        case Step.Update it -> waiting += it.receivers().size();
        case Step.Send it -> waiting += it.receivers().size();
        case Step.Deliver _, Step.Drop _ -> waiting--;
        case Step.Duplicate _, Step.DeliverCopy _, Step.Merge _, Step.Local _, Step.OnTime _ -> {}
        case Command _ -> {
          return;
        }
      }
    }
  }
}
