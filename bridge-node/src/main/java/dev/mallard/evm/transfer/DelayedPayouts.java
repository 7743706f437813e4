package dev.mallard.evm.transfer;

import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.askIfImplemented;
import static dev.mallard.evm.client.ContractViews.isNonZero;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.config.Amounts;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.EventQuery;
import dev.mallard.evm.client.IoFunction;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.Wallet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.Log;

/**
 * The payouts that wait in one chain's TokenBridge, for transfers and refunds from other chains.
 */
public final class DelayedPayouts {
  /** {@code TokenBridge.RELEASE_GAS} must be at hand. */
  private static final long GAS = 250_000;

  /** A recipient's code runs at the payer's expense, so a payout that nobody named gets no more. */
  private static final BigInteger UNNAMED_GAS_MAX = BigInteger.valueOf(1_000_000);

  private final DeployedChain on;
  private final TokenBridge bridge;

  /**
   * One of them.
   *
   * @param number by which the TokenBridge knows it
   * @param remote the chain from which it came
   * @param index of its transfer: from that chain, or for a refund to that chain
   * @param token zero for the native token
   * @param readyAt when its rate limit lets it go, in seconds
   */
  public record Payout(
      BigInteger number,
      long remote,
      long index,
      String token,
      BigInteger amount,
      String recipient,
      BigInteger readyAt) {
    /** Empty if no rate limit held it. */
    public Optional<Instant> limitEnd() {
      return readyAt.signum() == 0 ? Optional.empty() : Optional.of(ChainTime.instant(readyAt));
    }
  }

  /** Selects payouts by the event that announced them. */
  public interface Filter extends IoFunction<TokenBridge.TransferDelayedEventResponse, Boolean> {}

  /** Those of a chain. */
  public DelayedPayouts(DeployedChain on) {
    this.on = on;
    this.bridge = on.bridge();
  }

  /** All, the oldest first. */
  public List<Payout> waiting() throws IOException {
    return waiting(on.events(bridge, TokenBridge.TRANSFERDELAYED_EVENT), delayed -> true);
  }

  /**
   * Those from one chain for one recipient.
   *
   * @param index of the transfer, if only its payout is wanted
   */
  List<Payout> waiting(RsmId remote, String recipient, OptionalLong index) throws IOException {
    long first = on.file().deploymentBlock();
    return waiting(
            remote, first, event -> index.isEmpty() || index.getAsLong() == event.index.longValue())
        .stream()
        .filter(payout -> isSame(payout.recipient(), recipient))
        .toList();
  }

  /** Those from one chain that were delayed since a block, and that a filter accepts. */
  public List<Payout> waiting(RsmId remote, long fromBlock, Filter filter) throws IOException {
    BigInteger source = BigInteger.valueOf(remote.value());
    return waiting(
        on.events(bridge, TokenBridge.TRANSFERDELAYED_EVENT, source).since(fromBlock), filter);
  }

  private List<Payout> waiting(EventQuery delays, Filter filter) throws IOException {
    Set<BigInteger> released = new HashSet<>();
    for (Log log : releases().since(delays.fromBlock()).all()) {
      released.add(TokenBridge.getDelayedReleasedEventFromLog(log).id);
    }
    List<Payout> found = new ArrayList<>();
    for (Log log : delays.all()) {
      var delayed = TokenBridge.getTransferDelayedEventFromLog(log);
      if (released.contains(delayed.id) || !filter.apply(delayed)) {
        continue;
      }
      var stored = ask(bridge.delayed(delayed.id));
      if (stored.component5().signum() != 0) { // else it was cancelled
        found.add(
            new Payout(
                delayed.id,
                delayed.source.longValue(),
                delayed.index.longValue(),
                stored.component1(),
                stored.component5(),
                stored.component3(),
                delayed.readyAt));
      }
    }
    return found;
  }

  /** Its amount and token, in whole tokens if the token tells its decimals. */
  public String amount(Payout payout) throws IOException {
    if (!isNonZero(payout.token())) {
      return Amounts.format(payout.amount(), Amounts.NATIVE_DECIMALS) + " native tokens";
    }
    BridgedToken token = on.token(BridgeAddress.fromHex(payout.token()));
    return askIfImplemented(token.decimals())
            .map(decimals -> Amounts.format(payout.amount(), decimals.intValue()))
            .orElse(payout.amount() + " units")
        + " of token "
        + payout.token();
  }

