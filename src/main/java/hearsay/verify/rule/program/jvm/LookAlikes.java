package hearsay.verify.rule.program.jvm;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/// Finds look-alikes: objects in collections that look alike but count as different, because their
/// class lacks `equals` or `hashCode`.
@SuppressWarnings({"IdentityHashMapUsage", "ReferenceEquality"})
final class LookAlikes {
  private record Member(Object object, String content, boolean isHashed) {}

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
  private final List<Member> members = new ArrayList<>();

  private LookAlikes() {}

  /// Returns the name of a class that has look-alikes in a state's hash sets or among its keys.
  static Optional<String> within(@Nullable Object state) throws ReflectiveOperationException {
    var first = new HashMap<String, Object>();
    return members(state).stream()
        .filter(Member::isHashed)
        .filter(it -> first.computeIfAbsent(it.content(), _ -> it.object()) != it.object())
        .map(it -> Shape.of(it.object()).name())
        .findFirst();
  }

  /// Maps the objects in `other` to their look-alikes in `own`.
  static Map<Object, Object> between(@Nullable Object own, @Nullable Object other)
      throws ReflectiveOperationException {
    var byContent = new HashMap<String, Object>();
    members(own).forEach(it -> byContent.putIfAbsent(it.content(), it.object()));
    var lookAlikes = new IdentityHashMap<Object, Object>();
    for (var member : members(other)) {
      var lookAlike = byContent.get(member.content());
      if (lookAlike != null && lookAlike != member.object()) {
        lookAlikes.put(member.object(), lookAlike);
      }
    }
    return lookAlikes;
  }

  private static List<Member> members(@Nullable Object state) throws ReflectiveOperationException {
    var walk = new LookAlikes();
    walk.visit(state, false, false);
    return walk.members;
  }

  private void visit(@Nullable Object part, boolean isInCollection, boolean isHashed)
      throws ReflectiveOperationException {
    if (part == null) {
      return;
    }
    var shape = Shape.of(part);
    if (isInCollection && shape.kind() == Shape.Kind.OBJECT && lacksEquality(part, shape)) {
      members.add(new Member(part, Outline.of(part).content(), isHashed));
    }
    if (!seen.add(part)) {
      return;
    }
    if (shape.kind() == Shape.Kind.MAP && part instanceof Map<?, ?> map) {
      visitAll(map.keySet(), true, !(map instanceof SortedMap));
      visitAll(map.values(), isInCollection, false); // equal entries of two keys are no look-alikes
    } else if (shape.kind() == Shape.Kind.COLLECTION && part instanceof Collection<?> elements) {
      visitAll(elements, true, elements instanceof Set && !(elements instanceof SortedSet));
    } else if (part instanceof Object[] elements) {
      visitAll(Arrays.asList(elements), isInCollection, false);
    }
    for (var field : shape.fields()) {
      // A record's equality is that of its components.
      visit(field.get(part), isInCollection, isHashed && shape.kind() == Shape.Kind.RECORD);
    }
  }

  private void visitAll(Collection<?> parts, boolean isInCollection, boolean isHashed)
      throws ReflectiveOperationException {
    for (var part : parts) {
      visit(part, isInCollection, isHashed);
    }
  }

  private static boolean lacksEquality(Object object, Shape shape) throws NoSuchMethodException {
    var hashCode = object.getClass().getMethod("hashCode");
    return !(object instanceof Collection || object instanceof Map)
        && (!shape.hasOwnEquals() || hashCode.getDeclaringClass() == Object.class);
  }
}
