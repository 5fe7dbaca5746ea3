package hearsay.journal.export;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Story;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.file.SessionFixtures;
import java.io.StringReader;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Element;
import org.xml.sax.InputSource;

class GraphTextTest {
  private static final String AWKWARD = "a\"<&\\b";

  private static Story story() {
    var story = Story.of(Rule.PN, "n1", "n2");
    var address = new PeerAddress("127.0.0.1", 9_001);
    var actor = new ActorId("x", 1);
    story.happens(new JournalEvent.NodeStarted(AWKWARD, address, actor, PnCounter.empty(), false));
    return story.happens(new JournalEvent.TopologyChanged("mesh", Story.mesh("n1", "n2", AWKWARD)));
  }

  private static String text(TextFormat format, Story story, long to) throws Exception {
    var text = new StringBuilder();
    format.write(SessionFixtures.journal(story.entries(), 1_000), 0, to, text, part -> {});
    return text.toString();
  }

  @Test
  void graphvizGetsTheMomentWithOneLineForBothWaysUnlessTheyDiffer() throws Exception {
    var story = story();
    long early = story.entries().size();
    story.applied("n1", 1);
    story.cut("n1", "n2");
    story.sever("n2", AWKWARD);
    story.crash(AWKWARD);

    assertThat(text(TextFormat.DOT, story, Long.MAX_VALUE))
        .startsWith("digraph ")
        .endsWith("}\n")
        .contains("\"n1\" [label=\"n1\\n1 (v1)\", value=\"1\", version=\"1\", state=\"running\"]")
        .contains("\"a\\\"<&\\\\b\" [label=")
        .contains("\"n1\" -> \"n2\" [state=\"cut\", dir=none, label=\"cut\"")
        .contains("\"n2\" -> \"a\\\"<&\\\\b\" [state=\"cut\", label=\"cut\"")
        .contains("\"a\\\"<&\\\\b\" -> \"n2\" [state=\"down\"");
    assertThat(text(TextFormat.DOT, story, early)).contains("label=\"n1\\n0").doesNotContain("cut");
  }

  @Test
  void graphmlIsXmlWhateverNodesAreCalled() throws Exception {
    var story = story();
    story.sever("n1", AWKWARD);
    var actor = new ActorId("x", 2);
    story.happens(new JournalEvent.NodeStarted("\0\uffff", null, actor, PnCounter.empty(), false));

    var graph =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(
                new InputSource(new StringReader(text(TextFormat.GRAPHML, story, Long.MAX_VALUE))));

    var edges = graph.getElementsByTagName("edge");
    assertThat(IntStream.range(0, edges.getLength()).mapToObj(edges::item).map(Element.class::cast))
        .extracting(edge -> edge.getAttribute("source"), Element::getTextContent)
        .contains(tuple("n1", "cut"), tuple(AWKWARD, "open"));
  }
}
