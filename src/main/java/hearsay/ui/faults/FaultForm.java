package hearsay.ui.faults;

import hearsay.engine.fault.LinkFaults;
import hearsay.journal.text.FaultText;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;

/// The form for editing link faults. Unedited fields leave each link's value unchanged. Delays are
/// in milliseconds of real time. Application thread only.
final class FaultForm {
  private static final double PERCENT = 100;

  private final FaultField latency = new FaultField("Latency", FaultField.Unit.MILLIS);
  private final FaultField jitter = new FaultField("Jitter", FaultField.Unit.MILLIS);
  private final FaultField loss = new FaultField("Loss", FaultField.Unit.PERCENT);
  private final FaultField duplication = new FaultField("Duplication", FaultField.Unit.PERCENT);
  private final FaultField reordering = new FaultField("Reordering", FaultField.Unit.PERCENT);
  private final BooleanProperty cut = new SimpleBooleanProperty();
  private final BooleanProperty cutMixed = new SimpleBooleanProperty();
  private boolean isCutNow;
  private boolean isCutMixedNow;

  List<FaultField> fields() {
    return List.of(latency, jitter, loss, duplication, reordering);
  }

  BooleanProperty cutProperty() {
    return cut;
  }

  /// Whether only some of the edited links are cut, in which case the form leaves cuts unchanged.
  BooleanProperty cutMixedProperty() {
    return cutMixed;
  }

  void onChange(Runnable action) {
    fields().forEach(field -> field.textProperty().subscribe((before, after) -> action.run()));
    cut.subscribe((before, after) -> action.run());
    cutMixed.subscribe((before, after) -> action.run());
  }

  boolean isValid() {
    return fields().stream().allMatch(FaultField::isValid);
  }

  boolean isEdited() {
    return isCutEdited() || fields().stream().anyMatch(FaultField::isEdited);
  }

  private boolean isCutEdited() {
    return cut.get() != isCutNow || cutMixed.get() != isCutMixedNow;
  }

  /// Shows the links' current faults in the unedited fields.
  ///
  /// @param clockRate cluster time per unit of real time; positive
  void setCurrent(Collection<LinkFaults> now, double clockRate) {
    latency.setCurrent(common(now, it -> FaultText.realMillis(it.latencyNanos(), clockRate)));
    jitter.setCurrent(common(now, it -> FaultText.realMillis(it.jitterNanos(), clockRate)));
    loss.setCurrent(common(now, it -> it.loss() * PERCENT));
    duplication.setCurrent(common(now, it -> it.duplication() * PERCENT));
    reordering.setCurrent(common(now, it -> it.reordering() * PERCENT));
    var wasTouched = isCutEdited();
    var cuts = now.stream().map(LinkFaults::isSevered).collect(Collectors.toSet());
    isCutMixedNow = cuts.size() > 1;
    isCutNow = cuts.equals(Set.of(true));
    if (!wasTouched) {
      resetCut();
    }
  }

  private static String common(Collection<LinkFaults> all, ToDoubleFunction<LinkFaults> number) {
    var texts =
        all.stream()
            .map(faults -> FaultText.number(number.applyAsDouble(faults)))
            .collect(Collectors.toSet());
    return switch (texts.size()) {
      case 0 -> "0";
      case 1 -> texts.iterator().next();
      default -> "";
    };
  }

  void reset() {
    fields().forEach(FaultField::reset);
    resetCut();
  }

  private void resetCut() {
    cut.set(isCutNow);
    cutMixed.set(isCutMixedNow);
  }

  /// Fills the form with the requested faults. Cut links stay cut, unless `requested` is
  /// [LinkFaults#NONE].
  void fill(LinkFaults requested, double clockRate) {
    latency.type(FaultText.realMillis(requested.latencyNanos(), clockRate));
    jitter.type(FaultText.realMillis(requested.jitterNanos(), clockRate));
    loss.type(requested.loss() * PERCENT);
    duplication.type(requested.duplication() * PERCENT);
    reordering.type(requested.reordering() * PERCENT);
    if (requested.equals(LinkFaults.NONE)) {
      cut.set(false);
      cutMixed.set(false);
    } else {
      resetCut();
    }
  }

  /// Marks the form as unedited after its values have been applied to the links.
  void commit() {
    fields().forEach(FaultField::commit);
    isCutNow = cut.get();
    isCutMixedNow = cutMixed.get();
  }

  /// Returns a thread-safe function that applies the current edits to a link's faults. The form
  /// must be valid.
  UnaryOperator<LinkFaults> change(double clockRate) {
    var isCut = Optional.of(cut.get()).filter(_ -> isCutEdited() && !cutMixed.get());
    var latencyNanos = typed(latency).map(millis -> FaultText.clusterNanos(millis, clockRate));
    var jitterNanos = typed(jitter).map(millis -> FaultText.clusterNanos(millis, clockRate));
    var lost = probability(loss);
    var doubled = probability(duplication);
    var overtaken = probability(reordering);
    return now ->
        new LinkFaults(
            isCut.orElse(now.isSevered()),
            latencyNanos.orElse(now.latencyNanos()),
            jitterNanos.orElse(now.jitterNanos()),
            lost.orElse(now.loss()),
            doubled.orElse(now.duplication()),
            overtaken.orElse(now.reordering()));
  }

  private static Optional<Double> typed(FaultField field) {
    return field.isEdited() ? Optional.of(field.value()) : Optional.empty();
  }

  private static Optional<Double> probability(FaultField field) {
    return typed(field).map(percent -> percent / PERCENT);
  }
}
