package hearsay.verify.rule.program;

import hearsay.base.text.Detail;
import hearsay.base.text.Printable;
import hearsay.engine.rule.RuleFault;
import hearsay.engine.rule.RuleFault.Kind;
import hearsay.verify.rule.Difference;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// The wording of a program's failures. Text from the program is shortened and made printable.
///
/// @param name the rule's name, with which each message begins
record Faults(String name) {
  /// A frame of the rule in the traceback that Python's `faulthandler` prints, innermost first.
  private static final Pattern FRAME =
      Pattern.compile("File \"<rule>\", line (\\d{1,9}) in (\\S+)");

  private static final Pattern COMPLAINT = Pattern.compile("(?i)error|exception");

  /// How the runners print an object that has nothing but its identity.
  private static final Pattern MARKER = Pattern.compile("<object object>|Object#\\d+");

  /// Precedes the name of a JDK class that the Java runner replaces.
  private static final String STAND_IN = ".*\\.StandIns\\$";

  /// The exit code after `SIGPROF`, the signal that a process has used up its processor time.
  private static final int OUT_OF_TIME = 128 + 27;

  private record Problem(Kind kind, Detail detail) {}

  RuleFault of(Kind kind, Detail what) {
    return at(0, "", new Problem(kind, what));
  }

  RuleFault stopped() {
    return of(Kind.STOPPED, Detail.of("rule.stopped"));
  }

  RuleFault unrepeatable(String first, String second, boolean isApply) {
    return at(0, "", difference(List.of(first, second), isApply));
  }

  RuleFault badReply(Detail why, String line) {
    return of(Kind.PROTOCOL, Detail.of("rule.reply", why, Printable.shortened(line)));
  }

  /// Returns the fault for a reply with an `error`. With `arguments`, the error is one of the
  /// runners' codes. Without them it is the program's own sentence.
  RuleFault reported(String error, Reply reply) {
    var arguments = reply.texts("arguments");
    Problem problem;
    if (arguments == null) {
      problem = exception(error);
    } else if (error.equals("unrepeatable") && !arguments.isEmpty()) {
      problem = difference(arguments, "apply".equals(reply.text("function")));
    } else {
      problem = problem(error, arguments);
    }
    var helper = reply.text("helperFile");
    if (helper != null) {
      var place =
          place(
              Printable.shortened(helper), line(reply, "helperLine"), reply.text("helperFunction"));
      problem = new Problem(problem.kind(), Detail.of("rule.at", place, problem.detail()));
    }
    var file = ChosenClass.in(reply).map(it -> it.qualify(name)).orElse(name);
    return new Faults(file).at(line(reply, "line"), reply.text("function"), problem);
  }

  private static int line(Reply reply, String field) {
    var line = reply.integer(field);
    return line == null || line.bitLength() > 31 ? 0 : line.intValue();
  }

  /// Returns the fault for a program that ended, given the end of its standard error.
  RuleFault ended(int exitCode, String errors) {
    var lines = errors.lines().map(String::strip).filter(line -> !line.isEmpty()).toList();
    var said = lines.stream().filter(COMPLAINT.asPredicate()).findFirst();
    var last = Printable.shortened(said.orElse(lines.isEmpty() ? "" : lines.getLast()));
    var exit = exitCode < 0 ? Detail.of("rule.closed") : Detail.of("rule.ended", exitCode);
    var problem =
        exitCode == OUT_OF_TIME
            ? problem("timeout", List.of())
            : new Problem(Kind.EXIT, last.isEmpty() ? exit : Detail.of("rule.at", exit, last));
    var frame = FRAME.matcher(errors);
    return frame.find()
        ? at(Integer.parseInt(frame.group(1)), frame.group(2), problem)
        : at(0, "", problem);
  }

  private RuleFault at(int line, @Nullable String function, Problem problem) {
    var detail = Detail.of("rule.at", place(name, line, function), problem.detail());
    return new RuleFault(problem.kind(), detail, line);
  }

  private static Detail place(String file, int line, @Nullable String function) {
    if (line <= 0) {
      return Detail.literal(file);
    }
    var place = Detail.of("rule.line", file, line);
    return function == null || function.isEmpty() || function.startsWith("<")
        ? place
        : Detail.of("rule.function", place, Printable.shortened(function));
  }

  private static Problem exception(String message) {
    return new Problem(Kind.EXCEPTION, Detail.literal(Printable.shortened(message)));
  }

