package dev.mallard.testnet.sim.chain;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.DeliverySubmitter;
import dev.mallard.chain.InboxState;
import dev.mallard.chain.Submission;
import dev.mallard.chain.SubmissionStatus;
import java.util.Optional;

/**
 * Submits one replica's deliveries to an Inbox, as {@code EvmSubmitter} does. It simulates each
 * delivery at the latest visible block, assuming that the pending deliveries succeed, and passes it
 * to the {@link VirtualAccount} if the Inbox would accept it.
 */
final class VirtualSubmitter implements DeliverySubmitter {
  private final VirtualContracts contracts;
  private final VirtualRpc rpc;
  private final VirtualAccount account;

  VirtualSubmitter(VirtualContracts contracts, VirtualRpc rpc, VirtualAccount account) {
    this.contracts = contracts;
    this.rpc = rpc;
    this.account = account;
  }

  @Override
  public Submission submit(Delivery delivery) throws ChainUnavailableException {
    if (rpc.faults().has(RpcFault.DOWN)) {
      throw rpc.unavailable("it is down");
    }
    account.abandon(contracts, delivery.firstIndex());
    long latest = rpc.visibleHeads().latest().ref().number();
    InboxState current = contracts.mark(contracts.chain().block(latest)).inbox();
    Optional<Transaction> before = account.last(contracts);
    boolean isAhead = before.isPresent() && current.count() < delivery.firstIndex() - 1;
    if (isAhead && rpc.isMined(before.orElseThrow())) {
      return new Submission.NotYet("the delivery before it has failed");
    }
    return switch (contracts.evaluate(
        isAhead ? stateBefore(delivery, current) : current, delivery)) {
      case InboxVerdict.AlreadyDelivered already -> new Submission.AlreadyDelivered();
      case InboxVerdict.Refused refused -> new Submission.Refused(refused.reason());
      case InboxVerdict.Accepted accepted -> account.send(contracts, delivery);
    };
  }

  private static InboxState stateBefore(Delivery delivery, InboxState current) {
    return new InboxState(
        current.at(),
        delivery.firstIndex() - 1,
        delivery.previousSequence(),
        current.epoch(),
        delivery.previousAcc());
  }

  @Override
  public SubmissionStatus check(Submission.Sent sent) throws ChainUnavailableException {
    return account.check(sent);
  }

  @Override
  public boolean hasEmptyBlocks() {
    return contracts.chain().production() != BlockProduction.ON_DEMAND;
  }
}
