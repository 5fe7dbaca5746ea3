package hearsay.verify.rule.program;

import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.engine.crdt.Item;
import hearsay.engine.rule.RuleFault.Kind;
import hearsay.verify.rule.Value;
import java.util.EnumSet;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Every state that a program has returned. States are never forgotten, because a message in flight
/// may name any of them. One thread at a time may add states, while any thread may look them up.
final class StateTable {
  static final int MAX_CHARACTERS = 32_768;
  static final int MAX_STATES = 1_000_000;
  static final int MAX_TOTAL_CHARACTERS = 100_000_000;
  static final Detail TOO_LARGE = Detail.of("rule.large", MAX_CHARACTERS);

  private static final Pattern LINE_BREAK = Pattern.compile("[\\r\\n\\t]\\s*");

  private final boolean isCart;
  private final Faults faults;
  private final Map<String, ProgramState> states = new ConcurrentHashMap<>();
  private final Map<Value, Value> values = new ConcurrentHashMap<>();
  private long characters;

  StateTable(boolean isCart, Faults faults) {
    this.isCart = isCart;
    this.faults = faults;
  }

  @Nullable ProgramState find(String id) {
    return states.get(id);
  }

  boolean isFull() {
    return states.size() >= MAX_STATES || characters >= MAX_TOTAL_CHARACTERS;
  }

  /// Returns the state that a reply names, adding it if it is new.
  ///
  /// @throws hearsay.engine.rule.RuleFault if the reply is not a valid result
  ProgramState read(Reply reply, String line) {
    var id = reply.text("state");
    if (id == null) {
      throw faults.badReply(Detail.of("rule.reply.field", "state"), line);
    }
    var known = states.get(id);
    if (known != null) {
      if (reply.fields().containsKey("value") && !value(reply, line).equals(known.value())) {
        throw faults.unrepeatable(known.value().text(), value(reply, line).text(), false);
      }
      return known;
    }
    var text = Objects.requireNonNullElse(reply.text("text"), id);
    if (Math.max(id.length(), text.length()) > MAX_CHARACTERS) {
      throw faults.of(Kind.TOO_LARGE, TOO_LARGE);
    }
    var value = values.computeIfAbsent(value(reply, line), it -> it);
    var shown =
        Printable.isPlain(text) ? text : Printable.line(LINE_BREAK.matcher(text).replaceAll(" "));
    var key = id;
    if (reply.fields().containsKey("equals")) {
      var equalId = reply.text("equals");
      var equal = equalId == null ? null : states.get(equalId);
      if (equal == null || !equal.value().equals(value)) {
        throw faults.badReply(Detail.of("rule.reply.field", "equals"), line);
      }
      // A program that names its states may give the text only once for equal ones.
      boolean hasText = reply.text("text") != null || equal.text().equals(equal.id());
      key = equal.key();
      shown = hasText ? shown : equal.text();
    }
    var content = Objects.requireNonNullElse(reply.text("content"), shown);
    var state = new ProgramState(id, key, shown, content, value);
    characters += Math.max(id.length(), Math.max(shown.length(), content.length()));
    states.put(id, state);
    return state;
  }

  private Value value(Reply reply, String line) {
    var total = reply.integer("value");
    if (!isCart && total != null) {
      return new Value.Total(total);
    }
    var names = reply.texts("value");
    if (!isCart || names == null) {
      throw faults.badReply(Detail.of("rule.reply.field", "value"), line);
    }
    var items = EnumSet.noneOf(Item.class);
    for (var name : names) {
      var item = Item.parse(name);
      if (item.isEmpty()) {
        throw faults.of(Kind.RETURN_TYPE, Detail.of("rule.item", Printable.shortened(name)));
      }
      items.add(item.get());
    }
    return new Value.Items(items);
  }
}
