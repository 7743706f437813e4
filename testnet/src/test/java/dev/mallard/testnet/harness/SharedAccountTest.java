package dev.mallard.testnet.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.evm.NonceTakenException;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a command that sends from an account which another program, such as a validator's node,
 * also uses.
 */
final class SharedAccountTest {
  private static final String PAYEE = "0x" + "5a".repeat(20);

  @Test
  void aCallMovesToAFreeNonceAndADeploymentDoesNot(@TempDir Path folder) throws Exception {
    try (DevChain anvil = DevChain.startPlain(folder, 7_001, List.of());
        ChainClient chain = ChainClient.connect(anvil.rpcUrl())) {
      Wallet command = Wallet.open(chain, 0);
      Wallet deployer = Wallet.open(chain, 0);
      Wallet node = Wallet.open(chain, 0);
      chain.transact(node, PAYEE, BigInteger.ONE, "0x");
      chain.transact(node, PAYEE, BigInteger.ONE, "0x");

      chain.transact(command, PAYEE, BigInteger.TEN, "0x");
      assertEquals(BigInteger.valueOf(12), chain.balance(PAYEE));
      assertThrows(
          NonceTakenException.class, () -> chain.transact(deployer, "", BigInteger.ZERO, "0x00"));
      assertEquals(BigInteger.valueOf(3), chain.nonce(node.address()));
    }
  }
}
