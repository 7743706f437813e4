package dev.mallard.testnet.game;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;

/** An honest holder of both tokens, who uses the bridge throughout, and redeems last. */
final class Holder {
  private static final String HOLDER = Account.HOLDER.address();

  /**
   * The most rounds of claims and releases until no transfer is pending. A cancelled refund takes
   * the most: it needs two claims, and waits for a rate limit on each chain.
   */
  private static final int SETTLING_ROUNDS_MAX = 10;

  private final GameNetwork network;
  private final HonestNodes nodes;
  private final Commands commands;
  private final SplittableRandom random;
  private final Trace trace;
  private final Map<Asset, BigInteger> atStart = new HashMap<>();

  Holder(GameNetwork network, HonestNodes nodes, SplittableRandom random, Trace trace)
      throws Exception {
    this.network = network;
    this.nodes = nodes;
    this.commands = new Commands(network);
    this.random = random;
    this.trace = trace;
    for (Asset asset : network.assets()) {
      atStart.put(asset, asset.heldBy(HOLDER));
    }
  }

  /** Tries a transfer, which is often large enough for a limit to delay it. */
  void transfer() throws Exception {
    Asset asset = network.assets().get(random.nextInt(2));
    GameChain from = random.nextInt(3) == 0 ? network.destination : network.source;
    int amount = random.nextInt(1, 300);
    if (asset.transfer(from, HOLDER, Asset.tokens(amount))) {
      trace.add("holder: transfer", amount + " " + asset + " from chain " + from.id);
    }
  }

  /** Claims and releases until no transfer is pending, and checks that none was lost. */
  void settle() throws Exception {
    for (int round = 0; round < SETTLING_ROUNDS_MAX; round++) {
      while (nodes.relay()) {
        network.advance(Duration.ZERO);
      }
      String output =
          commands.run("claim", Account.HOLDER.key())
              + commands.run("release", Account.HOLDER.key());
      long sent = output.lines().filter(line -> line.contains("done: ")).count();
      if (sent > 0) {
        trace.add("holder: claim or release", sent + " transactions");
      } else if (commands.run("release --list").contains("Payout ")) {
        network.advance(Duration.ofDays(7));
        nodes.startEpochs();
      } else {
        checkNothingIsLost();
        return;
      }
    }
    throw new AssertionError("claims or payouts remain:\n" + commands.run("release --list"));
  }

  private void checkNothingIsLost() throws Exception {
    for (Asset asset : network.assets()) {
      BigInteger lost = atStart.get(asset).subtract(asset.heldBy(HOLDER));
      assertTrue(lost.signum() <= 0, "the holder has lost " + Asset.format(lost) + " " + asset);
    }
  }

  /** Redeems what the escrow still backs once the forgers have redeemed all of theirs. */
  void redeem(Asset asset) throws Exception {
    String forger = Account.FORGER.address();
    BigInteger first = asset.wrapped().balanceOf(forger).send();
    assertTrue(first.signum() == 0 || asset.transfer(asset.away(), forger, first));
    BigInteger amount =
        asset.wrapped().balanceOf(HOLDER).send().min(asset.locked().subtract(first));
    trace.add("holder: redeem", Asset.format(amount) + " " + asset);
    commands.run(
        ("transfer --from " + asset.away().id + " --amount " + Asset.format(amount))
            + (" --token " + asset.wrapped().getContractAddress()),
        Account.HOLDER.key());
  }
}
