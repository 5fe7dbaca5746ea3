package hearsay.ui.model.narration.claim;

import hearsay.base.text.Texts;
import hearsay.journal.event.Link;
import hearsay.journal.event.NodeNames;
import hearsay.journal.recent.LinkChanges;
import hearsay.journal.snapshot.ClusterSnapshot;
import java.util.List;
import java.util.Optional;

/// What the latest cut, heal or new topology did to the connections.
///
/// @param pair one of the links, with display names, if they all join the same two nodes
/// @param isPartitioned whether the cluster has several sides
/// @param isBrief whether to give only a count, which leaves room for another claim
/// @param sequel what follows from the change
public record LinkClaim(
    LinkChanges.Change change,
    Optional<Link> pair,
    boolean isPartitioned,
    boolean isBrief,
    Optional<Claim> sequel)
    implements Claim {
  private static final Texts TEXTS = Texts.of(LinkClaim.class);

  public static LinkClaim of(LinkChanges.Change change, ClusterSnapshot now) {
    var first = change.links().getFirst();
    var isPair = change.links().stream().allMatch(it -> it.undirected().equals(first.undirected()));
    var isReversed =
        change.links().size() > 1 && NodeNames.ORDER.compare(first.from(), first.to()) > 0;
    var pair = Optional.of(isReversed ? first.reversed() : first).filter(_ -> isPair);
    return new LinkClaim(
        change, pair.map(now::withDisplayNames), now.groups().size() > 1, false, Optional.empty());
  }

  public LinkClaim brief() {
    return new LinkClaim(change, pair, isPartitioned, true, Optional.empty());
  }

  public LinkClaim followedBy(Claim next) {
    return new LinkClaim(change, pair, isPartitioned, true, Optional.of(next));
  }

  @Override
  public String text() {
    var text =
        switch (change.effect()) {
          case CLOSED -> connections("tcp.closed", "tcp.closed.brief");
          case OPENED -> connections("tcp.opened", "tcp.opened.brief");
          case ADDED_CUT ->
              TEXTS.get(
                  isBrief
                      ? "links.added.brief"
                      : isPartitioned ? "links.added.partition" : "links.added",
                  change.links().stream().map(Link::undirected).distinct().count(),
                  pair.map(NodeNames::undirected).orElse(""));
        };
    return text + sequel.map(it -> ". " + it.text()).orElse("");
  }

  private String connections(String pairKey, String countKey) {
    int count = change.links().size();
    var brief = TEXTS.get(countKey, count);
    return isBrief
        ? brief
        : pair.map(it ->
                TEXTS.get(
                    pairKey, count, NodeNames.printable(it.from()), NodeNames.printable(it.to())))
            .orElseGet(() -> TEXTS.get("tcp.each", brief));
  }

  @Override
  public List<String> nodes() {
    return isBrief || pair.isEmpty() ? List.of() : Mentions.ends(change.links());
  }
}
