package hearsay.verify.conformance;

import hearsay.base.text.Texts;
import hearsay.engine.net.http.Json;
import hearsay.verify.conformance.CaseResult.Outcome;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/// The results of a conformance run, printable as text or JSON.
///
/// @param node the address of the node under test
/// @param stopReason the message given to every case that was not run, or null if all ran
public record ConformanceReport(
    String node, List<CaseResult> results, @Nullable String stopReason) {
  private static final Texts TEXTS = Texts.of(ConformanceReport.class);

  public ConformanceReport {
    results = List.copyOf(results);
  }

  /// Returns whether no case failed and at least one passed. Skipped cases affect only the mark.
  public boolean isPassed() {
    return count(results, Outcome.FAILED) == 0 && count(results, Outcome.PASSED) > 0;
  }

  /// Formats the failed cases and then the scores. If `isVerbose` is true, lists all cases that
  /// ran.
  public List<String> lines(boolean isVerbose) {
    var lines = new ArrayList<String>();
    for (var result : results) {
      boolean wasRun = !result.message().equals(stopReason);
      if (wasRun && (result.outcome() == Outcome.FAILED || isVerbose)) {
        lines.addAll(lines(result));
        lines.add("");
      }
    }
    byTopic().forEach((topic, some) -> lines.add(scoreLine(topic.title(), some)));
    lines.add(scoreLine("all", results));
    Mark.of(results).ifPresent(mark -> lines.addAll(lines(mark)));
    if (stopReason != null) {
      lines.addAll(List.of("", stopReason));
    }
    return lines;
  }

  private List<String> lines(Mark mark) {
    var lines = new ArrayList<>(List.of("", TEXTS.get("mark", title(mark))));
    mark.next()
        .ifPresent(next -> lines.add(TEXTS.get("next_mark", title(next), missingTopics(next))));
    return lines;
  }

  private String missingTopics(Mark mark) {
    return mark.missingTopics(results).stream()
        .map(CaseTopic::title)
        .collect(Collectors.joining(", "));
  }

  private static String title(Mark mark) {
    return TEXTS.get("mark." + mark.code());
  }

  private static List<String> lines(CaseResult result) {
    var lines = new ArrayList<String>();
    lines.add(
        "%s %s: %s"
            .formatted(sign(result.outcome()), result.topic().title(), CaseTitles.of(result.id())));
    lines.add("  ID: " + result.id());
    lines.add("  Rule: " + result.rule());
    if (!result.message().isEmpty()) {
      lines.add("  " + result.message());
    }
    for (var each : result.transcript()) {
      lines.add(
          "  %5d ms %s %s%s"
              .formatted(
                  each.millis(),
                  each.isSent() ? "──▶" : "◀──",
                  each.times() > 1 ? each.times() + " times " : "",
                  each.description()));
      lines.add("               " + each.hex());
    }
    return lines;
  }

  private static String sign(Outcome outcome) {
    return switch (outcome) {
      case PASSED -> "✓";
      case FAILED -> "✗";
      case SKIPPED -> "–";
    };
  }

  private static String scoreLine(String title, List<CaseResult> some) {
    long passed = count(some, Outcome.PASSED);

    var reasons =
        some.stream()
            .filter(result -> result.outcome() == Outcome.SKIPPED)
            .collect(Collectors.groupingBy(CaseResult::message, Collectors.counting()));
    long skipped = count(some, Outcome.SKIPPED);
    var text = reasons.size() == 1 ? " skipped: " + reasons.keySet().iterator().next() : " skipped";
    return "%-10s %3d of %3d%s"
        .formatted(title, passed, some.size(), skipped == 0 ? "" : ", " + skipped + text);
  }

  public ObjectNode json() {
    var root = Json.object().put("node", node).put("passed", isPassed());
    if (stopReason != null) {
      root.put("stopReason", stopReason);
    }
    Mark.of(results).ifPresent(mark -> root.put("mark", mark.code()));
    var topics = root.putObject("topics");
    byTopic()
        .forEach((topic, some) ->
            topics
                .putObject(topic.title())
                .put("passed", count(some, Outcome.PASSED))
                .put("failed", count(some, Outcome.FAILED))
                .put("skipped", count(some, Outcome.SKIPPED)));
    var cases = root.putArray("cases");
    for (var result : results) {
      var each =
          cases
              .addObject()
              .put("topic", result.topic().title())
              .put("id", result.id())
              .put("title", CaseTitles.of(result.id()))
              .put("rule", result.rule())
              .put("status", result.outcome().name().toLowerCase(Locale.ROOT))
              .put("message", result.message())
              .put("millis", result.millis());
      if (result.outcome() == Outcome.FAILED) {
        var transcript = each.putArray("exchanged");
        for (var one : result.transcript()) {
          transcript
              .addObject()
              .put("sent", one.isSent())
              .put("times", one.times())
              .put("millis", one.millis())
              .put("hex", one.hex())
              .put("meaning", one.description());
        }
      }
    }
    return root;
  }

  private Map<CaseTopic, List<CaseResult>> byTopic() {
    return results.stream()
        .collect(
            Collectors.groupingBy(
                CaseResult::topic, () -> new EnumMap<>(CaseTopic.class), Collectors.toList()));
  }

  private static long count(List<CaseResult> some, Outcome outcome) {
    return some.stream().filter(result -> result.outcome() == outcome).count();
  }
}
