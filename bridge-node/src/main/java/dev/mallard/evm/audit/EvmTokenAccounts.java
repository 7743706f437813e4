package dev.mallard.evm.audit;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;
import static dev.mallard.chain.evm.ContractsFeature.RECORDED_TRANSFERS;
import static dev.mallard.chain.evm.ContractsFeature.REWIND;
import static dev.mallard.evm.client.ContractViews.callView;
import static dev.mallard.evm.client.ContractViews.callViewIfImplemented;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.evm.client.ContractState;
import dev.mallard.evm.client.ContractViews;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.client.SentSearch;
import dev.mallard.evm.message.SentEntries;
import dev.mallard.family.audit.OpenItem;
import dev.mallard.family.audit.TokenAccounts;
import dev.mallard.family.audit.TokenAccounts.Escrow;
import dev.mallard.family.audit.TokenAccounts.Payout;
import dev.mallard.family.audit.TokenAccounts.Supply;
import dev.mallard.family.audit.TokenEntry;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/**
 * An EVM TokenBridge's accounts at a pinned block, up to which its history must have been scanned.
 */
final class EvmTokenAccounts implements TokenAccounts {
  private final PinnedChain pinned;
  private final BigInteger remote;
  private final BridgeHistory history;
  private final long voidUntil;
  private final List<BigInteger> thirdChains;

  EvmTokenAccounts(PinnedChain pinned, RsmId other, BridgeHistory history) throws IOException {
    this.pinned = pinned;
    this.remote = BigInteger.valueOf(other.value());
    this.history = history;
    this.voidUntil =
        pinned.version().has(REWIND)
            ? ContractState.recoveryOf(pinned.inbox(), remote).voidUntil().longValueExact()
            : 0;
    this.thirdChains =
        ContractViews.destinations(pinned.outbox()).stream()
            .filter(chain -> !chain.equals(remote))
            .toList();
  }

  @Override
  public BridgeAddress bridge() {
    return pinned.file().bridge();
  }

  @Override
  public Set<BridgeAddress> originTokens() {
    return history.originTokens;
  }

  @Override
  public Set<BridgeAddress> wrappedTokens() {
    return history.wrappedTokens;
  }

  @Override
  public Escrow escrow(BridgeAddress token) throws IOException {
    BigInteger forOthers = BigInteger.ZERO;
    for (BigInteger chain : thirdChains) {
      forOthers = forOthers.add(callView(pinned.bridge().escrowed(token.toHex(), chain)));
    }
    BigInteger balance =
        token.equals(BridgeAddress.ZERO)
            ? pinned.balance(token, bridge())
            : callViewIfImplemented(pinned.token(token).balanceOf(bridge().toHex()))
                .orElse(BigInteger.ZERO);
    return new Escrow(
        Optional.empty(),
        callView(pinned.bridge().escrowed(token.toHex(), remote)),
        forOthers,
        balance,
        pinned.limit(token, remote),
        Optional.empty(),
        List.of());
  }

  @Override
  public Optional<Supply> supply(BridgeAddress origin) throws IOException {
    Optional<BridgeAddress> address = pinned.wrapped(remote, origin);
    if (address.isEmpty()) {
      return Optional.empty();
    }
    BridgedToken wrapped = pinned.token(address.get());
    return Optional.of(
        new Supply(
            address.get(),
            Optional.empty(),
            TokenMetadata.sanitize(callView(wrapped.symbol())),
            callView(wrapped.decimals()).intValueExact(),
            callView(wrapped.totalSupply()),
            pinned.limit(address.get(), remote),
            List.of()));
  }

  @Override
  public List<Payout> delayedPayouts() throws IOException {
    List<Payout> payouts = new ArrayList<>();
    long count = callView(pinned.bridge().delayedCount()).longValueExact();
    for (long next = 1; next <= count; next++) {
      BigInteger id = BigInteger.valueOf(next);
      if (history.released.contains(id)) {
        continue;
      }
      var payout = ContractState.delayedPayout(pinned.bridge(), id);
      if (payout.amount().signum() != 0) {
        Optional<Hash32> cause =
            pinned.version().has(REWIND)
                ? Optional.of(Hash32.of(callView(pinned.bridge().causeOf(id))))
                : Optional.empty();
        payouts.add(
            new Payout(
                BridgeAddress.fromHex(payout.token()),
                payout.amount(),
                payout.chain().equals(remote),
                cause));
      }
    }
    return payouts;
  }

  @Override
  public List<OpenItem> openItems() throws IOException {
    List<OpenItem> items = new ArrayList<>();
    history.refusedAnswers.forEach(
        (entry, message) -> items.add(new OpenItem.FailedAnswer(entry, message)));
    for (Hash32 cause : history.claims.keySet()) {
      Hash32 subject = Hash32.of(callView(pinned.outbox().claims(remote, cause.toBytes())));
      if (!subject.equals(Hash32.ZERO)) {
        items.add(new OpenItem.Claim(cause, subject));
      }
    }
    for (String deferred : history.deferredCancellations) {
      Hash32 cause = Hash32.fromHex(deferred);
      if (callView(pinned.outbox().isCancellationDeferred(remote, cause.toBytes()))) {
        items.add(new OpenItem.DeferredCancellation(cause));
      }
    }
    return items;
  }

  @Override
  public List<TokenEntry.Transfer> recordedTransfers() {
    return List.of();
  }

  @Override
  public Hash32 refundId(long index, Bytes payload) {
    return SentEntries.refundOf(index, payload);
  }

  @Override
  public Optional<Hash32> refundCausedBy(Hash32 entry) {
    return Optional.ofNullable(history.claims.get(entry));
  }

  @Override
  public boolean checksRefunds() {
    return pinned.version().has(CLAIMS);
  }

  @Override
  public boolean isRefundable(Hash32 refund) throws IOException {
    return (!pinned.version().has(RECORDED_TRANSFERS)
            || callView(pinned.bridge().isSent(remote, refund.toBytes())))
        && !callView(pinned.bridge().isRefunded(remote, refund.toBytes()));
  }

  @Override
  public boolean isKept(OutboxEntry answer) throws IOException {
    return SentSearch.keptUntil(pinned.inbox(), new RsmId(remote.longValueExact()), answer).signum()
        != 0;
  }

  @Override
  public long voidUntil() {
    return voidUntil;
  }

  @Override
  public boolean isVoid(Hash32 entry) throws IOException {
    return voidUntil > 0 && callView(pinned.inbox().isVoid(remote, entry.toBytes()));
  }
}
