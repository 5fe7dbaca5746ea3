package hearsay.ui.export.sheet;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import hearsay.teach.practice.Handout;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.export.picture.PictureExport;
import hearsay.ui.spacetime.layout.Labelling;
import java.io.IOException;

/// A self-contained web page with problems or their solutions, for printing on A4 or Letter.
public final class PracticeSheet {
  private static final Texts TEXTS = Texts.of(PracticeSheet.class);

  /// The zoom lets two small figures share a page. It also scales the greatest height, which then
  /// leaves room for the text on a Letter page.
  private static final String STYLE =
      """
      @page { margin: 15mm; }
      @page wide { size: landscape; }
      @media screen { body { max-width: 250mm; } }
      body { font: 11pt/1.35 Inter, Helvetica, Arial, sans-serif; margin: auto; }
      h1 { font-size: 16pt; margin: 0 0 2mm; }
      h2 { font-size: 12pt; margin: 0; overflow-wrap: anywhere; }
      p { margin: 1.5mm 0; }
      section { break-inside: avoid; padding-top: 6mm; }
      svg { display: block; zoom: 0.7; max-width: 100%; height: auto; max-height: 270mm; }
      .wide { page: wide; }
      .wide svg { max-height: 180mm; }
      .rules, code { font-size: 9.5pt; color: #333; }
      """;

  /// The width in pixels beyond which a figure's text would be under 6 pt on an upright page.
  private static final double WIDE = 1_700;

  private final boolean isSolution;
  private final StringBuilder sections = new StringBuilder();
  private int count;

  public PracticeSheet(boolean isSolution) {
    this.isSolution = isSolution;
  }

  /// Draws a problem. Must not run on the JavaFX thread.
  ///
  /// @return what a teacher must know before printing it; empty if all is well
  public String add(Handout handout) throws IOException {
    var exercise = handout.exercise();
    var figure =
        PictureExport.figure(handout.session(), Labelling.of(exercise.labels(), !isSolution));
    var problem = handout.problem();
    sections.append(figure.width() > WIDE ? "<section class=\"wide\">\n" : "<section>\n");
    if (count == 0) { // outside the section, it would get a page of its own before a wide one
      append("<h1>%s</h1>", title());
    }
    append("<h2>%s</h2>", TEXTS.get("problem", ++count, handout.title()));
    append("<p>%s</p>", exercise.task());
    append("<p class=\"rules\">%s</p>", exercise.rules());
    sections.append(figure.svg().substring(figure.svg().indexOf("<svg")));
    if (isSolution && problem != null) {
      append("<p><code>%s</code></p>", problem.text());
    }
    sections.append("</section>\n");
    return figure.warning();
  }

  private void append(String element, String text) {
    sections.append(element.replace("%s", SvgSurface.escaped(text))).append('\n');
  }

  private String title() {
    return TEXTS.get(isSolution ? "solutions" : "problems");
  }

  public String html() {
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
        .formatted(Language.current().getLanguage(), SvgSurface.escaped(title()), STYLE, sections);
  }
}
