package dev.mallard.testnet.commands.validator;

import static dev.mallard.testnet.harness.Accounts.COIN;
import static dev.mallard.testnet.harness.Accounts.tokens;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Cli.words;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.TableUpdate;
import dev.mallard.cli.setup.NodeFolder;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Endpoint;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.process.FreePorts;
import dev.mallard.testnet.harness.server.DialectProxy;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code mallard validator fees} against a remote chain whose Outbox holds the fees of real
 * messages.
 */
final class ValidatorFeesTest {
  private static final RsmId REMOTE = new RsmId(31421);
  private static final RsmId LOCAL = new RsmId(31422);
  private static final BigInteger LOCAL_ID = BigInteger.valueOf(LOCAL.value());

  @TempDir private static Path folder = Path.of("");
  @AutoClose private static DevChain chain;
  private static String payer = "";

  private BridgedChain remote;
  private Home node;
  private int version;

  @BeforeAll
  static void start() throws Exception {
    chain = DevChain.start(folder, REMOTE.value(), 1, 2);
    payer = Accounts.keystore(folder, "payer", 1);
  }

  /**
   * Deploys the remote chain's contracts, and connects them to the node's chain, in which the node
   * has 1/4 of the stake in epoch 1. Then sends a message whose fee of 100 native tokens funds the
   * remote Outbox. The node's own chain is never queried.
   */
  private void connect(int contractsVersion) throws IOException {
    version = contractsVersion;
    remote = BridgedChain.deployWithoutTokens(chain, folder, version);
    node = Home.create(folder);
    useRemoteRpc(chain.rpcUrl());
    chain.send(
        remote.inbox(),
        remote.inbox().addSource(LOCAL_ID, encodeValidatorSet(1, 1, 2, node.key())));
    BigInteger gas = BigInteger.valueOf(990_000);
    chain.send(remote.outbox(), remote.outbox().setPrice(LOCAL_ID, BigInteger.TEN.pow(14), gas));
    BigInteger none = BigInteger.ZERO;
    BigInteger limit = BigInteger.valueOf(10_000);
    chain.send(
        0,
        remote.outbox(),
        tokens(100),
        remote.outbox().send(LOCAL_ID, node.key(), limit, none, none, new byte[0], tokens(100)));
  }

  private void useRemoteRpc(URI rpc) throws IOException {
    node.configure(remote.fileAs(LOCAL, closedPort()), remote.fileAs(REMOTE, rpc));
  }

  private static URI closedPort() throws IOException {
    return URI.create("http://127.0.0.1:" + FreePorts.pick(1).getFirst());
  }

  /**
   * Encodes a validator set with equal stakes, in which {@code before} keys precede the given key
   * and {@code after} keys follow it.
   */
  private static byte[] encodeValidatorSet(long epoch, int before, int after, String key)
      throws IOException {
    List<String> keys = new ArrayList<>();
    for (int i = 0; i < before; i++) {
      keys.add("0x" + "00".repeat(18) + (1000 + i));
    }
    keys.add(key);
    for (int i = 0; i < after; i++) {
      keys.add("0x" + "ff".repeat(18) + (1000 + i));
    }
    List<Validator> rows = new ArrayList<>();
    keys.forEach(
        hex -> rows.add(new Validator(rows.size(), BridgeAddress.fromHex(hex), Stake.of(10))));
    FaultModel faults = FaultModel.bft(Stake.of(10L * rows.size()));
    long now = chain.client.timeOf(chain.client.latestBlock());
    return TableUpdate.write(new StakeTable(LOCAL, new Epoch(epoch), rows, faults), now + 3_600)
        .toArray();
  }

  private void installValidatorSet(long epoch, int before, int after, String key)
      throws IOException {
    if (version == 2) {
      chain.send(remote.outbox(), remote.outbox().announceReplacement(LOCAL_ID));
    }
    chain.advanceTime(Duration.ofDays(31));
    chain.send(
        remote.inbox(),
        remote.inbox().renewTable(LOCAL_ID, encodeValidatorSet(epoch, before, after, key)));
  }

  /**
   * Credits fees in the remote Outbox to the validators of the given epoch. It impersonates the
   * Inbox, which makes this call when a receipt does not name the account that submitted the
   * delivery.
   */
  private void credit(long epoch, BigInteger wei) throws IOException {
    chain.sendAs(
        remote.inbox().getContractAddress(),
        remote.outbox(),
        remote.outbox().creditFees(LOCAL_ID, BigInteger.valueOf(epoch), wei));
  }

  private String[] fees(String... more) {
    return words("validator fees", "--config", node.config(), more);
  }

  private Result claim(String... more) {
    return mallard(fees(words("--claim --key", payer, "--yes", List.of(more)))).succeeds();
  }

  private static void assertRow(String output, String row) {
    assertTrue(
        output.lines().anyMatch(line -> line.strip().replaceAll(" +", " ").equals(row)), output);
  }

