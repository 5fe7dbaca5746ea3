package hearsay.ui.shell.action;

import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// A search index of the actions that exist when it is created. Case, accents and word order are
/// ignored.
public final class ActionSearch {
  private static final String PATH_SEPARATOR = " › ";
  private static final Pattern ACCENTS = Pattern.compile("\\p{M}");

  /// An action, the name of its top-level menu, and its path within that menu.
  public record Result(Action action, String menu, String title) {}

  private final List<Result> all = new ArrayList<>();

  public ActionSearch(ActionList actions) {
    actions.menus().forEach(menu -> collect(menu, menu.text().get(), "", true));
  }

  private void collect(ActionGroup group, String menu, String path, boolean isEnabled) {
    for (var entry : group.entries().get()) {
      switch (entry) {
        case Action action ->
            all.add(
                new Result(action.enabledIf(() -> isEnabled), menu, path + action.text().get()));
        case ActionGroup inner ->
            collect(
                inner,
                menu,
                path + inner.text().get() + PATH_SEPARATOR,
                isEnabled && inner.enabled().getAsBoolean());
        case MenuEntry.Separator _ -> {}
      }
    }
  }

  /// Returns the matching actions, best match first. Among equal matches, enabled and top-level
  /// actions come first.
  public List<Result> find(String query) {
    return all.stream()
        .filter(result -> matches(result.menu() + " " + result.title(), query))
        .sorted(
            Comparator.comparingInt((Result result) -> rank(result, normalize(query)))
                .thenComparing(result -> !result.action().isEnabled())
                .thenComparing(result -> result.title().contains(PATH_SEPARATOR)))
        .toList();
  }

  private static int rank(Result result, String query) {
    var name = normalize(result.action().text().get());
    if (name.startsWith(query)) {
      return name.equals(query) ? 0 : 1;
    }
    return normalize(result.title()).startsWith(query) ? 2 : 3;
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
