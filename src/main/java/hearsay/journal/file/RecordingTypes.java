package hearsay.journal.file;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CounterState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.Item;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.crdt.Tally;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.OperationSet;
import hearsay.journal.file.migration.LegacySnapshots;
import hearsay.journal.sides.Reachability;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.jdk.StringDeserializer;
import tools.jackson.databind.deser.std.StdConvertingDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdConvertingSerializer;

/// The Jackson module for types with a custom JSON form. Replica IDs are written as `n1#1f`,
/// addresses as `127.0.0.1:7001`, and state hashes as 32 hexadecimal digits.
final class RecordingTypes extends SimpleModule {
  private static final long serialVersionUID = 1;
  private static final Pattern HEX = Pattern.compile("[0-9a-f]{1,16}");
  private static final int WORD_DIGITS = 16;
  private static final int HEX_RADIX = 16;

  /// The maximum heap size of an `OperationSet`. Even a short JSON value can expand to this size.
  private static final long MAX_SET_BYTES = 8 << 10;

  RecordingTypes() {
    addDeserializer(String.class, new InterningReader());
    addSerializer(Detail.class, new RecordingDetails.Writer());
    addDeserializer(Detail.class, new RecordingDetails.Reader());
    setDeserializerModifier(new LegacySnapshots());
    text(ActorId.class, RecordingTypes::actor);
    text(PeerAddress.class, PeerAddress::parse);
    text(ConsistencyLevel.class, RecordingTypes::level);
    text(StateHash.class, RecordingTypes::hash);
    write(VersionedCounter.class, (state, _) -> new Versioned(state.version(), state.value()));
    read(Versioned.class, VersionedCounter.class, (stored, _) -> stored.state());
    write(PnCounter.class, RecordingTypes::encode);
    read(Integer.class, PnCounter.class, (number, context) -> StateTable.of(context).get(number));
    addDeserializer(CounterState.class, new StateReader());
    addDeserializer(ReplicaState.class, new AnyStateReader());
    write(Operation.class, (operation, _) -> stored(operation));
    addDeserializer(Operation.class, new OperationReader());
    write(
        ClientRequest.Call.class,
        (call, _) -> call.tally().increments() - call.tally().decrements());
    read(
        Integer.class,
        ClientRequest.Call.class,
        (amount, _) ->
            amount == 0 ? new ClientRequest.Read() : new ClientRequest.Write(Operation.of(amount)));
    write(OperationSet.class, (set, _) -> set.saved());
    read(OperationSet.Saved.class, OperationSet.class, RecordingTypes::restored);
    write(Reachability.class, (reachability, _) -> reachability.saved());
    read(Reachability.Saved.class, Reachability.class, (saved, _) -> saved.restored());
    // Sort sets to make the output deterministic.
    write(Set.class, (set, _) -> sorted(set));
  }

  @Override
  public void setupModule(SetupContext context) {
    super.setupModule(context);
    context.addDeserializers(new PersistentCollections.Readers());
    context.addDeserializerModifier(new SharedStates());
    context.addSerializers(new PersistentCollections.Writers());
    context.insertAnnotationIntrospector(new FormatIntrospector());
  }

  private <T> void write(Class<T> type, BiFunction<T, DatabindContext, Object> what) {
    addSerializer(
        type, new StdConvertingSerializer(type, new Conversion<>(type, Object.class, what)));
  }

  private <F, T> void read(Class<F> what, Class<T> type, BiFunction<F, DatabindContext, T> how) {
    addDeserializer(type, new StdConvertingDeserializer<>(new Conversion<>(what, type, how)));
  }

  /// Registers a type that is stored as a string, and can therefore be a map key.
  private <T> void text(Class<T> type, Function<String, T> parse) {
    write(type, (value, _) -> value.toString());
    read(String.class, type, (text, context) -> StateTable.of(context).intern(parse.apply(text)));
    addKeyDeserializer(
        type,
        new KeyDeserializer() {
          @Override
          public Object deserializeKey(String key, DeserializationContext context) {
            return parse.apply(key);
          }
        });
  }

  private static final class InterningReader extends ValueDeserializer<String> {
    @Override
    public String deserialize(JsonParser in, DeserializationContext context) {
      return StateTable.of(context).intern(StringDeserializer.instance.deserialize(in, context));
    }
  }

