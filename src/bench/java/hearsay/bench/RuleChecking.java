package hearsay.bench;

import static hearsay.bench.CommandTimes.compare;

import hearsay.bench.CommandTimes.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// How long `rule check` takes on Python files, as whole commands that include their start-up.
record RuleChecking(Venue venue) implements Benchmark {

  /// An OR-Set with tombstones, given what identifies an add.
  private static final String CART =
      """
      TYPE = "cart"

      def empty():
          return {"adds": set(), "tombstones": set()}

      def apply(state, op):
          if op.kind == "add":
              state["adds"].add(%s)
          else:
              state["tombstones"].update(add for add in state["adds"] if add[0] == op.item)
          return state

      def merge(a, b):
          return {part: a[part] | b[part] for part in a}

      def value(state):
          return {add[0] for add in state["adds"] - state["tombstones"]}
      """;

  /// Breaks the cart whose adds of an item are all alike.
  private static final String STORY = "n1+milk n1-milk n1+milk";

  @Override
  public List<Figure> run(Effort effort) throws IOException, InterruptedException {
    try (var folder = DiskFolder.create()) {
      var right = folder.path("right.py");
      var wrong = folder.path("wrong.py");
      Files.writeString(right, CART.formatted("(op.item, op.node, op.number)"));
      Files.writeString(wrong, CART.formatted("(op.item,)"));
      if (venue.baseline() != null || !venue.rules().isEmpty()) {
        return compareFiles(venue.rules().isEmpty() ? List.of(right) : venue.rules(), effort);
      }
      var figures = new ArrayList<Figure>();
      if (effort.equals(Effort.FULL)) { // a whole search has no small size
        figures.addAll(
            compare(
                new Run(
                    "check a Python OR-Set",
                    0,
                    venue.program(List.of("rule", "check", right.toString()))),
                new Run("check or-set", 0, venue.program(List.of("rule", "check", "or-set"))),
                effort));
      }
      figures.addAll(
          compare(
              new Run(
                  "check a failure at step 3",
                  1,
                  venue.program(List.of("rule", "check", wrong.toString()))),
              new Run(
                  "play that story",
                  0,
                  venue.program(List.of("rule", "play", wrong.toString(), STORY))),
              effort));
      return figures;
    }
  }

  /// Times each file beside the baseline's check of it or, without a baseline, beside the first
  /// file.
  private List<Figure> compareFiles(List<Path> files, Effort effort)
      throws IOException, InterruptedException {
    var baseline = venue.baseline();
    var figures = new ArrayList<Figure>();
    for (var file : files) {
      if (baseline != null) {
        var command = new ProcessBuilder(baseline.toString(), "rule", "check", file.toString());
        figures.addAll(
            compare(check(file), new Run("baseline on " + file.getFileName(), 0, command), effort));
      } else if (files.size() == 1 || !file.equals(files.getFirst())) {
        figures.addAll(compare(check(file), check(files.getFirst()), effort));
      }
    }
    return figures;
  }

  private Run check(Path file) {
    var command = venue.program(List.of("rule", "check", file.toString()));
    return new Run("check " + file.getFileName(), 0, command);
  }
}
