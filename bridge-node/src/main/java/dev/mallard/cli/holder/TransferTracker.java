package dev.mallard.cli.holder;

import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.transfer.SentTransfer;
import dev.mallard.operations.flow.send.AccountHistory;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Collects the transfers and purchases of gas that this run, an earlier one or an external wallet
 * has sent. It reports them and, with {@code --wait}, waits for their outcomes.
 */
final class TransferTracker {
  private final Chains opened;
  private final List<ChainDescriptor> chains;
  private final TransferReport report;
  private final boolean wait;

  /**
   * Creates the wait. Its timeout starts at creation, so it must be created only after the
   * transactions are sent.
   */
  private final Supplier<ArrivalWait> newWait;

  private final List<SentTransfer> purchases = new ArrayList<>();
  private final List<SentTransfer> transfers = new ArrayList<>();

  TransferTracker(
      Chains opened,
      List<ChainDescriptor> chains,
      TransferReport report,
      boolean wait,
      Supplier<ArrivalWait> newWait) {
    this.opened = opened;
    this.chains = chains;
    this.report = report;
    this.wait = wait;
    this.newWait = newWait;
  }

  void onBought(SentTransfer purchase) {
    purchases.add(purchase);
  }

  void onSent(SentTransfer transfer) {
    transfers.add(transfer);
  }

  /**
   * Returns whether an earlier run of this payment has bought its gas, and collects the purchase.
   */
  boolean findPurchase(Deployment source, AccountHistory payer) throws IOException {
    Optional<List<SentTransfer>> bought = GasOrder.ofEarlierRun(source, payer);
    bought.ifPresent(purchases::addAll);
    return bought.isPresent();
  }

  /**
   * Returns whether an earlier run of this payment has sent its transfer, and collects that.
   *
   * @throws FollowedTransfers.PrunedException if it has, but the transfer cannot be read
   */
  boolean findTransfer(ChainDescriptor source, AccountHistory payer) throws IOException {
    Optional<FollowedTransfers> earlier = FollowedTransfers.ofEarlierRun(opened, source, payer);
    earlier.ifPresent(found -> transfers.addAll(found.transfers()));
    return earlier.isPresent();
  }

  /**
   * Reports the purchase of gas that an earlier run has sent and, with {@code --wait}, waits for
   * it. When waiting, it returns false if the purchase did not arrive, or its message could not be
   * read.
   */
  boolean trackEarlierPurchase(ChainDescriptor source) throws IOException {
    return track(source) && !(wait && purchases.isEmpty());
  }

  /**
   * Finds and tracks what a mined transaction has sent.
   *
   * @param versions the ids under which the transaction may have been mined
   * @param account the only sender that counts, if any
   */
  boolean follow(
      List<ChainDescriptor> sources,
      String reference,
      List<String> versions,
      Optional<AccountAddress> account)
      throws IOException {
    FollowedTransfers found = FollowedTransfers.find(opened, sources, versions);
    Predicate<SentTransfer> isOwn =
        one -> account.isEmpty() || one.sender().equals(account.get().address());
    found.transfers().stream().filter(isOwn).forEach(transfers::add);
    found.gasPurchases().stream().filter(isOwn).forEach(purchases::add);
    if (transfers.isEmpty() && purchases.isEmpty()) {
      throw new IOException(
          ("transaction " + reference + " sent nothing over this bridge")
              + account.map(named -> " for " + named.plain()).orElse("")
              + ": the account's call may have reverted within it");
    }
    return track(found.source());
  }

  /**
   * Reports the purchases of gas and the transfers and, with {@code --wait}, waits for each.
   * Returns false if an awaited transfer did not arrive. A purchase that did not arrive counts only
   * if there is no transfer.
   */
  boolean track(ChainDescriptor source) throws IOException {
    ArrivalWait waiting = newWait.get();
    boolean isSuccess = true;
    for (SentTransfer purchase : purchases) {
      report.bought(source, purchase);
      ArrivalWait.Result result = await(waiting, source, purchase);
      // A failed purchase does not fail a command that also has a transfer. A script would take
      // that for a failed transfer, and send the tokens again.
      isSuccess &= !wait || result.hasArrived() || !transfers.isEmpty();
      report.recordPurchase(purchase, result);
    }
    for (SentTransfer sent : transfers) {
      report.sent(source, sent);
      ArrivalWait.Result result = await(waiting, source, sent);
      isSuccess &= !wait || result.hasArrived();
      report.recordResult(sent, result);
    }
    return isSuccess;
  }

  private ArrivalWait.Result await(ArrivalWait waiting, ChainDescriptor source, SentTransfer sent)
      throws IOException {
    if (!wait) {
      return ArrivalWait.Result.IN_FLIGHT;
    }
    RsmId other = sent.id().stream().destination();
    ChainDescriptor destination =
        ChainDescriptor.find(chains, other)
            .orElseThrow(
                () -> new IOException("give the file of chain " + other + " with --chain"));
    return waiting.await(List.of(source, destination), sent.id(), sent.isRouted());
  }
}
