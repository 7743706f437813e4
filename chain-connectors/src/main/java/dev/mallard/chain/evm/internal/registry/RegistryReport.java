package dev.mallard.chain.evm.internal.registry;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.REGISTRY;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.id;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.unsigned;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.LieReport;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.read.ChainClock;
import dev.mallard.chain.evm.internal.read.HeadReader;
import dev.mallard.chain.evm.internal.read.OutboxLogs;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Submits a validator's signed statements to the StakeRegistry as evidence for slashing, if the
 * chain's finalized blocks contradict them. The contract verifies the evidence itself, so no fault
 * of this node or its RPC can get an honest validator slashed.
 */
public final class RegistryReport implements LieReport {
  /**
   * The maximum number of entry hashes in one of the transactions that prove an earlier accumulator
   * to the registry. A full transaction costs about 1.5 million gas.
   */
  private static final int STEP_ENTRIES = 1_024;

  /**
   * The maximum number of transactions spent on proving an earlier accumulator to the registry.
   * Misbehaviour that needs a longer proof is not reported, because the proof would cost too much.
   */
  private static final int STEPS_MAX = 8;

  /**
   * The maximum number of transactions for one report: one that records the stream's current
   * accumulator in the registry, those that prove the disputed accumulator from it, one with the
   * evidence, and spares for dropped transactions.
   */
  private static final int CALLS_MAX = STEPS_MAX + 8;

  /**
   * Nodes try to report misbehaviour one after another, so that only one of them pays. Each waits
   * this long per node that precedes it, to give a predecessor time to send all transactions of a
   * report.
   */
  static final long TURN_SECONDS = 300;

  /** The assumed upper bound on the clock skew between chains and nodes. */
  private static final long SKEW_SECONDS = 60;

  private final HeadReader heads;
  private final AccumulatorHistory history;
  private final RegistryCalls calls;
  private final AccumulatorRecorder recorder;
  private final InstantSource clock;
  private final ChainClock chainClock;
  private final BridgeAddress signer;
  private final List<SignedStatement> signed;
  private final RsmId destination;
  private final long createdAtSeconds;

  /**
   * The finalized accumulators by entry count. A value is empty if the count is too far back to
   * prove.
   */
  private final Map<Long, Optional<Hash32>> accs = new HashMap<>();

  /**
   * The Unix time in seconds at which this node first found a statement to be slashable, or 0 until
   * then.
   */
  private long slashableSince;

  private int callsSent;

  /**
   * Creates a report.
   *
   * @param signed at least one statement, all by the same validator and of the same stream
   */
  public RegistryReport(
      HeadReader heads,
      AccumulatorHistory history,
      RegistryCalls calls,
      InstantSource clock,
      ChainClock chainClock,
      BridgeAddress signer,
      List<SignedStatement> signed) {
    this.heads = heads;
    this.history = history;
    this.calls = calls;
    this.recorder = new AccumulatorRecorder(history, calls.registry(), STEP_ENTRIES);
    this.clock = clock;
    this.chainClock = chainClock;
    this.signer = signer;
    this.signed = List.copyOf(signed);
    this.destination = signed.getFirst().stream().destination();
    this.createdAtSeconds = clock.instant().getEpochSecond();
  }

  /**
   * The contract state that a misbehaviour report depends on, read at a single block.
   *
   * @param sent the number of entries in the stream
   * @param inbox the address of the destination's Inbox, which is part of the signed text; zero
   *     until the Outbox learns it, which happens when the connection is opened or when the
   *     destination first confirms a validator set
   * @param owner the owner of the signer's bond
   * @param bondFreeAt the end of the signer's unbonding period, in seconds
   */
  private record ChainState(
      long sent, BridgeAddress inbox, BridgeAddress owner, BigInteger bondFreeAt) {}

  @Override
  public Stage proceed(int turnsAhead) throws ChainUnavailableException {
    if (calls.hasPendingCall()) {
      return Stage.OPEN;
    }
    ChainHeads now = heads.read();
    if (!heads.anchor().isAttached()) {
      // The chain's heads are not known to descend from the last finalized block that this node
      // saw. After such a reorg, honest validators may have signed entries that no longer exist.
      return Stage.OPEN;
    }
    BlockHead finalized = now.finalized();
    ChainState state =
        history
            .pool()
            .read("the bond of " + signer, endpoint -> readState(endpoint, finalized.ref()));
    if (state.owner().equals(RegistryReader.NOBODY)) {
      return Stage.BOND_LOST;
    }
    if (state.bondFreeAt().compareTo(BigInteger.valueOf(finalized.timestampSeconds())) <= 0) {
      return Stage.NO_BOND;
    }
    if (state.inbox().equals(BridgeAddress.ZERO)) {
      return Stage.OPEN;
    }
    Stage stage = Stage.NO_LIE;
    for (SignedStatement statement : signed) {
      switch (evaluate(statement, state.sent(), finalized)) {
        case LIE -> {
          return isTurn(turnsAhead) ? submitEvidence(statement, now) : Stage.OPEN;
        }
        case TOO_EARLY -> stage = Stage.OPEN;
        case TOO_LATE -> stage = stage == Stage.OPEN ? stage : Stage.TOO_LATE;
        case TRUE -> {}
      }
    }
    if (stage == Stage.OPEN && isBlockDue(now.latest(), turnsAhead)) {
      boolean _ = calls.send(RegistryDuties.HEARTBEAT, "a heartbeat (to produce a block)");
    }
    return stage;
  }

