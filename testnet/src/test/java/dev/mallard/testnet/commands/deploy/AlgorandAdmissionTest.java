package dev.mallard.testnet.commands.deploy;

import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.cli.common.Terminal;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.flow.send.Unrecorded;
import dev.mallard.testnet.harness.AlgorandSetupChain;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an Algorand network's first epoch begins only with the reviewed stakes. */
@Tag("clients")
final class AlgorandAdmissionTest {

  @Test
  void stakeMovedAfterTheReviewIsRefused(@TempDir Path folder) throws IOException {
    try (DevAlgod algod = AlgorandSetupChain.startAlgod(folder.resolve("algod"))) {
      AlgorandSetupChain algorand = new AlgorandSetupChain(algod, folder, 4_160, 0);
      BridgeKey one = algorand.register(2);
      BridgeKey other = algorand.register(2);
      var file = algorand.chain.file();
      var admin =
          TransactionOptions.openKeystore(Terminal.ofProcess(), Path.of(algorand.key), null);
      try (Deployment chain = Families.of(file).open(file, Access.COMMAND)) {
        Planner planner = chain.as(new UnrecordedKey(admin));
        Plan reviewed = planner.beginFirstEpoch(chain.registry().candidates(Set.of(), Set.of()));
        var registry = algorand.chain.apps().registry();
        for (BridgeKey key : List.of(one, other)) {
          algorand.send(List.of(registry.withdraw(algorand.admin.signer(), key.address())));
        }
        algorand.register(one, 1);
        algorand.register(other, 3);

        assertContains(
            assertThrows(IOException.class, () -> Unrecorded.run(reviewed)).toString(),
            other.address().toHex() + " now has 3 ALGO");
        assertEquals(BigInteger.ZERO, algorand.view.registry().epoch());
        Unrecorded.run(planner.beginFirstEpoch(chain.registry().candidates(Set.of(), Set.of())));
        assertEquals(BigInteger.ONE, algorand.view.registry().epoch());
      }
    }
  }
}
