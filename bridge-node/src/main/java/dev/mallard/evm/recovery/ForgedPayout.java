package dev.mallard.evm.recovery;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;
import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.recovery.AcceptedHistory.Held;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import org.web3j.protocol.core.methods.response.Log;

/**
 * A payout that still waits, and rests on an entry that was never sent.
 *
 * @param amount in the token's smallest unit
 * @param readyAt when its rate limit releases it, in seconds
 */
public record ForgedPayout(
    BigInteger id, String token, BigInteger amount, String recipient, BigInteger readyAt) {

  /** All of a stream, in order; also those whose entries a rewind has made void. */
  public static List<ForgedPayout> find(Divergence divergence, List<Held> forged)
      throws IOException {
    OptionalLong since = divergence.firstFalseBlock();
    if (since.isEmpty()) {
      return List.of();
    }
    DeployedChain destination = divergence.destination();
    boolean hasCauses = destination.version().has(CLAIMS);
    Set<Hash32> hashes =
        forged.stream().map(held -> held.entry().hash()).collect(Collectors.toSet());
    return waiting(
        destination,
        divergence.source(),
        since.getAsLong(),
        event ->
            hasCauses ? hasForgedCause(divergence, hashes, event.id) : cameWith(forged, event));
  }

  /** Tells forged payouts from others. */
  @FunctionalInterface
  interface Judge {
    boolean isForged(TokenBridge.TransferDelayedEventResponse event) throws IOException;
  }

  /** Those that were delayed on a chain since a block, and still wait. */
  static List<ForgedPayout> waiting(DeployedChain on, DeployedChain from, long since, Judge judge)
      throws IOException {
    List<Log> logs = new ArrayList<>();
    on.scan(
        on.file().bridge(),
        TokenBridge.TRANSFERDELAYED_EVENT,
        from.id(),
        since,
        on.chain().latestBlock(),
        logs::add);
    List<ForgedPayout> found = new ArrayList<>();
    for (Log log : logs) {
      TokenBridge.TransferDelayedEventResponse event =
          TokenBridge.getTransferDelayedEventFromLog(log);
      var payout = ask(on.contracts().bridge().delayed(event.id));
      if (payout.component5().signum() != 0 && judge.isForged(event)) {
        found.add(
            new ForgedPayout(
                event.id,
                payout.component1(),
                payout.component5(),
                payout.component3(),
                payout.component2()));
      }
    }
    return found;
  }

  /** A void entry that the source did send becomes valid when it is delivered again. */
  private static boolean hasForgedCause(Divergence divergence, Set<Hash32> forged, BigInteger id)
      throws IOException {
    ContractViews contracts = divergence.destination().contracts();
    byte[] cause = ask(contracts.bridge().causeOf(id));
    return forged.contains(Hash32.of(cause))
        || (ask(contracts.inbox().isVoid(divergence.source().id(), cause))
            && !divergence.sent().contains(Hash32.of(cause)));
  }

  /** Version 1 records no cause. */
  private static boolean cameWith(
      List<Held> forged, TokenBridge.TransferDelayedEventResponse event) {
    return forged.stream()
        .anyMatch(held ->
            held.delivery().transaction().equals(event.log.getTransactionHash())
                && held.entry().subject() == event.index.longValue());
  }
}
