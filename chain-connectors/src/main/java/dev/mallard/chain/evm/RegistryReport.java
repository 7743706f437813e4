package dev.mallard.chain.evm;

import static dev.mallard.chain.evm.BridgeAbi.OUTBOX;
import static dev.mallard.chain.evm.BridgeAbi.REGISTRY;
import static dev.mallard.chain.evm.BridgeAbi.id;
import static dev.mallard.chain.evm.BridgeAbi.unsigned;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainHeads;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.LieReport;
import dev.mallard.chain.SignedStatement;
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
 * Shows the StakeRegistry what a validator signed, if the chain's final blocks contradict it. The
 * contract judges again, so that no fault of this node or its RPC costs an honest validator its
 * bond.
 */
final class RegistryReport implements LieReport {
  /** Entry hashes in a transaction: about 1.5 million gas. */
  private static final int STEP_ENTRIES = 1_024;

  /** Steps back to a former accumulator; more would cost more than it is worth. */
  private static final int STEPS_MAX = 8;

  /** The steps, a beginning, the report, and some that got lost. */
  private static final int CALLS_MAX = STEPS_MAX + 8;

  /** Within it a node notes an accumulator, goes back from it, and reports. */
  static final long TURN_SECONDS = 300;

  /** Clocks of chains and nodes differ by less. */
  private static final long SKEW_SECONDS = 60;

  private static final String ANSWER = "the contract's answer";

  private final HeadReader heads;
  private final AccumulatorHistory past;
  private final RegistryCalls calls;
  private final AccumulatorNotes notes;
  private final InstantSource clock;
  private final ChainClock chainClock;
  private final BridgeAddress signer;
  private final List<SignedStatement> signed;
  private final RsmId destination;
  private final long seenAt;

  /** Accumulators that are final, by count; empty where that was too long ago. */
  private final Map<Long, Optional<Hash32>> accs = new HashMap<>();

  /** When the lie was certain; 0 as long as it is not. */
  private long certainSince;

  private int told;

  /**
   * @param signed by one validator, of one stream; at least one
   */
  RegistryReport(
      HeadReader heads,
      AccumulatorHistory past,
      RegistryCalls calls,
      InstantSource clock,
      ChainClock chainClock,
      BridgeAddress signer,
      List<SignedStatement> signed) {
    this.heads = heads;
    this.past = past;
    this.calls = calls;
    this.notes = new AccumulatorNotes(past, calls.registry(), STEP_ENTRIES);
    this.clock = clock;
    this.chainClock = chainClock;
    this.signer = signer;
    this.signed = List.copyOf(signed);
    this.destination = signed.getFirst().stream().destination();
    this.seenAt = clock.instant().getEpochSecond();
  }

  /**
   * What a block says.
   *
   * @param sent entries of the stream
   * @param inbox to which signatures are bound; zero until the other chain has taken up a table
   * @param owner of the signer's bond
   * @param bondFreeAt in seconds
   */
  private record Sight(
      long sent, BridgeAddress inbox, BridgeAddress owner, BigInteger bondFreeAt) {}

  @Override
  public Stage proceed(int before) throws ChainUnavailableException {
    if (calls.isUnderWay()) {
      return Stage.OPEN;
    }
    ChainHeads now = heads.read();
    if (!heads.anchor().isAttached()) {
      return Stage.OPEN; // honest validators may have signed what is no more there
    }
    BlockHead finalized = now.finalized();
    Sight sight =
        past.pool().read("the bond of " + signer, endpoint -> look(endpoint, finalized.ref()));
    if (sight.owner().equals(RegistryReader.NOBODY)) {
      return Stage.BOND_LOST;
    }
    if (sight.bondFreeAt().compareTo(BigInteger.valueOf(finalized.timestampSeconds())) <= 0) {
      return Stage.NO_BOND;
    }
    if (sight.inbox().equals(BridgeAddress.ZERO)) {
      return Stage.OPEN;
    }
    Stage stage = Stage.NO_LIE;
    for (SignedStatement said : signed) {
      switch (judge(said, sight.sent(), finalized)) {
        case LIE -> {
          return isTurn(before) ? show(said, now) : Stage.OPEN;
        }
        case TOO_EARLY -> stage = Stage.OPEN;
        case TOO_LATE -> stage = stage == Stage.OPEN ? stage : Stage.TOO_LATE;
        case TRUE -> {}
      }
    }
    if (stage == Stage.OPEN && isBlockDue(now.latest(), before)) {
      boolean _ = calls.send(RegistryDuties.AWAKE, "the time, with a heartbeat");
    }
    return stage;
  }

