package hearsay.ui.inspector;

import hearsay.base.text.Texts;
import hearsay.engine.node.gossip.GossipMode;
import hearsay.engine.node.gossip.GossipStyle;
import hearsay.engine.protocol.Message;
import hearsay.engine.protocol.MessageKind;
import hearsay.journal.event.FrameKey;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Link;
import hearsay.journal.event.StoredText;
import hearsay.journal.spread.FrameHistory;
import hearsay.ui.inspector.content.Action;
import hearsay.ui.inspector.content.Cell;
import hearsay.ui.inspector.content.Inspection;
import hearsay.ui.inspector.content.InspectorFormat;
import hearsay.ui.inspector.content.Row;
import hearsay.ui.inspector.content.Section;
import hearsay.ui.inspector.content.SectionColumn;
import hearsay.ui.inspector.content.Tone;
import hearsay.ui.model.bytes.ByteField;
import hearsay.ui.model.bytes.MessageBytes;
import hearsay.ui.model.format.TimeFormat;
import hearsay.ui.model.selection.Selection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// The inspector content for a message: its timing, payload, encoding and effect on the receiver.
record MessageInspection(
    InspectionContext context, FrameHistory story, JournalEvent.FrameSent sent) {
  private static final Texts TEXTS = Texts.of(MessageInspection.class);

  /// The maximum number of message bytes displayed; the clipboard still gets the whole message.
  private static final int MAX_BYTES = 512;

  /// Maximum number of bytes displayed for a node's last message.
  private static final int MAX_LAST_BYTES = 96;

  /// The maximum number of message fields displayed; a message can have about 10,000 fields.
  private static final int MAX_FIELDS = 80;

  /// Durations shorter than this are shown in cluster time, because wall-clock time is too coarse.
  private static final long MIN_REAL_MILLIS = 20;

  /// Builds the inspector content for a message. `story` is empty if the message has not been sent
  /// yet or is no longer in the journal.
  static Inspection of(
      InspectionContext context, Selection.Frame frame, Optional<FrameHistory> story) {
    if (story.isPresent() && story.get().sent().event() instanceof JournalEvent.FrameSent sent) {
      return new MessageInspection(context, story.get(), sent).inspection();
    }
    var isEarly = frame.sentPosition() >= context.end();
    return Inspection.notice(
        TEXTS.get("message", frame.link()), "", TEXTS.get(isEarly ? "message.early" : "forgotten"));
  }

  static Section lastMessage(InspectionContext context, NodeHistory.Received received) {
    var delivery = received.delivery();
    var text =
        TEXTS.get(
            "heard.what",
            delivery.kind(),
            context.snapshot().displayName(delivery.link().from()),
            effect(delivery));
    var rows = new ArrayList<Row>();
    rows.add(new Row.Cells(List.of(Cell.of(text)), Row.Highlight.NONE, received.selection()));
    var journal = context.journal();
    var bytes =
        journal
            .find(received.selection().sentPosition())
            .flatMap(it -> MessageBytes.of(journal, it));
    bytes.ifPresent(known -> rows.add(dump(known, MAX_LAST_BYTES)));
    return new Section(
        TEXTS.get("heard"),
        bytes.map(it -> MessageBytes.hex(it.fields())).orElse(""),
        SectionColumn.FULL_WIDTH,
        rows);
  }

  /// Returns the fields that begin within the first `max` bytes, cut off there.
  private static Row dump(MessageBytes bytes, int max) {
    var more = MessageBytes.length(bytes.fields()) - max;
    return new Row.Bytes(
        bytes.fields().stream().filter(it -> it.offset() < max).map(it -> it.until(max)).toList(),
        more <= 0 ? "" : TEXTS.get("bytes.more", InspectorFormat.bytes(more)));
  }

  private Inspection inspection() {
    var note = sent.note();
    if (note != null) { // a message from a trace has no bytes or Hearsay message kind
      var text = note.text().isEmpty() ? "" : note.text() + " ";
      return new Inspection(
          text + sent.link(), "", state(), tone(), List.of(transitSection()), actions());
    }
    var sections = new ArrayList<Section>();
    sections.add(Section.of("", Row.text(meaning(sent.message()))));
    var bytes = MessageBytes.of(context.journal(), story.sent());
    bytes.ifPresent(known ->
        sections.add(
            new Section(
                TEXTS.get("bytes"),
                MessageBytes.hex(known.fields()),
                SectionColumn.FACTS,
                List.of(
                    dump(known, MAX_BYTES), Row.labelled(TEXTS.get("wire.size"), known.size())))));
    if (bytes.isEmpty()) {
      var size = Row.labelled(TEXTS.get("wire.size"), InspectorFormat.bytes(sent.bytes()));
      sections.add(Section.of(TEXTS.get("bytes"), size));
    }
    sections.add(transitSection());
    sections.addAll(
        PayloadSection.of(context.snapshot(), sent.message(), firstDelivery(), sent.link().to()));
    bytes.ifPresent(known -> sections.add(fields(known.fields())));
    return new Inspection(
        sent.message().kind() + " " + titled(sent.link()),
        "",
        state(),
        tone(),
        sections,
        actions());
  }

  private Link titled(Link link) {
    var from = context.snapshot().displayName(link.from());
    var to = context.snapshot().displayName(link.to());
    return from.equals(to) ? link : new Link(from, to);
  }

  private Section transitSection() {
    var rows = new ArrayList<Row>();
    rows.add(Row.labelled(TEXTS.get("wire.sent"), context.timeText(story.sent())));
    story.later().forEach(entry -> addEnd(rows, entry));
    if (endOf(story).isEmpty()) {
      rows.add(Row.labelled(TEXTS.get("wire.now"), inFlightText()));
    }
    if (sent.note() == null) {
      rows.add(Row.labelled(TEXTS.get("wire.frame"), InspectorFormat.frame(sent.frame())));
    }
    return Section.of(TEXTS.get("wire"), SectionColumn.FACTS, rows);
  }

  private void addEnd(List<Row> rows, JournalEntry entry) {
    switch (entry.event()) {
      case JournalEvent.FrameDelivered delivered when delivered.note() != null ->
          rows.add(
              Row.labelled(
                  TEXTS.get("wire.arrived"),
                  TEXTS.get(
                      "wire.arrived.trace",
                      context.timeText(entry),
                      TimeFormat.span(
                          (entry.wallMillis() - story.sent().wallMillis()) * 1_000_000))));
      case JournalEvent.FrameDelivered delivered ->
          rows.add(
              Row.labelled(
                  end(delivered.frame(), "wire.arrived", "wire.arrived.copy"),
                  TEXTS.get(
                      "wire.arrived.when",
                      context.timeText(entry),
                      after(entry),
                      effect(delivered))));
      case JournalEvent.FrameLost lost ->
          rows.add(
              Row.labelled(
                  end(lost.frame(), "wire.lost", "wire.lost.copy"),
                  TEXTS.get(
                      "wire.lost.when",
                      context.timeText(entry),
                      StoredText.translate(lost.reason()))));
      case JournalEvent.ClusterEvent _,
          JournalEvent.NodeEvent _,
          JournalEvent.OperationEvent _,
          JournalEvent.FrameEvent _,
          JournalEvent.LinkEvent _,
          JournalEvent.GossipEvent _,
          JournalEvent.DiscoveryEvent _ -> {
        // FrameHeld adds only the due time, which is shown separately.
      }
    }
  }

  /// Formats the wall-clock time between the message's send event and `entry`.
  private String after(JournalEntry entry) {
    var millis = entry.wallMillis() - story.sent().wallMillis();
    return TimeFormat.span(
        millis < MIN_REAL_MILLIS ? entry.atNanos() - story.sent().atNanos() : millis * 1_000_000);
  }

  private static String end(FrameKey frame, String key, String copyKey) {
    return frame.copy() == 0 ? TEXTS.get(key) : TEXTS.get(copyKey, frame.copy());
  }

  private String inFlightText() {
    var flight = context.snapshot().flights().get(sent.frame());
    if (flight == null) {
      return TEXTS.get("wire.unknown");
    }
    var name = flight.name();
    if (name != null) {
      return TEXTS.get("wire.waiting", name);
    }
    return flight.isExternal()
        ? TEXTS.get("wire.foreign")
        : TEXTS.get("wire.due", context.realSpanText(flight.dueNanos() - context.now()));
  }

  private static Optional<JournalEvent> endOf(FrameHistory story) {
    return story.later().stream()
        .map(JournalEntry::event)
        .filter(event -> event instanceof JournalEvent.FrameDelivered || isLost(event))
        .findFirst();
  }

  private Optional<JournalEvent.FrameDelivered> firstDelivery() {
    return story.later().stream()
        .map(JournalEntry::event)
        .filter(JournalEvent.FrameDelivered.class::isInstance)
        .map(JournalEvent.FrameDelivered.class::cast)
        .findFirst();
  }

  private String state() {
    // A duplicate may still wait after its original has arrived.
    for (var waiting : context.snapshot().waiting()) {
      if (waiting.frame().original().equals(sent.frame())) {
        return TEXTS.get("message.waiting", String.valueOf(waiting.name()));
      }
    }
    var end = endOf(story);
    if (end.isPresent()) {
      return TEXTS.get(isLost(end.get()) ? "message.lost" : "message.arrived");
    }
    var flight = context.snapshot().flights().get(sent.frame());
    return TEXTS.get(flight == null || flight.isExternal() ? "message.unknown" : "message.flying");
  }

  private Tone tone() {
    return endOf(story).map(end -> isLost(end) ? Tone.CUT : Tone.PLAIN).orElse(Tone.QUIET);
  }

  private static boolean isLost(JournalEvent end) {
    return end instanceof JournalEvent.FrameLost;
  }

  private Section fields(List<ByteField> all) {
    var rows = new ArrayList<Row>();
    all.stream()
        .limit(MAX_FIELDS)
        .map(it -> new Row.Field(it.name(), it.value(), it.offset(), it.length()))
        .forEach(rows::add);
    if (all.size() > MAX_FIELDS) {
      rows.add(Row.text(TEXTS.get("parts.more", all.size() - MAX_FIELDS)));
    }
    return Section.of(TEXTS.get("parts"), SectionColumn.FIELDS, rows);
  }

  private List<Action> actions() {
    var position = story.sent().position();
    return List.of(
        Action.of(TEXTS.get("do.causality"), new Action.Command.ShowCausality(position)),
        Action.of(TEXTS.get("do.go_to.sending"), new Action.Command.GoTo(position)));
  }

  /// In a round, the meaning of a message depends on the style under which it was sent.
  private String meaning(Message message) {
    var kind = message.kind();
    var mode = modeWhenSent();
    if (mode.hasRounds() && (kind == MessageKind.STATE || kind == MessageKind.PUSH)) {
      return TEXTS.get(mode.isReply(kind) ? "round.reply" : "round.push");
    }
    if (mode.hasRounds() && (kind == MessageKind.REQUEST || kind == MessageKind.PULL)) {
      return TEXTS.get(mode.style() == GossipStyle.PULL ? "round.pull" : "round.exchange");
    }
    if (message instanceof Message.Graft(var actors) && actors.isEmpty()) {
      return TEXTS.get("meaning.greeting");
    }
    if (message instanceof Message.Delta(var entries) && entries.isEmpty()) {
      return TEXTS.get("meaning.offer");
    }
    return TEXTS.get("meaning." + kind.name().toLowerCase(Locale.ROOT));
  }

  private GossipMode modeWhenSent() {
    return context.snapshot().rounds().round() == 0
        ? GossipMode.TREE
        : context.journal().snapshotAt(story.sent().position()).rounds().mode();
  }

  private static String effect(JournalEvent.FrameDelivered delivery) {
    var reason = StoredText.translate(delivery.reason());
    return switch (delivery.reception()) {
      case CHANGED ->
          reason.isEmpty() ? TEXTS.get("effect.taught") : TEXTS.get("effect.taught.why", reason);
      case KNEW -> redundant(delivery.kind(), reason);
      case BUFFERED -> TEXTS.get("value.buffered");
      case REFUSED ->
          reason.isEmpty() ? TEXTS.get("effect.refused") : TEXTS.get("effect.refused.why", reason);
      case IGNORED ->
          reason.isEmpty() ? TEXTS.get("effect.ignored") : TEXTS.get("effect.ignored.why", reason);
    };
  }

  private static String redundant(MessageKind kind, String reason) {
    if (!reason.isEmpty()) {
      return TEXTS.get("effect.knew.why", reason);
    }
    return switch (kind) {
      case DIGEST, DIGEST_ACK, VECTOR -> TEXTS.get("effect.equal");
      case OPERATION -> TEXTS.get("value.discarded");
      case PRUNE, GRAFT, QUERY, FEEDBACK, WRITE_ACK, READ -> TEXTS.get("effect.noted");
      case PULL,
          PUSH,
          REQUEST,
          DELTA,
          STATE,
          WRITE,
          READ_REPLY,
          READ_REPAIR,
          CART_PULL,
          COUNTER_PULL,
          CART_PUSH,
          COUNTER_PUSH,
          RESEND ->
          TEXTS.get("effect.knew");
    };
  }
}
