package dev.mallard.evm.transfer;

import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.config.Amounts;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.PinnedChain;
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
import java.util.function.Predicate;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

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
      return readyAt.signum() == 0 ? Optional.empty() : Optional.of(PinnedChain.instant(readyAt));
    }
  }

  /** Those of a chain. */
  public DelayedPayouts(DeployedChain on) {
    this.on = on;
    this.bridge = on.contracts().bridge();
  }

  /** All, the oldest first. */
  public List<Payout> waiting() throws IOException {
    return waiting(delayed -> true);
  }

  /**
   * Those from one chain for one recipient.
   *
   * @param index of the transfer, if only its payout is wanted
   */
  List<Payout> waiting(RsmId remote, String recipient, OptionalLong index) throws IOException {
    return waiting(delayed ->
            delayed.source.longValue() == remote.value()
                && (index.isEmpty() || index.getAsLong() == delayed.index.longValue()))
        .stream()
        .filter(payout -> isSame(payout.recipient(), recipient))
        .toList();
  }

  private List<Payout> waiting(Predicate<TokenBridge.TransferDelayedEventResponse> isWanted)
      throws IOException {
    Set<String> released = new HashSet<>();
    logs(TokenBridge.DELAYEDRELEASED_EVENT).forEach(log -> released.add(log.getTopics().get(1)));
    List<Payout> found = new ArrayList<>();
    for (Log log : logs(TokenBridge.TRANSFERDELAYED_EVENT)) {
      TokenBridge.TransferDelayedEventResponse delayed =
          TokenBridge.getTransferDelayedEventFromLog(log);
      if (!isWanted.test(delayed)
          || released.contains(Numeric.toHexStringWithPrefixZeroPadded(delayed.id, 64))) {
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

  private List<Log> logs(Event event) throws IOException {
    return on.chain().logs(bridge.getContractAddress(), event, on.file().deploymentBlock());
  }

  /** Its amount and token, in whole tokens if the token tells its decimals. */
  public String amount(Payout payout) throws IOException {
    if (!ContractViews.isSomewhere(payout.token())) {
      return Amounts.format(payout.amount(), Amounts.NATIVE_DECIMALS) + " native tokens";
    }
    BridgedToken token = on.chain().load(BridgedToken::load, payout.token());
    return PinnedChain.askIfImplemented(token.decimals())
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
        steps.add(ChainTime.reaching(on.chain(), payer, payout.readyAt()));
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
              () -> release(payout, payer, to)));
    }
    return new TransactionPlan(on.chain(), payer, BigInteger.ZERO, steps);
  }

  private void release(Payout payout, Wallet payer, Optional<BridgeAddress> to) throws IOException {
    try {
      ContractViews.transaction(on.chain(), payer, bridge, call(payout, to)).carryOut();
    } catch (UnconfirmedException pending) {
      throw pending;
    } catch (IOException failure) {
      if (to.isPresent() || !wasReleased(payout)) { // else another account was faster
        throw failure;
      }
    }
  }

  private boolean wasReleased(Payout payout) throws IOException {
    return isGone(payout)
        && on.newestLog(on.file().bridge(), TokenBridge.DELAYEDRELEASED_EVENT, payout.number())
            .isPresent();
  }

  private boolean isGone(Payout payout) throws IOException {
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
