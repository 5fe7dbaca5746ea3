package hearsay.verify.rule.program.jvm;

import static java.util.stream.Collectors.joining;

import hearsay.verify.rule.project.FileName;
import java.lang.classfile.CodeModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jspecify.annotations.Nullable;

/// Finds the class that the author of a file means as the rule, without initialising any class.
///
/// The public class, or the one named like the file, is meant even if it is unfinished, so that a
/// lecture's example beside it is never marked in its place. The order of classes does not count.
final class ClassChoice {
  private static final List<String> FUNCTIONS = List.of("empty", "apply", "merge", "value");

  private final RuleLoader loader;
  private final List<Class<?>> classes;
  private final @Nullable Class<?> namesake;

  ClassChoice(RuleLoader loader) {
    this.loader = loader;
    classes = loader.ownClasses();
    var file = FileName.of(loader.fileName());
    namesake =
        classes.stream()
            .filter(type -> isTopLevel(type) && file.endsWithName(type.getSimpleName()))
            .max(Comparator.comparingInt(type -> type.getSimpleName().length()))
            .orElse(null);
  }

  /// Returns a class that has a [#typeField].
  ///
  /// @throws Mistake if there is no such class, or if nothing says which one is meant
  Class<?> choose() {
    var typed = filter(classes, type -> typeField(type).isPresent());
    if (typed.isEmpty()) {
      boolean isProgram = classes.stream().anyMatch(ClassChoice::hasMain);
      throw new Mistake(isProgram ? "java.program" : "java.type");
    }
    var withApply = filter(typed, type -> !methods(type, "apply").isEmpty());
    var rules = filter(typed, type -> withApply.isEmpty() || isRule(type, withApply));
    var rivals = filter(classes, type -> !rules.contains(type) && isUnfinished(type));
    var candidates = new ArrayList<>(rules);
    if (!rivals.isEmpty()) {
      var used = reachableFrom(rules);
      candidates.addAll(filter(rivals, type -> !used.contains(type)));
    }
    int most = candidates.stream().mapToInt(this::marks).max().orElseThrow();
    var marked = filter(candidates, type -> marks(type) == most);
    var meant =
        most > 0
            ? marked
            : filter(marked, type -> marked.stream().noneMatch(it -> isPartOf(type, it)));
    if (meant.size() != 1) {
      var names = (meant.isEmpty() ? marked : meant).stream().map(Class::getSimpleName);
      throw new Mistake("java.classes", names.sorted().collect(joining(", ")));
    }
    if (!typed.contains(meant.getFirst())) {
      throw new Mistake("java.unfinished", meant.getFirst().getSimpleName());
    }
    return meant.getFirst();
  }

  /// Returns the names of the file's other rules, which are no part of the chosen one.
  List<String> passedOver(Class<?> chosen) {
    return classes.stream()
        .filter(
            type -> type != chosen && !type.isAssignableFrom(chosen) && !mergesFor(type, chosen))
        .filter(type -> FUNCTIONS.stream().noneMatch(name -> methods(type, name).isEmpty()))
        .map(Class::getSimpleName)
        .sorted()
        .toList();
  }

  /// A helper may have a `TYPE` of its own, but has no `apply` as a rule, and is used by one.
  private boolean isRule(Class<?> type, List<Class<?>> withApply) {
    return withApply.contains(type)
        || (marks(type) > 0 && !reachableFrom(withApply).contains(type));
  }

  /// Whether a class that is no rule may have been meant as one. A demo with `main` was not.
  private boolean isUnfinished(Class<?> type) {
    long functions = FUNCTIONS.stream().filter(name -> !methods(type, name).isEmpty()).count();
    return marks(type) > 0 ? functions > 0 || !hasMain(type) : functions == FUNCTIONS.size();
  }

  private int marks(Class<?> type) {
    boolean isPublic = isTopLevel(type) && Modifier.isPublic(type.getModifiers());
    return (isPublic ? 1 : 0) + (type == namesake ? 1 : 0);
  }

  /// Whether one class lies inside another, is its superclass, or merges for it. A demo that
  /// compares two classes makes neither a part.
  private boolean isPartOf(Class<?> part, Class<?> whole) {
    if (part == whole) {
      return false;
    }
    return part.getName().startsWith(whole.getName() + "$")
        || part.isAssignableFrom(whole)
        || mergesFor(part, whole);
  }

  private boolean mergesFor(Class<?> part, Class<?> whole) {
    return constants(whole).anyMatch(it -> isMergeOf(part, it))
        && callsOfMain(whole).noneMatch(it -> isMergeOf(part, it));
  }

  private static boolean isMergeOf(Class<?> type, PoolEntry constant) {
    return constant instanceof MemberRefEntry member
        && member.owner().asInternalName().equals(internalName(type))
        && member.name().equalsString("merge");
  }

  private Stream<MemberRefEntry> callsOfMain(Class<?> type) {
    return loader.model(type).methods().stream()
        .filter(method -> method.methodName().equalsString("main"))
        .flatMap(method -> method.code().stream())
        .flatMap(CodeModel::elementStream)
        .flatMap(
            it -> it instanceof InvokeInstruction call ? Stream.of(call.method()) : Stream.of());
  }

  /// Returns the classes of the file that some classes mention, directly or through others.
  private List<Class<?>> reachableFrom(List<Class<?>> start) {
    var reached = new ArrayList<>(start);
    for (int i = 0; i < reached.size(); i++) {
      var texts =
          constants(reached.get(i))
              .flatMap(it -> it instanceof Utf8Entry text ? Stream.of(text) : Stream.empty())
              .map(Utf8Entry::stringValue)
              .toList();
      for (var type : classes) {
        var name = internalName(type);
        if (!reached.contains(type)
            && texts.stream().anyMatch(it -> it.equals(name) || it.contains("L" + name + ";"))) {
          reached.add(type);
        }
      }
    }
    return reached;
  }

  private Stream<PoolEntry> constants(Class<?> type) {
    return StreamSupport.stream(loader.model(type).constantPool().spliterator(), false);
  }

  /// Returns the static field `TYPE` that a class declares or inherits.
  static Optional<Field> typeField(Class<?> type) {
    return lineage(type)
        .flatMap(it -> Arrays.stream(it.getDeclaredFields()))
        .filter(it -> it.getName().equals("TYPE") && Modifier.isStatic(it.getModifiers()))
        .findFirst();
  }

  /// Returns the methods of a name that a class declares or inherits.
  static List<Method> methods(Class<?> type, String name) {
    return lineage(type)
        .flatMap(it -> Arrays.stream(it.getDeclaredMethods()))
        .filter(it -> it.getName().equals(name))
        .toList();
  }

  /// Returns a class and those of its superclasses that are not the JDK's.
  static Stream<Class<?>> lineage(Class<?> type) {
    return Stream.iterate(
        type, it -> it != null && it.getClassLoader() instanceof RuleLoader, Class::getSuperclass);
  }

  private static boolean hasMain(Class<?> type) {
    return !methods(type, "main").isEmpty();
  }

  private static boolean isTopLevel(Class<?> type) {
    return type.getEnclosingClass() == null;
  }

  private static String internalName(Class<?> type) {
    return type.getName().replace('.', '/');
  }

  private static List<Class<?>> filter(List<Class<?>> types, Predicate<Class<?>> test) {
    return types.stream().filter(test).toList();
  }
}
