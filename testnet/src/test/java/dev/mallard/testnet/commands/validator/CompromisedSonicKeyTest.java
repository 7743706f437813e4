package dev.mallard.testnet.commands.validator;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.ReleasedContracts.VERSION_2_1;
import static dev.mallard.testnet.harness.Result.assertContains;
import static dev.mallard.testnet.harness.contract.StakeStubs.installSonic;
import static dev.mallard.testnet.harness.contract.StakeStubs.redirect;
import static java.math.BigInteger.ONE;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.contracts.SonicStake;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.deploy.DeploymentCheck;
import dev.mallard.operations.evm.stake.StakeModule;
import dev.mallard.operations.family.model.guide.StakeSource;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.Choices;
import dev.mallard.testnet.harness.ReleasedContracts;
import dev.mallard.testnet.harness.SetupChain;
import dev.mallard.testnet.harness.contract.StakeStubs;
import dev.mallard.testnet.harness.contract.StubContract;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.utils.Numeric;

/** Tests the commands with a validator whose key the SFC marks as compromised. */
@Tag("system")
@Tag("EPOCH-10")
final class CompromisedSonicKeyTest {
  private static final String EXCLUDED = "because the SFC marks its key as compromised";
  private static final String WEAKNESS = "marks as compromised keeps its validator's weight";

  @TempDir private Path folder = Path.of("");
  @AutoClose private SetupChain chain;
  @AutoClose private SetupChain other;
  private Home node;

  /** Deploys a bridge on a chain whose first validator is the administrator's account. */
  @BeforeEach
  void deploy() throws Exception {
    chain = new SetupChain(folder, 31_493, 0);
    other = new SetupChain(folder, 31_494, 0);
    installSonic(chain, Duration.ofDays(21));
    StubContract sfc = new StubContract(chain.rpc, StakeStubs.SFC);
    sfc.answer("getValidatorID", new Address(validator()), ONE);
    sfc.answer(
        "getValidator", new Uint256(1), ZERO, Accounts.tokens(60), Numeric.toBigInt(validator()));
    mallard(chain.deployCommand("--stake=chain")).succeeds();
    other.deploy(2);
    node = Home.create(folder).configure(chain.file(), other.file());
  }

  @Test
  void joinSaysWhyTheValidatorHasNoWeight() throws Exception {
    assertFalse(DeploymentCheck.run(chain.deployed()).toString().contains(WEAKNESS));
    String snapshot = chain.snapshot();
    redirect(chain, validator());
    mallard(join()).fails(EXCLUDED);
    String authorization = authorize();
    mallard(join(authorization)).fails(EXCLUDED);

    chain.revert(snapshot);
    mallard(join(authorization)).succeeds();
    redirect(chain, validator());
    mallard(join()).fails(EXCLUDED);
  }

  @Test
  void theAdapterOfRelease030IsRecognizedAndFlagged() throws Exception {
    redirect(chain, validator());
    Address registry = new Address(chain.file().registry().toHex());
    for (String binary :
        List.of(
            ReleasedContracts.istanbulBinary(VERSION_2_1, SonicStake.class),
            ReleasedContracts.binary(VERSION_2_1, SonicStake.class))) {
      String released = chain.client.deploy(chain.admin(), binary, List.of(registry));
      chain.rpc.order(
          "anvil_setCode", chain.registry().stakeModule().send(), chain.client.code(released));
      assertEquals(
          StakeSource.SONIC_SFC,
          StakeModule.of(
                  ContractViews.latest(chain.client),
                  new StakeRegistryReader(chain.file().registry()))
              .orElseThrow()
              .source()
              .kind());
      assertContains(DeploymentCheck.run(chain.deployed()).toString(), WEAKNESS);
    }

    mallard(chain.deployCommand("--stake=chain")).succeeds();
    mallard(join(authorize())).succeeds();
    String a = chain.path.toString();
    String b = other.path.toString();
    mallard(Choices.complete("connect", a, b, "--key", chain.key, "--yes")).succeeds(WEAKNESS);
    mallard("audit", a, b).succeeds(WEAKNESS);
    mallard("check --live", "--config=" + node.config()).prints(WEAKNESS);
  }

  private String validator() throws IOException {
    return chain.admin().address();
  }

  private String authorize() throws IOException {
    Path file = folder.resolve("authorization.json");
    mallard(
            "validator authorize",
            chain.path,
            "--owner=" + validator(),
            "--key=" + chain.key,
            "--out=" + file)
        .succeeds();
    return "--authorization=" + file;
  }

  private String[] join(String... options) {
    return words(
        "validator join", "--config=" + node.config(), "--key=" + chain.key, "--yes", options);
  }
}
