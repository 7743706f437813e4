package dev.mallard.operations.evm.audit;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;
import static dev.mallard.chain.evm.ContractsFeature.REWIND;

import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent.Kind;
import dev.mallard.chain.evm.internal.contracts.PayoutReader;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.chain.model.Payout;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.EventLogs;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.family.model.audit.OpenItem;
import dev.mallard.operations.family.model.audit.TokenAccounts;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.utils.Numeric;

/**
 * The tokens, payouts and claims (rights to a refund after a cancelled payout) on one chain, which
 * can only be listed by scanning its logs. An RPC keeps a block's state only briefly, and a full
 * scan may take longer. The audit therefore scans first, then chooses the block to audit, and scans
 * only the few blocks added in between.
 */
final class BridgeHistory {
  private static final List<Hash32> BRIDGE_EVENTS =
      List.of(
          TokenBridgeReader.HOME_REGISTERED.topic(),
          TokenBridgeReader.BRIDGED_REGISTERED.topic(),
          Kind.RELEASED.topic(),
          Kind.CANCELLED.topic());
  private static final List<Hash32> OUTBOX_EVENTS =
      List.of(OutboxReader.CLAIM_OPENED.topic(), OutboxReader.CANCELLATION_DEFERRED.topic());

  /** The tokens of this chain that are registered for deposits. */
  private final Set<BridgeAddress> originTokens = new LinkedHashSet<>();

  /** The origin addresses of the other chain's tokens that are wrapped on this chain. */
  private final Set<BridgeAddress> wrappedTokens = new LinkedHashSet<>();

  /** The addresses of this chain's wrapped tokens, whatever their origin chain. */
  private final Set<BridgeAddress> wrappedContracts = new LinkedHashSet<>();

  /** The ids of delayed payouts that have been paid or cancelled. */
  private final Set<Long> ended = new HashSet<>();

  /**
   * The entry indexes of the incoming receipts that the application on this chain failed to handle,
   * and that have not been retried successfully. Each maps to the index of the message that it
   * answers.
   */
  private final Map<Long, Long> refusedAnswers = new TreeMap<>();

  /**
   * The claims to a refund that were opened on this chain for the audited connection. The key is
   * the hash of the incoming entry that caused the claim. The value is the latest hash or refund ID
   * by which the claim names the outgoing entry that must be proven.
   */
  private final Map<Hash32, Hash32> claims = new LinkedHashMap<>();

  /**
   * The payout cancellations that the Outbox deferred instead of reporting them to the other chain
   * at once, because its rate limit on governance entries was exhausted. Each is identified by the
   * hash of the incoming entry that caused the payout.
   */
  private final Set<Hash32> deferredCancellations = new LinkedHashSet<>();

  private final BigInteger other;
  private long nextBlock;

  BridgeHistory(ChainFile file, RsmId other) {
    this.other = BigInteger.valueOf(other.value());
    this.nextBlock = file.deploymentBlock();
  }

  /** Scans the logs that have not been read yet, up to the pinned block. */
  void extend(PinnedChain pinned) throws IOException {
    if (pinned.block() < nextBlock) {
      return;
    }
    if (nextBlock == pinned.file().deploymentBlock()) {
      requireOldestLogs(pinned);
    }
    BridgeAddress bridge = pinned.file().bridge();
    List<Log> ofBridge = logs(pinned, bridge, BRIDGE_EVENTS, List.of());
    for (Log log : EventLogs.of(ofBridge, bridge, TokenBridge.HOMEREGISTERED_EVENT)) {
      originTokens.add(TokenBridgeReader.HOME_REGISTERED.decode(log));
    }
    for (Log log : EventLogs.of(ofBridge, bridge, TokenBridge.BRIDGEDREGISTERED_EVENT)) {
      var registered = TokenBridgeReader.BRIDGED_REGISTERED.decode(log);
      wrappedContracts.add(registered.token());
      registered
          .home()
          .filter(home -> home.chain().value() == other.longValue())
          .ifPresent(home -> wrappedTokens.add(home.address()));
    }
    for (PayoutEvent event : PayoutEvent.decodeAll(ofBridge, Kind.values())) {
      if (event instanceof PayoutEvent.Ended end) {
        ended.add(end.id());
      }
    }
    List<Hash32> remote = List.of(Hash32.of(Numeric.toBytesPadded(other, Hash32.HASH_BYTES)));
    for (Log log :
        logs(pinned, pinned.file().inbox(), List.of(InboxReader.ANSWER_RECEIVED.topic()), remote)) {
      var answer = InboxReader.ANSWER_RECEIVED.decode(log);
      if (answer.handled()) {
        refusedAnswers.remove(answer.entry());
      } else {
        refusedAnswers.put(answer.entry(), answer.index());
      }
    }
    BridgeAddress outbox = pinned.file().outbox();
    List<Log> ofOutbox =
        pinned.version().has(CLAIMS) ? logs(pinned, outbox, OUTBOX_EVENTS, remote) : List.of();
    for (Log log : EventLogs.of(ofOutbox, outbox, Outbox.CLAIMOPENED_EVENT)) {
      var opened = OutboxReader.CLAIM_OPENED.decode(log);
      claims.put(opened.cause(), opened.subject());
    }
    for (Log log : EventLogs.of(ofOutbox, outbox, Outbox.CANCELLATIONDEFERRED_EVENT)) {
      deferredCancellations.add(OutboxReader.CANCELLATION_DEFERRED.decode(log));
    }
    nextBlock = pinned.block() + 1;
  }

