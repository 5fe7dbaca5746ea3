package hearsay.verify.rule.program.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.verify.rule.project.Sources;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringTokenizer;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.JavaFileObject.Kind;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/// The compilation of a rule in memory, with those of its helper files that the compiler asks for.
final class Compilation extends ForwardingJavaFileManager<StandardJavaFileManager> {
  /// What the rule's file is called in class files and stack traces, whatever its real name.
  static final String RULE_FILE = "$Rule.java";

  private static final String HELPER_FIELD = "file:";
  private static final List<String> OPTIONS =
      List.of("-g", "-proc:none", "-Xlint:none", "-XDstringConcat=inline");

  /// The result of a compilation.
  ///
  /// @param files the class files by their binary names
  /// @param own the binary names of the classes in the rule's own file
  /// @param fileName the name of that file
  record Classes(Map<String, byte[]> files, List<String> own, String fileName) {}

  private final List<Source> helpers = new ArrayList<>();
  private final Map<String, byte[]> classes = new LinkedHashMap<>();
  private final List<String> own = new ArrayList<>();

  private Compilation(StandardJavaFileManager standard, Map<String, String> settings) {
    super(standard);
    settings.forEach((field, path) -> {
      if (field.startsWith(HELPER_FIELD)) {
        var type = field.substring(HELPER_FIELD.length());
        Text text = () -> Sources.code(Path.of(path), /* isJava= */ true);
        helpers.add(new Source(settings.getOrDefault("name:" + type, type), type, text));
      }
    });
    // For the compiler, a package exists if it lists a class.
    new StringTokenizer(settings.getOrDefault("packages", ""))
        .asIterator()
        .forEachRemaining(name -> helpers.add(new Source("$.java", name + ".$", () -> "")));
  }

  /// Compiles the rule that the runner's settings describe.
  ///
  /// @throws Mistake the compiler's first error
  static Classes compile(Map<String, String> settings) throws IOException {
    var compiler = ToolProvider.getSystemJavaCompiler();
    var diagnostics = new DiagnosticCollector<JavaFileObject>();
    var standard = compiler.getStandardFileManager(diagnostics, Locale.ROOT, UTF_8);
    standard.setLocation(StandardLocation.CLASS_PATH, List.of());
    standard.setLocation(StandardLocation.SOURCE_PATH, List.of());
    try (var files = new Compilation(standard, settings)) {
      var source = Objects.requireNonNull(settings.get("source"));
      var sources = List.of(new Source(RULE_FILE, "", () -> source));
      compiler.getTask(Writer.nullWriter(), files, diagnostics, OPTIONS, null, sources).call();
      for (var diagnostic : diagnostics.getDiagnostics()) {
        if (diagnostic.getKind() == Diagnostic.Kind.ERROR) {
          throw mistake(diagnostic);
        }
      }
      return new Classes(files.classes, files.own, settings.getOrDefault("name", ""));
    }
  }

  private static Mistake mistake(Diagnostic<? extends JavaFileObject> error) {
    var message =
        error
            .getMessage(Locale.ROOT)
            .replaceAll("\\R\\s*location:.*", "")
            .replaceAll("\\R\\s*symbol:", ":")
            .replaceAll(";?\\R\\s*", "; ")
            .replaceAll("\\bjava\\.(lang|util)\\.(?=[A-Z])", "")
            .replaceAll(" +", " ");
    var reply = new HashMap<>(new Mistake("syntax", message).reply());
    if (error.getSource() instanceof Source source && !source.name.equals(RULE_FILE)) {
      reply.putAll(Map.of("helperFile", source.name, "helperLine", error.getLineNumber()));
    } else {
      reply.put("line", error.getLineNumber());
    }
    return new Mistake(reply);
  }

  @Override
  public Iterable<JavaFileObject> list(
      Location location, String packageName, Set<Kind> kinds, boolean recurse) throws IOException {
    if (location != StandardLocation.SOURCE_PATH) {
      return super.list(location, packageName, kinds, recurse);
    }
    return helpers.stream()
        .filter(it -> packageName.equals(it.type.replaceFirst("\\.?[^.]*$", "")))
        .map(JavaFileObject.class::cast)
        .toList();
  }

  @Override
  public String inferBinaryName(Location location, JavaFileObject object) {
    return object instanceof Source source ? source.type : super.inferBinaryName(location, object);
  }

  @Override
  public JavaFileObject getJavaFileForOutput(
      Location location, String className, Kind kind, FileObject sibling) {
    if (sibling instanceof Source source && source.name.equals(RULE_FILE)) {
      own.add(className);
    }
    return new SimpleJavaFileObject(URI.create("memory:///output"), kind) {
      @Override
      public OutputStream openOutputStream() {
        return new ByteArrayOutputStream() {
          @Override
          public void close() {
            classes.put(className, toByteArray());
          }
        };
      }
    };
  }

  private interface Text {
    String read() throws IOException;
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String name;
    private final String type;
    private final Text text;

    /// Creates the file of a name, as the source of the class with the binary name `type`.
    Source(String name, String type, Text text) {
      super(
          URI.create("memory:///" + URLEncoder.encode(name, UTF_8).replace("+", "%20")),
          Kind.SOURCE);
      this.name = name;
      this.type = type;
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) throws IOException {
      return text.read();
    }

    @Override
    public boolean isNameCompatible(String simpleName, Kind kind) {
      return !simpleName.endsWith("-info");
    }
  }
}
