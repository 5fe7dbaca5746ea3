package hearsay.ui.graph.inside;

import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.flight.FeaturedMessage;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.model.bytes.MessageBytes;
import hearsay.ui.model.presentation.Concealed;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Makes the panel of bytes for a moment. It remembers its last result to save work, but the result
/// depends only on the arguments and the language. Needs no JavaFX. Not thread-safe.
public final class ShownBytes {
  private static final Texts BYTES = Texts.of(ShownBytes.class, "bytes");

  /// What a panel is made from. The title changes with the language and the nodes' names.
  private record Source(JournalEntry sent, String title, boolean hasLength) {}

  private final FeaturedMessage featured = new FeaturedMessage();
  private @Nullable Source source;
  private Panel panel = hint("");

  /// Returns the bytes of the [FeaturedMessage] at `now`, a snapshot of the journal, or a hint.
  ///
  /// @param picked the message that the user selected, if any
  public Panel at(
      Journal journal, ClusterSnapshot now, @Nullable FrameKey picked, Set<Concealed> concealed) {
    if (concealed.contains(Concealed.STATE)) {
      return hint(BYTES.get("hidden"));
    }
    if (now.isTraced()) {
      return hint(BYTES.get("trace"));
    }
    var entry =
        featured.at(journal, now, picked, !concealed.contains(Concealed.TRAFFIC)).orElse(null);
    if (entry == null) {
      return hint(BYTES.get("none"));
    }
    var isPicked = picked != null && picked.original().equals(FeaturedMessage.sent(entry).frame());
    var hasLength = !concealed.contains(Concealed.CONCLUSIONS);
    var next = new Source(entry, title(entry, now, OptionalInt.empty(), isPicked), hasLength);
    if (!next.equals(source)) {
      source = next;
      var bytes = MessageBytes.of(journal, entry).orElse(null);
      if (bytes == null) {
        panel = hint(BYTES.get("unknown"));
      } else {
        var length =
            hasLength ? OptionalInt.of(MessageBytes.length(bytes.message())) : OptionalInt.empty();
        panel = new BytesPanel(title(entry, now, length, isPicked), bytes);
      }
    }
    return panel;
  }

  private static BytesPanel hint(String text) {
    return new BytesPanel(text, null);
  }

  private static String title(
      JournalEntry entry, ClusterSnapshot now, OptionalInt length, boolean isPicked) {
    var sent = FeaturedMessage.sent(entry);
    var from = now.displayName(sent.link().from(), entry.position());
    var to = now.displayName(sent.link().to(), entry.position());
    var type = MessageContent.name(sent.message().kind());
    var name = now.names().in(BYTES.get("title", type, from, to));
    var title = length.isPresent() ? BYTES.get("length", name, length.getAsInt()) : name;
    return isPicked ? BYTES.get("picked", title) : title;
  }
}
