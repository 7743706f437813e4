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
    account.giveUp(contracts, delivery.firstIndex());
    long latest = rpc.visible().latest().ref().number();
    InboxState now = contracts.mark(contracts.chain().block(latest)).inbox();
    Optional<Transaction> before = account.last(contracts);
    boolean isAhead = before.isPresent() && now.count() < delivery.firstIndex() - 1;
    if (isAhead && rpc.isMined(before.orElseThrow())) {
      return new Submission.NotYet("the delivery before it has failed");
    }
    return switch (contracts.judge(isAhead ? asBefore(delivery, now) : now, delivery)) {
      case InboxVerdict.AlreadyDelivered already -> new Submission.AlreadyDelivered();
      case InboxVerdict.Refused refused -> new Submission.Refused(refused.reason());
      case InboxVerdict.Accepted accepted -> account.send(contracts, delivery);
    };
  }

  private static InboxState asBefore(Delivery delivery, InboxState now) {
    return new InboxState(
        now.at(),
        delivery.firstIndex() - 1,
        delivery.previousSequence(),
        now.epoch(),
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
