package hearsay.journal.file;

import hearsay.base.text.Printable;
import hearsay.base.text.ProcessNames;
import hearsay.engine.crdt.Rule;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Checks the steps and moves of a recording, which the window lists and can take again.
final class StoredSteps {
  /// Enough for a host name with a port.
  private static final int MAX_NAME_CHARS = 300;

  private static final long MAX_MESSAGE_NUMBER = 999_999_999_999_999_999L;

  private StoredSteps() {}

  /// @throws MalformedValueException if no cluster of this rule can have journalled the entry
  static void check(JournalEntry entry, Rule rule) {
    if (entry.event() instanceof JournalEvent.Stepped(var step, long begin)) {
      require(begin >= 0 && begin <= entry.position(), "a step must begin before its own entry");
      check(step, rule);
    } else if (entry.event() instanceof JournalEvent.Moved(var move)) {
      require(
          !(move instanceof Step.Update update) || update.timeMillis() != null,
          "an update in manual mode must have a time");
      check(move, rule);
    } else if (entry.event() instanceof JournalEvent.EventNamed(long position, var name)) {
      require(position >= 0 && position < entry.position(), "an event must precede its name");
      checkNames(List.of(name));
    } else if (entry.event() instanceof JournalEvent.SidesNamed(var names)) {
      checkNames(List.copyOf(names.keySet()));
      checkSideNames(names.values());
    } else if (entry.event() instanceof JournalEvent.ClusterStarted started) {
      checkNames(started.names());
    }
  }

  private static void check(Step step, Rule rule) {
    for (var update : step.updates()) {
      require(
          rule.allows(update.operation()), "an update does not suit the rule " + rule.keyword());
    }
    var names = new ArrayList<>(step.nodes());
    switch (step) {
      case Step.Update it -> {
        require(it.to() != null, "an update in manual mode must list its receivers");
        names.addAll(it.receivers());
        Stream.ofNullable(it.message()).forEach(names::add);
      }
      case Step.Send it -> {
        require(it.to() != null, "a message must list its receivers");
        names.addAll(it.receivers());
        names.add(it.message());
      }
      case Step.Local it -> names.add(it.name());
      case Step.Split it -> checkSideNames(it.names());
      case Step.OnMessage it -> names.add(it.message());
      case Step.DeliverCopy it -> names.add(it.message());
      case Step.Merge it ->
          require(
              it.number() > 0 && it.number() <= MAX_MESSAGE_NUMBER,
              "a message's number must be positive and have at most 18 digits");
      case Step.Join it -> requireNodes(names, it.count());
      case Step.Leave _, Step.Together _ -> requireNodes(names, names.size());
      case Step.Lose(double loss, _) ->
          require(loss >= 0 && loss <= 1, "loss must be a probability from 0 to 1");
      case Step.SetClock(_, long millis) ->
          require(
              Math.abs((double) millis) <= TimeUnit.DAYS.toMillis(1),
              "a clock may be wrong by at most a day");
      case Step _ -> {}
    }
    checkNames(names);
  }

  static void checkNames(@Nullable List<String> names) {
    for (var name : Objects.requireNonNullElse(names, List.<String>of())) {
      require(
          !name.isEmpty() && name.length() <= MAX_NAME_CHARS && Printable.isPlain(name),
          "a node, message or event has a name that cannot exist");
    }
  }

  /// A side without a name has an empty one.
  static void checkSideNames(@Nullable Collection<String> names) {
    for (var name : Objects.requireNonNullElse(names, List.<String>of())) {
      require(
          name.isEmpty() || (name.length() <= MAX_NAME_CHARS && name.matches(ProcessNames.WORD)),
          "a side has a name that cannot exist");
    }
  }

  private static void requireNodes(List<String> nodes, int count) {
    require(
        count == nodes.size() && count >= 1 && count <= ReplayCheck.MAX_NODES,
        "a step must name each of its nodes, and at most " + ReplayCheck.MAX_NODES);
  }

  private static void require(boolean holds, String problem) {
    if (!holds) {
      throw new MalformedValueException(problem);
    }
  }
}
