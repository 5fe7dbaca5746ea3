package hearsay.ui.inspector.view;

import hearsay.ui.control.Visibility;
import hearsay.ui.inspector.content.Row;
import javafx.geometry.Insets;
import javafx.geometry.Orientation;
import javafx.geometry.VPos;
import javafx.scene.layout.Region;
import javafx.scene.shape.Path;
import javafx.scene.text.Text;

/// A hex dump that wraps to the available width and highlights a range of bytes.
final class HexView extends Region {
  /// Each line of the hex dump holds a multiple of this many bytes, so offsets are easy to count.
  private static final int GROUP = 4;

  private static final int CHARACTERS_PER_BYTE = 3;

  private final Row.Bytes bytes;
  private final Text text = new Text();
  private final Path highlight = new Path();
  private ByteHighlight.Bytes marked;
  private int perLine;

  HexView(Row.Bytes bytes, ByteHighlight marking) {
    this.bytes = bytes;
    getStyleClass().add("hex");
    text.getStyleClass().add("hex-text");
    text.setTextOrigin(VPos.TOP);
    highlight.getStyleClass().add("hex-light");
    highlight.setManaged(false);
    text.setManaged(false);
    getChildren().addAll(highlight, text);
    marked = marking.shownProperty().get();
    Visibility.whileShown(this, marking.shownProperty()).subscribe(this::mark);
    text.fontProperty().addListener(changed -> requestLayout());
  }

  private void mark(ByteHighlight.Bytes range) {
    marked = range;
    requestLayout();
  }

  @Override
  public Orientation getContentBias() {
    return Orientation.HORIZONTAL;
  }

  @Override
  protected double computePrefWidth(double height) {
    return 0;
  }

  @Override
  protected double computePrefHeight(double width) {
    var insets = getInsets();
    wrap(width - insets.getLeft() - insets.getRight());
    return text.getLayoutBounds().getHeight() + insets.getTop() + insets.getBottom();
  }

  @Override
  protected void layoutChildren() {
    Insets insets = getInsets();
    wrap(getWidth() - insets.getLeft() - insets.getRight());
    text.relocate(insets.getLeft(), insets.getTop());
    highlight.setLayoutX(text.getLayoutX());
    highlight.setLayoutY(text.getLayoutY());
    highlight.getElements().setAll(text.rangeShape(start(marked), end(marked)));
  }

  private int start(ByteHighlight.Bytes range) {
    return Math.min(range.offset() * CHARACTERS_PER_BYTE, text.getText().length());
  }

  /// Returns the text offset at which the range ends, excluding the trailing separator.
  private int end(ByteHighlight.Bytes range) {
    var end = (range.offset() + range.length()) * CHARACTERS_PER_BYTE - 1;
    return range.length() == 0 ? start(range) : Math.min(end, text.getText().length());
  }

  private void wrap(double width) {
    var characterWidth = characterWidth();
    var room = (int) ((width + characterWidth) / (CHARACTERS_PER_BYTE * characterWidth));
    var now = Math.max(GROUP, room / GROUP * GROUP);
    if (now != perLine) {
      perLine = now;
      text.setText(lines(bytes, now));
    }
  }

  private double characterWidth() {
    var probe = new Text("00000000");
    probe.setFont(text.getFont());
    return probe.getLayoutBounds().getWidth() / probe.getText().length();
  }

  /// Formats the dump with exactly one separator between bytes, so that text offsets are easy to
  /// compute.
  static String lines(Row.Bytes bytes, int perLine) {
    var lines = new StringBuilder();
    var count = bytes.hex().length() / 2;
    for (int i = 0; i < count; i++) {
      lines.append(bytes.hex(), 2 * i, 2 * i + 2);
      if (i < count - 1) {
        lines.append((i + 1) % perLine == 0 ? '\n' : ' ');
      }
    }
    return bytes.more().isEmpty()
        ? lines.toString()
        : lines.append("\n").append(bytes.more()).toString();
  }
}
