package dev.mallard.testnet.repeat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.config.SecretFile;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.repeat.Interrupter.Point;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the repeat of a payment on Algorand after its group has expired. */
@Tag("clients")
final class ExpiredGroupTest {
  private static final long ALGO = 1_000_000;
  private static final String HISTORY = "/v2/(blocks|transactions/pending)/.*";

  @ParameterizedTest
  @EnumSource(names = {"BEFORE_SENDING", "AFTER_INCLUSION"})
  void onlyTheBlocksDecide(Point point, @TempDir Path folder) throws Exception {
    try (DevAlgod algod = DevAlgod.start(Files.createDirectory(folder.resolve("algod")));
        Interrupter interrupter = new Interrupter(folder)) {
      ObservedChain.Algorand chain = new ObservedChain.Algorand(algod);
      interrupter.observe(chain);
      algod.fund(account(1), 10 * ALGO);
      SecretFile.write(folder.resolve("token"), algod.token());
      String pay =
          "key send "
              + account(2)
              + " --amount 1 --idempotency-key k --rpc-token-file ./token --rpc "
              + algod.url()
              + Story.key(folder, "payer", 1);
      assertTrue(interrupter.run(pay, () -> point).isKilled());
      for (int round = 0; round < 50; round++) {
        algod.makeBlock();
      }
      long before = algod.client().account(account(2)).amount();

      chain.hide(HISTORY);
      interrupter.run(pay, () -> Point.NEVER).fails();
      assertEquals(before, algod.client().account(account(2)).amount());

      chain.hide(point == Point.AFTER_INCLUSION ? "/v2/transactions/pending/.*" : "");
      interrupter.run(pay, () -> Point.NEVER).succeeds();
      chain.hide(HISTORY);
      interrupter.run(pay, () -> Point.NEVER).succeeds();
      assertEquals(ALGO, algod.client().account(account(2)).amount());
    }
  }

  private static Address account(int index) {
    return AlgorandWallet.signerOf(Accounts.key(index)).address();
  }
}
