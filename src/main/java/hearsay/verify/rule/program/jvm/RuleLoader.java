package hearsay.verify.rule.program.jvm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The loader of a rule's classes, which redirects some of their calls to [StandIns].
final class RuleLoader extends ClassLoader {
  static final String NAME = "rule";

  private static final ClassDesc STAND_INS = ClassDesc.of(StandIns.class.getName());
  private static final Map<String, String> REDIRECTED =
      Map.of(
          "java/util/UUID.randomUUID()", "randomUuid",
          "java/lang/Math.random()", "random",
          "java/lang/System.currentTimeMillis()", "currentTimeMillis",
          "java/lang/System.nanoTime()", "nanoTime",
          "java/time/Instant.now()", "instant",
          "java/time/LocalDateTime.now()", "localDateTime",
          "java/lang/System.exit(I)", "exit");

  /// Occurs in every class file that needs rewriting.
  private static final Pattern HINT = Pattern.compile("andom|java/lang/System|java/time/");

  private final Map<String, byte[]> files;

  RuleLoader(Map<String, byte[]> files) {
    super(NAME, RuleLoader.class.getClassLoader());
    this.files = files;
    StandIns.class.getModule().addExports(StandIns.class.getPackageName(), getUnnamedModule());
  }

  /// Returns the classes, uninitialised and with outer ones first.
  List<Class<?>> classes() {
    return files.keySet().stream()
        .sorted((a, b) -> Boolean.compare(a.indexOf('$') > 0, b.indexOf('$') > 0))
        .<Class<?>>map(this::load)
        .toList();
  }

  /// Returns the line of a method's first statement.
  int firstLine(Method method) {
    return ClassFile.of().parse(files.get(method.getDeclaringClass().getName())).methods().stream()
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
    if (!HINT.matcher(new String(bytes, ISO_8859_1)).find()) {
      return bytes;
    }
    var own =
        ClassHierarchyResolver.ofResourceParsing(
            type -> {
              var descriptor = type.descriptorString();
              var file =
                  files.get(descriptor.substring(1, descriptor.length() - 1).replace('/', '.'));
              return file == null ? null : new ByteArrayInputStream(file);
            });
    var resolver = own.orElse(ClassHierarchyResolver.defaultResolver());
    var format = ClassFile.of(ClassFile.ClassHierarchyResolverOption.of(resolver));
    return format.transformClass(
        format.parse(bytes), ClassTransform.transformingMethodBodies(RuleLoader::redirect));
  }

  private static void redirect(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call) {
      var type = call.type().stringValue();
      var parameters = type.substring(0, type.indexOf(')') + 1);
      var target = call.owner().asInternalName() + "." + call.name().stringValue() + parameters;
      if (REDIRECTED.containsKey(target)) {
        code.invokestatic(STAND_INS, REDIRECTED.get(target), call.typeSymbol());
        return;
      }
      if (target.equals("java/util/Random.<init>()")) {
        code.invokestatic(STAND_INS, "seed", MethodTypeDesc.ofDescriptor("()J"));
        code.invokespecial(call.owner().asSymbol(), "<init>", MethodTypeDesc.ofDescriptor("(J)V"));
        return;
      }
    }
    code.with(element);
  }
}
