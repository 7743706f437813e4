package dev.mallard.evm.admin;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.client.EventQuery;
import dev.mallard.evm.client.RefusedException;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.chain.Change;
import dev.mallard.family.register.Rate;
import dev.mallard.family.register.TokenAdmin;
import dev.mallard.family.token.TokenId;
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
final class EvmFirstLimit implements TokenAdmin.FirstLimit {
  private final WritableChain to;
  private final TokenId id;
  private final BigInteger from;
  private final AdminChange registration;
  private final long planningBlock;
  private final BridgeAddress token;

  EvmFirstLimit(WritableChain to, TokenId id, BigInteger from, AdminChange registration)
      throws IOException {
    this.to = to;
    this.id = id;
    this.from = from;
    this.registration = registration;
    this.planningBlock = to.chain().latestBlock();
    this.token = address();
  }

  @Override
  public Change set(Rate rate, String description) {
    return new AdminChange(
            to,
            to.bridge().setLimit(token.toHex(), from, rate.capacity(), rate.perSecond()),
            description,
            EvmTokenAdmin.CALL_GAS,
            () ->
                to.limit(token, from).isPresent()
                    || (rate.isNone() && !calls().since(planningBlock).all().isEmpty()))
        .after(registration);
  }

  /**
   * Returns whether {@code setLimit} was ever called. Throws if the RPC no longer has the log of
   * the token's registration, because it may then have pruned {@code setLimit} logs as well.
   */
  @Override
  public boolean wasEverSet() throws IOException {

    BigInteger original = Numeric.toBigInt(id.address().toHex());
    EventQuery registrations =
        isReturn()
            ? to.events(to.bridge(), TokenBridge.HOMEREGISTERED_EVENT, original)
            : to.events(to.bridge(), TokenBridge.BRIDGEDREGISTERED_EVENT, from, original);
    BigInteger block =
        registrations
            .newest()
            .orElseThrow(() -> new IOException("the RPC lacks the log of the token's registration"))
            .getBlockNumber();
    return calls().since(block.longValueExact()).newest().isPresent();
  }

  private EventQuery calls() {

    return to.events(
        to.bridge(), TokenBridge.LIMITSET_EVENT, Numeric.toBigInt(token.toHex()), from);
  }

  /**
   * Returns the token's address on the destination. If the wrapped token does not exist yet, its
   * address is predicted by simulating the registration, so that a council can vote on the
   * registration and the rate limit at once.
   */
  private BridgeAddress address() throws IOException {
    BridgeAddress original = id.address();
    if (isReturn()) {
      return original;
    }

    Optional<BridgeAddress> wrapped = to.wrapped(from, original);
    if (wrapped.isPresent()) {
      return wrapped.get();
    }
    try {
      String admin = callView(to.bridge().admin());
      String word = to.chain().call(admin, to.file().bridge().toHex(), registration.data());
      return BridgeAddress.fromHex(Bytes32.fromHexStringStrict(word).slice(12).toHexString());
    } catch (RefusedException refused) {
      throw registration.refusal(String.valueOf(refused.getMessage()));
    } catch (IllegalArgumentException malformed) {
      throw new IOException("the RPC of chain " + to.id() + " returned no address", malformed);
    }
  }

  private boolean isReturn() {
    return id.chain().equals(to.id());
  }
}
