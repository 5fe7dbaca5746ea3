package hearsay.ui.model.narration.claim;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// A sentence for beginners about updates, such as how one spread.
///
/// @param text the text; may be empty
/// @param nodes the nodes that the text names
public record UpdateSummary(String text, List<String> nodes) {
  private static final Texts TEXTS = Texts.of(UpdateSummary.class);

  public static final UpdateSummary NONE = plain("");

  public static UpdateSummary plain(String text) {
    return new UpdateSummary(text, List.of());
  }

  /// Formats a text. An argument that is itself a `UpdateSummary` contributes its nodes.
  public static UpdateSummary sentence(String key, Object... arguments) {
    var nodes =
        Stream.of(arguments)
            .map(it -> it instanceof UpdateSummary part ? part.nodes : List.<String>of());
    var words = Stream.of(arguments).map(it -> it instanceof UpdateSummary part ? part.text : it);
    return new UpdateSummary(TEXTS.get(key, words.toArray()), Mentions.all(nodes));
  }

  public UpdateSummary followedBy(UpdateSummary next) {
    return new UpdateSummary(text + next.text, Mentions.all(Stream.of(nodes, next.nodes)));
  }

  public static UpdateSummary names(Collection<String> nodes, ClusterSnapshot now) {
    var shown = nodes.stream().map(now::displayName).toList();
    return new UpdateSummary(Mentions.text(shown), Mentions.named(nodes));
  }
}
