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
 * A transfer that the demo plans to send.
 *
 * @param home the index of the token's origin chain in the network, 0 or 1
 * @param number makes the amount unique, so that the transfer can be found on the chains
 */
public record TokenOrder(
    int number, Token token, int home, boolean isReturn, boolean mustFail, Phase phase) {
  /**
   * Returns the demo's transfers, given each chain's tokens. Each token is sent from its origin
   * chain in every phase, and back in every phase but the first, except from a halted chain. Each
   * token also has one transfer in each direction that must fail.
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

  /** Returns the index of the source chain in the network. */
  public int from() {
    return isReturn ? 1 - home : home;
  }

  /**
   * Returns about 1 token for a transfer from the origin chain, and 0.01 for a transfer back. The
   * first transfer thus provides enough wrapped tokens for all transfers back.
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
