package hearsay.teach.practice;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.engine.crdt.Item;
import hearsay.teach.lesson.expression.Value;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.LongBinaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// Works a problem from its notation as a textbook would, without the classes under test. It can
/// make a slip at some events, and works the others correctly.
final class Textbook {
  private static final Pattern STEP =
      Pattern.compile("(?:m(?<in>\\d+)>)?n(?<node>\\d)(?<update>[-+]\\w+)?(?:>m(?<out>\\d+))?=\\w");

  /// An update of a cart, with the updates that its node had seen.
  private record Write(int step, String item, boolean isAdd, Set<Integer> seen) {}

  @SuppressWarnings("ArrayRecordComponent") // a message equals only itself
  private record Sent(int sender, long[] vector, Set<Write> writes) {}

  private static final class Node {
    long[] vector;
    final Set<Write> writes = new HashSet<>();
    final List<Sent> buffer = new ArrayList<>();
    final Set<String> received = new HashSet<>();

    Node(int size) {
      vector = new long[size];
    }
  }

  final List<Value> answers = new ArrayList<>();

  /// What the receives were like, such as `ahead` or `duplicate`.
  final Set<String> features = new HashSet<>();

  private final PracticeTopic topic;
  private final List<Node> nodes = new ArrayList<>();
  private final Map<String, Sent> messages = new HashMap<>();
  private final Set<List<Integer>> heldByCausality = new HashSet<>();

  Textbook(Problem problem) {
    this(problem, _ -> false, Slip.ADDED);
  }

  Textbook(Problem problem, IntPredicate slipsAt, Slip slip) {
    topic = problem.topic();
    int size = problem.difficulty().nodes();
    IntStream.range(0, size)
        .forEach(_ -> nodes.add(new Node(topic == PracticeTopic.LAMPORT ? 1 : size)));
    for (var text : problem.steps()) {
      var step = STEP.matcher(text);
      assertThat(step.matches()).as(text).isTrue();
      play(step, slipsAt.test(answers.size()) ? EnumSet.of(slip) : Set.of());
    }
    assertThat(nodes.stream().flatMap(it -> it.received.stream()))
        .as("every message arrives")
        .containsAll(messages.keySet());
  }

  private void play(Matcher step, Set<Slip> slips) {
    int at = Integer.parseInt(step.group("node")) - 1;
    var node = nodes.get(at);
    var message = messages.get(step.group("in"));
    boolean isDuplicate = message != null && !node.received.add(step.group("in"));
    if (message != null && slips.contains(Slip.SENDER_ONLY)) {
      var entry = new long[message.vector.length];
      entry[message.sender] = message.vector[message.sender];
      message = new Sent(message.sender, entry, message.writes);
    }
    var before = items(node.writes, false);
    if (topic == PracticeTopic.LAMPORT || topic == PracticeTopic.VECTOR) {
      tick(
          node, topic == PracticeTopic.LAMPORT ? 0 : at, message, step.group("out") != null, slips);
    } else if (message == null) {
      update(node, at, step.group("update"));
    } else if (topic == PracticeTopic.FIFO || topic == PracticeTopic.CAUSAL) {
      arrive(node, at, message, slips);
    } else {
      merge(node, at, message, isDuplicate, slips);
    }
    if (step.group("out") != null) {
      messages.put(step.group("out"), new Sent(at, node.vector.clone(), Set.copyOf(node.writes)));
    }
    var items = items(node.writes, message != null && slips.contains(Slip.REMOVE_WINS));
    if (!items.equals(latest(node.writes))) {
      features.add("add wins over a later remove");
    }
    if (message != null && slips.contains(Slip.PLAIN_UNION)) {
      items = items(message.writes, false);
      items.addAll(before);
    }
    answers.add(
        switch (topic) {
          case LAMPORT, MERGE ->
              new Value.Count(BigInteger.valueOf(LongStream.of(node.vector).sum()));
          case OR_SET -> new Value.Cart(items);
          case VECTOR, VERSION_VECTORS, FIFO, CAUSAL ->
              new Value.Vector(LongStream.of(node.vector).boxed().toList());
        });
  }

  private void tick(Node node, int own, Sent message, boolean sends, Set<Slip> slips) {
    if (message != null) {
      compare(node, message);
      node.vector =
          combine(
              node.vector,
              message.vector,
              slips.contains(Slip.ADDED)
                  ? Long::sum
                  : slips.contains(Slip.MESSAGE_IGNORED)
                      ? (mine, _) -> mine
                      : slips.contains(Slip.OWN_TIME_IGNORED) ? (_, theirs) -> theirs : Math::max);
    }
    if (!(message != null && slips.contains(Slip.NO_INCREMENT))
        && !(sends && slips.contains(Slip.SEND_NOT_COUNTED))) {
      node.vector[slips.contains(Slip.WRONG_ENTRY) ? (own + 1) % node.vector.length : own]++;
    }
  }

