package hearsay.ui.shell.action;

import hearsay.base.text.Language;
import hearsay.base.text.Texts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.ResourceBundle;

/// A search index of the actions that exist when it is created. Case, accents and word order are
/// ignored. The bundle `keywords` lists everyday words for an action or group, by its ID.
public final class ActionSearch {
  private static final String PATH_SEPARATOR = " › ";

  /// An action, the name of its top-level menu, and its path within that menu.
  ///
  /// @param keywords further words by which the action is found
  /// @param summary prose in which a query finds only a weak match
  public record Result(Action action, String menu, String title, String keywords, String summary) {
    /// Returns the submenus that lead to the action, each followed by a separator.
    String path() {
      int last = title.lastIndexOf(PATH_SEPARATOR);
      return last < 0 ? "" : title.substring(0, last + PATH_SEPARATOR.length());
    }

    String name() {
      return title.substring(path().length());
    }
  }

  private final ResourceBundle keywords =
      ResourceBundle.getBundle(
          Texts.bundleName(ActionSearch.class, "keywords"), Language.current());
  private final List<Result> all = new ArrayList<>();

  public ActionSearch(ActionList actions) {
    actions.menus().forEach(menu -> collect(menu, menu.text().get(), "", "", true));
  }

  /// Adds results that are not in the action list.
  public void addAll(List<Result> results) {
    all.addAll(results);
  }

  private String keywordsOf(String id) {
    return keywords.containsKey(id) ? ", " + keywords.getString(id) : "";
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
                    words + keywordsOf(action.id()),
                    ""));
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

  /// Returns the matching actions, best match first. Among equal matches, enabled actions and those
  /// with shorter paths come first.
  public List<Result> find(String text) {
    record Ranked(
        Result result,
        Query.Match match,
        boolean isDisabled,
        int pathLength,
        boolean isReordered) {}
    var query = new Query(text);
    var pathLengths = new HashMap<String, Integer>();
    return all.stream()
        .flatMap(it ->
            query.match(it).stream()
                .map(match ->
                    new Ranked(
                        it,
                        match,
                        !it.action().isEnabled(),
                        pathLengths.computeIfAbsent(it.path(), path -> Query.words(path).size()),
                        !query.hasOrderOf(it))))
        .sorted(
            Comparator.comparing(Ranked::match)
                .thenComparing(Ranked::isDisabled)
                .thenComparingInt(Ranked::pathLength)
                .thenComparing(Ranked::isReordered))
        .map(Ranked::result)
        .toList();
  }

  /// Whether the result matches well enough to run without being chosen from the list.
  public static boolean isGoodMatch(Result result, String query) {
    return new Query(query).match(result).filter(it -> it != Query.Match.WEAK).isPresent();
  }

  /// Whether the text contains every word of the query.
  public static boolean matches(String text, String query) {
    return new Query(query).occursIn(text);
  }
}