  /** Why a third party cannot release it now, in words; empty if one can. */
  public Optional<String> obstacle(Payout payout) throws IOException {
    String data = call(payout, Optional.empty()).encodeFunctionCall();
    String nobody = BridgeAddress.ZERO.toHex();
    Optional<String> refusal = obstacle(payout, nobody, Optional.empty());
    if (refusal.isEmpty() && !awaitsBlock(payout)) {
      return on.chain()
          .refusal(nobody, bridge.getContractAddress(), data, UNNAMED_GAS_MAX)
          .map(
              why -> "it needs more than " + UNNAMED_GAS_MAX + " gas: name its number to pay that");
    }
    return refusal;
  }

  /**
   * Why an account cannot release it now, with any amount of gas.
   *
   * @param to the account that the recipient names in its place
   */
  public Optional<String> obstacle(Payout payout, String payer, Optional<BridgeAddress> to)
      throws IOException {
    if (!isSame(payer, payout.recipient()) && on.chain().hasCode(payer)) {
      return Optional.of("an account with code (EIP-7702) can release only its own payouts");
    }
    if (awaitsBlock(payout) && !ask(bridge.isPaused(BigInteger.valueOf(payout.remote())))) {
      return Optional.empty();
    }
    return on.chain()
        .refusal(payer, bridge.getContractAddress(), call(payout, to).encodeFunctionCall());
  }

  /** Its time has come, and the chain is idle. */
  private boolean awaitsBlock(Payout payout) throws IOException {
    return payout.readyAt().signum() > 0
        && ChainTime.newest(on.chain()).compareTo(payout.readyAt()) < 0
        && ChainTime.now(on.chain()).compareTo(payout.readyAt()) >= 0;
  }

  /** One transaction for each. */
  public TransactionPlan releasing(List<Payout> payouts, Wallet payer, Optional<BridgeAddress> to)
      throws IOException {
    List<Step> steps = new ArrayList<>();
    for (Payout payout : payouts) {
      if (steps.isEmpty() && awaitsBlock(payout)) {
        steps.add(ChainTime.reaching(payer, payout.readyAt()));
      }
    }
    for (Payout payout : payouts) {
      steps.add(
          new Step(
              "release payout "
                  + payout.number()
                  + " to "
                  + to.map(BridgeAddress::toHex).orElse(payout.recipient())
                  + ": "
                  + amount(payout),
              GAS,
              () -> isGone(payout),
              payer
                  .transaction(bridge, call(payout, to))
                  .unlessPreempted(() -> to.isEmpty() && wasReleased(payout))));
    }
    return payer.plan(steps);
  }

  private boolean wasReleased(Payout payout) throws IOException {
    return isGone(payout) && releases(payout.number()).newest().isPresent();
  }

  /** The releases of all payouts, or of the one with a number. */
  EventQuery releases(BigInteger... number) {
    return on.events(bridge, TokenBridge.DELAYEDRELEASED_EVENT, number);
  }

  /** Whether it has been released or cancelled. */
  public boolean isGone(Payout payout) throws IOException {
    return ask(bridge.delayed(payout.number())).component5().signum() == 0;
  }

  private RemoteFunctionCall<?> call(Payout payout, Optional<BridgeAddress> to) {
    return to.isPresent()
        ? bridge.releaseTo(payout.number(), to.get().toHex())
        : bridge.release(payout.number());
  }

  /** The sentence for a payout with an obstacle. */
  public String refusal(Payout payout, String obstacle) {
    return "Payout "
        + payout.number()
        + " on chain "
        + on.id()
        + " cannot be released yet: "
        + obstacle
        + ".";
  }

  Claimable owed(Payout payout, Wallet payer) throws IOException {
    Optional<String> obstacle = obstacle(payout, payer.address(), Optional.empty());
    return obstacle.isPresent()
        ? new Claimable.Left(refusal(payout, obstacle.get()))
        : new Claimable.Due(releasing(List.of(payout), payer, Optional.empty()), List::of);
  }
}