  /// Returns whether the message lacks something that the node has.
  private boolean compare(Node node, Sent message) {
    var signs = LongStream.of(combine(message.vector, node.vector, Long::compare)).boxed().toList();
    if (signs.contains(1L)) {
      features.add(signs.contains(-1L) ? "both sides" : "ahead");
    } else {
      features.add(signs.contains(-1L) ? "behind" : "equal");
    }
    return signs.contains(-1L);
  }

  private void update(Node node, int at, String update) {
    if (update == null) {
      return;
    }
    node.vector[at] += topic == PracticeTopic.MERGE ? Long.parseLong(update) : 1;
    if (Character.isLetter(update.charAt(1))) {
      var seen = node.writes.stream().map(Write::step).collect(Collectors.toSet());
      node.writes.add(new Write(answers.size(), update.substring(1), update.startsWith("+"), seen));
    }
  }

  private void merge(Node node, int at, Sent message, boolean isDuplicate, Set<Slip> slips) {
    boolean isOutdated = compare(node, message);
    if (isDuplicate) {
      features.add("duplicate");
    }
    if (slips.contains(Slip.LARGER_TOTAL)) {
      boolean isLarger = LongStream.of(message.vector).sum() > LongStream.of(node.vector).sum();
      node.vector = isLarger ? message.vector.clone() : node.vector;
      return;
    }
    boolean adds = slips.contains(isDuplicate ? Slip.DUPLICATE_COUNTED : Slip.ADDED);
    boolean replaces =
        slips.contains(Slip.REPLACED) || (isOutdated && slips.contains(Slip.OUTDATED_BELIEVED));
    node.vector =
        combine(
            node.vector, message.vector, adds ? Long::sum : replaces ? (_, it) -> it : Math::max);
    node.vector[at] += slips.contains(Slip.RECEIVE_COUNTED) ? 1 : 0;
    node.writes.addAll(message.writes);
    if (!items(node.writes, true).equals(items(node.writes, false))) {
      features.add("add wins");
    }
  }

  private void arrive(Node node, int at, Sent message, Set<Slip> slips) {
    boolean isReady = isReady(node, message);
    if (!isReady && node.vector[message.sender] + 1 == message.vector[message.sender]) {
      heldByCausality.add(List.of(at, message.sender, (int) message.vector[message.sender]));
    }
    if (slips.contains(isReady ? Slip.HELD : Slip.TOO_EARLY) == isReady) {
      node.buffer.add(message);
    } else {
      node.vector[message.sender]++;
      if (isReady && !slips.contains(Slip.BUFFER_NOT_SEARCHED)) {
        release(node, at);
      }
    }
    node.vector[at] += slips.contains(Slip.RECEIVE_COUNTED) ? 1 : 0;
  }

  private void release(Node node, int at) {
    var ready = node.buffer.stream().filter(it -> isReady(node, it)).findFirst();
    if (ready.isPresent()) {
      int sender = ready.get().sender;
      node.buffer.remove(ready.get());
      var operation = List.of(at, sender, (int) ++node.vector[sender]);
      features.add(heldByCausality.contains(operation) ? "released by its cause" : "released");
      release(node, at);
    }
  }

  private boolean isReady(Node node, Sent message) {
    return IntStream.range(0, node.vector.length)
        .allMatch(k ->
            k == message.sender
                ? message.vector[k] == node.vector[k] + 1
                : topic == PracticeTopic.FIFO || message.vector[k] <= node.vector[k]);
  }

  private static Set<Item> items(Set<Write> writes, boolean doesRemoveWin) {
    var items = new HashSet<Item>();
    for (var add : writes) {
      if (add.isAdd
          && writes.stream()
              .filter(it -> !it.isAdd && it.item.equals(add.item))
              .noneMatch(
                  it -> doesRemoveWin ? !add.seen.contains(it.step) : it.seen.contains(add.step))) {
        items.add(Item.parse(add.item).orElseThrow());
      }
    }
    return items;
  }

  private static Set<Item> latest(Set<Write> writes) {
    return writes.stream()
        .filter(add ->
            add.isAdd
                && writes.stream().noneMatch(it -> it.item.equals(add.item) && it.step > add.step))
        .map(add -> Item.parse(add.item).orElseThrow())
        .collect(Collectors.toSet());
  }

  private static long[] combine(long[] one, long[] other, LongBinaryOperator operator) {
    return IntStream.range(0, one.length)
        .mapToLong(i -> operator.applyAsLong(one[i], other[i]))
        .toArray();
  }
}
