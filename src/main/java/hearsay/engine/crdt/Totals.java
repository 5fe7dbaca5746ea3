package hearsay.engine.crdt;

import java.util.Arrays;

/// A packed array of increment and decrement totals, each stored in as many bytes as the largest
/// total needs. A total usually takes one or two bytes instead of eight. This saves much memory,
/// because the journal retains every state. Do not modify the array once a [PnCounter] uses it.
final class Totals {
  /// Alternating increments and decrements, little-endian.
  private final byte[] bytes;

  /// Number of bytes used to store each total, from 1 to 8.
  private final int width;

  Totals(int size, int width) {
    this.bytes = new byte[2 * size * width];
    this.width = width;
  }

  /// Returns the number of bytes needed for the larger of two non-negative totals.
  static int widthOf(long increments, long decrements) {
    return Long.BYTES - Long.numberOfLeadingZeros(increments | decrements | 1) / Byte.SIZE;
  }

  int width() {
    return width;
  }

  long increments(int index) {
    return read(2 * index * width);
  }

  long decrements(int index) {
    return read((2 * index + 1) * width);
  }

  private long read(int at) {
    long total = bytes[at] & 0xffL;
    for (int i = 1; i < width; i++) {
      total |= (bytes[at + i] & 0xffL) << (Byte.SIZE * i);
    }
    return total;
  }

  boolean contentEquals(Totals other) {
    if (width < other.width) {
      int size = bytes.length / (2 * width);
      return other.contentEquals(new Totals(size, other.width).setAll(0, this, 0, size));
    }
    return width == other.width ? Arrays.equals(bytes, other.bytes) : other.contentEquals(this);
  }

  /// Stores two totals, each of which must fit in `width` bytes.
  void set(int index, long increments, long decrements) {
    int at = 2 * index * width;
    for (int i = 0; i < width; i++) {
      bytes[at + i] = (byte) (increments >>> (Byte.SIZE * i));
      bytes[at + width + i] = (byte) (decrements >>> (Byte.SIZE * i));
    }
  }

  /// Copies the entries [from, to) of `source` into this array, starting at `index`. `source` must
  /// not use more bytes per total than this array.
  Totals setAll(int index, Totals source, int from, int to) {
    if (source.width == width) {
      int pair = 2 * width;
      System.arraycopy(source.bytes, from * pair, bytes, index * pair, (to - from) * pair);
    } else {
      for (int i = from; i < to; i++) {
        set(index + i - from, source.increments(i), source.decrements(i));
      }
    }
    return this;
  }
}
