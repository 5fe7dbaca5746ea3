package hearsay.teach.lesson.record;

import hearsay.base.text.Printable;
import hearsay.journal.event.Command;
import hearsay.journal.event.JournalEvent.ClusterStarted;
import hearsay.journal.event.Step;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Writes recorded pages as a YAML lesson file, which includes comments to guide the author.
final class LessonWriter {
  private static final int MAX_MINUTES = 15;
  private static final int QUESTION_SECONDS = 60;
  private static final int PAGE_SECONDS = 30;
  private static final Pattern NODE = Pattern.compile("\\bn[0-9]+\\b");

  /// A lesson variable that expands to `{`. It escapes user text that looks like a variable.
  private static final String OPENING_BRACE = "{brace}";

  private final StringBuilder text = new StringBuilder();
  private final ClusterStarted start;
  private final List<RecordedPage> pages;

  private LessonWriter(ClusterStarted start, List<RecordedPage> pages) {
    this.start = start;
    this.pages = pages;
  }

  static String of(String id, ClusterStarted start, List<RecordedPage> pages) {
    var lesson = new LessonWriter(start, pages);
    lesson.writeHead(id);
    pages.forEach(lesson::write);
    lesson.writeClaim();
    if (lesson.text.indexOf(OPENING_BRACE) >= 0) {
      lesson.line("vary: {brace: [\"{\"]} # keeps braces in the texts above literal");
    }
    return lesson.text.toString();
  }

  @SuppressWarnings("AnnotateFormatMethod") // Error Prone annotations are not a dependency
  private void line(String line, Object... parts) {
    text.append(line.formatted(parts)).append('\n');
  }

  private void writeHead(String id) {
    line("# Generated from a recording. The solutions are the recorded actions.");
    line("# The lesson is ready to run. Edit the parts marked 'fill in', then check it with:");
    line("#");
    line("#   hearsay lesson check --run %s.yaml", id);
    line("");
    line("format: 1");
    line("id: %s # must match the file name", id);
    line("title: %s # fill in: the topic", quoted(title(id)));
    line("minutes: %d # duration in class", minutes());
    line("");
    line("# Fill in: the main point, in one sentence. It is shown at the end of the lesson.");
    line("idea: %s", quoted(claim()));
    line("# Fill in and uncomment: a common misconception, and notes for the teacher.");
    line("# misconception: The later update wins.");
    line("# teacher: Let the students answer before you continue.");
    line("");
    var hop = BigDecimal.valueOf(last().hopNanos(), 9).setScale(3, RoundingMode.HALF_UP);
    line(
        "needs: {rule: %s, nodes: %d, topology: %s, log: %s, hop: %s s%s}",
        start.rule().listedAs().keyword()
            + start.rule().deliveryOrder().map(it -> ", delivery: " + it.keyword()).orElse(""),
        pages.getFirst().before().nodes().size(),
        start.topology(),
        start.isLogged() ? "on" : "off",
        hop.stripTrailingZeros().toPlainString(),
        gossipKeys());
    line("");
    line("steps:");
  }

  private String gossipKeys() {
    return last().trackedRounds() == null
        ? ""
        : ", gossip: "
            + pages.getFirst().before().rounds().mode()
            + ", seed: "
            + last().rounds().seed();
  }

  private static String title(String id) {
    return id.substring(0, 1).toUpperCase(Locale.ROOT) + id.substring(1).replace('-', ' ');
  }

  private int minutes() {
    int seconds =
        pages.stream().mapToInt(page -> page.isQuestion() ? QUESTION_SECONDS : PAGE_SECONDS).sum();
    return Math.clamp(Math.ceilDiv(seconds, 60) + 1, 1, MAX_MINUTES);
  }

  private ClusterSnapshot last() {
    return pages.getLast().after();
  }

  @SuppressWarnings("ReferenceEquality") // a later page may equal the first
  private void write(RecordedPage page) {
    var isFirst = page == pages.getFirst();
    var goal = GoalBuilder.of(page.commands(), page.before(), page.after());
    if (page.isQuestion()) {
      writeSay(page.name(), isFirst);
      writeUntil("    ", !isFirst && page.isSettledBefore());
      writeQuestion(page);
    } else if (goal.isEmpty() || page.isDemonstration()) {
      writeSay(
          page.name().isEmpty() ? Phrases.listing("watch", page.commands()) : page.name(), isFirst);
      writeCommands("    do:", page.commands());
      writeUntil("    ", page.isSettledAfter());
    } else {
      writeSay(
          page.name().isEmpty() ? Phrases.listing("turn", page.commands()) : page.name(), isFirst);
      writeUntil("    ", !isFirst && page.isSettledBefore());
      line("    turn:");
      line("      goal: %s", goal);
      line("      hints: # a nudge, a specific pointer, the solution");
      Phrases.hints(page.commands()).forEach(hint -> line("        - %s", quoted(hint)));
      writeCommands("      solution:", page.commands());
    }
  }

