package hearsay.ui.inspector.content;

import java.util.Locale;

/// The semantic style of a text. The text must also be understandable without its colour.
public enum Tone {
  PLAIN,
  QUIET,
  STRONG,
  CUT;

  public String style() {
    return "tone-" + name().toLowerCase(Locale.ROOT);
  }
}
