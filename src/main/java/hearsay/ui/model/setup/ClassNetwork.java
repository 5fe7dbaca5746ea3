package hearsay.ui.model.setup;

import hearsay.base.text.Texts;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.snapshot.NodeSnapshot;
import hearsay.teach.classroom.Classroom;
import hearsay.teach.classroom.ClassroomClient;
import hearsay.ui.model.command.CommandGate;
import hearsay.ui.model.message.Captions;
import hearsay.ui.model.message.Notice;
import hearsay.ui.model.message.Notices;
import java.net.InetAddress;
import java.util.Optional;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyIntegerWrapper;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import org.jspecify.annotations.Nullable;

/// View model of the classroom that this window hosts or has joined. Application thread only.
public final class ClassNetwork {
  private static final Texts TEXTS = Texts.of(ClassNetwork.class);

  private final CommandGate gate;
  private final Captions captions;
  private final Notices notices;
  private final ReadOnlyObjectWrapper<Optional<Classroom>> classroom =
      new ReadOnlyObjectWrapper<>(Optional.empty());
  private final ReadOnlyIntegerWrapper count = new ReadOnlyIntegerWrapper();
  private final ReadOnlyBooleanWrapper open = new ReadOnlyBooleanWrapper(true);
  private @Nullable ClassroomClient seat;
  private @Nullable Notice errorNotice;

  ClassNetwork(CommandGate gate, Captions captions, Notices notices) {
    this.gate = gate;
    this.captions = captions;
    this.notices = notices;
  }

  /// Hosts a classroom. The caller remains responsible for closing it.
  public void host(Classroom opened) {
    classroom.set(Optional.of(opened));
  }

  public void join(ClassroomClient taken) {
    seat = taken;
  }

  boolean hasJoined() {
    return seat != null;
  }

  public ReadOnlyObjectProperty<Optional<Classroom>> classroomProperty() {
    return classroom.getReadOnlyProperty();
  }

  /// The number of student laptops that have joined the hosted classroom.
  public ReadOnlyIntegerProperty countProperty() {
    return count.getReadOnlyProperty();
  }

  /// Whether more laptops may join the hosted classroom.
  public ReadOnlyBooleanProperty openProperty() {
    return open.getReadOnlyProperty();
  }

  /// Opens or closes the classroom to new laptops. Opening also lets removed laptops rejoin.
  public void setOpen(boolean isWanted) {
    var held = classroom.get();
    if (held.isPresent()) {
      held.get().setOpen(isWanted);
      open.set(isWanted);
      captions.showText(TEXTS.phrase(isWanted ? "class.open" : "class.closed"));
    }
  }

  /// Disconnects an external node from the classroom. The node's updates remain in the counter.
  public void remove(ClusterSnapshot snapshot, String node) {
    var found = snapshot.node(node).map(NodeSnapshot::address).orElse(null);
    if (found != null) {
      var name = snapshot.displayName(node);
      var address = InetAddress.ofLiteral(found.host());
      classroom.get().ifPresent(held -> held.remove(address, name));
      gate.command(
          TEXTS.get("removing", name),
          cluster -> {
            cluster.asCluster().removeExternalNode(node);
            return TEXTS.phrase("class.removed", name);
          },
          captions::showText);
    }
  }

  void onFrame() {
    classroom.get().ifPresent(held -> count.set(held.count()));
    var reason = seat == null ? "" : seat.problem();
    if (errorNotice != null && !errorNotice.text().equals(reason)) {
      notices.dismiss(errorNotice);
      errorNotice = null;
    }
    if (errorNotice == null && !reason.isEmpty()) {
      errorNotice = Notice.warning(reason, TEXTS.phrase("class.trouble.remedy"));
      notices.add(errorNotice);
    }
  }
}
