package dev.mallard.testnet.scenarios.demo.token;

import dev.mallard.chain.TokenTransfer;
import dev.mallard.testnet.scenarios.demo.evidence.DemoTransfer.Phase;
import dev.mallard.testnet.scenarios.demo.token.TokenHolder.Recipient;
import dev.mallard.testnet.scenarios.demo.token.TokenHolder.Token;
import dev.mallard.testnet.scenarios.demo.workload.DemoTraffic;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * A transfer to send.
 *
 * @param home the place of the token's origin chain in the network, 0 or 1
 * @param number distinguishes its amount, by which it is found on the chains
 */
public record TokenOrder(
    int number, Token token, int home, boolean isReturn, boolean mustFail, Phase phase) {
  /**
   * Returns the demo's transfers, given each chain's tokens. Each token is deposited in every
   * phase, and returns in every later one. One more transfer each way must fail.
   */
  public static List<TokenOrder> ofDemo(List<List<Token>> originals) {
    List<TokenOrder> orders = new ArrayList<>();
    for (Phase phase : Phase.values()) {
      for (int home = 0; home < originals.size(); home++) {
        for (Token token : originals.get(home)) {
          orders.add(new TokenOrder(orders.size(), token, home, false, false, phase));
          if (phase == Phase.FAULT_FREE) {
            orders.add(new TokenOrder(orders.size(), token, home, false, true, phase));
          } else {
            orders.add(new TokenOrder(orders.size(), token, home, true, false, phase));
          }
          if (phase == Phase.NODES_DOWN) {
            orders.add(new TokenOrder(orders.size(), token, home, true, true, phase));
          }
        }
      }
    }
    orders.removeIf(
        order -> order.phase == Phase.CHAIN_HALTED && order.from() != DemoTraffic.LIVE_CHAIN);
    return orders;
  }

  /** Returns the place of the source chain in the network. */
  public int from() {
    return isReturn ? 1 - home : home;
  }

  /**
   * Returns about 1 token for a deposit and 0.01 for a return, so the first deposit covers all
   * returns.
   */
  BigInteger amount() {
    return BigInteger.valueOf((isReturn ? 100L : 10_000L) + number)
        .multiply(BigInteger.TEN.pow(token.decimals() - 4));
  }

  /** Submits this transfer, given the holder of each chain. */
  public void send(List<TokenHolder> holders) throws IOException {
    Recipient payable = isReturn ? Recipient.RECEIVER : Recipient.USER;
    holders
        .get(from())
        .send(
            token.origin(),
            amount(),
            holders.get(1 - from()).address(mustFail ? Recipient.UNPAYABLE : payable));
  }

  /** Returns whether a payload is this transfer's. */
  public boolean matches(Bytes payload) {
    Bytes origin = token.origin().bytes();
    return payload.commonPrefixLength(origin) == origin.size()
        && TokenTransfer.read(payload)
            .filter(transfer -> transfer.amount().equals(amount()))
            .isPresent();
  }
}
