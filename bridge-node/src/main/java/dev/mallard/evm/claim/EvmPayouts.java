package dev.mallard.evm.claim;

import dev.mallard.chain.MessageId;
import dev.mallard.evm.admin.AdminCalls;
import dev.mallard.evm.admin.CouncilCall;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.transfer.DelayedPayouts;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.claim.Payout;
import dev.mallard.family.claim.Payouts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The delayed payouts of an EVM TokenBridge, which numbers them. */
record EvmPayouts(DeployedChain deployment, Payer payer) implements Payouts {
  @Override
  public List<Payout> waiting() throws IOException {
    return delayed().waiting().stream().map(this::toPayout).toList();
  }

  @Override
  public List<Payout> own(RsmId remote) throws IOException {
    return payer.address().isEmpty() ? List.of() : causedBy(remote, payer.address(), _ -> true);
  }

  @Override
  public List<Payout> of(MessageId id, TransferLookup transfer) throws IOException {
    DelayedPayouts.Filter hasIndex = event -> event.index.longValue() == id.index();
    return deployment.id().equals(id.stream().source())
        ? causedBy(id.stream().destination(), Optional.of(transfer.get().refundTo()), hasIndex)
        : causedBy(id.stream().source(), transfer.get().recipient(), hasIndex);
  }

  @Override
  public String describeAmount(Payout payout) throws IOException {
    return delayed().describeAmount(stored(payout));
  }

  @Override
  public Optional<String> obstacle(Payout payout) throws IOException {
    return delayed().obstacle(stored(payout));
  }

  @Override
  public Optional<String> obstacleForPayer(Payout payout, Optional<String> to) throws IOException {
    Optional<BridgeAddress> account = payer.address();
    return account.isEmpty()
        ? Optional.of(payer.describeMissingAccount())
        : delayed().obstacle(stored(payout), account.get().toHex(), to.map(BridgeAddress::fromHex));
  }

  @Override
  public Plan planRelease(List<Payout> payouts, Optional<String> to) throws IOException {
    return delayed()
        .planRelease(
            payouts.stream().map(EvmPayouts::stored).toList(),
            payer.writable().wallet(),
            to.map(BridgeAddress::fromHex));
  }

  @Override
  public Plan planCancellation(String name) throws IOException {
    CouncilCall call = CouncilCall.named(CouncilCall.CANCEL).orElseThrow();
    return AdminCalls.planCall(
        deployment, payer.writable().wallet(), call, call.encode(List.of(name), new byte[0]));
  }

  private List<Payout> causedBy(
      RsmId remote, Optional<BridgeAddress> recipient, DelayedPayouts.Filter filter)
      throws IOException {
    return delayed().waiting(remote, deployment.file().deploymentBlock(), filter).stream()
        .map(this::toPayout)
        .filter(payout -> recipient.map(payout.recipient()::equals).orElse(true))
        .toList();
  }

  private DelayedPayouts delayed() {
    return new DelayedPayouts(deployment);
  }

  private Payout toPayout(DelayedPayouts.Payout stored) {
    return new Payout(
        deployment.id(),
        stored.number(),
        Optional.empty(),
        stored.remote(),
        stored.index(),
        BridgeAddress.fromHex(stored.token()),
        stored.amount(),
        BridgeAddress.fromHex(stored.recipient()),
        stored.recipient(),
        stored.limitEnd());
  }

  private static DelayedPayouts.Payout stored(Payout payout) {
    return new DelayedPayouts.Payout(
        payout.key(),
        payout.remote(),
        payout.index(),
        payout.token().toHex(),
        payout.amount(),
        payout.owner(),
        BigInteger.valueOf(payout.readyAt().map(Instant::getEpochSecond).orElse(0L)));
  }
}
