package hearsay.verify.rule.program;

import static java.nio.charset.StandardCharsets.UTF_8;

import hearsay.engine.crdt.Operation;
import hearsay.verify.rule.Call;
import hearsay.verify.rule.ModelStep;
import hearsay.verify.rule.project.Project;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import tools.jackson.core.io.JsonStringEncoder;

/// The lines that Hearsay sends to a rule's program.
final class Requests {
  private Requests() {}

  static byte[] hello() {
    return "{\"call\":\"hello\",\"protocol\":1}\n".getBytes(UTF_8);
  }

  /// Tells a runner that Hearsay will ask about the pairs of states that matter.
  static byte[] helloForSearch() {
    return "{\"call\":\"hello\",\"protocol\":1,\"asksEqual\":true}\n".getBytes(UTF_8);
  }

  /// Tells a runner to stop copying states.
  static byte[] handle(Handling handling) {
    var line = new StringBuilder("{\"call\":\"handle\"");
    field(line, "states", handling.name().toLowerCase(Locale.ROOT));
    return line.append("}\n").toString().getBytes(UTF_8);
  }

  /// Returns a request that only the runners understand.
  static byte[] equal(ProgramState one, ProgramState other) {
    var line = new StringBuilder("{\"call\":\"equal\"");
    field(line, "a", one.id());
    field(line, "b", other.id());
    return line.append("}\n").toString().getBytes(UTF_8);
  }

  /// Returns the line that a runner reads before the protocol starts. A helper class or module `X`
  /// has its path in the field `file:X` and its file's real name in `name:X`.
  static byte[] settings(Project project, String source, Duration callLimit) {
    var line = new StringBuilder("{\"seconds\":").append(callLimit.toMillis() / 1000.0);
    field(line, "file", project.rule().path().toString());
    field(line, "name", project.rule().name().text());
    field(line, "source", source);
    field(line, "packages", String.join(" ", project.packages()));
    project
        .helpers()
        .forEach((name, file) -> {
          field(line, "file:" + name, file.path().toString());
          field(line, "name:" + name, file.name().text());
        });
    return line.append("}\n").toString().getBytes(UTF_8);
  }

  /// Returns the line from which the Python runner loads its modules, in order.
  static byte[] sources(List<String> names, UnaryOperator<String> source) {
    var fields = new StringBuilder();
    names.forEach(name -> field(fields, name, source.apply(name)));
    return ("{" + fields.substring(1) + "}\n").getBytes(UTF_8);
  }

  static byte[] of(Collection<Call<ProgramState>> calls) {
    var lines = new StringBuilder();
    for (var call : calls) {
      switch (call) {
        case Call.Empty<ProgramState> _ -> lines.append("{\"call\":\"empty\"");
        case Call.Merge<ProgramState>(var own, var other) -> {
          field(lines.append("{\"call\":\"merge\""), "a", own.id());
          field(lines, "b", other.id());
        }
        case Call.Apply<ProgramState>(var state, var update) -> {
          field(lines.append("{\"call\":\"apply\""), "state", state.id());
          lines.append(",\"op\":{\"kind\":").append(kindAndSubject(update.operation()));
          field(lines, "node", ModelStep.replicaName(update.replica()));
          lines.append(",\"number\":").append(update.number());
          lines.append(",\"time\":").append(update.timeMillis()).append('}');
        }
      }
      lines.append("}\n");
    }
    return lines.toString().getBytes(UTF_8);
  }

  private static String kindAndSubject(Operation operation) {
    return switch (operation) {
      case Operation.Increment(long amount) -> "\"increment\",\"amount\":" + amount;
      case Operation.Decrement(long amount) -> "\"decrement\",\"amount\":" + amount;
      case Operation.Add(var item) -> "\"add\",\"item\":\"" + item.keyword() + '"';
      case Operation.Remove(var item) -> "\"remove\",\"item\":\"" + item.keyword() + '"';
    };
  }

  private static void field(StringBuilder line, String name, String text) {
    JsonStringEncoder.getInstance().quoteAsString(name, line.append(",\""));
    JsonStringEncoder.getInstance().quoteAsString(text, line.append("\":\""));
    line.append('"');
  }
}
