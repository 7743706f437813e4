package dev.mallard.evm.transfer;

import static dev.mallard.evm.client.ContractViews.callView;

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
 * @param originChain the ID of the token's origin chain
 * @param originToken the token's address on its origin chain
 * @param destinationToken the token's address on the destination; empty if it cannot be sent there
 * @param isSourcePaused whether a pause on the source prevents sending to the destination
 * @param isDestinationPaused whether a pause on the destination delays arriving transfers
 * @param arrivalGas the gas that the destination's TokenBridge gets for each transfer
 * @param limit the destination's rate limit on payouts; empty if there is none
 * @param trustWarnings warnings about the contracts' versions and the validator sets
 */
record TokenRoute(
    BigInteger originChain,
    BridgeAddress originToken,
    Optional<BridgeAddress> destinationToken,
    boolean isSourcePaused,
    boolean isDestinationPaused,
    BigInteger arrivalGas,
    Optional<LimitBucket> limit,
    List<Quote.Warning> trustWarnings) {
  private static final String GAS_LIMIT_OUTSIDE =
      Hash.sha3String("GasLimitOutside(uint256,uint256,uint256)").substring(0, 10);

  /** The cache key of a route. */
  record Key(RsmId from, RsmId to, BridgeAddress token) {}

  static TokenRoute read(DeployedChain source, DeployedChain destination, BridgeAddress token)
      throws IOException {
    IoFuture<Boolean> isRegistered = IoFuture.start(source.bridge().isHome(token.toHex()));
    IoFuture<Boolean> isSourceBridgePaused =
        IoFuture.start(source.bridge().isPaused(destination.number()));
    IoFuture<Boolean> isOutboxPaused =
        IoFuture.start(source.outbox().isPaused(destination.number()));
    IoFuture<Boolean> isDestinationBridgePaused =
        IoFuture.start(destination.bridge().isPaused(source.number()));
    IoFuture<BigInteger> arrivalGas =
        IoFuture.start(source.bridge().arrivalGas(destination.number()));
    IoFuture<Boolean> isInboxPaused = IoFuture.start(destination.inbox().isPaused(source.number()));
    IoFuture<RemoteSetStatus> setOnSource =
        IoFuture.start(() -> RemoteSetStatus.read(source, destination.number()));
    IoFuture<RemoteSetStatus> setOnDestination =
        IoFuture.start(() -> RemoteSetStatus.read(destination, source.number()));
    var origin = callView(source.bridge().homeOf(token.toHex()));
    BigInteger originChain = origin.component1();
    BridgeAddress originToken = BridgeAddress.fromHex(origin.component2());
    Optional<BridgeAddress> destinationToken = Optional.empty();
    if (originChain.equals(destination.number())) {
      destinationToken = Optional.of(originToken);
    } else if (originChain.equals(source.number()) && isRegistered.get()) {
      destinationToken = destination.wrapped(originChain, originToken);
    }
    return new TokenRoute(
        originChain,
        originToken,
        destinationToken,
        isOutboxPaused.get()
            || (isSourceBridgePaused.get() && !passesPause(source, destination, token)),
        isDestinationBridgePaused.get() || isInboxPaused.get(),
        arrivalGas.get(),
        destinationToken.isEmpty()
            ? Optional.empty()
            : LimitBucket.read(destination, destinationToken.get(), source.number()),
        TrustWarnings.of(
            setOnSource.get(),
            Optional.of(setOnDestination.get()),
            originChain.equals(source.number())));
  }

  /**
   * Returns whether the token can be sent although the source's TokenBridge is paused. Once the
   * guardian's pause has run out and only the administrator's prolongation remains, wrapped tokens
   * may return to their origin chain. The contract's {@code isPaused} does not tell the two phases
   * apart. The method therefore simulates a transfer with an invalid gas limit. The contract checks
   * the pause first, so a revert with {@code GasLimitOutside} shows that the pause does not apply.
   */
  private static boolean passesPause(
      DeployedChain source, DeployedChain destination, BridgeAddress token) throws IOException {
    String zeroAddress = BridgeAddress.ZERO.toHex();
    BigInteger zero = BigInteger.ZERO;
    String data =
        source
            .bridge()
            .send(
                token.toHex(),
                destination.number(),
                zeroAddress,
                zero,
                zero,
                BigInteger.ONE,
                new byte[0],
                zeroAddress,
                zero)
            .encodeFunctionCall();
    try {
      String _ = source.chain().call(source.file().bridge().toHex(), data);
      return false;
    } catch (RefusedException refused) {
      return Numeric.toHexString(refused.revertData()).startsWith(GAS_LIMIT_OUTSIDE);
    }
  }
}
