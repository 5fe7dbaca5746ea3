package hearsay.cli.support;

import hearsay.base.text.Texts;
import hearsay.engine.crdt.Rule;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Locale;
import java.util.ResourceBundle;

/// Resource bundle of localised help texts. Picocli tries a qualified key such as
/// `hearsay.node.listen` before the plain key `listen`. In a text, `{0}` stands for the built-in
/// rules for carts.
public final class HelpTexts extends ResourceBundle {
  private static final String FILE = "help";
  private static final Texts TEXTS = Texts.of(HelpTexts.class, FILE);

  private final ResourceBundle english =
      getBundle(Texts.bundleName(HelpTexts.class, FILE), Locale.ENGLISH);

  @Override
  public Enumeration<String> getKeys() {
    return Collections.enumeration(english.keySet());
  }

  @Override
  protected Object handleGetObject(String key) {
    return CommandTexts.withAsciiQuotes(TEXTS.get(key).replace("{0}", Rule.keywords(Rule.CARTS)));
  }
}
