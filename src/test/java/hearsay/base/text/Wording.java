package hearsay.base.text;

import java.util.regex.Pattern;

/// Looks up expected texts by key, so that tests do not depend on the wording.
public enum Wording {
  CLASSROOM("hearsay.teach.classroom.texts"),
  HELP("hearsay.cli.help"),
  CLI("hearsay.cli.texts"),
  PROCESS("hearsay.cluster.process.texts"),
  CLUSTER("hearsay.cluster.texts"),
  CONFORMANCE("hearsay.verify.conformance.texts"),
  FILE("hearsay.base.file.texts"),
  BUGS("hearsay.journal.event.mistakes"),
  EVENT("hearsay.journal.event.texts"),
  RECORDING("hearsay.journal.texts"),
  EVENT_TEXT("hearsay.journal.text.texts"),
  SPREAD("hearsay.journal.spread.texts"),
  VERDICT("hearsay.journal.verdict.texts"),
  QUESTION("hearsay.ui.model.question"),
  CLOCKS("hearsay.ui.model.narration.clock.texts"),
  SETTINGS("hearsay.ui.model.settings"),
  SPEECH("hearsay.ui.model.speech"),
  LAB("hearsay.ui.model.texts"),
  SHORTFALL("hearsay.teach.lesson.expression.shortfall"),
  COVERAGE("hearsay.teach.lesson.file.coverage"),
  GRADE("hearsay.teach.lesson.grade.texts"),
  PHRASES("hearsay.teach.lesson.record.phrases"),
  LESSON_RECORD("hearsay.teach.lesson.record.texts"),
  MAELSTROM("hearsay.verify.maelstrom.texts"),
  TEXT("hearsay.base.text.texts"),
  TLS("hearsay.engine.net.tls.texts"),
  CHART("hearsay.ui.chart.texts"),
  FAULTS("hearsay.ui.faults.texts"),
  GRAPH("hearsay.ui.graph.texts"),
  CARD_STATE("hearsay.ui.graph.state"),
  OPENED_CARD("hearsay.ui.graph.node"),
  CARD_REQUESTS("hearsay.ui.graph.requests"),
  CART("hearsay.ui.model.narration.cart"),
  INSPECTOR("hearsay.ui.inspector.texts"),
  LESSON("hearsay.ui.lesson.texts"),
  PAGE("hearsay.ui.export.page.texts"),
  PICTURE("hearsay.ui.export.picture.texts"),
  KEYS("hearsay.ui.shell.keys"),
  SHELL("hearsay.ui.shell.texts"),
  SPACETIME("hearsay.ui.spacetime.texts"),
  EVENTS("hearsay.journal.spacetime.texts"),
  TIMELINE("hearsay.ui.timeline.texts"),
  VOTE("hearsay.teach.vote.page");

  /// In [#pattern], an argument that matches any text. It cannot select a plural form.
  public static final String ANY = "\uE000";

  private final String bundle;

  Wording(String bundle) {
    this.bundle = bundle;
  }

  public Phrase phrase(String key, Object... arguments) {
    return Texts.named(bundle).phrase(key, arguments);
  }

  public String text(String key, Object... arguments) {
    return phrase(key, arguments).toString();
  }

  /// Returns a regular expression for the text. It accepts the plain apostrophes that commands
  /// print.
  public String pattern(String key, Object... arguments) {
    return Pattern.quote(text(key, arguments))
        .replace(ANY, "\\E(?s:.*)\\Q")
        .replace("‘", "\\E['‘]\\Q")
        .replace("’", "\\E['’]\\Q");
  }
}
