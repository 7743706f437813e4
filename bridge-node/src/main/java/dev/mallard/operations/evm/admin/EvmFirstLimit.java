package dev.mallard.operations.evm.admin;

import dev.mallard.chain.model.TokenId;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.EventQuery;
import dev.mallard.operations.evm.client.RefusedException;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.token.Rate;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes32;
import org.web3j.utils.Numeric;

/**
 * The first rate limit of a token on an EVM chain. Only the logs tell a removed limit from one that
 * was never set.
 */
public record EvmFirstLimit(DeployedChain to, TokenId id, BigInteger from) {

  /**
   * Returns the change that sets the rate limit. The contract accepts it only after the token's
   * registration.
   */
  public Change set(WritableChain sender, Change registration, Rate rate, String description)
      throws IOException {
    long planningBlock = to.chain().latestBlock();
    Optional<BridgeAddress> existing = address();
    BridgeAddress token =
        existing.isPresent() ? existing.get() : predictAddress(registration.call());
    return new AdminChange(
            sender,
            to.bridgeCall(
                bridge -> bridge.setLimit(token.toHex(), from, rate.capacity(), rate.perSecond())),
            description,
            () ->
                to.limit(token, from).isPresent()
                    || (rate.isNone() && !calls(token).since(planningBlock).all().isEmpty()))
        .after(registration);
  }

  /**
   * Returns whether {@code setLimit} was ever called. Throws if the RPC no longer has the log of
   * the token's registration, because it may then have pruned {@code setLimit} logs as well.
   */
  public boolean wasEverSet() throws IOException {
    BridgeAddress token =
        address().orElseThrow(() -> new IOException("the token is not registered"));

    BigInteger original = Numeric.toBigInt(id.address().toHex());
    EventQuery registrations =
        isReturn()
            ? to.events(to.file().bridge(), TokenBridge.HOMEREGISTERED_EVENT, original)
            : to.events(to.file().bridge(), TokenBridge.BRIDGEDREGISTERED_EVENT, from, original);
    BigInteger block =
        registrations
            .newest()
            .orElseThrow(
                () -> new IOException(to.rpcLabel() + " lacks the log of the token's registration"))
            .getBlockNumber();
    return calls(token).since(block.longValueExact()).newest().isPresent();
  }

  private EventQuery calls(BridgeAddress token) {

    return to.events(
        to.file().bridge(), TokenBridge.LIMITSET_EVENT, Numeric.toBigInt(token.toHex()), from);
  }

  private Optional<BridgeAddress> address() throws IOException {
    return isReturn() ? Optional.of(id.address()) : to.wrapped(from, id.address());
  }

  /**
   * Returns the address that a wrapped token will have, by simulating its registration. The call
   * that sets the rate limit needs that address, and a council can then vote on both calls at once.
   */
  private BridgeAddress predictAddress(Change.Call registration) throws IOException {
    try {
      String admin = to.read(to.bridgeReader().admin()).toHex();
      String word = to.chain().call(admin, to.file().bridge().toHex(), registration.data());
      return BridgeAddress.fromHex(Bytes32.fromHexStringStrict(word).slice(12).toHexString());
    } catch (RefusedException refused) {
      throw registration.refusal(String.valueOf(refused.getMessage()));
    } catch (IllegalArgumentException malformed) {
      throw new IOException(to.rpcLabel() + " returned no address", malformed);
    }
  }

  private boolean isReturn() {
    return id.chain().equals(to.id());
  }
}
