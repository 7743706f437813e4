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
 * What every transfer of a token from one chain to another meets now.
 *
 * @param homeChain where the token comes from
 * @param homeToken its address there
 * @param arrives its address on the other chain; empty if it can't go there
 * @param isHeldHere whether nothing may leave for that chain
 * @param isHeldThere whether what arrives there waits
 * @param arrivalGas that the bridge there gets for each transfer
 * @param limit of what is released there at once; empty if there is none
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

  /** Which one. */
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
   * Wrapped tokens can return once the guardian's part of a pause is over, but no view says when
   * that is. A call with too little gas for its recipient is refused right after the pause check.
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
