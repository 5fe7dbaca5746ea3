package hearsay.journal.spacetime;

import hearsay.engine.crdt.DeliveryOrder;
import hearsay.engine.crdt.Rule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/// Writes a random story, and works out its events by the textbook rules without the product's
/// code.
final class StoryOracle {
  /// @param step the index of the step that causes the event
  record Event(
      int step, int node, String name, long lamport, List<Long> vector, List<Long> version) {}

  record Message(String name, int sender, long lamport, long[] vector, long[] version) {}

  final List<String> steps = new ArrayList<>();
  final List<Event> events = new ArrayList<>();
  final List<Message> messages = new ArrayList<>();
  final int nodes;

  private final Rule rule;
  private final Random random;
  private final long[] lamport;
  private final long[][] vector;
  private final long[][] version;
  private final List<List<Message>> buffers = new ArrayList<>();

  StoryOracle(Rule rule, long seed) {
    this.rule = rule;
    random = new Random(seed * 7_919);
    nodes = 2 + random.nextInt(3);
    lamport = new long[nodes];
    vector = new long[nodes][nodes];
    version = new long[nodes][nodes];
    IntStream.range(0, nodes).forEach(_ -> buffers.add(new ArrayList<>()));
    local(nodes - 1, "first"); // names the highest node
    while (steps.size() < 30) {
      int node = random.nextInt(nodes);
      var name = random.nextBoolean() ? "e" + steps.size() : "";
      switch (random.nextInt(messages.isEmpty() ? 5 : 12)) {
        case 0 -> local(node, "local" + steps.size());
        case 1 -> update(node, false, name);
        case 2, 3 -> update(node, true, name);
        case 4 -> sendOrUpdate(node, name);
        default -> receive(messages.get(random.nextInt(messages.size())), name);
      }
    }
  }

  String story() {
    return String.join(" ", steps);
  }

  private void step(String text, String name) {
    steps.add(name.isEmpty() ? text : text + "=" + name);
  }

  private void local(int node, String name) {
    step("n" + (node + 1), name);
    count(node, name);
  }

  private void update(int node, boolean isSent, String name) {
    var updates =
        !rule.type().isCounter()
            ? List.of("+milk", "+eggs")
            : rule == Rule.VERSIONED ? List.of("+1") : List.of("+1", "+10", "-3");
    // An operation that is never sent would block its author's later ones.
    boolean sends = isSent || (rule.isOperationBased() && random.nextInt(4) > 0);
    var update = updates.get(random.nextInt(updates.size()));
    step("n" + (node + 1) + update + (sends ? ">" + nextName() : ""), name);
    version[node][node]++;
    count(node, name);
    if (sends) {
      var own = new long[nodes];
      own[node] = version[node][node];
      send(node, rule == Rule.PN ? own : version[node]); // the PN-counter pushes a delta
    }
  }

  private void sendOrUpdate(int node, String name) {
    if (rule.isOperationBased()) {
      update(node, true, name);
    } else {
      step("n" + (node + 1) + ">" + nextName(), name);
      count(node, name);
      send(node, version[node]);
    }
  }

  private String nextName() {
    return "m" + (messages.size() + 1);
  }

  private void send(int node, long[] carried) {
    messages.add(
        new Message(nextName(), node, lamport[node], vector[node].clone(), carried.clone()));
  }

  private void receive(Message message, String name) {
    int node = (message.sender() + 1 + random.nextInt(nodes - 1)) % nodes;
    step(message.name() + ">n" + (node + 1), name);
    lamport[node] = Math.max(lamport[node], message.lamport());
    Arrays.setAll(vector[node], k -> Math.max(vector[node][k], message.vector()[k]));
    if (rule.isOperationBased()) {
      arrive(node, message, name);
      return;
    }
    if (rule != Rule.VERSIONED) {
      Arrays.setAll(version[node], k -> Math.max(version[node][k], message.version()[k]));
    } else if (Arrays.stream(message.version()).sum() > Arrays.stream(version[node]).sum()) {
      version[node] = message.version().clone();
    }
    count(node, name);
  }

  private void arrive(int node, Message message, String name) {
    var buffer = buffers.get(node);
    int author = message.sender();
    if (isDeliverable(node, message)) {
      version[node][author]++;
    } else if (message.version()[author] > version[node][author] && !buffer.contains(message)) {
      buffer.add(message);
    }
    count(node, name);
    while (true) {
      var next = buffer.stream().filter(it -> isDeliverable(node, it)).findFirst();
      if (next.isEmpty()) {
        return;
      }
      buffer.remove(next.get());
      version[node][next.get().sender()]++;
      count(node, "");
    }
  }

  private boolean isDeliverable(int node, Message message) {
    var order = rule.deliveryOrder().orElseThrow();
    int author = message.sender();
    boolean isNext = message.version()[author] == version[node][author] + 1;
    boolean hasCauses =
        IntStream.range(0, nodes)
            .allMatch(k -> k == author || message.version()[k] <= version[node][k]);
    return order == DeliveryOrder.ARRIVAL || (isNext && (order == DeliveryOrder.FIFO || hasCauses));
  }

  private void count(int node, String name) {
    lamport[node]++;
    vector[node][node]++;
    events.add(
        new Event(
            steps.size() - 1, node, name, lamport[node], list(vector[node]), list(version[node])));
  }

  static List<Long> list(long[] vector) {
    return Arrays.stream(vector).boxed().toList();
  }
}
