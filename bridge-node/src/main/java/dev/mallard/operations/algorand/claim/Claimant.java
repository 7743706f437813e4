package dev.mallard.operations.algorand.claim;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.contracts.model.TransferBox;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.operations.algorand.client.AlgorandChain;
import dev.mallard.operations.algorand.client.AlgorandGroup;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/**
 * A deployment, and the account that pays there for claiming refunds and releasing delayed payouts.
 * The account may be absent if the caller only reads.
 */
public record Claimant(
    Deployment deployment,
    AlgorandChain chain,
    TokenReader tokens,
    Optional<AlgorandWallet> payer) {
  /** An estimate of the fee of one call with its inner transactions. */
  static final long CALL_MICROALGOS = 15_000;

  private static final int OWN_TRANSFERS_MAX = 10_000;

  AlgorandWallet wallet() {
    return payer.orElseThrow();
  }

  Signer signer() {
    return wallet().signer();
  }

  BridgeAddress bridge() {
    return ShortAddresses.ofApplication(tokens.client().id());
  }

  Plan plan(List<Step> steps) {
    return wallet().plan(chain.id().toString(), steps);
  }

  AlgorandGroup group(List<Transaction> calls) {
    return wallet().group(chain.apps(), calls);
  }

  StreamBox stream(RsmId remote) throws IOException {
    return chain.reader().stream(remote)
        .orElseThrow(() ->
            new IOException(chain.file().label() + " is not connected to " + chainLabel(remote)))
        .value();
  }

  /** Describes the pause of the traffic with a chain, if there is one. */
  Optional<String> pause(RsmId remote) throws IOException {
    Instant end = Instant.ofEpochSecond(stream(remote).pausedUntil());
    return end.isAfter(Instant.EPOCH) && chain.time().isBefore(end)
        ? Optional.of("the bridge is paused until " + end)
        : Optional.empty();
  }

  /**
   * Returns why a transfer to the remote chain cannot be refunded at present: that chain's
   * validator set has expired, or the bridge is paused ([AVM-8]).
   */
  Optional<String> refundObstacle(RsmId remote) throws IOException {
    Instant end = Instant.ofEpochSecond(stream(remote).tableEnd());
    if (chain.time().isAfter(end)
        && chain.reader().globals().generation().filter(Generation.V0_3_0::equals).isEmpty()) {
      return Optional.of(
          ("the validator set of " + chainLabel(remote) + " expired at " + end)
              + "; repeat the command once the administrator has replaced it");
    }
    return pause(remote);
  }

  /** Returns the record of a sent transfer, also while its refund waits. */
  Optional<TransferBox> recordOf(BridgeAddress ticket) throws IOException {
    Optional<TransferBox> sent = tokens.transfer(ticket);
    return sent.isPresent() ? sent : tokens.payout(ticket);
  }

  /** Returns the transfer in an entry, if the TokenBridge's record confirms it. */
  public Optional<TransferEntry> transferIn(LoggedEntry entry) throws IOException {
    Optional<TransferEntry> claimed = TransferEntry.in(entry, bridge());
    return claimed.isPresent()
            && recordOf(claimed.get().refundTo())
                .filter(box -> box.entryHash().equals(entry.hash()))
                .isPresent()
        ? claimed
        : Optional.empty();
  }

  /**
   * Returns the transfers that the paying account has sent. They are read from the TokenBridge's
   * permanent records, so pruned blocks do not matter.
   */
  public List<TransferEntry> ownTransfers() throws IOException {

    Bytes prefix = Tickets.prefixOf(wallet().address());
    Stream<BridgeAddress> waiting =
        tokens.payouts().stream()
            .filter(name -> Bytes.wrap(name.toBytes(), 0, prefix.size()).equals(prefix));
    List<TransferEntry> found = new ArrayList<>();
    for (BridgeAddress ticket :
        Stream.concat(waiting, tokens.tickets(prefix).stream()).limit(OWN_TRANSFERS_MAX).toList()) {
      recordOf(ticket)
          .ifPresent(box ->
              found.add(new TransferEntry(idOf(box), box.entryHash(), ticket, Optional.empty())));
    }
    return found;
  }

  MessageId idOf(TransferBox box) {
    return box.id(chain.id());
  }
}
