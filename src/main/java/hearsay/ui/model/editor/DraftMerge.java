package hearsay.ui.model.editor;

import static hearsay.ui.model.editor.LineAlignment.NONE;

import hearsay.story.Lecture;
import hearsay.story.StoryException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/// A three-way merge by lines, which carries a change of the run's draft into the typed text.
///
/// It has no conflicts. A line that the user typed or changed always stays, and so does a line that
/// the run added. Where both add lines, the typed ones come first, except that clicked steps stay
/// before a typed `scene:` line, in the scene in which they were taken, and before typed words
/// after which they would not be valid.
public final class DraftMerge {
  private static final Pattern SCENE = Pattern.compile("(?i)\\h*scene\\h*[:：]");

  /// A line that the draft puts after the clicked steps.
  private static final Pattern TRAILING = Pattern.compile("(keep|show) ");

  private final List<String> base;
  private final List<String> typed;
  private final String typedText;
  private final boolean isTypedFirst;

  /// The index in [#typed] of each line of [#base].
  private final int[] kept;

  private final List<String> merged = new ArrayList<>();

  /// How many lines of [#typed] have been copied to [#merged] or left out.
  private int copied;

  private DraftMerge(String base, String typed, boolean isTypedFirst) {
    this.isTypedFirst = isTypedFirst;
    typedText = typed;
    this.base = base.lines().toList();
    this.typed = typed.lines().toList();
    kept = LineAlignment.partners(this.base, this.typed);
  }

  /// Returns `typed`, which is an edit of `base`, with the change from `base` to `draft`.
  ///
  /// @param place the line of the draft that is shown, counted from 1, or 0 if it is unknown
  static String merge(String base, String typed, String draft, int place) {
    var usual = new DraftMerge(base, typed, /* isTypedFirst= */ true).with(draft, place);
    if (isValid(usual) || !isValid(typed)) {
      return usual;
    }
    // A step that did not wait for the one before cannot follow words.
    var other = new DraftMerge(base, typed, /* isTypedFirst= */ false).with(draft, place);
    return isValid(other) ? other : usual;
  }

  private static boolean isValid(String text) {
    try {
      var _ = Lecture.parse(text);
      return true;
    } catch (StoryException _) {
      return false;
    }
  }

  private String with(String draft, int place) {
    var lines = with(draft.lines().toList(), place);
    return lines.equals(typed)
        ? typedText
        : String.join("\n", lines) + (lines.isEmpty() ? "" : "\n");
  }

  /// Returns where a position in the text `before` a merge is `after` it. If its line is gone, that
  /// is the end of the nearest line above.
  public static int movedCaret(String before, int caret, String after) {
    var lines = List.of(after.split("\n", -1));
    var partners = LineAlignment.partners(List.of(before.split("\n", -1)), lines);
    int own = (int) before.chars().limit(caret).filter(it -> it == '\n').count();
    for (int line = own; line >= 0; line--) {
      if (partners[line] != NONE) {
        int start = lines.stream().limit(partners[line]).mapToInt(it -> it.length() + 1).sum();
        int column = caret - (before.lastIndexOf('\n', caret - 1) + 1);
        return start + (line == own ? column : lines.get(partners[line]).length());
      }
    }
    return 0;
  }

  private List<String> with(List<String> draft, int place) {
    var partners = LineAlignment.partners(stripped(base), stripped(draft), place - 1);
    int next = 0;
    for (int line = 0; line < base.size(); line++) {
      // `keep` lines follow the clicked steps, and so move with them below the typed lines.
      boolean moves = partners[line] > next && base.get(line).startsWith("keep ");
      if (partners[line] != NONE && !moves) {
        insert(line, draft.subList(next, partners[line]));
        next = partners[line] + 1;
      } else if (kept[line] != NONE) {
        copyUpTo(kept[line]);
        copied++;
        if (!TRAILING.matcher(base.get(line)).lookingAt()) {
          // A step that replaces another, as after Back, takes its place among the typed lines.
          int end =
              Arrays.stream(partners, line, partners.length)
                  .filter(it -> it != NONE)
                  .findFirst()
                  .orElse(draft.size());
          merged.addAll(draft.subList(next, end));
          next = end;
        }
      }
    }
    insert(base.size(), draft.subList(next, draft.size()));
    copyUpTo(typed.size());
    return merged;
  }

  /// Adds the lines that the draft has gained before a line of [#base], or at its end.
  private void insert(int line, List<String> added) {
    if (added.isEmpty()) {
      return;
    }
    // The user has replaced base[first, last) with typed[from, to). Either may be empty.
    int first = line;
    while (first > 0 && kept[first - 1] == NONE) {
      first--;
    }
    int last = line;
    while (last < base.size() && kept[last] == NONE) {
      last++;
    }
    int from = first == 0 ? 0 : kept[first - 1] + 1;
    int to = last == base.size() ? typed.size() : kept[last];
    int nextScene =
        scenes(typed, from, to).skip(scenes(base, first, line).count()).findFirst().orElse(to);
    if (line > 0 || base.isEmpty()) {
      copyUpTo(
          isTypedFirst
              ? Math.min(nextScene, to - (last - line))
              : from + Math.min(line - first, to - from));
    } else if (nextScene < to && !isScene(base.getFirst())) {
      // The first scene needs a heading once a second follows, but the user has typed one.
      copyUpTo(nextScene + 1);
      merged.addAll(added.subList(isScene(added.getFirst()) ? 1 : 0, added.size()));
      return;
    }
    merged.addAll(added);
  }

  private void copyUpTo(int end) {
    for (; copied < end; copied++) {
      merged.add(typed.get(copied));
    }
  }

  private static IntStream scenes(List<String> lines, int from, int to) {
    return IntStream.range(from, to).filter(it -> isScene(lines.get(it)));
  }

  private static boolean isScene(String line) {
    return SCENE.matcher(line).lookingAt();
  }

  /// A draft that rewrites an untitled scene drops the space after `scene:`, which is no change.
  private static List<String> stripped(List<String> lines) {
    return lines.stream().map(String::strip).toList();
  }
}