  /**
   * Throws if the RPC no longer has the logs from when the contracts were deployed. The audit finds
   * tokens through old logs, so without them it would check no token and still pass.
   */
  static void requireOldestLogs(PinnedChain pinned) throws IOException {
    if (pinned.events(pinned.file().outbox(), Outbox.WRITERSSET_EVENT).oldest().isEmpty()) {
      throw new IOException(
          pinned.rpcLabel()
              + " did not return the logs of the deployment: use one that keeps all logs, and check"
              + " deployment-block");
    }
  }

  /** Reads several events in one scan. An empty {@code firstArgument} matches any. */
  private List<Log> logs(
      PinnedChain pinned, BridgeAddress contract, List<Hash32> kinds, List<Hash32> firstArgument)
      throws IOException {
    return pinned
        .chain()
        .blocks()
        .logs(List.of(contract), List.of(kinds, firstArgument))
        .all(nextBlock, pinned.block());
  }

  List<BridgeAddress> wrappedContracts(PinnedChain pinned) throws IOException {
    extend(pinned);
    return List.copyOf(wrappedContracts);
  }

  /**
   * Reads the token accounts at a pinned block. No log of a later block may have been scanned yet.
   */
  TokenAccounts accounts(PinnedChain pinned) throws IOException {
    extend(pinned);
    return new TokenAccounts(
        pinned.file().bridge(),
        List.copyOf(originTokens),
        List.copyOf(wrappedTokens),
        delayedPayouts(pinned),
        openItems(pinned),
        List.of(),
        Map.copyOf(claims),
        PayloadHash.KECCAK,
        pinned.version().has(CLAIMS),
        pinned.version().has(REWIND),
        pinned.version().has(REWIND)
            ? pinned.read(pinned.inboxReader().recoveryOf(other)).voidUntil()
            : 0);
  }

  private Map<Payout, BigInteger> delayedPayouts(PinnedChain pinned) throws IOException {
    PayoutReader reader = pinned.payouts();
    Map<Payout, BigInteger> payouts = new LinkedHashMap<>();
    long count = pinned.read(reader.count());
    for (long id = 1; id <= count; id++) {
      Optional<Payout> payout =
          ended.contains(id) ? Optional.empty() : pinned.read(reader.waiting(id));
      if (payout.isPresent()) {
        Hash32 cause = pinned.version().has(REWIND) ? pinned.read(reader.cause(id)) : Hash32.ZERO;
        payouts.put(payout.get().withCause(cause), payout.get().amount());
      }
    }
    return payouts;
  }

  private List<OpenItem> openItems(PinnedChain pinned) throws IOException {
    List<OpenItem> items = new ArrayList<>();
    refusedAnswers.forEach(
        (entry, message) -> items.add(new OpenItem.FailedAnswer(entry, message)));
    for (Hash32 cause : claims.keySet()) {
      Hash32 subject = pinned.read(pinned.outboxReader().claims(other, cause));
      if (!subject.equals(Hash32.ZERO)) {
        items.add(new OpenItem.Claim(cause, subject));
      }
    }
    for (Hash32 cause : deferredCancellations) {
      if (pinned.read(pinned.outboxReader().isCancellationDeferred(other, cause))) {
        items.add(new OpenItem.DeferredCancellation(cause));
      }
    }
    return items;
  }
}
