package dev.mallard.testnet.sim.world;

import dev.mallard.chain.Accumulator;
import dev.mallard.keys.BridgeKey;
import dev.mallard.picsou.internal.certify.AckDigest;
import dev.mallard.picsou.internal.certify.AttestationDigest;
import dev.mallard.picsou.internal.replica.stream.StateMachines;
import dev.mallard.picsou.internal.sign.SignerCheck;
import dev.mallard.picsou.internal.wire.PeerMessage;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.RsmId;
import dev.mallard.testnet.sim.chain.CachingAccumulator;
import dev.mallard.testnet.sim.chain.VirtualChain;
import dev.mallard.testnet.sim.plan.SimPlan;
import dev.mallard.testnet.sim.plan.SimSignatures;
import dev.mallard.testnet.sim.spec.Coverage;
import dev.mallard.testnet.sim.spec.Violation;
import dev.mallard.testnet.sim.time.Timeline;
import dev.mallard.testnet.sim.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The complete state of a simulation in virtual time: two or more chains, their validators' node
 * processes and the network. A {@link ChainPair} holds the state of the streams between two of the
 * chains.
 */
public final class World {
  /**
   * The number of extra bundles that the checkers of memory bounds allow a source replica to hold.
   * A read of the Outbox that is in progress when the send window fills can still add bundles.
   */
  public static final int READING_BUNDLES_MAX = 256;

  public final SimPlan plan;
  final Mutant mutant;
  public final Timeline time = new Timeline();
  final Random random;
  public final Coverage coverage = new Coverage();
  final CachingAccumulator accumulator = new CachingAccumulator();
  public final SimSignatures scheme = new SimSignatures();
  final SignerCheck signers = new SignerCheck(scheme);

  final VirtualNetwork network;
  private final List<AckDigest> ackDigests = new ArrayList<>();
  private final List<AttestationDigest> attestationDigests = new ArrayList<>();
  final List<VirtualChain> chains = new ArrayList<>();
  final List<SimNode> nodes = new ArrayList<>();
  public final List<ChainPair> pairs = new ArrayList<>();
  private @Nullable Violation violation;

  public World(
      SimPlan plan, Mutant mutant, boolean isTraced, Function<ChainPair, List<Checker>> checkers) {
    this.plan = plan;
    this.mutant = mutant.forRun();
    this.random = new Random(plan.seed() ^ 0x5DEECE66DL);
    this.network = new VirtualNetwork(this);
    int sides = plan.sides().size();
    for (int side = 0; side < sides; side++) {
      RsmId id = plan.table(side).rsm();
      ackDigests.add(new AckDigest(id));
      attestationDigests.add(new AttestationDigest(id, inboxOf(side)));
      Random chainRandom = new Random(plan.seed() * 7 + side);
      chains.add(new VirtualChain(id, time, plan.chain(side), chainRandom));
    }
    for (int node = 0; node < plan.nodes(); node++) {
      nodes.add(new SimNode(this, node, keyOf(node)));
    }
    for (int one = 0; one < sides; one++) {
      for (int other = one + 1; other < sides; other++) {
        pairs.add(new ChainPair(this, one, other, isTraced, checkers));
      }
    }
  }

  private BridgeKey keyOf(int node) {
    long rsm = plan.table(plan.sideOf(node)).rsm().value();
    return BridgeKey.of(scheme, SimSignatures.privateKey(rsm, plan.indexOf(node)));
  }

  /** Returns the Inbox address on the chain with index {@code side}. */
  static BridgeAddress inboxOf(int side) {
    byte[] address = new byte[BridgeAddress.ADDRESS_BYTES];
    address[0] = (byte) (0xA0 + side);
    return BridgeAddress.of(address, 0);
  }

  /**
   * Runs a check and remembers the first violation, because a future or a catch-all handler may
   * swallow the exception.
   */
  void guard(Runnable check) {
    try {
      check.run();
    } catch (Violation found) {
      if (violation == null) {
        violation = found;
      }
      throw found;
    }
  }

  /** Throws the first violation that {@code guard} has recorded, if there is one. */
  void throwIfViolated() {
    if (violation != null) {
      throw violation;
    }
  }

  // --- processes and messages ---

  void onUp(SimNode node) {
    log(node, Trace.Kind.STARTS);
    network.onStart(node.number());
  }

  void onDown(SimNode node) {
    log(node, Trace.Kind.KILLED);
    network.onKilled(node.number());
  }

  private void log(SimNode node, Trace.Kind kind) {
    node.replicas().forEach(each -> each.pair().trace().log(kind, each.node(), 0, ""));
  }

  /** Records the start or end of a fault in the trace of every {@link ChainPair}. */
  void log(String text) {
    pairs.forEach(pair -> pair.trace().log(Trace.Kind.FAULT, Trace.NO_NODE, 0, text));
  }

  /**
   * Returns the pair of chains that a message belongs to. If sender and receiver are on the same
   * chain, it is the pair whose stream the message is about, or else the first pair that contains
   * the chain.
   */
  ChainPair pairOf(int from, int to, PeerMessage message) {
    if (pairs.size() == 1) {
      return pairs.getFirst();
    }
    int one = plan.sideOf(from);
    int other = plan.sideOf(to);
    List<ChainPair> candidates =
        pairs.stream().filter(pair -> pair.has(one) && pair.has(other)).toList();
    return candidates.stream()
        .filter(pair -> pair.isAbout(message))
        .findFirst()
        .orElseGet(candidates::getFirst);
  }

  /** Returns a supplier of random delays from 0 to {@code millisMax}, inclusive. */
  LongSupplier delay(int millisMax) {
    return () -> millisMax == 0 ? 0 : random.nextInt(millisMax + 1);
  }

  // --- accessors ---

  /**
   * Returns a real node's state machines, except that all replicas share their hash caches, which
   * saves CPU time.
   */
  StateMachines machines() {
    return new StateMachines() {
      @Override
      public Accumulator accumulator() {
        return accumulator;
      }

      @Override
      public AckDigest ackDigest(RsmId source) {
        return ackDigests.get(sideOf(source));
      }

      @Override
      public AttestationDigest attestationDigest(
          RsmId destination, BridgeAddress inbox, Optional<BridgeAddress> sourceOutbox) {
        return attestationDigests.get(sideOf(destination));
      }
    };
  }

  /**
   * Returns the function that computes the digest that is signed in acks sent to the chain with
   * index {@code side}.
   */
  AckDigest ackDigest(int side) {
    return ackDigests.get(side);
  }

  /**
   * Returns the function that computes the digest that is signed in attestations for the Inbox on
   * the chain with index {@code side}.
   */
  AttestationDigest attestationDigest(int side) {
    return attestationDigests.get(side);
  }

  VirtualChain chain(int side) {
    return chains.get(side);
  }

  SimNode node(int number) {
    return nodes.get(number);
  }

  private int sideOf(RsmId rsm) {
    for (int side = 0; side < plan.sides().size(); side++) {
      if (plan.table(side).rsm().equals(rsm)) {
        return side;
      }
    }
    throw new IllegalArgumentException("no side has the chain " + rsm);
  }

  int nodeOf(ReplicaId id) {
    int side = sideOf(id.rsm());
    return plan.nodeOf(side, plan.table(side).indexOf(id).orElseThrow());
  }
}
