package hearsay.journal.event;

import hearsay.base.text.Texts;
import hearsay.engine.node.InjectedBug;

/// Localized names and descriptions of injected bugs.
public final class InjectedBugText {
  private static final Texts TEXTS = Texts.of(InjectedBugText.class, "mistakes");

  private InjectedBugText() {}

  public static String name(InjectedBug bug) {
    return TEXTS.get(bug.keyword() + ".name");
  }

  /// Describes which invariant the injected bug violates, and how.
  public static String invariant(InjectedBug bug) {
    return TEXTS.get(bug.keyword() + ".law");
  }
}
