package hearsay.ui.model.lesson;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/// A list that is read once, when it is first asked for. Application thread only.
final class LazyList<T> {
  private final Consumer<Consumer<List<T>>> reader;
  private final ReadOnlyObjectWrapper<List<T>> items = new ReadOnlyObjectWrapper<>(List.of());
  private final List<Consumer<List<T>>> waiting = new ArrayList<>();

  /// @param reader starts to read, and later passes at least one item to its argument
  LazyList(Consumer<Consumer<List<T>>> reader) {
    this.reader = reader;
  }

  /// Empty until the items have been read.
  ReadOnlyObjectProperty<List<T>> property() {
    return items.getReadOnlyProperty();
  }

  /// Passes the items to `found`, at once if they have been read.
  void load(Consumer<List<T>> found) {
    if (!items.get().isEmpty()) {
      found.accept(items.get());
      return;
    }
    waiting.add(found);
    if (waiting.size() == 1) {
      reader.accept(read -> {
        items.set(read);
        waiting.forEach(each -> each.accept(read));
        waiting.clear();
      });
    }
  }
}
