package dev.mallard.operations.algorand.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.stake.BridgeAddress;
import org.junit.jupiter.api.Test;

/** Tests the Algorand address of a keystore. */
final class AlgorandAccountsTest {
  /**
   * The address is the hash of a compiled program. If a new compiler changed one byte of it, the
   * commands could no longer reach the funds, bonds and roles of any existing keystore.
   */
  @Test
  void aKeyKeepsItsAddress() {
    assertEquals(
        "JYYKPGXQZD3PYABMN7B4OVXNENIE3GZGQBLIEZAYQRG5KUGEYS4NHIJERU",
        new AlgorandNotation().account(BridgeAddress.fromHex("0x" + "11".repeat(20))));
  }
}
