package hearsay.journal.file.migration;

import hearsay.base.text.Detail;
import java.util.ResourceBundle;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Writes details as recordings of version 4 did. These sentences are never reworded.
public final class LegacySentences {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)\\*?}");
  private static final ResourceBundle TABLE =
      ResourceBundle.getBundle("hearsay.journal.file.migration.legacy-details");

  private LegacySentences() {}

  /// Returns the detail's old sentence if it has one, and otherwise its current English text.
  public static String format(Detail detail) {
    if (!(detail instanceof Detail.Keyed(var key, var arguments)) || !TABLE.containsKey(key)) {
      return detail.toString();
    }
    return PLACEHOLDER
        .matcher(TABLE.getString(key))
        .replaceAll(it -> {
          int index = Integer.parseInt(it.group(1));
          return Matcher.quoteReplacement(
              index < arguments.size() ? format(arguments.get(index)) : "");
        });
  }
}
