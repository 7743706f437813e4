package dev.mallard.testnet.app;

import static dev.mallard.testnet.localnet.ReleasedContracts.VERSION_2_0;
import static dev.mallard.testnet.localnet.ReleasedContracts.VERSION_2_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.EvmVersion;
import dev.mallard.contracts.CosmosStaking;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.Migrator;
import dev.mallard.contracts.QbftContractStake;
import dev.mallard.contracts.QbftHeaderStake;
import dev.mallard.contracts.SonicStake;
import dev.mallard.evm.client.ContractBuild;
import dev.mallard.testnet.localnet.ReleasedContracts;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that commands know the released builds of each contract that they recognize by its code.
 */
final class ReleasedBuildsTest {
  @ParameterizedTest
  @ValueSource(classes = {Gateway.class, Migrator.class, CosmosStaking.class})
  void theBuildsOfRelease020AreKnown(Class<?> wrapper) throws IOException {
    assertKnown(VERSION_2_0, wrapper);
  }

  @ParameterizedTest
  @ValueSource(
      classes = {
        Gateway.class,
        Migrator.class,
        CosmosStaking.class,
        SonicStake.class,
        QbftContractStake.class,
        QbftHeaderStake.class
      })
  void theBuildsOfRelease030AreKnown(Class<?> wrapper) throws IOException {
    assertKnown(VERSION_2_1, wrapper);
  }

  @Test
  void theCouncilForVersion1IsThatOfRelease010() throws IOException {
    assertEquals(
        List.of(ReleasedContracts.binary(1, Council.class)),
        ContractBuild.released("0.1.0", Council.BINARY, EvmVersion.CANCUN));
  }

  private static void assertKnown(ContractsVersion version, Class<?> wrapper) throws IOException {
    String current = ReleasedContracts.binary(ContractsVersion.CURRENT, wrapper);
    assertTrue(
        ContractBuild.known(current, EvmVersion.CANCUN)
            .contains(ReleasedContracts.binary(version, wrapper)),
        "ContractBuild lacks the Cancun build of " + wrapper.getSimpleName());
    assertTrue(
        ContractBuild.known(current, EvmVersion.ISTANBUL)
            .contains(ReleasedContracts.istanbulBinary(version, wrapper)),
        "ContractBuild lacks the Istanbul build of " + wrapper.getSimpleName());
  }
}
