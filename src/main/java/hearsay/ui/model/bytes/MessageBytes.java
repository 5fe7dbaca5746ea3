package hearsay.ui.model.bytes;

import hearsay.base.text.Texts;
import hearsay.engine.protocol.Codec;
import hearsay.engine.protocol.Frame;
import hearsay.engine.protocol.FrameFieldMap;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.PeerAddress;
import hearsay.journal.Journal;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.snapshot.AuthorColours;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.ui.model.bytes.ByteField.Role;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// The bytes of a recorded message as they crossed the socket, divided into fields. The journal
/// stores the message and its size, from which they are encoded again.
public record MessageBytes(List<ByteField> fields) {
  private static final Texts TEXTS = Texts.of(MessageBytes.class);

  /// Stands in for an address that is cut off again.
  private static final PeerAddress ANY_SENDER = new PeerAddress("any", 1);

  /// Matches the index in a field name such as "entry 2 name".
  private static final Pattern NUMBER = Pattern.compile("\\d+");

  public MessageBytes {
    fields = List.copyOf(fields);
  }

  /// Returns the bytes of the message that `entry` sends. They are unknown for a message of a
  /// trace, and for one that was recorded with another size than its encoding has.
  public static Optional<MessageBytes> of(Journal journal, JournalEntry entry) {
    if (!(entry.event() instanceof JournalEvent.FrameSent sent) || sent.note() != null) {
      return Optional.empty();
    }
    var message = sent.message();
    var bare = Codec.withoutAddress(Codec.encode(new Frame(ANY_SENDER, message)));
    // A copy that the user made has no size, because no socket carried it.
    if (sent.bytes() == bare.length || sent.bytes() == 0) {
      return Optional.of(of(bare, message));
    }
    // The sender may have had another port when it sent the message.
    return address(journal.snapshotAt(entry.position()), sent.link().from())
        .map(sender -> Codec.encode(new Frame(sender, message)))
        .filter(frame -> frame.length == sent.bytes())
        .map(frame -> of(frame, message));
  }

  private static Optional<PeerAddress> address(ClusterSnapshot snapshot, String name) {
    var known = snapshot.node(name);
    if (known.isPresent()) {
      return Optional.ofNullable(known.get().address());
    }
    try {
      return Optional.of(PeerAddress.parse(name));
    } catch (IllegalArgumentException e) {
      // The name belongs to a local node that has been removed.
      return Optional.empty();
    }
  }

  private static MessageBytes of(byte[] frame, Message message) {
    var fields = new ArrayList<ByteField>();
    int node = 0;
    for (var field : FrameFieldMap.of(frame)) {
      var number = NUMBER.matcher(field.name());
      var key = number.replaceAll("n").replace(' ', '_');
      var role = role(key, message);
      node = role == Role.NODE ? AuthorColours.usual(field.value()) : node;
      var bundleKey = (isRenamed(key, message) ? "history." : "part.") + key;
      fields.add(
          new ByteField(
              number.reset().find() ? TEXTS.get(bundleKey, number.group()) : TEXTS.get(bundleKey),
              key.equals("flags")
                  ? TEXTS.get("flags." + field.value().replace(' ', '_'))
                  : field.value(),
              field.offset(),
              HexFormat.of().formatHex(frame, field.offset(), field.offset() + field.length()),
              role,
              node));
    }
    return new MessageBytes(fields);
  }

  /// A cart's history and a vector are encoded like a PN-counter, but these fields differ in
  /// meaning.
  private static boolean isRenamed(String key, Message message) {
    return (!message.kind().type().isCounter() || message instanceof Message.OfOperations)
        && List.of("entries", "entry_n_increments", "entry_n_decrements").contains(key);
  }

  private static Role role(String key, Message message) {
    if (message instanceof Message.Whole && key.startsWith("entry_n")) {
      return Role.DETAIL;
    }
    var isVector = message instanceof Message.OfOperations;
    return switch (key) {
      case "address_length", "address" -> Role.SENDER;
      case "kind" -> Role.TYPE;
      case "version" -> Role.VERSION;
      case "counter", "value", "amount", "view", "payload" -> Role.VALUE;
      case "hash" -> Role.HASH;
      case "entry_n_name", "author_name", "actor_n_name" -> Role.NODE;
      case "entry_n_increments" -> isVector ? Role.COUNT : Role.INCREMENTS;
      case "entry_n_decrements" -> isVector ? Role.DETAIL : Role.DECREMENTS;
      default -> Role.DETAIL;
    };
  }

  /// The fields that precede the message: one zero byte, or the address until the receiver has
  /// acknowledged it.
  public List<ByteField> sender() {
    return fields.stream().takeWhile(it -> it.role() == Role.SENDER).toList();
  }

  /// The fields of the message itself.
  public List<ByteField> message() {
    return fields.subList(sender().size(), fields.size());
  }

  /// Returns the size of the message and that of the sender's address, as in "13 B + 1 B sender".
  public String size() {
    return TEXTS.get("size", length(message()), length(sender()));
  }

  public static int length(List<ByteField> fields) {
    return fields.stream().mapToInt(ByteField::length).sum();
  }

  /// Returns the bytes of some fields in hexadecimal, separated by spaces.
  public static String hex(List<ByteField> fields) {
    var digits = fields.stream().map(ByteField::hex).collect(Collectors.joining());
    return HexFormat.ofDelimiter(" ").formatHex(HexFormat.of().parseHex(digits));
  }
}
