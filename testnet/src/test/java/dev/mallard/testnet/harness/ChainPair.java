package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.BridgedChain.NATIVE;
import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.ReleasedContracts.versionOf;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.deploy.RegistryRules;
import dev.mallard.testnet.harness.process.StartFailedException;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * Two anvil chains, 71 and 72, that can hold several bridges of different versions. The tests of a
 * class can share them: {@link #restore} returns them to the state at {@link #save}.
 */
public final class ChainPair implements AutoCloseable {
  public static final int ADMIN = 0;
  public static final int HOLDER = 1;
  public static final int OTHER = 2;

  /** The only validator of both chains, in every bridge. */
  public static final BridgeKey VALIDATOR = Accounts.key(5);

  /** The price of a unit of gas in a bridge's messages, unless a test chooses another. */
  public static final BigInteger GWEI = BigInteger.TEN.pow(9);

  private static final Duration DAY = Duration.ofDays(1);
  private static final RegistryRules RULES =
      new RegistryRules(
          RegistryRules.StakeLocation.REGISTRY,
          BigInteger.ONE,
          10,
          Duration.ofSeconds(10),
          DAY,
          DAY.multipliedBy(30),
          DAY);

  public final Path folder;
  public final DevChain a;
  public final DevChain b;
  private final String key;

  public ChainPair(Path folder) throws IOException {
    this(folder, 1);
  }

  /** Starts chains on which a block is final after twice the given number of blocks. */
  public ChainPair(Path folder, int slots) throws IOException {
    this.folder = folder;
    this.key = Accounts.keystore(folder, HOLDER);

    this.a = DevChain.start(folder, 71, slots, 6);
    try {
      this.b = DevChain.start(folder, 72, slots, 6);
    } catch (StartFailedException failure) {
      a.close();
      throw failure;
    }
  }

  /** Like {@link #newBridge(ContractsVersion, ContractsVersion)}, for version 1 or 2 on both. */
  public TestBridge newBridge(int major) throws Exception {
    return newBridge(versionOf(major), versionOf(major));
  }

  public TestBridge newBridge(ContractsVersion onA, ContractsVersion onB) throws Exception {
    return newBridge(onA, onB, GWEI);
  }

  /**
   * Deploys and connects a bridge by calling its contracts. It carries chain A's native token, and
   * has no rate limits. Closing it leaves the chains running.
   */
  public TestBridge newBridge(ContractsVersion onA, ContractsVersion onB, BigInteger weiPerGas)
      throws Exception {
    TestBridge bridge = new TestBridge(deploy(a, onA), deploy(b, onB));
    connect(bridge.a, bridge.b, onA, weiPerGas);
    connect(bridge.b, bridge.a, onB, weiPerGas);
    bridge.registerToken(NATIVE);
    return bridge;
  }

  private SetupChain deploy(DevChain chain, ContractsVersion version) throws IOException {
    BridgedChain side = BridgedChain.deploy(chain, folder, version, RULES, 4);
    if (version.protectsHolders()) {
      side.send(side.outbox(), side.outbox().setBridge(side.bridge().getContractAddress()));
    }
    side.join(side.admin(), VALIDATOR, 700, BigInteger.TEN);
    side.send(side.registry(), side.registry().activate(BigInteger.ONE, BigInteger.TEN));
    return new SetupChain(side, VALIDATOR);
  }

  private static void connect(
      BridgedChain local, BridgedChain remote, ContractsVersion version, BigInteger weiPerGas)
      throws Exception {

    BigInteger other = remote.id;
    if (version.protectsHolders()) {
      local.send(
          local.outbox(),
          local
              .outbox()
              .open(
                  other,
                  remote.outbox().getContractAddress(),
                  remote.inbox().getContractAddress()));
    }
    byte[] set = remote.registry().tableUpdate(BigInteger.ONE).send();
    local.send(local.inbox(), local.inbox().addSource(other, set));
    local.send(
        local.outbox(),
        local
            .outbox()
            .setPrice(other, weiPerGas, local.outbox().messageGasFor(BigInteger.TWO).send()));
    local.send(
        local.bridge(), local.bridge().bindPeer(other, remote.bridge().getContractAddress()));
  }

  /**
   * Runs a {@code mallard} command with the key of the test account {@link #HOLDER}. The arguments
   * are {@code line}, split at spaces, followed by {@code more}.
   */
  public Result run(String line, List<String> more) {
    return runWithKey(key, line, more);
  }

  public Result runWithKey(String keystore, String line, List<String> more) {
    return mallard(line, more, "--key", keystore, "--yes");
  }

  /** Mines until the present blocks of both chains are final. */
  public void finalizeBlocks() throws IOException {
    for (DevChain chain : List.of(a, b)) {
      long head = chain.client.latestBlock();
      while (chain.rpc.block("finalized").orElseThrow().ref().number() < head) {
        chain.mine(1);
      }
    }
  }

  public void save() throws IOException {
    a.save();
    b.save();
  }

  public void restore() throws IOException {
    a.restore();
    b.restore();
  }

  @Override
  public void close() {
    a.close();
    b.close();
  }
}
