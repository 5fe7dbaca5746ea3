package hearsay.ui.model.selection;

import hearsay.journal.causality.EventDistance;

/// A measurement that the user has made in the displayed journal.
public sealed interface Measure {
  Measure NONE = new None();

  record None() implements Measure {}

  record Between(EventDistance distance) implements Measure {}
}