  private void writeSay(String words, boolean isFirst) {
    line("  - say: %s", quoted(words));
    if (isFirst) {
      line("    unlock: [everything] # fill in: the controls available from this step on");
    }
  }

  private void writeUntil(String indent, boolean isSettled) {
    if (isSettled) {
      line("%suntil: settled", indent);
    }
  }

  private void writeCommands(String key, List<Command> commands) {
    if (!commands.isEmpty()) {
      line("%s", key);
      var indent = " ".repeat(key.indexOf(key.strip()) + 2);
      commands.forEach(command -> line("%s- %s", indent, command));
    }
  }

  private void writeQuestion(RecordedPage page) {
    line("    ask:");
    var question =
        switch (start.rule().type()) {
          case PN, VERSIONED, CUSTOM_COUNTER -> List.of("number", counterAnswer(page));
          case CART -> List.of("cart", "cart(" + questionNode(page) + ")");
        };
    line("      form: %s # or choice, node, link, side, order", question.getFirst());
    line("      answer: %s # evaluated on the cluster after the reveal", question.getLast());
    line("      reveal:");
    writeCommands("        do:", page.commands());
    writeUntil("        ", page.isSettledAfter());
    line("        say: %s # fill in: the explanation", quoted(Phrases.of("reveal")));
  }

  /// Asks for the result of the page's last command if that is a read, or else for a node's value.
  private static String counterAnswer(RecordedPage page) {
    return !page.commands().isEmpty() && page.commands().getLast() instanceof Step.Read(var node)
        ? "read(" + node + ")"
        : "value(" + questionNode(page) + ")";
  }

  private static String questionNode(RecordedPage page) {
    var nodes = page.after().nodes();
    return NODE.matcher(page.name())
        .results()
        .map(MatchResult::group)
        .filter(nodes::containsKey)
        .findFirst()
        .orElseGet(() -> receivingNode(page));
  }

  private static String receivingNode(RecordedPage page) {
    var running = page.after().running();
    return running.stream()
        .filter(node -> !node.updatedBy().isEmpty())
        .findFirst()
        .or(() -> running.stream().findFirst())
        .map(NodeSnapshot::name)
        .orElse("n1");
  }

  /// Whether no update can be lost, regardless of message timing.
  private boolean isLossless() {
    var keepsAll =
        switch (start.rule().type()) {
          case PN -> true;
          case VERSIONED, CART, CUSTOM_COUNTER -> false;
        };
    return keepsAll
        && pages.stream()
            .flatMap(page -> page.commands().stream())
            .noneMatch(command ->
                command instanceof Step.Amnesia
                    || command instanceof Step.Leave
                    || command instanceof Step.Erase
                    || (command instanceof Step.Crash && !start.isLogged()));
  }

  private String claim() {
    return isLossless()
        ? Phrases.of("claim.nothing-lost")
        : Phrases.of("claim.all-there", last().running().size());
  }

  private void writeClaim() {
    line("");
    line("# Claims must hold at the end. Each scenario under 'wrong' shows that a claim can fail.");
    line("claims:");
    line("  - id: %s", isLossless() ? "nothing-lost" : "all-there");
    line("    says: %s", quoted(claim()));
    line("    holds: %s", isLossless() ? "lost = 0" : "nodes = " + last().running().size());
    line("wrong:");
    if (isLossless()) {
      line("  - log: off");
      line("    do: [isolate n1, add 1 at n1, crash n1, restart n1, heal everything]");
      line("    fails: nothing-lost");
    } else {
      line("  - {do: %s, fails: all-there}", changeNodeCount());
    }
  }

  /// Returns a command that makes the lesson's claim about the number of nodes fail.
  private Command changeNodeCount() {
    var last = last();
    return pages.getFirst().before().running().stream()
        .map(NodeSnapshot::name)
        .filter(node -> last.node(node).map(NodeSnapshot::isRunning).orElse(false))
        .findFirst()
        .<Command>map(Step.Leave::new)
        .orElseGet(() -> new Step.Join(1));
  }

  private static String quoted(String words) {
    return '"'
        + Printable.line(words.strip().replaceAll("\\R|\\p{Cc}", " "))
            .replaceAll("\\{(?=[\\p{L}\\p{Nd}_]+})", OPENING_BRACE)
            .replace("\\", "\\\\")
            .replace("\"", "\\\"")
        + '"';
  }
}
