package dev.mallard.evm.audit;

import static dev.mallard.chain.evm.ContractsFeature.CLAIMS;
import static dev.mallard.chain.evm.ContractsFeature.DEFERRED_CANCELLATIONS;

import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.methods.response.Log;
import org.web3j.tx.Contract;

/**
 * The tokens, payouts and claims on one chain, which can only be listed by scanning its logs. An
 * RPC keeps a block's state only briefly, and a full scan may take longer. The audit therefore
 * scans first, then chooses the block to audit, and scans only the few blocks added in between.
 */
final class BridgeHistory {
  /** The tokens of this chain that are registered for deposits. */
  final Set<BridgeAddress> originTokens = new LinkedHashSet<>();

  /** The origin addresses of the other chain's tokens that are wrapped on this chain. */
  final Set<BridgeAddress> wrappedTokens = new LinkedHashSet<>();

  /** The ids of delayed payouts that have been paid. */
  final Set<BigInteger> released = new HashSet<>();

  /**
   * The entry indexes of the incoming receipts that the application on this chain failed to handle,
   * and that have not been retried successfully. Each maps to the index of the message that it
   * answers.
   */
  final Map<Long, Long> refusedAnswers = new TreeMap<>();

  /**
   * The claims that were opened on this chain for the audited connection. Each is identified by the
   * hash of the incoming entry that caused it, and maps to its latest subject.
   */
  final Map<Hash32, Hash32> claims = new LinkedHashMap<>();

  /**
   * The payout cancellations that the Outbox deferred instead of reporting them to the other chain
   * at once, because its rate limit on governance entries was exhausted. Each is identified by the
   * hash, in hex, of the incoming entry that caused the payout.
   */
  final Set<String> deferredCancellations = new LinkedHashSet<>();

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
    TokenBridge bridge = pinned.bridge();
    for (Log log : logs(pinned, bridge, TokenBridge.HOMEREGISTERED_EVENT)) {
      originTokens.add(BridgeAddress.fromHex(TokenBridge.getHomeRegisteredEventFromLog(log).token));
    }
    for (Log log : logs(pinned, bridge, TokenBridge.BRIDGEDREGISTERED_EVENT, other)) {
      wrappedTokens.add(
          BridgeAddress.fromHex(TokenBridge.getBridgedRegisteredEventFromLog(log).homeToken));
    }
    for (Log log : logs(pinned, bridge, TokenBridge.DELAYEDRELEASED_EVENT)) {
      released.add(TokenBridge.getDelayedReleasedEventFromLog(log).id);
    }
    for (Log log : logs(pinned, pinned.inbox(), Inbox.ANSWERRECEIVED_EVENT, other)) {
      var answer = Inbox.getAnswerReceivedEventFromLog(log);
      if (answer.handled) {
        refusedAnswers.remove(answer.entry.longValue());
      } else {
        refusedAnswers.put(answer.entry.longValue(), answer.index.longValue());
      }
    }
    if (pinned.version().has(CLAIMS)) {
      for (Log log : logs(pinned, pinned.outbox(), Outbox.CLAIMOPENED_EVENT, other)) {
        claims.put(Hash32.fromHex(log.getTopics().get(2)), Hash32.fromHex(log.getData()));
      }
    }
    if (pinned.version().has(DEFERRED_CANCELLATIONS)) {
      for (Log log : logs(pinned, pinned.outbox(), Outbox.CANCELLATIONDEFERRED_EVENT, other)) {
        deferredCancellations.add(log.getTopics().get(2));
      }
    }
    nextBlock = pinned.block() + 1;
  }

  /**
   * Throws if the RPC no longer has the logs from when the contracts were deployed. The audit finds
   * tokens through old logs, so without them it would check no token and still pass.
   */
  private void requireOldestLogs(PinnedChain pinned) throws IOException {
    if (logs(pinned, pinned.outbox(), Outbox.WRITERSSET_EVENT).isEmpty()) {
      throw new IOException(
          "the RPC of chain "
              + pinned.id()
              + " did not return the logs of the deployment: use one that keeps all logs, and check"
              + " deployment-block");
    }
  }

  private List<Log> logs(PinnedChain pinned, Contract contract, Event event, BigInteger... topics)
      throws IOException {
    return pinned.events(contract, event, topics).since(nextBlock).upTo(pinned.block());
  }
}
