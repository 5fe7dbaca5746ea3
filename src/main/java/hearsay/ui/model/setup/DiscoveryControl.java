package hearsay.ui.model.setup;

import hearsay.base.text.Detail;
import hearsay.base.text.Texts;
import hearsay.journal.event.JournalEntry;
import hearsay.journal.event.JournalEvent;
import hearsay.journal.event.Step;
import hearsay.journal.event.StoredText;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.DiscoverySnapshot;
import hearsay.teach.lesson.Page.Control;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import org.jspecify.annotations.Nullable;

/// View model for stopping and starting the discovery server. Application thread only.
public final class DiscoveryControl {
  private static final Texts TEXTS = Texts.of(DiscoveryControl.class);

  private final CommandGate gate;
  private final Captions captions;
  private final Notices notices;

  private final ClassNetwork network;

  /// The last note shown about the discovery status. It is stored so that a dismissed note does not
  /// reappear.
  private Detail lastNote = Detail.NONE;

  private @Nullable Notice unreachableNotice;

  public DiscoveryControl(CommandGate gate, Captions captions, Notices notices) {
    this.gate = gate.requiring(Control.EVERYTHING);
    this.captions = captions;
    this.notices = notices;
    this.network = new ClassNetwork(this.gate, captions, notices);
  }

  public ClassNetwork network() {
    return network;
  }

  /// Stops or starts the discovery server in the background, unless the server is external.
  public void toggleDiscovery() {
    gate.press(this::stopOrStart);
  }

  private void stopOrStart() {
    var found = gate.latest().environment().discovery();
    if (found == null) {
      captions.showText(TEXTS.phrase("discovery.none"));
    } else if (!found.isEmbedded()) {
      captions.showText(TEXTS.phrase("discovery.elsewhere"));
    } else if (found.isRunning()) {
      gate.take(new Step.CrashDiscovery());
    } else {
      startDiscovery();
    }
  }

  public void startDiscovery() {
    gate.press(() -> {
      var found = gate.latest().environment().discovery();
      if (found != null && found.isEmbedded() && !found.isRunning()) {
        gate.take(new Step.RestartDiscovery());
      }
    });
  }

  public void clear() {
    lastNote = Detail.NONE;
    unreachableNotice = null;
  }

  public void onFrame(ClusterSnapshot snapshot, Iterable<JournalEntry> fresh) {
    network.onFrame();
    fresh.forEach(entry -> onEvent(entry.event()));
    var discovery = snapshot.environment().discovery();
    reportUnreachable(discovery);
    var note = discovery == null ? Detail.NONE : discovery.note();
    if (!note.equals(lastNote)) {
      lastNote = note;
      if (!note.isEmpty()) {
        notices.add(
            Notice.info(
                TEXTS.phrase("discovery.note", StoredText.translate(note)),
                TEXTS.phrase("discovery.note.remedy")));
      }
    }
  }

  private void reportUnreachable(@Nullable DiscoverySnapshot discovery) {
    var isSilent = discovery != null && discovery.isUnreachable() && !network.hasJoined();
    if (discovery != null && isSilent && unreachableNotice == null) {
      unreachableNotice =
          Notice.warning(
              TEXTS.phrase("discovery.silent", shortUrl(discovery.url())),
              TEXTS.phrase("discovery.silent.remedy"));
      notices.add(unreachableNotice);
    } else if (!isSilent && unreachableNotice != null) {
      notices.dismiss(unreachableNotice);
      unreachableNotice = null;
    }
  }

  private void onEvent(JournalEvent event) {
    if (event instanceof JournalEvent.Warned(var node, var text) && node.isEmpty()) {
      notices.add(Notice.info(StoredText.translate(text), TEXTS.phrase("discovery.warned.remedy")));
    }
  }

  public static String shortUrl(String url) {
    return url.replaceFirst("^https?://", "").replaceFirst("/$", "");
  }
}
