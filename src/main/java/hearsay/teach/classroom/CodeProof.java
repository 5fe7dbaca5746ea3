package hearsay.teach.classroom;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/// Mutual authentication of student and teacher by a secret that is short enough to type.
///
/// The secret in the class code is a cryptographic commitment to the server's public key. It is
/// derived from that key and from random bytes called the opening. The client proves that it knows
/// the secret by sending an HMAC (RFC 2104) that is bound to the server's public key. The server
/// proves its identity by revealing the opening. The class code does not contain the opening, so
/// knowing the code is not enough to impersonate the teacher. The commitment and the HMAC key are
/// both derived with PBKDF2 (RFC 8018) to protect the 35-bit secret from brute force.
final class CodeProof {
  private static final int ITERATIONS = 200_000;
  private static final String MAC = "HmacSHA256";

  private final byte[] key;

  /// Derives the HMAC key from the secret and the server's public key. Takes 100 ms or more.
  CodeProof(long secret, byte[] serverKey) {
    key = deriveKey("join " + secret, serverKey);
  }

  /// Derives the secret of the class code. Takes 100 ms or more.
  static long secret(byte[] opening, byte[] serverKey) {
    var bytes = deriveKey("class " + HexFormat.of().formatHex(opening), serverKey);
    return ByteBuffer.wrap(bytes).getLong() >>> (Long.SIZE - ClassCode.SECRET_BITS);
  }

  private static byte[] deriveKey(String text, byte[] serverKey) {
    try {
      return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
          .generateSecret(new PBEKeySpec(text.toCharArray(), serverKey, ITERATIONS, 256))
          .getEncoded();
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("PBKDF2 is not available", e);
    }
  }

  /// Returns the HMAC that authenticates a certificate request for `newcomerKey` and `name`.
  byte[] sign(byte[] newcomerKey, String name) {
    try {
      var mac = Mac.getInstance(MAC);
      mac.init(new SecretKeySpec(key, MAC));
      mac.update(ByteBuffer.allocate(Integer.BYTES).putInt(0, newcomerKey.length));
      mac.update(newcomerKey);
      return mac.doFinal(name.getBytes(StandardCharsets.UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("HMAC is not available", e);
    }
  }
}