  /**
   * Returns whether this node should produce a block with a heartbeat. Proving that a validator
   * signed more entries than the chain sent takes a block that is newer than the signature, and an
   * idle chain produces no blocks.
   */
  private boolean isBlockDue(BlockHead latest, int turnsAhead) {
    long deadline = createdAtSeconds + SKEW_SECONDS;
    return latest.timestampSeconds() <= deadline
        && chainClock.seconds(latest.timestampSeconds())
            > deadline + turnsAhead * RegistryDuties.TURN_SECONDS;
  }

  private ChainState readState(RpcEndpoint endpoint, BlockRef at) throws EndpointFaultException {
    OutboxReader outbox = new OutboxReader(history.outbox());
    StakeRegistryReader registry = new StakeRegistryReader(calls.registry());
    View<BridgeAddress> inbox = outbox.inboxAt(id(destination));
    View<BridgeAddress> owner = registry.ownerOf(signer);
    View<BigInteger> bondFreeAt = registry.bondFreeAt(signer);
    List<RpcResponse> responses =
        endpoint.send(
            List.of(
                outbox.stream(id(destination)).at(at),
                inbox.at(at),
                owner.at(at),
                bondFreeAt.at(at)));
    return new ChainState(
        OutboxLogs.parseState(responses.getFirst(), outbox.contract()).count(),
        inbox.in(responses.get(1)),
        owner.in(responses.get(2)),
        bondFreeAt.in(responses.get(3)));
  }

  private SlashingCondition evaluate(SignedStatement statement, long sent, BlockHead finalized)
      throws ChainUnavailableException {
    boolean isOld = finalized.timestampSeconds() > createdAtSeconds + SKEW_SECONDS;
    return SlashingCondition.evaluate(
        statement, sent, isOld, count -> acc(count, sent, finalized.ref().number()));
  }

  private Optional<Hash32> acc(long count, long sent, long block) throws ChainUnavailableException {
    if (!accs.containsKey(count)) {
      boolean isNear = sent - count <= (long) STEPS_MAX * STEP_ENTRIES;
      accs.put(count, isNear ? history.accumulatorAt(count, block) : Optional.empty());
    }
    return accs.getOrDefault(count, Optional.empty());
  }

  private boolean isTurn(int turnsAhead) {
    long now = clock.instant().getEpochSecond();
    slashableSince = slashableSince == 0 ? now : slashableSince;
    return now >= slashableSince + turnsAhead * TURN_SECONDS;
  }

  private Stage submitEvidence(SignedStatement evidence, ChainHeads now)
      throws ChainUnavailableException {
    // The numbers are converted as unsigned, because a Byzantine validator may sign any 64-bit
    // value, including one that is negative as a long.
    StakeRegistry.Attestation attestation =
        new StakeRegistry.Attestation(
            id(evidence.stream().destination()),
            unsigned(evidence.epoch().number()),
            unsigned(evidence.sequence()),
            unsigned(evidence.count()),
            evidence.acc().toBytes(),
            evidence.header().toBytes());
    String report =
        REGISTRY.report(attestation, evidence.signature().toArrayUnsafe()).encodeFunctionCall();
    Optional<String> refusal = calls.revertReason(report, "latest");
    if (refusal.isEmpty()) {
      return sendCall(report, "slashing evidence against " + signer);
    }
    if (refusal.get().equals(StakeRegistry.NOLIE_ERROR.getName())) {
      return prove(evidence, now.latest().ref().number());
    }
    if (refusal.get().equals(StakeRegistry.NOTHINGTOSLASH_ERROR.getName())) {
      Object finalized = RpcCall.atBlockHash(now.finalized().ref().hash());
      return refusal.equals(calls.revertReason(report, finalized)) ? Stage.NO_BOND : Stage.OPEN;
    }
    throw new ChainUnavailableException(
        "the StakeRegistry refuses the misbehaviour report: " + refusal.get());
  }

  /**
   * Sends the next of the transactions that prove to the registry which accumulator the stream
   * really had at the entry count in {@code evidence}. The registry accepts the evidence only after
   * it has recorded that accumulator.
   */
  private Stage prove(SignedStatement evidence, long block) throws ChainUnavailableException {
    if (!accs.containsKey(evidence.count())) {
      // The signed entry count was beyond the finalized entries, but a newer block has reached it.
      // Wait until that block is final.
      return Stage.OPEN;
    }
    Optional<String> step = recorder.nextCall(evidence.count(), block, calls.mined());
    if (step.isEmpty()) {
      accs.clear();
      throw new ChainUnavailableException(
          "the chain's RPC says that "
              + signer
              + " misbehaved, but the StakeRegistry disagrees: check the chain's node");
    }
    return sendCall(step.get(), "an accumulator proof for the stream to chain " + destination);
  }

  /**
   * Sends one of the report's transactions, or gives up if {@link #CALLS_MAX} have been sent
   * already.
   */
  private Stage sendCall(String data, String description) throws ChainUnavailableException {
    if (callsSent == CALLS_MAX) {
      return Stage.TOO_LATE;
    }
    if (calls.send(data, description)) {
      callsSent++;
    }
    return Stage.OPEN;
  }
}
