package hearsay.verify.rule.program.jvm;

import java.io.ByteArrayInputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.instruction.LineNumber;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/// The loader of a rule's classes, which redirects some of their calls to [StandIns].
final class RuleLoader extends ClassLoader {
  static final String NAME = "rule";

  private final Compilation.Classes classes;
  private final Map<String, byte[]> files;

  RuleLoader(Compilation.Classes classes) {
    super(NAME, RuleLoader.class.getClassLoader());
    this.classes = classes;
    files = classes.files();
    StandIns.class.getModule().addExports(StandIns.class.getPackageName(), getUnnamedModule());
  }

  /// Returns the name of the rule's file.
  String fileName() {
    return classes.fileName();
  }

  /// Returns the classes of the rule's own file, uninitialised.
  List<Class<?>> ownClasses() {
    return classes.own().stream().<Class<?>>map(this::load).toList();
  }

  /// Returns the class file of one of the rule's classes.
  ClassModel model(Class<?> type) {
    return ClassFile.of().parse(files.get(type.getName()));
  }

  /// Returns the line of a method's first statement.
  int firstLine(Method method) {
    return model(method.getDeclaringClass()).methods().stream()
        .filter(it -> it.methodName().equalsString(method.getName()))
        .flatMap(it -> it.code().stream())
        .flatMap(code -> code.elementList().stream())
        .flatMap(it -> it instanceof LineNumber at ? Stream.of(at.line()) : Stream.empty())
        .findFirst()
        .orElse(0);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    if (!files.containsKey(name)) {
      throw new ClassNotFoundException(name);
    }
    return load(name);
  }

  private Class<?> load(String name) {
    var loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    var bytes = rewritten(Objects.requireNonNull(files.get(name)));
    return defineClass(name, bytes, 0, bytes.length);
  }

  private byte[] rewritten(byte[] bytes) {
    if (!Redirection.mayApplyTo(bytes)) {
      return bytes;
    }
    var own =
        ClassHierarchyResolver.ofResourceParsing(type -> {
          var descriptor = type.descriptorString();
          var file = files.get(descriptor.substring(1, descriptor.length() - 1).replace('/', '.'));
          return file == null ? null : new ByteArrayInputStream(file);
        });
    var resolver = own.orElse(ClassHierarchyResolver.defaultResolver());
    var format = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(resolver));
    var model = format.parse(bytes);
    return format.transformClass(
        model, ClassTransform.transformingMethodBodies(new Redirection(model)));
  }
}
