package dev.mallard.evm.admin;

import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.Outbox;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.ContractState;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.EventQuery;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.port.EvmDeployment;
import dev.mallard.evm.price.MessageGas;
import dev.mallard.evm.price.OutboxTerms;
import dev.mallard.evm.price.PriceHistory;
import dev.mallard.evm.price.PriceNotices;
import dev.mallard.evm.price.RecentDeliveries;
import dev.mallard.family.Deployment;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Step;
import dev.mallard.family.price.FeeShare;
import dev.mallard.family.price.Price;
import dev.mallard.family.price.PriceBounds;
import dev.mallard.family.price.PriceCall;
import dev.mallard.family.price.PriceSchedule;
import dev.mallard.family.price.PriceView;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.EthGasPrice;

/** An EVM chain's prices at one block, and the call that changes them. */
public record EvmPriceView(Deployment chain, PinnedChain pinned) implements PriceView {
  private static final long GAS = 100_000;
  private static final long MOVING_GAS = 200_000;

  /** Returns the prices at the newest block. */
  public static PriceView read(Deployment view) throws IOException {
    DeployedChain chain = ((EvmDeployment) view).chain();
    return new EvmPriceView(view, PinnedChain.newest(chain.file(), chain.chain(), chain.version()));
  }

  @Override
  public String nativeUnit() {
    return ChainText.nativeUnit(pinned.file());
  }

  @Override
  public Optional<PriceView.Terms> terms(RsmId destination) throws IOException {
    BigInteger to = number(destination);
    Optional<PriceBounds> bounds = OutboxTerms.bounds(pinned, to);
    if (bounds.isEmpty()) {
      return Optional.empty();
    }
    Price price =
        new PriceHistory(pinned, to)
            .currentPrice(bounds.get())
            .orElseThrow(() ->
                new IOException(
                    ("the price of messages from chain " + id() + " to chain " + destination)
                        + (" was set at " + bounds.get().setAt())
                        + ", and the RPC did not return that log: use one that keeps logs"));
    Instant now = ChainTime.instant(ChainTime.now(pinned.chain()));
    return Optional.of(
        new PriceView.Terms(
            now,
            price,
            bounds.get(),
            stage(to),
            MessageGas.usual(pinned, to).orElse(price.messageGas()),
            callView(pinned.outbox().BYTE_GAS()).longValueExact(),
            new PriceNotices().read(pinned, destination, now)));
  }

  private PriceSchedule.Stage stage(BigInteger destination) throws IOException {
    if (ContractState.outgoing(pinned.outbox(), destination).count().signum() > 0) {
      return PriceSchedule.Stage.STARTED;
    }
    boolean isBound =
        pinned.version().has(NOTICE)
            && ContractViews.isNonZero(callView(pinned.outbox().bridge()))
            && !pinned.peer(destination).equals(BridgeAddress.ZERO);
    return isBound ? PriceSchedule.Stage.BOUND : PriceSchedule.Stage.UNBOUND;
  }

  @Override
  public FeeShare share() {
    return OutboxTerms.share(pinned.version());
  }

  @Override
  public boolean hasExitPrice() {
    return OutboxTerms.isAfterVersion20(pinned.version());
  }

  @Override
  public boolean isAnnounced(RsmId remote) throws IOException {
    return pinned.version().has(NOTICE)
        && ContractState.replacementOf(pinned.outbox(), number(remote)).announcedAt().signum() != 0;
  }

  @Override
  public BigInteger gasPrice() throws IOException {
    EthGasPrice response = pinned.chain().web3j().ethGasPrice().send();
    if (response.hasError() || response.getResult() == null) {
      throw new IOException("chain " + id() + " did not return its gas price");
    }
    return response.getGasPrice();
  }

  @Override
  public PriceView.Deliveries deliveries(RsmId source, int deliveriesMax, long blocks)
      throws IOException {
    RecentDeliveries recent = new RecentDeliveries(source, deliveriesMax, blocks);
    recent.update(pinned);
    return new PriceView.Deliveries(recent.withMessages(), recent.withoutMessages());
  }

  @Override
  public boolean isMoveRefused(RsmId destination, PriceSchedule.Step step) throws IOException {
    if (!step.movesRange() || step.notBefore().isAfter(pinned.time())) {
      return false;
    }
    String data = setPrice(destination, step.price()).encodeFunctionCall();
    String admin = callView(pinned.outbox().admin());
    return pinned.chain().revertReason(admin, pinned.file().outbox().toHex(), data).isPresent();
  }

  /**
   * A change is simulated at the newest block, which on an idle chain may be too old to allow it.
   */
  @Override
  public PriceCall call(AccountKey key, ChainDescriptor destination, PriceSchedule.Step step)
      throws IOException {
    Wallet wallet = Wallet.openOrReadOnly(pinned.chain(), key);
    WritableChain deployment = new WritableChain(pinned.file(), pinned.chain(), wallet);
    EventQuery later =
        deployment
            .events(deployment.outbox(), Outbox.PRICESET_EVENT, number(destination.id()))
            .since(pinned.block() + 1);
    String description =
        ("set the price of messages to " + destination.label() + " to " + step.price().text())
            + (step.movesRange()
                ? ", which moves the price range: holders are warned, and notices restart"
                : "");
    AdminChange change =
        new AdminChange(
            deployment,
            "Outbox",
            setPrice(destination.id(), step.price()),
            description,
            step.movesRange() ? MOVING_GAS : GAS,
            () -> later.newest().map(PriceHistory::priceIn).equals(Optional.of(step.price())));
    Step block =
        ChainTime.planBlockAt(wallet, BigInteger.valueOf(step.notBefore().getEpochSecond()));
    return new PriceCall(
        change, List.of(deployment.plan(List.of(block))), () -> openProposals(destination.id()));
  }

  private List<PriceCall.Proposal> openProposals(RsmId destination) throws IOException {
    Optional<CouncilClient> council = CouncilClient.at(pinned, callView(pinned.outbox().admin()));
    if (council.isEmpty()) {
      return List.of();
    }
    return council.get().proposals().stream()
        .filter(proposal -> !proposal.isMade() && proposal.setsPriceTo(destination))
        .map(proposal -> new PriceCall.Proposal(proposal.id(), proposal.text()))
        .toList();
  }

  private RemoteFunctionCall<?> setPrice(RsmId destination, Price price) {
    return pinned
        .outbox()
        .setPrice(number(destination), price.weiPerGas(), BigInteger.valueOf(price.messageGas()));
  }

  private static BigInteger number(RsmId chain) {
    return BigInteger.valueOf(chain.value());
  }
}
