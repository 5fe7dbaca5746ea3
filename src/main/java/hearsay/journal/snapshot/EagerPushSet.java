package hearsay.journal.snapshot;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// An immutable map that records, for each replica ID, whether one link eagerly pushes that
/// replica's updates (Plumtree).
///
/// The maps of all links in a 1,000-node cluster have eight million entries in total. To save
/// memory, this map uses sorted arrays, which need 5 bytes per entry where a tree needs 96. The
/// arrays must be copied on each change.
@SuppressWarnings("deprecation") // PMap deprecates the mutators inherited from AbstractMap
final class EagerPushSet extends AbstractMap<ActorId, Boolean> implements PMap<ActorId, Boolean> {
  static final EagerPushSet NONE = new EagerPushSet(new ActorId[0], new boolean[0]);

  private final ActorId[] actors;
  private final boolean[] areEager;

  private EagerPushSet(ActorId[] actors, boolean[] areEager) {
    this.actors = actors;
    this.areEager = areEager;
  }

  static EagerPushSet of(Map<ActorId, Boolean> entries) {
    return entries instanceof EagerPushSet pushes ? pushes : NONE.plusAll(entries);
  }

  List<ActorId> unknownActors(PnCounter delta) {
    var lacking = new ArrayList<ActorId>();
    int next = 0;
    for (int i = 0; i < delta.size(); i++) {
      int found = delta.actorAt(i).search(actors, next);
      next = found < 0 ? ~found : found + 1;
      if (found < 0) {
        lacking.add(delta.actorAt(i));
      }
    }
    return lacking;
  }

  /// Returns a copy in which the given replica IDs are set to eager or lazy push. This method is
  /// fastest if `keys` is sorted.
  EagerPushSet with(Collection<ActorId> keys, boolean isEager) {
    var changed = keys.toArray(ActorId[]::new);
    Arrays.sort(changed);
    var flags = new boolean[changed.length];
    Arrays.fill(flags, isEager);
    return merged(changed, flags);
  }

  @Override
  public EagerPushSet plusAll(Map<? extends ActorId, ? extends Boolean> changes) {
    var changed = changes.keySet().toArray(ActorId[]::new);
    Arrays.sort(changed);
    var flags = new boolean[changed.length];
    for (int i = 0; i < changed.length; i++) {
      flags[i] = Boolean.TRUE.equals(changes.get(changed[i]));
    }
    return merged(changed, flags);
  }

  /// Returns a copy in which each ID in `changed` has its value from `flags`. The IDs must be
  /// sorted.
  private EagerPushSet merged(ActorId[] changed, boolean[] flags) {
    var eager = areEager.clone();
    int next = 0;
    for (int i = 0; i < changed.length; i++) {
      next = changed[i].search(actors, next);
      if (next < 0) {
        return grown(changed, flags);
      }
      eager[next] = flags[i];
    }
    return Arrays.equals(eager, areEager) ? this : new EagerPushSet(actors, eager);
  }

  private EagerPushSet grown(ActorId[] changed, boolean[] flags) {
    var newActors = new ActorId[actors.length + changed.length];
    var newEager = new boolean[newActors.length];
    int size = 0;
    int next = 0;
    for (int i = 0; i < changed.length; i++) {
      if (i > 0 && changed[i].equals(changed[i - 1])) {
        continue; // a recording may list an actor twice
      }
      int found = changed[i].search(actors, next);
      int position = found < 0 ? ~found : found;
      if (position > next) {
        System.arraycopy(actors, next, newActors, size, position - next);
        System.arraycopy(areEager, next, newEager, size, position - next);
        size += position - next;
      }
      newActors[size] = changed[i];
      newEager[size] = flags[i];
      size++;

      next = found < 0 ? position : position + 1;
    }

    System.arraycopy(actors, next, newActors, size, actors.length - next);
    System.arraycopy(areEager, next, newEager, size, actors.length - next);
    size += actors.length - next;
    return new EagerPushSet(
        size == newActors.length ? newActors : Arrays.copyOf(newActors, size),
        Arrays.copyOf(newEager, size));
  }

  @Override
  public EagerPushSet plus(ActorId actor, Boolean isEager) {
    return plusAll(Map.of(actor, isEager));
  }

  @Override
  public PMap<ActorId, Boolean> minus(Object actor) {
    return HashTreePMap.from(this).minus(actor);
  }

  @Override
  public PMap<ActorId, Boolean> minusAll(Collection<?> keys) {
    return HashTreePMap.from(this).minusAll(keys);
  }

  @Override
  public @Nullable Boolean get(Object key) {
    int index = key instanceof ActorId actor ? Arrays.binarySearch(actors, actor) : -1;
    return index < 0 ? null : areEager[index];
  }

  @Override
  public boolean containsKey(Object key) {
    return get(key) != null;
  }

  @Override
  public int size() {
    return actors.length;
  }

  @Override
  public Set<Entry<ActorId, Boolean>> entrySet() {
    var entries = new LinkedHashSet<Entry<ActorId, Boolean>>();
    for (int i = 0; i < actors.length; i++) {
      entries.add(Map.entry(actors[i], areEager[i]));
    }
    return entries;
  }
}
