package hearsay.ui.model;

import hearsay.base.text.Texts;
import hearsay.journal.event.NodeNames;
import hearsay.journal.sides.Group;
import hearsay.journal.snapshot.ClusterSnapshot;
import hearsay.journal.text.SideNames;
import hearsay.run.RunController;
import hearsay.run.Scene;
import hearsay.run.SideRenaming;
import hearsay.story.Renaming;
import hearsay.ui.model.editor.SetupChanges;
import hearsay.ui.model.presentation.ShownPresentation;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import org.jspecify.annotations.Nullable;

/// The view model of the field in which a node or a side is renamed. Application thread only.
public final class Renames {
  private static final Texts RENAME = Texts.of(Renames.class, "rename");

  /// A node, or the side of the partition that holds it.
  public record Target(String node, boolean isSide) {
    public static Target ofNode(String node) {
      return new Target(node, /* isSide= */ false);
    }
  }

  private final RunController run;
  private final SetupChanges changes;
  private final ShownPresentation presentation;
  private final Supplier<ClusterSnapshot> shown;
  private final ReadOnlyObjectWrapper<@Nullable Target> target = new ReadOnlyObjectWrapper<>();
  private final ReadOnlyStringWrapper refusal = new ReadOnlyStringWrapper("");

  Renames(
      RunController run,
      ShownPresentation presentation,
      Supplier<ClusterSnapshot> shown,
      SetupChanges changes) {
    this.changes = changes;
    this.run = run;
    this.presentation = presentation;
    this.shown = shown;
  }

  public static String menuText() {
    return RENAME.get("menu");
  }

  /// What is being renamed; null while the field is closed.
  public ReadOnlyObjectProperty<@Nullable Target> targetProperty() {
    return target.getReadOnlyProperty();
  }

  /// Why the typed name is not possible; empty if it has not been refused.
  public ReadOnlyStringProperty refusalProperty() {
    return refusal.getReadOnlyProperty();
  }

  /// Whether anything can be renamed, which lessons, practice problems and recordings forbid.
  public boolean isAvailable() {
    var own = run.script().place().run();
    return presentation.get().canEditStory()
        && run.script().showsScene()
        && own.title().isEmpty()
        && own.scene().kind() != Scene.Kind.LESSON
        && run.abilities().isBuiltIn()
        && !shown.get().isTraced();
  }

  public boolean canRename(Target wanted) {
    return isAvailable()
        && (wanted.isSide()
            ? side(wanted).isPresent()
            : Renaming.canName(wanted.node()) && shown.get().node(wanted.node()).isPresent());
  }

  /// Lists the sides and the nodes that can be renamed.
  public List<Target> targets() {
    return Stream.concat(
            shown.get().groups().stream().flatMap(it -> ofSide(it.index()).stream()),
            NodeNames.sorted(shown.get().nodes().keySet()).stream().map(Target::ofNode))
        .filter(this::canRename)
        .toList();
  }

  /// Returns the side with a [Group#index].
  public Optional<Target> ofSide(int index) {
    return shown.get().groups().stream()
        .filter(it -> it.index() == index)
        .map(it -> new Target(NodeNames.sorted(it.members()).getFirst(), /* isSide= */ true))
        .findFirst();
  }

  private Optional<Group> side(Target wanted) {
    var sides = shown.get().groups();
    return sides.stream()
        .filter(it -> wanted.isSide() && sides.size() > 1 && it.members().contains(wanted.node()))
        .findFirst();
  }

  /// Returns what the window calls a target, such as "n1" or "Side A".
  public String title(Target wanted) {
    var now = shown.get();
    return side(wanted)
        .map(it -> SideNames.title(now, it))
        .orElseGet(() -> now.names().name(wanted.node()));
  }

  /// Returns the text with which the field opens. It is empty for a side that has only a letter.
  public String name(Target wanted) {
    return wanted.isSide() ? SideRenaming.sideName(shown.get(), wanted.node()) : title(wanted);
  }

  /// Opens the field, if the target can be renamed.
  public void begin(Target wanted) {
    cancel();
    if (canRename(wanted)) {
      target.set(wanted);
    }
  }

  public void cancel() {
    target.set(null);
    refusal.set("");
  }

  /// Renames the target and closes the field, or else sets the refusal.
  public void commit(String typed) {
    var renamed = target.get();
    if (renamed == null || typed.equals(name(renamed))) {
      cancel();
    } else {
      run.submit(() -> rename(renamed, typed));
    }
  }

  private void rename(Target renamed, String typed) {
    var node = renamed.node();
    SetupChanges.Naming naming =
        place ->
            renamed.isSide()
                ? SideRenaming.of(place, node, typed)
                : Renaming.ofNode(
                    node, typed, place.snapshot().names(), SideRenaming.namesIn(place.run()));
    if (isAvailable()) {
      var name = typed.isBlank() && !renamed.isSide() ? node : typed;
      changes.rename(name(renamed), name, naming, reason -> close(renamed, reason));
    } else {
      close(renamed, "");
    }
  }

  private void close(Target renamed, String reason) {
    if (renamed.equals(target.get())) { // the user may have gone on to another name
      refusal.set(reason);
      target.set(reason.isEmpty() ? null : renamed);
    }
  }
}