  @Test
  void showsAndClaimsTheShareByStakeAndTheDeliveries() throws IOException {
    connect(2);
    mallard(fees(), "--json")
        .succeeds()
        .hasItem(
            "/accounts",
            "/validatorOf=31422",
            "/firstEpoch=1",
            "/lastEpoch=1",
            "/due='0'",
            "/epochs=[]");
    credit(1, tokens(4));
    chain.sendAs(
        remote.inbox().getContractAddress(),
        remote.outbox(),
        remote.outbox().creditDelivery(LOCAL_ID, BigInteger.ONE, tokens(64), node.key()));
    assertRow(mallard(fees()).succeeds().text(), "1 2 60 0 62");

    claim("--dry-run").prints("claim the fees of epoch 1");
    assertEquals(BigInteger.ZERO, chain.client.balance(node.key()));
    claim().prints("Claimed 62 native tokens");
    assertEquals(tokens(62), chain.client.balance(node.key()));

    BigInteger nonce = chain.client.nonce(Wallet.open(chain.client, 1).address());
    assertRow(claim().text(), "1 2 60 62 0");
    assertEquals(nonce, chain.client.nonce(Wallet.open(chain.client, 1).address()));
    credit(1, tokens(4));
    assertRow(mallard(fees()).succeeds().text(), "1 3 60 62 1");
    mallard(fees(), "--json")
        .succeeds()
        .has(
            "/accounts/0/epochs/0/byStake='" + tokens(3) + "'",
            "/accounts/0/due='" + COIN + "'",
            "/accounts/0/claimed='0'");
    mallard(fees("--key", payer)).succeeds("--key has no effect without --claim");
    mallard(fees("--claim", "--key", payer, "--yes"), "--json")
        .succeeds()
        .has("/accounts/0/claimed='" + COIN + "'");
    assertEquals(tokens(63), chain.client.balance(node.key()));
  }

  @Test
  void aValidatorOfAlgorandClaimsItsFees() throws IOException {
    connect(2);
    node.configure(
        AlgorandSetupCommandsTest.algorand(LOCAL.value(), closedPort()),
        remote.fileAs(REMOTE, chain.rpcUrl()));
    credit(1, tokens(4));

    claim().prints("Claimed 1 native token for");
    assertEquals(COIN, chain.client.balance(node.key()));
  }

  @Test
  void claimsOnVersion1AndSkipsFeesNotWorthTheGas() throws IOException {
    connect(1);
    credit(1, tokens(4));
    installValidatorSet(2, 7, 2, node.key());
    credit(2, BigInteger.valueOf(1_000));

    String output = claim().text();
    assertRow(output, "1 1 0 0 1");
    assertContains(output, "Skipping 1 epoch", "--include-small");
    assertEquals(COIN, chain.client.balance(node.key()));
    claim("--include-small");
    assertEquals(COIN.add(BigInteger.valueOf(100)), chain.client.balance(node.key()));
  }

  @Test
  void aFormerKeyIsPaidWithoutANode() throws IOException {
    connect(2);
    credit(1, tokens(4));
    installValidatorSet(2, 0, 1, Home.create(folder).key());
    credit(2, tokens(4));
    String file = Files.writeString(folder.resolve("b.toml"), remote.file().toToml()).toString();

    String output =
        mallard(
                "validator fees",
                "--bridge-key",
                node.key(),
                "--chain",
                file,
                "--claim",
                "--key",
                payer,
                "--yes")
            .succeeds()
            .text();
    assertRow(output, "total 1 0 0 1");
    assertContains(output, "Fees held on chain 31422 are not shown");
    assertEquals(COIN, chain.client.balance(node.key()));
  }

  @Test
  void oneRunReadsAThousandEpochs() throws IOException {
    connect(1);
    credit(1, tokens(4));
    installValidatorSet(1_005, 9, 0, node.key());
    credit(1_005, tokens(20));
    AtomicInteger calls = new AtomicInteger();
    try (DialectProxy proxy = new DialectProxy(chain.rpcUrl())) {
      proxy.setRules(
          List.of(call -> {
            calls.incrementAndGet();
            return call.forward();
          }));
      useRemoteRpc(URI.create(proxy.url()));
      String output = mallard(fees()).succeeds().text();
      assertRow(output, "total 2 0 0 2");
      assertContains(output, "epochs 6 to 1005", "--to-epoch 5");
      assertTrue(calls.get() < 1_050, calls::toString);
      assertRow(mallard(fees("--to-epoch", "5")).succeeds().text(), "total 1 0 0 1");
    }
  }

  @Test
  void reportsMissingOrInvalidInput() throws IOException {
    connect(2);
    credit(1, tokens(4));
    mallard(fees("--claim")).fails("--key");
    mallard(fees("--bridge-key", "0x12")).expect(2);
    String wrongChecksum = "0xF39Fd6e51aad88F6F4ce6aB8827279cffFb92267";
    mallard(fees("--bridge-key", wrongChecksum)).expect(2);
    mallard(fees("--to-epoch", "0")).expect(2);
    mallard("validator fees").fails("--config", "--bridge-key");
    String empty = Files.createTempDirectory(folder, "empty").toString();
    mallard("validator fees", "--bridge-key", node.key(), "--dir", empty)
        .fails("give its file with --chain");

    String ledger = NodeFolder.remoteOf(new RsmId(9), List.of(new Endpoint("127.0.0.1", 701)));
    Files.writeString(Path.of(node.config()), ledger, StandardOpenOption.APPEND);
    mallard(fees()).succeeds("Chain 9 has no contracts", "add --claim");

    ChainFile other = remote.fileAs(new RsmId(31423), chain.rpcUrl());
    node.configure(remote.fileAs(LOCAL, closedPort()), other);
    mallard(fees()).fails("chain 31423: its RPC serves chain 31421");
    useRemoteRpc(closedPort());
    mallard(fees(), "--json")
        .fails("chain 31421: could not reach the RPC endpoint")
        .has("/accounts=[]");
    Path file = Files.writeString(folder.resolve("reachable.toml"), remote.file().toToml());
    assertRow(mallard(fees("--chain", file.toString())).succeeds().text(), "1 1 0 0 1");
  }
}
