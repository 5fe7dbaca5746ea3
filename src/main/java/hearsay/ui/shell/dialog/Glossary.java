package hearsay.ui.shell.dialog;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import java.text.Collator;
import java.text.Normalizer;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;

/// The terms of the glossary in the current language.
final class Glossary {
  private static final Texts TERMS = Texts.of(Glossary.class, "glossary");

  record Term(String key, String name, String definition) {}

  private Glossary() {}

  /// Returns the terms whose name contains the query, then those whose definition does, each in
  /// alphabetical order. Case, accents, spaces and punctuation are ignored.
  static List<Term> search(String query) {
    var wanted = normalize(query);
    return ResourceBundle.getBundle(Texts.bundleName(Glossary.class, "glossary")).keySet().stream()
        .map(Glossary::term)
        .filter(term -> normalize(TERMS.get(term.key())).contains(wanted))
        .sorted(
            Comparator.comparing((Term term) -> !normalize(term.name()).contains(wanted))
                .thenComparing(Term::name, Collator.getInstance(Language.current())))
        .toList();
  }

  static Term term(String key) {
    var parts = TERMS.get(key).split(":", 2);
    return new Term(key, parts[0], parts[1].strip());
  }

  private static String normalize(String text) {
    return Normalizer.normalize(text.toUpperCase(Locale.ROOT), Normalizer.Form.NFD)
        .replaceAll("[^\\p{L}\\p{N}]", "");
  }
}
