package hearsay.ui.graph.model;

/// The shape of the lower part of an opened card. Lengths are in em.
public enum OpenedForm {
  /// The peers, the timer, the disk's status and its records each have a line.
  TALL(12, 7, 4.1),
  /// The peers share a line with the timer, and the disk's status stands beside its records.
  WIDE(17, 4.9, 3.35);

  /// The width from which on a card has the wide form.
  private static final double WIDE_FROM_EMS = 16;

  private final double widthEms;
  private final double heightEms;
  private final double diskEms;

  OpenedForm(double widthEms, double heightEms, double diskEms) {
    this.widthEms = widthEms;
    this.heightEms = heightEms;
    this.diskEms = diskEms;
  }

  static OpenedForm ofCard(double widthEms) {
    return widthEms >= WIDE_FROM_EMS ? WIDE : TALL;
  }

  /// Returns the form of a lower part of this size, in any unit.
  public static OpenedForm ofPanel(double width, double height) {
    return ofCard(width / height * (TALL.heightEms + WIDE.heightEms) / 2);
  }

  /// The least width that the texts need.
  double widthEms() {
    return widthEms;
  }

  public double heightEms() {
    return heightEms;
  }

  /// The part of the height that lies below the memory's box.
  public double diskEms() {
    return diskEms;
  }
}
