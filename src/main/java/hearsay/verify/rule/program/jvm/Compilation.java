package hearsay.verify.rule.program.jvm;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.base.file.TextFile;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.net.URI;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import javax.lang.model.SourceVersion;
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

/// The compilation of a rule in memory, with those files of its folder that it refers to.
final class Compilation extends ForwardingJavaFileManager<StandardJavaFileManager> {
  /// What the rule's file is called in class files and stack traces, whatever its real name.
  static final String RULE_FILE = "$Rule.java";

  private static final int MAX_HELPER_BYTES = 1 << 20;
  private static final List<String> OPTIONS =
      List.of("-g", "-proc:none", "-Xlint:none", "-XDstringConcat=inline");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^\\s*package\\s+([^\\s;]+)\\s*;");

  private final Path file;
  private final String packageName;
  private final Map<String, byte[]> classes = new LinkedHashMap<>();

  private Compilation(StandardJavaFileManager standard, Path file, String source) {
    super(standard);
    this.file = file;
    packageName = PACKAGE.matcher(source).results().findFirst().map(it -> it.group(1)).orElse("");
  }

  /// Returns the class files by their binary names.
  ///
  /// @throws Mistake the compiler's first error
  static Map<String, byte[]> compile(Path file, String source) throws IOException {
    var compiler = ToolProvider.getSystemJavaCompiler();
    var diagnostics = new DiagnosticCollector<JavaFileObject>();
    var standard = compiler.getStandardFileManager(diagnostics, Locale.ROOT, UTF_8);
    standard.setLocation(StandardLocation.CLASS_PATH, List.of());
    standard.setLocation(StandardLocation.SOURCE_PATH, List.of());
    try (var files = new Compilation(standard, file, source)) {
      var sources = List.of(new Source(RULE_FILE, () -> source));
      compiler.getTask(Writer.nullWriter(), files, diagnostics, OPTIONS, null, sources).call();
      for (var diagnostic : diagnostics.getDiagnostics()) {
        if (diagnostic.getKind() == Diagnostic.Kind.ERROR) {
          throw mistake(diagnostic);
        }
      }
      return files.classes;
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
    if (location != StandardLocation.SOURCE_PATH || !packageName.equals(this.packageName)) {
      return super.list(location, packageName, kinds, recurse);
    }
    var siblings = file.resolveSibling(".").toFile().listFiles(this::isHelper);
    return Arrays.stream(Objects.requireNonNullElse(siblings, new File[0]))
        .<JavaFileObject>map(
            it ->
                new Source(it.getName(), () -> TextFile.read(it.toPath(), MAX_HELPER_BYTES).text()))
        .toList();
  }

  private boolean isHelper(File sibling) {
    var name = sibling.getName();
    return name.endsWith(".java")
        && !file.endsWith(name)
        && SourceVersion.isIdentifier(name.substring(0, name.lastIndexOf('.')));
  }

  @Override
  public String inferBinaryName(Location location, JavaFileObject object) {
    return object instanceof Source source
        ? (packageName.isEmpty() ? "" : packageName + ".") + source.name.replace(".java", "")
        : super.inferBinaryName(location, object);
  }

  @Override
  public JavaFileObject getJavaFileForOutput(
      Location location, String className, Kind kind, FileObject sibling) {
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
    private final Text text;

    Source(String name, Text text) {
      super(URI.create("memory:///" + name), Kind.SOURCE);
      this.name = name;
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
