package hearsay.ui.graph.inside;

import hearsay.base.text.ShortNames;
import hearsay.base.text.Texts;
import hearsay.journal.Journal;
import hearsay.journal.JournalPages;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent.FrameSent;
import hearsay.journal.landing.Landing;
import hearsay.journal.landing.Landings;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.graph.flight.MessageContent;
import hearsay.ui.model.bytes.MessageBytes;
import hearsay.ui.model.narration.claim.Mentions;
import hearsay.ui.model.presentation.Concealed;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Makes the panel of bytes for a moment. It remembers its last result to save work, but the result
/// depends only on the arguments and the language. Needs no JavaFX. Not thread-safe.
public final class ShownBytes {
  private static final Texts BYTES = Texts.of(ShownBytes.class, "bytes");

  /// What a panel is made from. The title changes with the language and the nodes' names.
  private record Source(JournalEntry sent, String title, boolean hasLength) {}

  private @Nullable Source source;
  private Panel panel = hint("");

  /// The journal and the message for which `pickedSend` was looked up.
  private List<Object> searched = List.of();

  private Optional<JournalEntry> pickedSend = Optional.empty();

  /// Returns the bytes of the message that is told or was told last, or a hint.
  ///
  /// @param now a snapshot of the journal
  /// @param picked the message that the user selected, if any, which is shown instead
  public Panel at(
      Journal journal,
      ClusterSnapshot now,
      Landings landings,
      @Nullable FrameKey picked,
      Set<Concealed> concealed) {
    if (concealed.contains(Concealed.STATE)) {
      return hint(BYTES.get("hidden"));
    }
    if (now.isTraced()) {
      return hint(BYTES.get("trace"));
    }
    var own = send(journal, picked).filter(it -> it.position() < now.position());
    var told = landings.told().map(Landing::flight).or(landings::earlier);
    var entry = own.or(() -> told.flatMap(it -> journal.find(it.position()))).orElse(null);
    if (entry == null) {
      return hint(BYTES.get("none"));
    }
    var isPicked = own.isPresent();
    var isEarlier = isPicked ? !isDrawn(picked, now, landings) : landings.told().isEmpty();
    var hasLength = !concealed.contains(Concealed.CONCLUSIONS);
    var receivers =
        told.filter(_ -> !isPicked)
            .map(it -> Landings.receivers(it, now))
            .orElse(List.of(((FrameSent) entry.event()).link().to()));
    var title = title(entry, receivers, now, OptionalInt.empty());
    var next = new Source(entry, qualified(title, isPicked, isEarlier), hasLength);
    if (!next.equals(source)) {
      source = next;
      var bytes = MessageBytes.of(journal, entry).orElse(null);
      if (bytes == null) {
        panel = hint(BYTES.get("unknown"));
      } else {
        var length =
            hasLength ? OptionalInt.of(MessageBytes.length(bytes.message())) : OptionalInt.empty();
        var heading = qualified(title(entry, receivers, now, length), isPicked, isEarlier);
        panel = new BytesPanel(heading, bytes, now.shortNames());
      }
    }
    return panel;
  }

  /// A copy has the bytes of its original.
  private Optional<JournalEntry> send(Journal journal, @Nullable FrameKey picked) {
    if (picked == null) {
      return Optional.empty();
    }
    List<Object> wanted = List.of(journal, picked);
    if (!wanted.equals(searched)) {
      searched = wanted;
      pickedSend =
          JournalPages.backward(journal, journal.end())
              .filter(
                  it -> it.event() instanceof FrameSent s && s.frame().equals(picked.original()))
              .findFirst();
    }
    return pickedSend;
  }

  private static boolean isDrawn(@Nullable FrameKey frame, ClusterSnapshot now, Landings landings) {
    return now.flights().containsKey(frame)
        || landings.ended().stream().anyMatch(it -> it.frame().equals(frame));
  }

  private static String qualified(String title, boolean isPicked, boolean isEarlier) {
    if (isEarlier) {
      return isPicked ? BYTES.get("picked.earlier", title) : BYTES.get("earlier", title);
    }
    return isPicked ? BYTES.get("picked", title) : title;
  }

  private static BytesPanel hint(String text) {
    return new BytesPanel(text, null, ShortNames.NONE);
  }

  private static String title(
      JournalEntry entry, List<String> receivers, ClusterSnapshot now, OptionalInt length) {
    var sent = (FrameSent) entry.event();
    var from = now.displayName(sent.link().from(), entry.position());
    var to =
        Mentions.text(receivers.stream().map(it -> now.displayName(it, entry.position())).toList());
    var type = MessageContent.name(sent.message().kind());
    var name = now.names().in(BYTES.get("title", type, from, to));
    return length.isPresent() ? BYTES.get("length", name, length.getAsInt()) : name;
  }
}
