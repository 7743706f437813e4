package dev.mallard.keys;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.picsou.internal.certify.Validators;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.process.SmallHeap;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Wallet;
import org.web3j.protocol.ObjectMapperFactory;

/**
 * Tests that a keystore with geth's scrypt parameters, which nominally need 256 MiB, opens in a
 * node's 128 MiB heap.
 */
@Tag("system")
class GethKeystoreTest {
  @TempDir private Path folder;

  @Test
  void opensInANodesHeap() throws Exception {
    Path keystore = folder.resolve("geth.json");
    Path password = Files.writeString(folder.resolve("password"), "correct horse");
    ECKeyPair key = ECKeyPair.create(BigInteger.valueOf(7));
    Files.write(
        keystore,
        ObjectMapperFactory.getObjectMapper()
            .writeValueAsBytes(Wallet.createStandard("correct horse", key)));

    Process child = SmallHeap.start(Child.class, keystore, password);
    List<String> lines =
        new String(child.getInputStream().readAllBytes(), StandardCharsets.UTF_8).lines().toList();

    assertEquals(0, child.waitFor());
    assertEquals(Validators.key(7).address().toHex(), lines.getFirst());
    int peakKib = Integer.parseInt(lines.getLast());
    assertTrue(peakKib < SmallHeap.RESIDENT_KIB_MAX, peakKib + " KiB");
  }

  /**
   * A child process that opens a keystore, then prints the key's address and its own peak memory
   * use in KiB.
   */
  static final class Child {
    private Child() {}

    public static void main(String[] arguments) throws IOException {
      BridgeKey key =
          BridgeKeystore.load(
              Path.of(arguments[0]), Path.of(arguments[1]), SignatureSchemes.fastest());
      System.out.println(key.address().toHex());
      System.out.println(SmallHeap.peakKib(ProcessHandle.current().pid()));
    }
  }
}
