package dev.mallard.testnet.commands.governance;

import static dev.mallard.fixture.Waiter.waitForProcess;
import static dev.mallard.testnet.harness.Accounts.address;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.ChainPair.HOLDER;
import static dev.mallard.testnet.harness.ChainPair.OTHER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.contracts.Migrator;
import dev.mallard.contracts.TestToken;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.HolderTestBase;
import dev.mallard.testnet.harness.Result;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Utf8String;

/**
 * Tests {@code mallard migrate} from the version 1 contracts (commit 1b2c32ae) to the current ones.
 */
final class MigrateCommandTest extends HolderTestBase {
  private static final String MIGRATOR = "deploy a Migrator at (\\S+)";

  private Result migrate(String options) {
    List<String> files = new ArrayList<>(v1.files("--chain"));
    files.addAll(v2.files("--successor"));
    return chains.run(("migrate " + options).strip(), files);
  }

  private void deliverBothLegs() throws Exception {
    v1.deliver(v1.b.lastMessageId(v1.a)).succeeds("executed");
    v2.deliver(v2.a.lastMessageId(v2.b)).succeeds("executed");
  }

  /**
   * Deploys an ERC-20 token on chain A, transfers 10 of the holder's tokens to chain B over the
   * version 1 contracts, and returns the token's address.
   */
  private String erc20() throws Exception {
    ChainClient chain = chains.a.client;
    String token =
        chain.deploy(
            Wallet.open(chain, OTHER),
            TestToken.BINARY,
            List.of(new Utf8String("Test"), new Utf8String("T")));
    TestToken contract = chains.a.token(token);
    chains.a.send(OTHER, contract, BigInteger.ZERO, contract.mint(address(HOLDER), tokens(10)));
    v1.registerToken(token);
    v1.deliver(v1.transfer("--amount 10 --token " + token)).succeeds();
    return token;
  }

  @Test
  void movesTheNativeTokenAndWaitsForIt() throws Exception {
    v1.deliver(v1.transfer("--amount 10")).succeeds();
    migrate("--dry-run").succeeds("On chain 72, 10 W (token 0x", "deploy a Migrator");
    assertEquals(tokens(10), wrappedBalance(v1));

    Result waited;
    try (ExecutorService holder = Executors.newSingleThreadExecutor()) {
      Future<Result> running = holder.submit(() -> migrate("--wait --timeout 120"));
      waitForProcess(
          "the migration to burn the old tokens or end",
          Duration.ofMinutes(2),
          () -> running.isDone() || isBurnt());
      deliverBothLegs();
      chains.finalizeBlocks();
      waited = running.get();
    }

    waited.expect(0, "sent 71-72-1 through the successor");
    BigInteger fee = chains.a.client.balance(v2.a.outbox().getContractAddress());
    assertEquals(tokens(10).subtract(fee), wrappedBalance(v2));
    assertEquals(wrappedBalance(v2), v2.a.bridge().escrowed(NATIVE, chains.b.id).send());
    assertEquals(BigInteger.ZERO, v1.a.bridge().escrowed(NATIVE, chains.b.id).send());
  }

  private boolean isBurnt() {
    try {
      return wrappedBalance(v1).signum() == 0;
    } catch (Exception failure) { // The web3j call declares Exception.
      throw new IllegalStateException(failure);
    }
  }

  @Test
  void movesAnErc20TokenThroughOneMigratorAndReturnsTheUnusedFee() throws Exception {
    String token = erc20();
    migrate("--token " + token).fails("the successor does not support token " + token);
    v2.registerToken(token);
    String old = v1.b.wrapped(v1.a, token);
    String next = v2.b.wrapped(v2.a, token);

    String migrator = migrate("--amount 4 --token " + token).succeeds("--withdraw").find(MIGRATOR);
    deliverBothLegs();
    migrate("--token " + old + " --migrator " + migrator + " --recipient " + address(OTHER))
        .succeeds();
    deliverBothLegs();

    assertEquals(BigInteger.ZERO, chains.b.balance(old, HOLDER));
    assertEquals(tokens(4), chains.b.balance(next, HOLDER));
    assertEquals(tokens(6), chains.b.balance(next, OTHER));
    assertEquals(1, chains.a.client.balance(migrator).signum());
    migrate("--withdraw --from 72 --migrator " + migrator).succeeds("withdraw");
    assertEquals(BigInteger.ZERO, chains.a.client.balance(migrator));
  }

  @Test
  void theOldBridgeRefundsIfTheSuccessorStopsTakingDeposits() throws Exception {
    v1.deliver(v1.transfer("--amount 10")).succeeds();
    String id = migrate("").succeeds().find("sent (\\S+)");
    chains.a.send(v2.a.outbox(), v2.a.outbox().announceReplacement(chains.b.id));

    v1.deliver(v1.deliver(id).succeeds("failed").find("mallard deliver (\\S+)")).succeeds();

    assertEquals(tokens(10), wrappedBalance(v1));
    migrate("").fails("Successor: The administrator of chain 71 has announced");
    assertEquals(tokens(10), wrappedBalance(v1));
  }

  @Test
  void verifiesBeforeItSends() throws Exception {
    migrate("").fails("holds none");
    v1.deliver(v1.transfer("--amount 1")).succeeds();
    ChainClient chain = chains.a.client;
    Address old = new Address(v1.a.bridge().getContractAddress());
    String misdirected =
        chain.deploy(
            Wallet.open(chain, OTHER), Migrator.BINARY, List.of(old, new Address(address(OTHER))));
    List<BigInteger> nonces = List.of(chains.a.nonce(HOLDER), chains.b.nonce(HOLDER));

    migrate("--migrator " + misdirected).fails("is not this release's Migrator");
    migrate("--migrator " + address(OTHER)).fails("is not this release's Migrator");
    migrate("--amount 2").fails("holds only 1 W (token 0x");
    migrate("--amount 0.000000001").fails("does not cover the successor's fee");
    migrate("--from 73").expect(2, "not one of the successor's chains");
    migrate("--withdraw").expect(2, "needs --migrator and --from");
    v1.run("migrate " + String.join(" ", v1.files("--successor"))).fails("names the old bridge");
    v2.run("migrate " + String.join(" ", v1.files("--successor"))).fails("no version 2 contracts");
    String stray =
        Files.readString(v2.b.path)
            .replaceAll("(?i)" + v2.b.bridge().getContractAddress(), address(OTHER));
    Path file = Files.writeString(chains.folder.resolve("stray.toml"), stray);
    chains
        .run(
            "migrate",
            List.of(
                "--chain",
                v1.a.path.toString(),
                "--chain",
                v1.b.path.toString(),
                "--successor",
                v2.a.path.toString(),
                "--successor",
                file.toString()))
        .fails("is not connected to");

    assertEquals(nonces, List.of(chains.a.nonce(HOLDER), chains.b.nonce(HOLDER)));
  }
}
