package dev.mallard.keys;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.charset.StandardCharsets;
import org.apache.tuweni.bytes.Bytes;
import org.bouncycastle.crypto.generators.SCrypt;
import org.junit.jupiter.api.Test;

class ScryptTest {
  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  /** Uses the test vectors of RFC 7914, section 12, that have a non-empty password. */
  @Test
  void matchesRfcTestVectors() throws Exception {
    assertEquals(
        "0xfdbabe1c9d3472007856e7190d01e9fe7c6ad7cbc8237830e77376634b373162"
            + "2eaf30d92e22a3886ff109279d9830dac727afb94a83ee6d8360cbdfa2cc0640",
        Bytes.wrap(new Scrypt(1024, 8, 16).derive(bytes("password"), bytes("NaCl"), 64))
            .toHexString());
    assertEquals(
        "0x7023bdcb3afd7348461c06cd81fd38ebfda8fbba904f8e3ea9b543f6545da1f2"
            + "d5432955613f0fcf62d49705242a9af9e61e85dc0d651e40dfcf017b45575887",
        Bytes.wrap(
                new Scrypt(16384, 8, 1).derive(bytes("pleaseletmein"), bytes("SodiumChloride"), 64))
            .toHexString());
  }

  @Test
  void partiallyStoredTableGivesTheSameKey() throws Exception {
    byte[] whole = SCrypt.generate(bytes("möwe"), bytes("salt"), 1 << 17, 8, 1, 32);
    assertArrayEquals(whole, new Scrypt(1 << 17, 8, 1).derive(bytes("möwe"), bytes("salt"), 32));
  }
}
