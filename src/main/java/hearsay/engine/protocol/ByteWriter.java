package hearsay.engine.protocol;

import java.math.BigInteger;
import java.util.Arrays;

/// A growable buffer that writes the protocol's number formats. Fixed-width numbers are big-endian.
final class ByteWriter {
  private byte[] bytes;
  private int size;

  ByteWriter(int expectedBytes) {
    bytes = new byte[expectedBytes];
  }

  int size() {
    return size;
  }

  byte[] toByteArray() {
    return Arrays.copyOf(bytes, size);
  }

  void u8(int value) {
    ensureCapacity(1);
    bytes[size++] = (byte) value;
  }

  void u32(int value) {
    ensureCapacity(4);
    size += 4;
    setU32(size - 4, value);
  }

  void setU32(int at, int value) {
    for (int i = 0; i < 4; i++) {
      bytes[at + i] = (byte) (value >>> (24 - 8 * i));
    }
  }

  void u64(long value) {
    u32((int) (value >>> 32));
    u32((int) value);
  }

  /// Writes the value in two's complement. The value must fit in 16 bytes.
  void i128(BigInteger value) {
    ensureCapacity(Wire.I128_BYTES);
    var digits = value.toByteArray();
    int padding = Wire.I128_BYTES - digits.length;
    Arrays.fill(bytes, size, size + padding, (byte) (value.signum() < 0 ? -1 : 0));
    System.arraycopy(digits, 0, bytes, size + padding, digits.length);
    size += Wire.I128_BYTES;
  }

  /// Writes a non-negative number as LEB128.
  void varint(long value) {
    long rest = value;
    while (rest > 0x7f) {
      u8((int) (rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    u8((int) rest);
  }

  void bytes(byte[] source) {
    ensureCapacity(source.length);
    System.arraycopy(source, 0, bytes, size, source.length);
    size += source.length;
  }

  private void ensureCapacity(int more) {
    if (size + more > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(size + more, 2 * bytes.length));
    }
  }
}
