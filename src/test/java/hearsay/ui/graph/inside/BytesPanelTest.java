package hearsay.ui.graph.inside;

import static org.assertj.core.api.Assertions.assertThat;

import hearsay.cluster.Cluster;
import hearsay.cluster.Clusters;
import hearsay.engine.crdt.ActorId;
import hearsay.engine.crdt.PnCounter;
import hearsay.engine.crdt.Rule;
import hearsay.engine.crdt.VersionedCounter;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Story;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.ui.draw.Palette;
import hearsay.ui.draw.SvgSurface;
import hearsay.ui.graph.geometry.Box;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BytesPanelTest {
  private static final Box WINDOW = new Box(0, 0, 900, 130);
  private static final int TIMEOUT_MILLIS = 30_000;
  private static final Pattern TEXT = Pattern.compile("<text[^>]*>([^<]*)</text>");
  private static final Pattern BYTES =
      Pattern.compile("(?:.*sender: )?((?:\\p{XDigit}{2} ?)+)|\\+([\\d,]+) B|(\\d+)×00");

  static Stream<Rule> counters() {
    return Stream.of(Rule.VERSIONED, Rule.PN);
  }

  @ParameterizedTest
  @MethodSource("counters")
  void theBytesDrawnAreThoseThatAPlainSocketReceives(Rule rule) throws IOException {
    var isVersioned = rule.equals(Rule.VERSIONED);
    Message question =
        isVersioned
            ? new Message.Pull(new VersionedCounter(0, 0))
            : new Message.Request(null, null, PnCounter.empty());
    try (var cluster = Cluster.start(Clusters.settings(1).withRule(rule));
        var server = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        var asking = new Socket("127.0.0.1", cluster.address("n1").port())) {
      cluster.operate("n1", 300).join();
      var own = new PeerAddress("127.0.0.1", server.getLocalPort());
      var asked = Codec.encode(new Frame(own, question));
      asking.getOutputStream().write(asked);
      server.setSoTimeout(TIMEOUT_MILLIS);
      var received = new ArrayList<String>();
      try (var answering = server.accept()) {
        answering.setSoTimeout(TIMEOUT_MILLIS);
        var in = new DataInputStream(answering.getInputStream());
        received.add(readFrame(in, isVersioned));
        // Frames carry the address until the node has read this acknowledgement. The loop ends
        // with a PUSH or a STATE without it.
        answering.getOutputStream().write(0);
        while (!received.getLast().startsWith(isVersioned ? "0002" : "0014")) {
          asking.getOutputStream().write(asked);
          received.add(readFrame(in, isVersioned));
        }
      }

      var journal = cluster.journal();
      var sent =
          Clusters.events(cluster, JournalEvent.FrameSent.class)
              .filter(it -> it.link().to().equals(own.toString()))
              .toList();
      assertThat(received).hasSizeGreaterThan(1);
      var drawn = new ArrayList<String>();
      for (int i = 0; i < received.size(); i++) {
        var panel =
            ShownBytesTest.at(
                new ShownBytes(), journal, journal.latest(), sent.get(i).frame(), Set.of());
        drawn.add(drawn(panel, new Box(0, 0, 1_340, 130)));
        assertThat(received.get(i)).matches(drawn.getLast());
      }
      if (isVersioned) {
        assertThat(drawn).isEqualTo(received);
      } else {
        assertThat(drawn).anyMatch(it -> it.endsWith("6e31.{16}ac0200"));
      }
    }
  }

  @Test
  void aPushHasThirteenBytesInThreeFieldsEvenOnAPhone() {
    var panel = panel(new Message.Push(new VersionedCounter(3, 3)));

    assertThat(drawn(panel, new Box(0, 0, 400, 110)))
        .isEqualTo("00" + "02" + "00000003" + "0000000000000003");
    assertThat(texts(panel, WINDOW))
        .contains("PUSH from n1 to n2: 13 bytes", "type: PUSH", "version 3", "counter 3");
  }

  @Test
  void aBoxWithoutRoomStaysEmpty() {
    var panel = panel(new Message.Push(new VersionedCounter(3, 3)));

    assertThat(texts(panel, new Box(0, 0, 0, 130))).isEmpty();
    assertThat(texts(panel, new Box(0, 0, 900, 0))).isEmpty();
  }

  @Test
  void aLongMessageIsFoldedButEveryByteIsCounted() {
    var entries = PnCounter.empty();
    for (int i = 1; i <= 40; i++) {
      entries = entries.plus(new ActorId("n" + i, i), i, 0);
    }
    var message = new Message.State(entries);

    for (var box : List.of(WINDOW, new Box(0, 0, 640, 95), new Box(0, 0, 400, 110))) {
      assertThat(HexFormat.of().formatHex(bare(message))).matches(drawn(panel(message), box));
      assertThat(texts(panel(message), box)).contains("6e").hasSizeLessThan(45);
    }
  }

  private static byte[] bare(Message message) {
    return Codec.withoutAddress(Codec.encode(new Frame(new PeerAddress("any", 1), message)));
  }

  private static Panel panel(Message message) {
    var story = Story.of(Rule.PN, "n1", "n2");
    var frame = new FrameKey(1, 1, 0);
    story.happens(
        new JournalEvent.FrameSent(frame, new Link("n1", "n2"), message, bare(message).length));
    var journal = story.spread(1);
    var shown =
        (BytesPanel)
            ShownBytesTest.at(new ShownBytes(), journal, journal.latest(), frame, Set.of());
    return new BytesPanel(shown.title().replace(" (selected)", ""), shown.bytes(), shown.names());
  }

  /// Reads one frame as the description of the protocol has it, without Hearsay's decoder.
  private static String readFrame(DataInputStream in, boolean isVersioned) throws IOException {
    var frame = new ByteArrayOutputStream();
    int addressLength = in.readUnsignedByte();
    frame.write(addressLength);
    frame.write(in.readNBytes(addressLength + 1));
    var next = in.readNBytes(4);
    frame.write(next);
    frame.write(in.readNBytes(isVersioned ? 8 : ByteBuffer.wrap(next).getInt()));
    return HexFormat.of().formatHex(frame.toByteArray());
  }

  private static List<String> texts(Panel panel, Box box) {
    var svg = SvgSurface.elements(surface -> panel.paint(surface, box, Palette.of(false)));
    return TEXT.matcher(String.join("", svg)).results().map(it -> it.group(1)).toList();
  }

  /// Returns a pattern for the digits that are painted, in which folded bytes match anything.
  private static String drawn(Panel panel, Box box) {
    var pattern = new StringBuilder();
    for (var text : texts(panel, box)) {
      var bytes = BYTES.matcher(text);
      if (bytes.matches()) {
        pattern.append(
            bytes.group(1) != null
                ? bytes.group(1).replace(" ", "")
                : bytes.group(2) != null
                    ? ".{" + 2 * Integer.parseInt(bytes.group(2).replace(",", "")) + "}"
                    : "00".repeat(Integer.parseInt(bytes.group(3))));
      }
    }
    return pattern.toString();
  }
}
