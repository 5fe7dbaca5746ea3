package hearsay.cli.window;

import hearsay.base.text.Printable;
import hearsay.cli.support.CommandTexts;
import hearsay.cli.support.Display;
import hearsay.cli.support.LogConfiguration;
import hearsay.cli.support.StopSignal;
import hearsay.cluster.settings.ListenConfig;
import hearsay.engine.runtime.Outcome;
import hearsay.engine.server.StandaloneNode;
import hearsay.engine.server.StandaloneSettings;
import hearsay.journal.event.StoredText;
import hearsay.teach.classroom.ClassCode;
import hearsay.teach.classroom.ClassroomClient;
import hearsay.teach.classroom.StudentName;
import hearsay.ui.model.LabOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `hearsay join`: connects a student's computer to a classroom cluster.
@Command(name = "join")
public final class JoinCommand implements Callable<Integer> {
  private static final Pattern UPDATE = Pattern.compile("([+-])(\\d{0,6})");

  @Spec private CommandSpec spec;

  @Parameters(arity = "1..*", paramLabel = "CODE", descriptionKey = "code")
  private List<String> code;

  @Option(names = "--name", paramLabel = "NAME", defaultValue = "Student")
  private String name;

  @Option(names = "--terminal")
  private boolean isInTerminal;

  @Override
  public Integer call() throws IOException, InterruptedException {
    var place = read("CODE", String.join(" ", code), ClassCode::parse);
    var requestedName = read("--name", name, StudentName::of);
    var out = spec.commandLine().getOut();
    try (var seat =
        ClassroomClient.join(place, requestedName, line -> out.println(Printable.line(line)))) {
      out.println(CommandTexts.get("join.welcome", seat.name()));
      if (!isInTerminal && Display.isConfigured()) {
        return new LabLauncher(options(seat), out, spec.commandLine().getErr())
            .run(window -> window.viewModel().discovery().network().join(seat));
      }
      return inTerminal(seat, out);
    }
  }

  private <T> T read(String what, String text, Function<String, T> reader) {
    try {
      return reader.apply(text);
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), what + ": " + e.getMessage(), e);
    }
  }

  private static LabOptions options(ClassroomClient seat) {
    var place = new ListenConfig(seat.host().getHostAddress(), seat.identity(), seat.name());
    var network = new LabOptions.Network(seat.discovery(), null, place);
    return LabOptions.of(LabOptions.Setup.SAVED, network, LabOptions.Source.BUILT_IN);
  }

  private static int inTerminal(ClassroomClient seat, PrintWriter out) throws IOException {
    LogConfiguration.silence("hearsay.engine.server"); // rejections concern only the teacher
    var host = seat.host().getHostAddress();
    var settings =
        StandaloneSettings.of(seat.name(), host, seat.identity(), seat.discovery(), null, null);
    var node = StandaloneNode.start(settings, line -> {}); // status is printed on request
    StopSignal.exitWith(() -> {
      node.close();
      seat.close();
      return ExitCode.OK;
    });
    out.println(CommandTexts.get("join.how"));
    var in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (var line = in.readLine(); line != null; line = in.readLine()) {
      out.println(handleLine(node, line.strip()));
    }
    node.awaitEnd(); // keep running after standard input ends
    return ExitCode.OK;
  }

  private static String handleLine(StandaloneNode node, String line) {
    var update = UPDATE.matcher(line);
    if (!update.matches()) {
      return line.isEmpty()
          ? CommandTexts.get(
              "join.state", node.runner().state().asCounter().value(), node.runner().peers().size())
          : CommandTexts.get("join.please");
    }
    var amount = update.group(2).isEmpty() ? 1 : Long.parseLong(update.group(2));
    var isUp = update.group(1).equals("+");
    return switch (node.runner().operate(isUp ? amount : 0, isUp ? 0 : amount).join()) {
      case Outcome.Acknowledged(var state) ->
          CommandTexts.get("join.counter", state.asCounter().value());
      case Outcome.Refused(_, var reason) -> StoredText.translate(reason);
      case Outcome.Unknown(var reason) -> StoredText.translate(reason);
    };
  }
}
