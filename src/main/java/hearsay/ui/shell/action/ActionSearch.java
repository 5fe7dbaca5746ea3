package hearsay.ui.shell.action;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A search index of the actions that exist when it is created. Case, accents and word order are
/// ignored. The bundle `keywords` lists everyday words for an action or group, by its ID.
public final class ActionSearch {
  private static final String PATH_SEPARATOR = " › ";
  private static final Pattern ACCENTS = Pattern.compile("\\p{M}");

  /// What explains a name, as in "Majority (W=3, R=3): a minority must wait".
  private static final Pattern EXPLANATION = Pattern.compile("( \\(|: ).*");

  /// An action, the name of its top-level menu, and its path within that menu.
  ///
  /// @param keywords further words by which the action is found
  public record Result(Action action, String menu, String title, String keywords) {
    private String text() {
      return menu + " " + title + " " + keywords;
    }
  }

  private final ResourceBundle keywords =
      ResourceBundle.getBundle(
          Texts.bundleName(ActionSearch.class, "keywords"), Language.current());
  private final List<Result> all = new ArrayList<>();

  public ActionSearch(ActionList actions) {
    addMenus(actions.menus());
  }

  public void addMenus(List<ActionGroup> menus) {
    menus.forEach(menu -> collect(menu, menu.text().get(), "", "", true));
  }

  /// Adds results that are not in a menu.
  public void addAll(List<Result> results) {
    all.addAll(results);
  }

  private String keywordsOf(String id) {
    return keywords.containsKey(id) ? " " + keywords.getString(id) : "";
  }

  private void collect(
      ActionGroup group, String menu, String path, String words, boolean isEnabled) {
    for (var entry : group.entries().get()) {
      switch (entry) {
        case Action action ->
            all.add(
                new Result(
                    action.enabledIf(() -> isEnabled),
                    menu,
                    path + action.text().get(),
                    words + keywordsOf(action.id())));
        case ActionGroup inner ->
            collect(
                inner,
                menu,
                path + inner.text().get() + PATH_SEPARATOR,
                words + keywordsOf(inner.id()),
                isEnabled && inner.enabled().getAsBoolean());
        case MenuEntry.Separator _ -> {}
      }
    }
  }

  /// Returns the matching actions, best match first. Among equal matches, enabled and top-level
  /// actions come first.
  public List<Result> find(String query) {
    return all.stream()
        .filter(result -> matches(result.text(), query))
        .sorted(
            Comparator.comparingInt((Result result) -> rank(result, normalize(query)))
                .thenComparing(result -> !result.action().isEnabled())
                .thenComparing(result -> result.title().contains(PATH_SEPARATOR)))
        .toList();
  }

  private static int rank(Result result, String query) {
    var name = normalize(result.action().text().get());
    if (name.startsWith(query)) {
      return name.equals(query) || EXPLANATION.matcher(name).replaceFirst("").equals(query) ? 0 : 1;
    }
    if ((PATH_SEPARATOR + normalize(result.title())).contains(PATH_SEPARATOR + query)) {
      return 2;
    }
    if (startsWord(name, query)) {
      return 3;
    }
    // A match in the middle of a word, such as "cap" in "escape", comes last.
    return startsWord(normalize(result.text()), query) ? 4 : 5;
  }

  private static boolean startsWord(String text, String query) {
    return (" " + text.replaceAll("[,(]", " ")).contains(" " + query);
  }

  /// Whether the text contains every word of the query.
  public static boolean matches(String text, String query) {
    return Stream.of(normalize(query).split(" ")).allMatch(normalize(text)::contains);
  }

  private static String normalize(String text) {
    var decomposed =
        Normalizer.normalize(text.strip().toLowerCase(Locale.ROOT), Normalizer.Form.NFKD);
    return ACCENTS
        .matcher(decomposed)
        .replaceAll("")
        .replace('ı', 'i')
        .replace('–', '-')
        .replace('−', '-')
        .replace('’', '\'');
  }
}