  /** Only a later block shows that a count was not reached, and an idle chain produces none. */
  private boolean isBlockDue(BlockHead latest, int before) {
    long deadline = seenAt + SKEW_SECONDS;
    return latest.timestampSeconds() <= deadline
        && chainClock.seconds(latest.timestampSeconds())
            > deadline + before * RegistryDuties.TURN_SECONDS;
  }

  private Sight look(RpcEndpoint endpoint, BlockRef at) throws EndpointFaultException {
    BridgeAddress outbox = past.outbox();
    BridgeAddress registry = calls.registry();
    List<RpcAnswer> answers =
        endpoint.ask(
            List.of(
                RpcCall.view(outbox, BridgeAbi.stream(destination), at),
                RpcCall.view(outbox, OUTBOX.inboxAt(id(destination)), at),
                RpcCall.view(registry, REGISTRY.ownerOf(signer.toHex()), at),
                RpcCall.view(registry, REGISTRY.bondFreeAt(signer.toHex()), at)));
    return new Sight(
        OutboxLogs.tally(answers.getFirst(), outbox).count(),
        answers.get(1).abi(ANSWER).address(0),
        answers.get(2).abi(ANSWER).address(0),
        answers.get(3).abi(ANSWER).unsigned(0, 256));
  }

  private Judgement judge(SignedStatement said, long sent, BlockHead finalized)
      throws ChainUnavailableException {
    boolean isOld = finalized.timestampSeconds() > seenAt + SKEW_SECONDS;
    return Judgement.of(said, sent, isOld, count -> acc(count, sent, finalized.ref().number()));
  }

  private Optional<Hash32> acc(long count, long sent, long block) throws ChainUnavailableException {
    if (!accs.containsKey(count)) {
      boolean isNear = sent - count <= (long) STEPS_MAX * STEP_ENTRIES;
      accs.put(count, isNear ? past.acc(count, block) : Optional.empty());
    }
    return accs.getOrDefault(count, Optional.empty());
  }

  private boolean isTurn(int before) {
    long now = clock.instant().getEpochSecond();
    certainSince = certainSince == 0 ? now : certainSince;
    return now >= certainSince + before * TURN_SECONDS;
  }

  private Stage show(SignedStatement lie, ChainHeads now) throws ChainUnavailableException {
    // A Byzantine validator may sign any 64 bits.
    StakeRegistry.Attestation attestation =
        new StakeRegistry.Attestation(
            id(lie.stream().destination()),
            unsigned(lie.epoch().number()),
            unsigned(lie.sequence()),
            unsigned(lie.count()),
            lie.acc().toBytes(),
            lie.header().toBytes());
    String report =
        REGISTRY.report(attestation, lie.signature().toArrayUnsafe()).encodeFunctionCall();
    Optional<String> refusal = calls.refusal(report, "latest");
    if (refusal.isEmpty()) {
      return tell(report, "that " + signer + " has signed what was never sent");
    }
    if (refusal.get().equals(StakeRegistry.NOLIE_ERROR.getName())) {
      return prove(lie, now.latest().ref().number());
    }
    if (refusal.get().equals(StakeRegistry.NOTHINGTOSLASH_ERROR.getName())) {
      Object finalized = RpcCall.exactly(now.finalized().ref().hash());
      return refusal.equals(calls.refusal(report, finalized)) ? Stage.NO_BOND : Stage.OPEN;
    }
    throw new ChainUnavailableException(
        "the StakeRegistry refuses the misbehaviour report: " + refusal.get());
  }

  /** The registry lacks the accumulator that contradicts the lie. */
  private Stage prove(SignedStatement lie, long block) throws ChainUnavailableException {
    if (!accs.containsKey(lie.count())) {
      return Stage.OPEN; // the stream has reached the count meanwhile, which is not final yet
    }
    Optional<String> step = notes.next(lie.count(), block, calls.mined());
    if (step.isEmpty()) {
      accs.clear();
      throw new ChainUnavailableException(
          "the chain's RPC says that "
              + signer
              + " misbehaved, and the StakeRegistry that it did not: check the chain's node");
    }
    return tell(step.get(), "what was sent to chain " + destination);
  }

  /** Whatever happens, no report costs more transactions than that. */
  private Stage tell(String data, String what) throws ChainUnavailableException {
    if (told == CALLS_MAX) {
      return Stage.TOO_LATE;
    }
    if (calls.send(data, what)) {
      told++;
    }
    return Stage.OPEN;
  }
}
