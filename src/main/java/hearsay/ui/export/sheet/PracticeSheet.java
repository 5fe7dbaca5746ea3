package hearsay.ui.export.sheet;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.teach.practice.Exercise;
import hearsay.teach.practice.Handout;
import hearsay.teach.practice.Pair;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.export.picture.FxThread;
import java.io.IOException;
import java.util.List;
import java.util.Locale;

/// Two self-contained web pages, with problems and with their solutions, for A4 or Letter. Only the
/// solutions have the seeds, from which anyone could get the answers.
public final class PracticeSheet {
  private static final Texts TEXTS = Texts.of(PracticeSheet.class);

  /// A wide problem is rotated on its upright page, because Safari ignores `size: landscape`. A
  /// solution's story is there to be copied; without it, both sheets have the same pages.
  private static final String STYLE =
      """
      @page { margin: 12mm; }
      :root { --width: %smm; --height: %smm; --header: %smm; }
      body { font: 9.5pt/1.25 Helvetica, Arial, sans-serif; margin: auto; }
      header { display: flex; align-items: baseline; gap: 2mm; height: var(--header); }
      header span { width: 80mm; border-bottom: 0.2mm solid; }
      h1 { font-size: 16pt; margin: 0 auto 0 0; }
      h2 { font-size: 11pt; margin: 0; padding-top: 3mm; overflow-wrap: anywhere; }
      p { margin: 1mm 0 0; }
      section { break-inside: avoid; display: flow-root; }
      figure { margin: 0; max-width: 100%%; }
      svg { display: block; width: 100%%; height: auto; }
      table { border-spacing: 0; }
      td, th { padding: 1mm 5mm 0 0; text-align: left; line-height: 4mm; }
      .task { font-size: 11pt; }
      @media screen {
        body { max-width: var(--height); padding: 5mm; }
        section { margin-bottom: 8mm; }
      }
      @media print {
        body { width: var(--width); }
        p:has(code) { display: none; }
        .sideways { height: var(--height); contain: size layout; }
        .sideways > div {
          width: var(--height); transform-origin: 0 0;
          transform: translateY(var(--height)) rotate(-90deg);
        }
      }
      """
          .formatted(SheetFigure.PAGE_WIDTH, SheetFigure.PAGE_HEIGHT, SheetFigure.HEADER);

  /// A generous average width of a character, in ems.
  private static final double CHARACTER_EM = 0.54;

  private static final double PAIR_MM = 5;

  private final StringBuilder questions = new StringBuilder();
  private final StringBuilder solutions = new StringBuilder();
  private final int perPage;
  private int count;

  /// Creates empty sheets for this many problems.
  public PracticeSheet(int problems) {
    perPage = Math.min(problems, 2);
  }

  /// Draws a problem and its solution. Must not run on the JavaFX thread.
  ///
  /// @return what a teacher must know before printing it; empty if all is well
  public String add(Handout handout) throws IOException {
    count++;
    try {
      FxThread.start();
      return FxThread.get(() -> {
        var figure = figure(handout);
        questions.append(section(handout, figure, false));
        solutions.append(section(handout, figure, true));
        var warning = figure.warning();
        return warning.isEmpty() ? "" : TEXTS.get("warning", count, warning);
      });
    } catch (FxThread.Failure e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /// Lays out a figure in the room that its text leaves under `STYLE`.
  private SheetFigure figure(Handout handout) {
    var exercise = handout.exercise();
    int pairs = exercise.pairs().size();
    return SheetFigure.of(
        handout,
        perPage,
        width ->
            2
                + height(heading(handout, true), 12, width)
                + height(exercise.task(), 11, width)
                + height(exercise.rules(), 9.5, width)
                + (pairs == 0 ? 0 : height(exercise.pairTask(), 11, width) + pairs * PAIR_MM));
  }

  /// Estimates the height of a paragraph with its margin. Lengths are in millimetres.
  private static double height(String text, double points, double width) {
    var em = points * SheetFigure.POINT;
    return 1 + Math.ceil(text.length() * CHARACTER_EM * em / width) * 1.25 * em;
  }

  private static String heading(Handout handout, boolean isSolution) {
    return isSolution && handout.problem() != null
        ? TEXTS.get("seeded", handout.title(), handout.name())
        : handout.title();
  }

  private String section(Handout handout, SheetFigure figure, boolean isSolution) {
    var exercise = handout.exercise();
    var html =
        new StringBuilder(figure.isSideways() ? "<section class=\"sideways\">" : "<section>");
    html.append("<div>\n");
    if (count == 1) { // outside the section, it would get a page of its own before a wide one
      html.append(element("<header><h1>%s</h1>", title(isSolution)));
      html.append(isSolution ? "" : element("%s<span></span>", TEXTS.get("name")));
      html.append("</header>\n");
    }
    html.append(element("<h2>%s</h2>", TEXTS.get("problem", count, heading(handout, isSolution))));
    html.append(element("<p class=\"task\">%s</p>", exercise.task()));
    html.append(element("<p class=\"rules\">%s</p>", exercise.rules()));
    html.append(String.format(Locale.ROOT, "<figure style=\"width: %.1fmm\">", figure.width()));
    html.append(figure.svg(isSolution ? exercise.boxes() : List.of())).append("</figure>\n");
    html.append(exercise.pairs().isEmpty() ? "" : pairs(exercise, isSolution));
    var problem = handout.problem();
    if (isSolution && problem != null) {
      html.append(element("<p><code>%s</code></p>", problem.text()));
    }
    return html.append("</div></section>\n").toString();
  }

  private static String pairs(Exercise exercise, boolean isSolution) {
    var html = new StringBuilder(element("<p class=\"task\">%s</p><table>", exercise.pairTask()));
    for (var pair : exercise.pairs()) {
      html.append(element("<tr><th>%s</th>", exercise.boxes().get(pair.first()).name()));
      for (var order : Pair.Order.values()) {
        var isTicked = isSolution && order == pair.answer();
        html.append(element(isTicked ? "<td><b>☒ %s</b></td>" : "<td>☐ %s</td>", order.title()));
      }
      html.append(element("<th>%s</th></tr>", exercise.boxes().get(pair.second()).name()));
    }
    return html.append("</table>\n").toString();
  }

  private static String element(String template, String text) {
    return template.replace("%s", SvgSurface.escaped(text)) + "\n";
  }

  private static String title(boolean isSolution) {
    return TEXTS.get(isSolution ? "solutions" : "problems");
  }

  public String questions() {
    return html(title(false), questions);
  }

  public String solutions() {
    return html(title(true), solutions);
  }

  private static String html(String title, CharSequence sections) {
    return """
    <!DOCTYPE html>
    <html lang="%s">
    <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <title>%s</title>
    <style>
    %s</style>
    </head>
    <body>
    %s</body>
    </html>
    """
        .formatted(Language.current().getLanguage(), SvgSurface.escaped(title), STYLE, sections);
  }
}
