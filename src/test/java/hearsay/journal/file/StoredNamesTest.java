package hearsay.journal.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import hearsay.base.text.Detail;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.Operation;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.ReplicaState;
import hearsay.engine.crdt.StateHash;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.node.quorum.ConsistencyLevel;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.event.ClientRequest;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.OperationSet;
import hearsay.journal.sides.Reachability;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StoredNamesTest {
  /// Types that [RecordingTypes] writes as text or through another record.
  private static final List<Class<?>> CONVERTED =
      List.of(
          ActorId.class,
          PeerAddress.class,
          StateHash.class,
          Detail.class,
          ConsistencyLevel.class,
          PnCounter.class,
          VersionedCounter.class,
          Operation.class,
          ClientRequest.Call.class,
          OperationSet.class,
          Reachability.class);

  private final Set<Class<?>> visited = new HashSet<>();
  private final Set<String> typeNames = new HashSet<>();

  @Test
  void everyStoredTypeHasExplicitNames() {
    List.of(
            RecordingHeader.class,
            JournalEntry.class,
            StateLine.class,
            RecordingLine.Base.class,
            RecordingLine.End.class,
            RecordingTypes.Versioned.class,
            RecordingTypes.Totals.class,
            OperationSet.Saved.class,
            Reachability.Saved.class)
        .forEach(this::visit);

    assertThat(typeNames).contains("FrameSent", "Delta");
  }

  @Test
  void anUnlistedRecordIsNotWritten() {
    record Unlisted(int value) {}

    assertThatThrownBy(() -> RecordingJson.MAPPER.writeValueAsString(new Unlisted(1)))
        .hasMessageContaining(Unlisted.class.getName());
  }

  private void visit(Type type) {
    if (type instanceof ParameterizedType generic) {
      visit(generic.getRawType());
      Stream.of(generic.getActualTypeArguments()).forEach(this::visit);
    } else if (type instanceof Class<?> raw
        && raw.getName().startsWith("hearsay.")
        && CONVERTED.stream().noneMatch(it -> it.isAssignableFrom(raw))
        && visited.add(raw)) {
      check(raw);
    }
  }

  private void check(Class<?> type) {
    if (type.isEnum()) {
      checkMembers(
          type, Stream.of(type.getEnumConstants()).map(it -> ((Enum<?>) it).name()).toList());
    } else if (type.isRecord()) {
      checkMembers(type, Stream.of(type.getRecordComponents()).map(it -> it.getName()).toList());
      Stream.of(type.getRecordComponents()).forEach(it -> visit(it.getGenericType()));
    } else {
      assertThat(type).isSealed();
      for (var subtype : type.getPermittedSubclasses()) {
        if (subtype.isRecord()
            && !ReplicaState.class.isAssignableFrom(type)
            && !visited.contains(subtype)) {
          assertThat(typeNames.add(StoredNames.typeOf(subtype)))
              .as("%s is unique", subtype)
              .isTrue();
        }
        visit(subtype);
      }
    }
  }

  private static void checkMembers(Class<?> type, List<String> javaNames) {
    var stored = StoredNames.membersOf(type);
    assertThat(stored).as("%s", type).hasSameSizeAs(javaNames).doesNotHaveDuplicates();
    // Reordering a declaration without its stored names would silently swap values.
    for (var name : javaNames) {
      assertThat(stored.indexOf(name))
          .as("position of %s in %s", name, type)
          .isIn(-1, javaNames.indexOf(name));
    }
  }
}
