package dev.mallard.operations.algorand.claim;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.algorand.internal.algod.Account;
import dev.mallard.chain.algorand.internal.algod.Holding;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.RouteBox;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.operations.algorand.client.AlgorandChain;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;

/**
 * Explains why the TokenBridge would refuse to release a payout ([AVM-8]). It only reads, so it
 * needs no account.
 */
record ReleaseCheck(Claimant claimant, TransferBox payout) {
  Optional<String> obstacle(Address receiver) throws IOException {
    Optional<String> obstacle = claimant.pause(payout.chain());
    if (obstacle.isEmpty()) {
      obstacle = holdObstacle();
    }
    if (obstacle.isEmpty()) {
      obstacle = routeObstacle();
    }
    if (obstacle.isEmpty() && payout.asset() != 0) {
      obstacle = escrowObstacle();
    }
    if (obstacle.isPresent()) {
      return obstacle;
    }
    String remedy =
        receiver.equals(payout.account())
            ? "; it can also name another account, with `mallard release "
                + claimant.idOf(payout)
                + " --to ADDRESS`"
            : "";
    return receiverObstacle(receiver).map(why -> "account " + receiver + " " + why + remedy);
  }

  private Optional<String> holdObstacle() throws IOException {
    Instant end = Instant.ofEpochSecond(claimant.stream(payout.chain()).holdEnd());
    return end.isAfter(Instant.EPOCH) && claimant.chain().time().isBefore(end)
        ? Optional.of("payouts are paused by the administrator until " + end)
        : Optional.empty();
  }

  private Optional<String> routeObstacle() throws IOException {
    Origin origin = claimant.tokens().originOf(claimant.chain().id(), payout.asset());
    RouteBox route = claimant.tokens().route(origin, payout.chain()).orElseThrow();
    if (payout.state() == TransferBox.State.UNFUNDED_REFUND
        && route.available().compareTo(payout.amount()) < 0) {
      return Optional.of(
          "the escrow or reserve for "
              + chainLabel(payout.chain())
              + " is too low: run `mallard audit`");
    }
    Instant ready = Instant.ofEpochSecond(payout.readyAt());
    return route.capacity().signum() != 0 && claimant.chain().time().isBefore(ready)
        ? Optional.of("the rate limit delays the payout until " + ready)
        : Optional.empty();
  }

  private Optional<String> escrowObstacle() throws IOException {
    Optional<Holding> escrow =
        reader().holding(claimant.tokens().client().address(), payout.asset());
    if (escrow.isEmpty() || escrow.get().amount().compareTo(payout.amount()) < 0) {
      return Optional.of(
          "the issuer of "
              + asset()
              + (reader().asset(payout.asset()).isEmpty()
                  ? " has destroyed it"
                  : " has clawed back the escrow"));
    }
    return escrow.get().isFrozen()
        ? Optional.of("the issuer of " + asset() + " has frozen the escrow")
        : Optional.empty();
  }

  private Optional<String> receiverObstacle(Address receiver) throws IOException {
    if (claimant.tokens().isBridgeAccount(receiver)) {
      return Optional.of("belongs to the bridge, and could never spend the tokens");
    }
    if (payout.asset() == 0) {
      Account account = reader().account(receiver);
      BigInteger missing =
          BigInteger.valueOf(Math.max(account.minBalance(), Deposits.ACCOUNT) - account.amount());
      // The advice asks for all that the account lacks of its minimum balance, without subtracting
      // the payout. A smaller top-up would itself leave the account below that minimum, so algod
      // would refuse it.
      return missing.compareTo(payout.amount()) > 0
          ? Optional.of(
              "would stay below its minimum balance: send it " + AlgorandChain.ALGO.exact(missing))
          : Optional.empty();
    }
    Optional<Holding> holding = reader().holding(receiver, payout.asset());
    if (holding.isEmpty()) {
      return Optional.of(
          "has not opted in to "
              + asset()
              + ": it can do so with `mallard token opt-in "
              + Long.toUnsignedString(payout.asset())
              + "`");
    }
    return holding.get().isFrozen()
        ? Optional.of("is frozen by the issuer of " + asset())
        : Optional.empty();
  }

  private String asset() {
    return "asset " + Long.toUnsignedString(payout.asset());
  }

  private BridgeReader reader() {
    return claimant.chain().reader();
  }
}
