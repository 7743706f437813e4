package dev.mallard.evm.node;

import dev.mallard.contracts.Council;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.audit.GovernanceSource;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.guide.Governance;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.web3j.abi.EventEncoder;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.methods.request.EthFilter;
import org.web3j.protocol.core.methods.response.EthLog;

/**
 * Polls one chain's governance with few requests. While nothing is pending, a poll only searches
 * for the events with which a warning begins, and reads the state if it finds one. Not thread-safe.
 */
public final class GovernancePoller {
  /**
   * The age at which the state is read in any case: a validator set expires without an event, and
   * an RPC may omit logs.
   */
  private static final Duration AGE_MAX = Duration.ofMinutes(10);

  /** The contracts share the signatures of their common events, such as {@code Paused}. */
  private static final List<String> EVENTS =
      Stream.of(
              Outbox.ADMINCHANGED_EVENT,
              Outbox.PAUSED_EVENT,
              Outbox.CONNECTED_EVENT,
              Outbox.PRICESET_EVENT,
              Outbox.REPLACEMENTANNOUNCED_EVENT,
              Outbox.REMOTENOTICECHANGED_EVENT,
              Inbox.TABLEREPLACED_EVENT,
              Inbox.TABLETAKENUP_EVENT,
              Inbox.UNWOUND_EVENT,
              Council.PROPOSED_EVENT)
          .map(EventEncoder::encode)
          .toList();

  private final GovernanceSource source;
  private final InstantSource clock;
  private @Nullable Snapshot last;

  /** The block from which a read's result holds, and the contracts that can change it. */
  private record Start(long block, Instant blockTime, Instant wallTime, List<String> contracts) {}

  private record Snapshot(Start start, Governance governance) {}

  public GovernancePoller(GovernanceSource source, InstantSource clock) {
    this.source = source;
    this.clock = clock;
  }

  /** Returns the pending governance actions. This call blocks. */
  public Governance read() throws IOException {
    Snapshot known = last;
    last = null;
    if (known != null
        && isRecent(known.start().wallTime(), clock.instant())
        && source.read(chain -> isUnchanged(chain, known.start()))) {
      last = known;
      return known.governance();
    }
    Start start = source.read(this::start);
    Governance governance = source.read();
    // Other warnings change with time, or end with events that are not searched for.
    if (governance.notices().stream()
        .allMatch(
            notice -> notice.kind() == Governance.Kind.WEAKNESS || notice.kind().isAboutPrice())) {
      last = new Snapshot(start, governance);
    }
    return governance;
  }

  private Start start(PinnedChain chain) throws IOException {
    Set<String> contracts = new LinkedHashSet<>(chain.admins());
    chain.guarded().values().forEach(contract -> contracts.add(contract.getContractAddress()));
    return new Start(chain.block(), chain.time(), clock.instant(), List.copyOf(contracts));
  }

  private static boolean isRecent(Instant then, Instant now) {
    return Duration.between(then, now).abs().compareTo(AGE_MAX) < 0;
  }

  /** Each search covers all blocks since the read, in case the last one missed a log. */
  private static boolean isUnchanged(PinnedChain chain, Start start) {
    if (chain.block() < start.block() || !isRecent(start.blockTime(), chain.time())) {
      return false;
    }
    if (chain.block() == start.block()) {
      return true;
    }
    EthFilter filter =
        new EthFilter(number(start.block() + 1), number(chain.block()), start.contracts());
    filter.addOptionalTopics(EVENTS.toArray(String[]::new));
    try {
      EthLog logs = chain.chain().web3j().ethGetLogs(filter).send();
      return !logs.hasError() && logs.getLogs() != null && logs.getLogs().isEmpty();
    } catch (IOException refused) {
      return false; // The RPC may limit log queries; the state shows the same.
    }
  }

  private static DefaultBlockParameter number(long block) {
    return DefaultBlockParameter.valueOf(BigInteger.valueOf(block));
  }
}
