package dev.mallard.evm.audit;

import static dev.mallard.evm.client.ContractViews.callView;
import static dev.mallard.evm.client.ContractViews.callViewIfImplemented;

import dev.mallard.contracts.BridgedToken;
import dev.mallard.evm.audit.AuditReport.InFlight;
import dev.mallard.evm.audit.AuditReport.Token;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Computes the balance sheet of each token that originates on one chain of a connection. */
final class TokenAudit {
  private final PinnedChain origin;
  private final PinnedChain remote;
  private final Obligations obligations;
  private final List<BigInteger> thirdChains;

  TokenAudit(PinnedChain origin, PinnedChain remote, Obligations obligations) throws IOException {
    this.origin = origin;
    this.remote = remote;
    this.obligations = obligations;
    this.thirdChains =
        ContractViews.destinations(origin.outbox()).stream()
            .filter(chain -> !chain.equals(remote.number()))
            .toList();
  }

  /** Returns one sentence for each inconsistency in a token's balances. */
  static List<String> mismatches(Token token) {
    List<String> found = new ArrayList<>();
    String name = token.symbol() + " of chain " + token.origin().chain();
    BigInteger difference = token.difference();
    if (difference.signum() < 0) {
      found.add(
          name
              + ": the escrow is "
              + token.format(difference.negate())
              + " short of the wrapped supply plus the amounts in flight, which suggests a forged"
              + " payout");
    } else if (difference.signum() > 0) {
      found.add(
          name
              + ": "
              + token.format(difference)
              + " of the escrow is in excess of the wrapped supply plus the amounts in flight,"
              + " which suggests a destroyed transfer");
    }
    if (token.origin().balance().compareTo(token.origin().owed()) < 0) {
      found.add(
          name
              + ": the TokenBridge holds "
              + token.format(token.origin().balance())
              + ", and owes "
              + token.format(token.origin().owed()));
    }
    return found;
  }

  /** Reads the balances of the token with the given origin address. */
  Token read(BridgeAddress token) throws IOException {
    Map<InFlight, BigInteger> inFlight = new EnumMap<>(InFlight.class);
    inFlight.putAll(obligations.inFlight(origin.id(), token));
    Optional<BridgeAddress> address = remote.wrapped(origin.number(), token);
    if (address.isEmpty()) {
      var none = new AuditReport.Wrapped(remote.id(), address, BigInteger.ZERO, Optional.empty());
      return new Token(token.toHex(), 0, origin(token), none, inFlight);
    }
    inFlight.put(InFlight.DELAYED, obligations.delayed(remote.id(), address.get()));
    BridgedToken wrapped = remote.token(address.get());
    return new Token(
        TokenMetadata.sanitize(callView(wrapped.symbol())),
        callView(wrapped.decimals()).intValueExact(),
        origin(token),
        new AuditReport.Wrapped(
            remote.id(),
            address,
            callView(wrapped.totalSupply()),
            remote.limit(address.get(), origin.number())),
        inFlight);
  }

  private AuditReport.Origin origin(BridgeAddress token) throws IOException {
    BigInteger otherEscrow = BigInteger.ZERO;
    for (BigInteger chain : thirdChains) {
      otherEscrow = otherEscrow.add(escrow(token, chain));
    }
    return new AuditReport.Origin(
        origin.id(),
        token,
        escrow(token, remote.number()),
        obligations.delayedVoid(origin.id(), token),
        obligations
            .delayed(origin.id(), token)
            .add(obligations.delayedElsewhere(origin.id(), token)),
        otherEscrow,
        balance(token),
        origin.limit(token, remote.number()));
  }

  private BigInteger escrow(BridgeAddress token, BigInteger chain) throws IOException {
    return callView(origin.bridge().escrowed(token.toHex(), chain));
  }

  private BigInteger balance(BridgeAddress token) throws IOException {
    BridgeAddress bridge = origin.file().bridge();
    return token.equals(BridgeAddress.ZERO)
        ? origin.balance(token, bridge)
        : callViewIfImplemented(origin.token(token).balanceOf(bridge.toHex()))
            .orElse(BigInteger.ZERO);
  }
}
