package hearsay.ui.model.editor;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// Pairs the unchanged lines of two texts, as a longest common subsequence. Of several equal lines
/// the earliest is paired, so a repeated step counts as added at the end.
final class LineAlignment {
  /// The partner of a line that was changed or removed.
  static final int NONE = -1;

  /// The most pairs of lines that are compared. Beyond it, all lines from the first difference to
  /// the last count as changed.
  private static final long MAX_PAIRS = 4_000_000;

  private LineAlignment() {}

  /// Like the other overload, but prefers that the line at index `added` of `after` is new, and so
  /// tells a new line from an equal one beside it.
  static int[] partners(List<String> before, List<String> after, int added) {
    var usual = partners(before, after);
    if (added < 0 || after.size() <= before.size()) {
      return usual;
    }
    var hidden = new ArrayList<>(after);
    hidden.set(added, "\n");
    var other = partners(before, hidden);
    return count(other) == count(usual) ? other : usual;
  }

  private static long count(int[] partners) {
    return Arrays.stream(partners).filter(it -> it != NONE).count();
  }

  /// Returns for each line of `before` its index in `after`, or [#NONE].
  static int[] partners(List<String> before, List<String> after) {
    var partners = new int[before.size()];
    Arrays.fill(partners, NONE);
    int start = 0;
    int rows = before.size();
    int columns = after.size();
    for (; rows > 0 && columns > 0 && before.get(start).equals(after.get(start)); start++) {
      partners[start] = start;
      rows--;
      columns--;
    }
    while ((long) rows * columns > MAX_PAIRS) {
      if (!before.get(start + --rows).equals(after.get(start + --columns))) {
        return partners;
      }
      partners[start + rows] = start + columns;
    }
    var common = new int[rows + 1][columns + 1];
    for (int i = rows - 1; i >= 0; i--) {
      for (int j = columns - 1; j >= 0; j--) {
        common[i][j] =
            before.get(start + i).equals(after.get(start + j))
                ? common[i + 1][j + 1] + 1
                : Math.max(common[i + 1][j], common[i][j + 1]);
      }
    }
    for (int i = 0, j = 0; i < rows && j < columns; ) {
      if (before.get(start + i).equals(after.get(start + j))) {
        partners[start + i++] = start + j++;
      } else if (common[i + 1][j] >= common[i][j + 1]) {
        i++;
      } else {
        j++;
      }
    }
    return partners;
  }
}
