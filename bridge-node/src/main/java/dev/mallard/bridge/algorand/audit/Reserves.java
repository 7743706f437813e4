package dev.mallard.bridge.algorand.audit;

import dev.mallard.bridge.algorand.client.AlgorandChain;
import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.algod.Asset;
import dev.mallard.chain.algorand.internal.algod.Holding;
import dev.mallard.chain.algorand.internal.token.Origin;
import dev.mallard.chain.algorand.internal.token.PeerBox;
import dev.mallard.chain.algorand.internal.token.TokenBox;
import dev.mallard.chain.algorand.internal.token.TokenClient;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Reads what the TokenBridge holds. Algod serves balances only for its newest round, so each is
 * compared with the amount that the boxes require after that same round. Transfers do not change
 * the difference, which therefore also applies to a slightly older snapshot.
 */
record Reserves(AlgorandChain chain, TokenClient bridge) {
  /**
   * One asset, in its own unit.
   *
   * @param balance for ALGO, without the minimum balance and the deposits of free slots
   * @param asset empty for ALGO, and for a destroyed asset
   */
  record Reserve(BigInteger balance, boolean isFrozen, Optional<Asset> asset) {}

  /** Returns the reserve that corresponds to a snapshot of a token's box. */
  Reserve of(Origin origin, TokenBox token) throws IOException {
    return RoundBoxes.retry(
        chain.id(),
        () -> {
          Holding held =
              token.asset() == 0
                  ? algo()
                  : chain
                      .algod()
                      .holding(bridge.address(), token.asset())
                      .orElseThrow(() -> missing(token));
          TokenBox later =
              new RoundBoxes(chain, held.round())
                  .one(bridge.id(), 'a', origin.bytes(), TokenBox::decode)
                  .orElseThrow(() -> missing(token));
          BigInteger surplus = held.amount().subtract(later.required());
          return new Reserve(
              token.required().add(surplus).max(BigInteger.ZERO),
              held.isFrozen(),
              token.asset() == 0 ? Optional.empty() : chain.algod().asset(token.asset()));
        });
  }

  private Holding algo() throws IOException {
    Account account = chain.algod().account(bridge.address());
    long slots =
        new RoundBoxes(chain, account.round())
            .all(bridge.id(), 'p', Bytes.EMPTY, (_, box) -> PeerBox.decode(box)).stream()
                .mapToLong(PeerBox::freeSlots)
                .sum();
    return new Holding(
        account.round(),
        BigInteger.valueOf(account.spendable() - slots * TokenClient.RECORD_DEPOSIT),
        /* isFrozen= */ false);
  }

  /** The TokenBridge never opts out, and a holding outlives its asset. */
  private IOException missing(TokenBox token) {
    return new IOException(
        "algod at "
            + chain.algod().name()
            + " did not return the TokenBridge's holding of asset "
            + token.asset());
  }
}
