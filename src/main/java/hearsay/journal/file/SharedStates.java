package hearsay.journal.file;

import hearsay.engine.crdt.Basis;
import hearsay.engine.crdt.CartState;
import hearsay.engine.crdt.CustomCounterState;
import hearsay.engine.crdt.WholeState;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/// Makes equal whole states share one instance after loading. A recording repeats a state in every
/// message and delivery, but only its first copy counts towards the [MemoryBudget].
final class SharedStates extends ValueDeserializerModifier {
  private static final long serialVersionUID = 1;

  @Override
  public ValueDeserializer<?> modifyDeserializer(
      DeserializationConfig config,
      BeanDescription.Supplier description,
      ValueDeserializer<?> fields) {
    return WholeState.class.isAssignableFrom(description.getBeanClass())
        ? new Reader(fields)
        : fields;
  }

  private static final class Reader extends DelegatingDeserializer {
    Reader(ValueDeserializer<?> fields) {
      super(fields);
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> fields) {
      return new Reader(fields);
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // the table returns an earlier instance if it has one
    public Object deserialize(JsonParser in, DeserializationContext context) {
      var read = (WholeState) super.deserialize(in, context);
      var state = StateTable.of(context).intern(read);
      if (state != read) {
        MemoryBudget.of(context).refund(state.payload());
        MemoryBudget.of(context).refund(text(state));
      }
      return state;
    }
  }

  private static String text(WholeState state) {
    return switch (state) {
      case CustomCounterState counter -> counter.text();
      case CartState cart -> cart.view().basis() instanceof Basis.Printed(var text) ? text : "";
    };
  }
}