  /// The JSON form of a versioned counter. `version` and `counter` are unsigned.
  record Versioned(BigInteger version, BigInteger counter) {
    VersionedCounter state() {
      if (version.signum() < 0
          || version.bitLength() > Integer.SIZE
          || counter.signum() < 0
          || counter.bitLength() > Long.SIZE) {
        throw new IllegalArgumentException("the number is out of range");
      }
      return new VersionedCounter(version.intValue(), counter.longValue());
    }
  }

  /// The inline JSON form of a PN-counter, used in exports.
  record Totals(BigInteger value, BigInteger version, Map<ActorId, Tally> entries) {}

  private static Object encode(PnCounter state, DatabindContext context) {
    if (context.getAttribute(StateTable.class) != null) {
      return StateTable.of(context).number(state);
    }
    var entries = new TreeMap<ActorId, Tally>();
    state.forEach(entries::put);
    return new Totals(state.value(), state.version(), entries);
  }

  private static final class StateReader extends ValueDeserializer<CounterState> {
    @Override
    public CounterState deserialize(JsonParser in, DeserializationContext context) {
      return in.hasToken(JsonToken.START_OBJECT)
          ? context.readValue(in, VersionedCounter.class)
          : context.readValue(in, PnCounter.class);
    }
  }

  /// Tells carts, custom counters and versioned counters apart by the object's first field.
  private static final class AnyStateReader extends ValueDeserializer<ReplicaState> {
    @Override
    public ReplicaState deserialize(JsonParser in, DeserializationContext context) {
      if (!in.hasToken(JsonToken.START_OBJECT)) {
        return context.readValue(in, PnCounter.class);
      }
      var field = in.nextName();
      if (field != null && StoredNames.membersOf(CustomCounterState.class).contains(field)) {
        return context.readValue(in, CustomCounterState.class);
      }
      return field != null && StoredNames.membersOf(CartState.class).contains(field)
          ? context.readValue(in, CartState.class)
          : context.readValue(in, VersionedCounter.class);
    }
  }

  /// A counter's operation is stored as its amount, and a cart's as text such as `+milk`.
  private static Object stored(Operation operation) {
    return switch (operation) {
      case Operation.OnCounter counted -> counted.signedAmount();
      case Operation.OnCart edit -> edit.toString();
    };
  }

  private static final class OperationReader extends ValueDeserializer<Operation> {
    @Override
    public Operation deserialize(JsonParser in, DeserializationContext context) {
      if (!in.hasToken(JsonToken.VALUE_STRING)) {
        return Operation.of(context.readValue(in, Integer.class));
      }
      var text = in.getString();
      return Stream.of(Item.values())
          .<Operation>flatMap(
              item -> Stream.of(new Operation.Add(item), new Operation.Remove(item)))
          .filter(operation -> operation.toString().equals(text))
          .findFirst()
          .orElseThrow(() ->
              new IllegalArgumentException(
                  "an operation must be a number or a text such as +milk"));
    }
  }

  private static OperationSet restored(OperationSet.Saved saved, DatabindContext context) {
    MemoryBudget.of(context).charge(MAX_SET_BYTES);
    return saved.restored();
  }

  private static List<?> sorted(Set<?> set) {
    return set.stream().sorted(Comparator.comparing(Object::toString)).toList();
  }

  private static ActorId actor(String text) {
    int mark = text.lastIndexOf('#');
    if (mark < 0) {
      throw new IllegalArgumentException("'%s' is not a replica ID such as n1#1f".formatted(text));
    }
    return new ActorId(text.substring(0, mark), word(text.substring(mark + 1)));
  }

  private static ConsistencyLevel level(String text) {
    return ConsistencyLevel.parse(text)
        .orElseThrow(
            () -> new IllegalArgumentException("'%s' is not a consistency level".formatted(text)));
  }

  private static StateHash hash(String text) {
    if (text.length() != 2 * WORD_DIGITS) {
      throw new IllegalArgumentException("a fingerprint must have 32 digits");
    }
    return new StateHash(word(text.substring(0, WORD_DIGITS)), word(text.substring(WORD_DIGITS)));
  }

  private static long word(String digits) {
    if (!HEX.matcher(digits).matches()) {
      throw new IllegalArgumentException(
          "'%s' is not a hexadecimal number of 1 to 16 digits".formatted(digits));
    }
    return Long.parseUnsignedLong(digits, HEX_RADIX);
  }
}