  /// Explains the two results of one call. Two texts that look alike are no evidence.
  ///
  /// @param results the two texts, between which Python's runner puts the two contents
  private static Problem difference(List<String> results, boolean isApply) {
    var first = Printable.shortened(results.getFirst());
    var last = Printable.shortened(results.getLast());
    var marker = MARKER.matcher(results.getFirst());
    if (marker.find()
        && marker.replaceAll("").equals(MARKER.matcher(results.getLast()).replaceAll(""))) {
      var code = results.getFirst().contains("<object object>") ? "object()" : "new Object()";
      return new Problem(
          Kind.UNREPEATABLE, Detail.of(isApply ? "rule.marker.apply" : "rule.marker", code));
    }
    Detail detail;
    if (first.equals(last)) {
      detail = Detail.of(isApply ? "rule.unseen.apply" : "rule.unseen", first);
    } else {
      detail = Detail.of(isApply ? "rule.unrepeatable.apply" : "rule.unrepeatable", first, last);
    }
    var printed = Difference.between(results.getFirst(), results.getLast());
    var where =
        (results.size() == 4 ? printed.orBetween(results.get(1), results.get(2)) : printed)
            .where(Detail.of("rule.differs.first"), first, Detail.of("rule.differs.second"), last);
    return new Problem(
        Kind.UNREPEATABLE, where.isEmpty() ? detail : Detail.of("rule.where", detail, where.get()));
  }

  private static Problem problem(String code, List<String> arguments) {
    var first = arguments.isEmpty() ? "" : Printable.shortened(arguments.getFirst());
    var last = arguments.isEmpty() ? "" : Printable.shortened(arguments.getLast());
    return switch (code) {
      case "exception" -> exception(first);
      case "op" -> new Problem(Kind.EXCEPTION, Detail.of("rule.op", first, last));
      case "syntax" -> new Problem(Kind.SYNTAX, Detail.literal(first));
      case "pasted" -> new Problem(Kind.SYNTAX, Detail.of("rule.pasted", first));
      case "type" -> new Problem(Kind.MISSING, Detail.of("rule.missing.type"));
      case "function" -> new Problem(Kind.MISSING, Detail.of("rule.missing.function", first));
      case "parameters" -> new Problem(Kind.MISSING, Detail.of("rule.parameters", first));
      case "none" -> new Problem(Kind.RETURN_TYPE, Detail.of("rule.none"));
      case "integer" -> new Problem(Kind.RETURN_TYPE, Detail.of("rule.integer", first));
      case "collection" -> new Problem(Kind.RETURN_TYPE, Detail.of("rule.collection", first));
      case "item" -> new Problem(Kind.RETURN_TYPE, Detail.of("rule.item", first));
      case "copy" -> new Problem(Kind.RETURN_TYPE, Detail.of("rule.copy", first));
      case "nan" -> new Problem(Kind.RETURN_TYPE, Detail.of("rule.nan"));
      case "timeout" -> new Problem(Kind.TIMEOUT, Detail.of("rule.timeout"));
      case "large" -> new Problem(Kind.TOO_LARGE, StateTable.TOO_LARGE);
      case "digits" -> new Problem(Kind.TOO_LARGE, Detail.of("rule.digits"));
      case "memory" -> new Problem(Kind.TOO_LARGE, Detail.of("rule.memory"));
      case "exit" -> new Problem(Kind.EXIT, Detail.of("rule.exit"));
      case "java.type" -> new Problem(Kind.MISSING, Detail.of("rule.java.type"));
      case "java.classes" -> new Problem(Kind.MISSING, Detail.of("rule.java.classes", first));
      case "java.unfinished" -> new Problem(Kind.MISSING, Detail.of("rule.java.unfinished", first));
      case "java.program" -> new Problem(Kind.MISSING, Detail.of("rule.java.program"));
      case "java.signature" -> new Problem(Kind.MISSING, Detail.of("rule.java.signature", first));
      case "java.op" -> new Problem(Kind.MISSING, Detail.of("rule.java.op", first, last));
      case "java.constant" ->
          new Problem(Kind.MISSING, Detail.of("rule.java.constant", first, last));
      case "java.narrow" -> new Problem(Kind.TOO_LARGE, Detail.of("rule.java.narrow", first, last));
      case "java.null" -> new Problem(Kind.RETURN_TYPE, Detail.of("rule.java.null"));
      case "java.copy" ->
          new Problem(
              Kind.RETURN_TYPE, Detail.of("rule.java.copy", first.replaceFirst(STAND_IN, "")));
      default -> exception(code);
    };
  }
}
