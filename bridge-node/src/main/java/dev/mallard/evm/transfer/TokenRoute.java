package dev.mallard.evm.transfer;

import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.IoFuture;
import dev.mallard.evm.client.RefusedException;
import dev.mallard.evm.client.RemoteSetStatus;
import dev.mallard.guide.Quote;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/**
 * The current conditions that apply to every transfer of one token from a source chain to a
 * destination chain.
 *
 * @param homeChain the ID of the token's origin chain
 * @param homeToken the token's address on its origin chain
 * @param arrives the token's address on the destination; empty if it cannot be sent there
 * @param isHeldHere whether a pause on the source prevents sending to the destination
 * @param isHeldThere whether a pause on the destination delays arriving transfers
 * @param arrivalGas the gas that the destination's TokenBridge gets for each transfer
 * @param limit the destination's rate limit on payouts; empty if there is none
 * @param trust warnings about the contracts' versions and the validator sets
 */
record TokenRoute(
    BigInteger homeChain,
    BridgeAddress homeToken,
    Optional<BridgeAddress> arrives,
    boolean isHeldHere,
    boolean isHeldThere,
    BigInteger arrivalGas,
    Optional<LimitBucket> limit,
    List<Quote.Warning> trust) {
  private static final String GAS_LIMIT_OUTSIDE =
      Hash.sha3String("GasLimitOutside(uint256,uint256,uint256)").substring(0, 10);

  /** The cache key of a route. */
  record Key(RsmId from, RsmId to, BridgeAddress token) {}

  static TokenRoute read(DeployedChain here, DeployedChain there, BridgeAddress token)
      throws IOException {
    IoFuture<Boolean> isHome = IoFuture.ask(here.bridge().isHome(token.toHex()));
    IoFuture<Boolean> isBridgeHeldHere = IoFuture.ask(here.bridge().isPaused(there.number()));
    IoFuture<Boolean> isOutboxHeld = IoFuture.ask(here.outbox().isPaused(there.number()));
    IoFuture<Boolean> isBridgeHeldThere = IoFuture.ask(there.bridge().isPaused(here.number()));
    IoFuture<BigInteger> arrivalGas = IoFuture.ask(here.bridge().arrivalGas(there.number()));
    IoFuture<Boolean> isInboxHeld = IoFuture.ask(there.inbox().isPaused(here.number()));
    IoFuture<RemoteSetStatus> setHere =
        IoFuture.ask(() -> RemoteSetStatus.read(here, there.number()));
    IoFuture<RemoteSetStatus> setThere =
        IoFuture.ask(() -> RemoteSetStatus.read(there, here.number()));
    var home = ask(here.bridge().homeOf(token.toHex()));
    BigInteger homeChain = home.component1();
    BridgeAddress homeToken = BridgeAddress.fromHex(home.component2());
    Optional<BridgeAddress> arrives = Optional.empty();
    if (homeChain.equals(there.number())) {
      arrives = Optional.of(homeToken);
    } else if (homeChain.equals(here.number()) && isHome.get()) {
      arrives = there.wrapped(homeChain, homeToken);
    }
    return new TokenRoute(
        homeChain,
        homeToken,
        arrives,
        isOutboxHeld.get() || (isBridgeHeldHere.get() && !passesPause(here, there, token)),
        isBridgeHeldThere.get() || isInboxHeld.get(),
        arrivalGas.get(),
        arrives.isEmpty()
            ? Optional.empty()
            : LimitBucket.read(there, arrives.get(), here.number()),
        TrustWarnings.of(
            setHere.get(), Optional.of(setThere.get()), homeChain.equals(here.number())));
  }

  /**
   * Returns whether the token can be sent although the source's TokenBridge is paused. Wrapped
   * tokens can return once the guardian's part of a pause is over, but no view function reports
   * that. The method therefore simulates a transfer with too little gas for its recipient, which
   * the contract refuses right after the pause check.
   */
  private static boolean passesPause(DeployedChain here, DeployedChain there, BridgeAddress token)
      throws IOException {
    String nobody = BridgeAddress.ZERO.toHex();
    BigInteger zero = BigInteger.ZERO;
    String data =
        here.bridge()
            .send(
                token.toHex(),
                there.number(),
                nobody,
                zero,
                zero,
                BigInteger.ONE,
                new byte[0],
                nobody,
                zero)
            .encodeFunctionCall();
    try {
      String _ = here.chain().call(here.file().bridge().toHex(), data);
      return false;
    } catch (RefusedException refused) {
      return Numeric.toHexString(refused.revertData()).startsWith(GAS_LIMIT_OUTSIDE);
    }
  }
}
