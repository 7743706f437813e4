package dev.mallard.keys;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.IntBuffer;
import java.util.Arrays;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.engines.Salsa20Engine;
import org.bouncycastle.crypto.generators.PKCS5S2ParametersGenerator;
import org.bouncycastle.crypto.params.KeyParameter;

/**
 * An implementation of scrypt (RFC 7914) that trades time for memory. Scrypt's table V has n
 * blocks, which is 256 MiB with geth's parameters. If the table would exceed 64 MiB, this class
 * stores only evenly spaced blocks and recomputes the others on demand. The table is off-heap, so
 * its memory returns to the operating system immediately.
 *
 * @param n the cost parameter, a power of two
 * @param r the block size in units of 128 bytes
 * @param p the parallelization parameter: the number of independent mixing passes
 */
record Scrypt(int n, int r, int p) {
  private static final int TABLE_BYTES_MAX = 64 << 20;
  private static final int SALSA_INTS = 16;

  Scrypt {
    if (n < 2 || Integer.bitCount(n) != 1 || r < 1 || p < 1) {
      throw new IllegalArgumentException("scrypt with n " + n + ", r " + r + ", p " + p);
    }
  }

  /** Derives a key of {@code bytes} bytes from a password and a salt. */
  byte[] derive(byte[] password, byte[] salt, int bytes) {
    int blockInts = 2 * r * SALSA_INTS;
    byte[] mixed = pbkdf2(password, salt, 1, p * blockInts * Integer.BYTES);
    IntBuffer ints = ByteBuffer.wrap(mixed).order(ByteOrder.LITTLE_ENDIAN).asIntBuffer();
    int[] block = new int[blockInts];
    for (int i = 0; i < p; i++) {
      ints.get(i * blockInts, block);
      ints.put(i * blockInts, mix(block));
    }
    byte[] key = pbkdf2(password, mixed, 1, bytes);
    Arrays.fill(mixed, (byte) 0);
    return key;
  }

  /** Computes PBKDF2 with HMAC-SHA-256 (RFC 8018). */
  static byte[] pbkdf2(byte[] password, byte[] salt, int rounds, int bytes) {
    PKCS5S2ParametersGenerator generator = new PKCS5S2ParametersGenerator(new SHA256Digest());
    generator.init(password, salt, rounds);
    return ((KeyParameter) generator.generateDerivedParameters(bytes * Byte.SIZE)).getKey();
  }

  /** Computes scryptROMix (RFC 7914, section 5). */
  private int[] mix(int[] start) {
    long blockBytes = (long) start.length * Integer.BYTES;
    int stride = Math.toIntExact(Math.max(1, n * blockBytes / TABLE_BYTES_MAX));
    int[] x = start.clone();
    int[] v = new int[x.length];
    try (Arena memory = Arena.ofConfined()) {
      MemorySegment table = memory.allocate(Math.ceilDiv(n, stride) * blockBytes, Integer.BYTES);
      for (int i = 0; i < n; i++) {
        if (i % stride == 0) {
          MemorySegment.copy(x, 0, table, ValueLayout.JAVA_INT, i / stride * blockBytes, x.length);
        }
        x = mixBlock(x);
      }
      for (int i = 0; i < n; i++) {
        int wanted = x[x.length - SALSA_INTS] & (n - 1);
        MemorySegment.copy(
            table, ValueLayout.JAVA_INT, wanted / stride * blockBytes, v, 0, v.length);
        for (int from = wanted % stride; from > 0; from--) {
          v = mixBlock(v);
        }
        for (int k = 0; k < x.length; k++) {
          x[k] ^= v[k];
        }
        x = mixBlock(x);
      }
      table.fill((byte) 0);
    }
    return x;
  }

  /** Computes scryptBlockMix (RFC 7914, section 4). */
  private int[] mixBlock(int[] block) {
    int[] mixed = new int[block.length];
    int[] x = Arrays.copyOfRange(block, block.length - SALSA_INTS, block.length);
    int[] sum = new int[SALSA_INTS];
    for (int i = 0; i < 2 * r; i++) {
      for (int k = 0; k < SALSA_INTS; k++) {
        sum[k] = x[k] ^ block[i * SALSA_INTS + k];
      }
      Salsa20Engine.salsaCore(8, sum, x);
      System.arraycopy(x, 0, mixed, (i / 2 + i % 2 * r) * SALSA_INTS, SALSA_INTS);
    }
    return mixed;
  }
}
