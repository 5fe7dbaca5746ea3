package hearsay.journal.importer;

import hearsay.base.text.Texts;

/// Thrown when a line of a trace is invalid. The importer reports the line and skips it.
final class BadLineException extends Exception {
  private static final Texts TEXTS = Texts.of(BadLineException.class);
  private static final long serialVersionUID = 1;

  BadLineException(String key, Object... parts) {
    super(TEXTS.get(key, parts), null, false, false);
  }
}
