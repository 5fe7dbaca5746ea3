package hearsay.ui.model.message;

import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.JournalEvent.BytesRejected;
import hearsay.journal.event.StoredText;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import org.jspecify.annotations.Nullable;

/// Warnings that stay until dismissed. The status bar shows the newest. Application thread only.
public final class Notices {
  private static final Texts TEXTS = Texts.of(Notices.class);

  /// The maximum number of stored notices. Adding another notice drops the oldest.
  public static final int MAX_NOTICES = 3;

  /// How long a protocol violation notice stays after the last violation.
  static final long PROTOCOL_ERROR_SHOWN_NANOS = 15_000_000_000L;

  /// The rejection code for a laptop that the teacher has removed. Such rejections show no notice.
  private static final String REMOVED_BY_HAND = "TLS_WITHDRAWN";

  private final ObservableList<Notice> shown = FXCollections.observableArrayList();

  /// Recent protocol violations, keyed by remote host. The least recent entry comes first.
  private final LinkedHashMap<String, ProtocolErrors> protocolErrors = new LinkedHashMap<>();

  private final Set<Notice> urgent = new HashSet<>();

  private Consumer<Notice> onAdded = _ -> {};
  private long nowNanos;
  private @Nullable Notice refusal;

  public Notices() {}

  public ObservableList<Notice> shown() {
    return shown;
  }

  /// Sets what hears of each new notice.
  public void setOnAdded(Consumer<Notice> listener) {
    onAdded = listener;
  }

  public void dismiss(Notice notice) {
    shown.remove(notice);
  }

  /// Shows a notice as the newest, in place of one with the same text. So a refusal that is
  /// repeated is seen and heard again.
  public void add(Notice notice) {
    shown.removeIf(other -> other.text().equals(notice.text()));
    if (shown.size() == MAX_NOTICES) {
      shown.removeFirst();
    }
    shown.add(notice);
    onAdded.accept(notice);
  }

  /// Like [#add], for a notice about the user's work. It outlasts [#clear], and no caption hides
  /// it.
  public void addUrgent(Notice notice) {
    urgent.retainAll(shown);
    urgent.add(notice);
    add(notice);
  }

  public boolean isUrgent(Notice notice) {
    return urgent.contains(notice);
  }

  /// Shows a notice that a cluster change failed, replacing any earlier notice of that kind.
  public void refuse(Notice notice) {
    withdrawRefusal();
    refusal = notice;
    add(notice);
  }

  public void withdrawRefusal() {
    shown.remove(refusal);
  }

  public void failedToStart(String reason) {
    refuse(Notice.warning(TEXTS.phrase("start.failed", reason), TEXTS.phrase("start.remedy")));
  }

  public void onEvent(JournalEvent event) {
    if (event instanceof JournalEvent.BytesRejected rejected
        && !rejected.rule().equals(REMOVED_BY_HAND)) {
      onEvent(rejected);
    } else if (event instanceof JournalEvent.LogRecovered(var node, _, var dropped)
        && !dropped.isEmpty()) {
      var problem = TEXTS.phrase("log.dropped", node, StoredText.translate(dropped));
      add(Notice.info(problem, TEXTS.phrase("log.remedy")));
    }
  }

  /// Reports a protocol violation, with one notice per remote host. A dismissed notice reappears
  /// only if the host stops violating the protocol for a while and then resumes.
  void onEvent(JournalEvent.BytesRejected rejected) {
    var source = ProtocolErrors.sourceOf(rejected);
    var before = protocolErrors.remove(source);
    var now = ProtocolErrors.after(before, rejected, nowNanos);
    if (before == null) {
      add(now.notice());
    } else {
      shown.replaceAll(notice -> notice.equals(before.notice()) ? now.notice() : notice);
    }
    protocolErrors.put(source, now);
    if (protocolErrors.size() > MAX_NOTICES) {
      shown.remove(protocolErrors.pollFirstEntry().getValue().notice());
    }
  }

  /// Removes the notices about hosts that have stopped violating the protocol.
  public void onFrame(long realNanos) {
    nowNanos = realNanos;
    while (!protocolErrors.isEmpty()
        && realNanos - protocolErrors.firstEntry().getValue().atNanos()
            >= PROTOCOL_ERROR_SHOWN_NANOS) {
      shown.remove(protocolErrors.pollFirstEntry().getValue().notice());
    }
  }

  public void clear() {
    shown.retainAll(urgent);
    protocolErrors.clear();
  }

  /// A summary of one host's recent protocol violations, including which nodes detected them.
  private record ProtocolErrors(
      String source, Set<String> nodes, long count, BytesRejected last, long atNanos) {

    ProtocolErrors {
      nodes = Set.copyOf(nodes);
    }

    /// Returns the remote address without the port, because the port differs for every connection.
    static String sourceOf(BytesRejected rejected) {
      int port = rejected.remote().lastIndexOf(':');
      return port < 0 ? rejected.remote() : rejected.remote().substring(0, port);
    }

    static ProtocolErrors after(
        @Nullable ProtocolErrors before, BytesRejected rejected, long nowNanos) {
      var nodes = new TreeSet<>(before == null ? Set.of() : before.nodes());
      nodes.add(rejected.node());
      long count = rejected.count() + (before == null ? 0 : before.count());
      return new ProtocolErrors(sourceOf(rejected), nodes, count, rejected, nowNanos);
    }

    Notice notice() {
      return Notice.warning(
          TEXTS.phrase(
              "broken",
              nodes.size(),
              nodes.iterator().next(),
              last.isTlsFailure() ? 1 : 0,
              source,
              count == nodes.size() ? 1 : count,
              StoredText.translate(last.text())),
          TEXTS.phrase(last.isTlsFailure() ? "broken.disbelief" : "broken.remedy"));
    }
  }
}
