package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.ChainConnector.Warning;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.NodeStatus;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.internal.Agreement;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes32;

/**
 * The algods of one network, in order of preference. A request goes to the one in use, and to the
 * others if that fails. With a quorum above one, blocks, state and simulations come from an {@link
 * AlgodQuorum}. An algod of another network is never used. Thread-safe.
 */
public final class AlgodPool {
  /** After this time without a block, an algod may have lost its peers. */
  private static final Duration STALL = Duration.ofSeconds(10);

  private final RsmId chain;
  private final Bytes32 genesisHash;
  private final List<AlgodMember> members;
  private final Optional<AlgodQuorum> quorum;
  private volatile AlgodMember inUse;

  /** One or more requests to the same algod. The pool may run them again with another algod. */
  @FunctionalInterface
  public interface Request<T> {
    T to(Algod algod) throws IOException;
  }

  /**
   * Signals that a group passes its simulation at some algods, but not at a quorum. The group may
   * still be executable.
   */
  public static final class DisputedException extends Exception {
    private static final long serialVersionUID = 1L;

    DisputedException() {
      super("the algods' simulations differ");
    }
  }

  /** The status that an algod has just returned from a long poll for a new block. */
  record Announcement(Algod algod, NodeStatus status) {}

  /** Creates a pool of at least one algod with a quorum of one, without connecting. */
  public AlgodPool(RsmId chain, Bytes32 genesisHash, List<Algod> algods, InstantSource clock) {
    this(chain, genesisHash, algods, 1, clock);
  }

  /** Creates a pool in which {@code quorum} of the algods must agree on blocks and state. */
  public AlgodPool(
      RsmId chain, Bytes32 genesisHash, List<Algod> algods, int quorum, InstantSource clock) {
    this.chain = chain;
    this.genesisHash = genesisHash;
    this.members =
        algods.stream().map(algod -> new AlgodMember(chain, genesisHash, algod, clock)).toList();
    this.inUse = members.getFirst();
    this.quorum =
        quorum == 1
            ? Optional.empty()
            : Optional.of(new AlgodQuorum(chain, members, quorum, clock, chosen -> inUse = chosen));
  }

  int quorum() {
    return quorum.map(AlgodQuorum::size).orElse(1);
  }

  public RsmId chain() {
    return chain;
  }

  public Bytes32 genesisHash() {
    return genesisHash;
  }

  Algod inUse() {
    return inUse.algod();
  }

  /**
   * Returns the result of the first algod that responds. No quorum confirms it, so the node must
   * neither sign nor delete stored data because of it. A {@link ChainUnavailableException} from the
   * request is passed on at once, and counts as no algod's fault.
   */
  public <T> T call(Request<T> request) throws ChainUnavailableException {
    List<String> problems = new ArrayList<>();
    for (AlgodMember member : inUseFirst()) {
      Optional<T> result = member.attempt(request, problems);
      if (result.isPresent()) {
        return result.get();
      }
    }
    throw unavailable(problems);
  }

  /**
   * Reads boxes or constants at the newest round that a quorum has. Correct algods must give equal
   * results for the same round.
   */
  public <T> T state(Request<T> request) throws ChainUnavailableException {
    return quorum.isPresent() ? quorum.get().state(request) : call(request);
  }

  /** Returns an immutable object, or empty if fewer than a quorum of the algods have it. */
  <T> Optional<T> find(Request<T> request) throws ChainUnavailableException {
    if (quorum.isPresent()) {
      return quorum.get().find(request);
    }
    List<String> problems = new ArrayList<>();
    for (AlgodMember member : inUseFirst()) {
      Optional<T> found = member.find(request, problems).flatMap(Function.identity());
      if (found.isPresent()) {
        return found;
      }
    }
    if (problems.size() == members.size()) {
      throw unavailable(problems);
    }
    return Optional.empty();
  }

  /**
   * Chooses the algod to use, and returns the result of {@code read} for its last round. With a
   * quorum of one, it is the first algod that keeps up with the network, or else the one with the
   * highest round.
   *
   * @param known a round that this node has seen; an algod that lacks it is not chosen
   * @param announced the newest status from the long poll, which replaces a request to that algod
   */
  <T> T atLastRound(long known, Optional<Announcement> announced, LongFunction<Request<T>> read)
      throws ChainUnavailableException {
    if (quorum.isPresent()) {
      return quorum.get().atLastRound(announced, read);
    }
    List<String> problems = new ArrayList<>();
    Map<AlgodMember, Long> stalled = new LinkedHashMap<>();
    for (AlgodMember member : soundFirst()) {
      Optional<NodeStatus> status = member.attempt(_ -> member.poll(known, announced), problems);
      if (status.filter(AlgodPool::isStalled).isPresent()) {
        stalled.put(member, status.get().lastRound());
      } else if (status.isPresent()) {
        Optional<T> result = use(member, read.apply(status.get().lastRound()), problems);
        if (result.isPresent()) {
          return result.get();
        }
      }
    }
    for (Map.Entry<AlgodMember, Long> each :
        stalled.entrySet().stream()
            .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
            .toList()) {
      Optional<T> result = use(each.getKey(), read.apply(each.getValue()), problems);
      if (result.isPresent()) {
        return result.get();
      }
    }
    throw unavailable(problems);
  }

  /**
   * Returns a group that passes a simulation at a quorum of algods, or a failure if planning fails
   * at a quorum of them.
   *
   * @throws ChainUnavailableException if neither holds; its cause is a {@link DisputedException} if
   *     an algod has planned a group
   */
  public Plan plan(Request<Plan> request) throws ChainUnavailableException {
    return quorum.isPresent() ? quorum.get().plan(request) : call(request);
  }

  /**
   * Runs a request at a quorum of algods or more, and returns the results in order of preference.
   */
  public <T> List<T> broadcast(Request<T> request) throws ChainUnavailableException {
    return quorum.isPresent() ? quorum.get().broadcast(request) : List.of(call(request));
  }

  /**
   * Returns a result on which correct algods can differ for a while, such as a group's status.
   * Returns empty until a quorum agrees.
   */
  public <T> Optional<T> agreed(Request<T> request, Agreement.Merge<T> merge)
      throws ChainUnavailableException {
    return quorum.isPresent() ? quorum.get().agreed(request, merge) : Optional.of(call(request));
  }

  /**
   * Returns whether the algods' quorum has confirmed a round that is several rounds after the given
   * one. It is always false with a quorum of one. Never blocks.
   */
  public boolean isPast(long round) {
    return quorum.isPresent() && quorum.get().isPast(round);
  }

  /**
   * Checks the last round that an algod has reported, and fails the running request if it is
   * several rounds behind the quorum.
   */
  public void requireCurrent(Algod algod, long lastRound) throws IOException {
    if (isPast(lastRound)) {
      throw new AlgodMember.FaultException(
          EndpointStatus.State.BEHIND,
          algod,
          "it is at round " + lastRound + ", behind the quorum");
    }
  }

  /** Returns the state of each algod, in order of preference. Never blocks. */
  public List<EndpointStatus> endpoints() {
    return members.stream().map(member -> member.status(member.equals(inUse))).toList();
  }

  /** Returns the failures of each algod. Never blocks. */
  public List<ChainHealth.Endpoint> health() {
    return members.stream().map(member -> member.health(member.equals(inUse))).toList();
  }

  /**
   * Returns a warning if the algod in use, or one listed before it, does not support an approved
   * consensus upgrade. With a quorum above one, all algods count, because all are asked for their
   * status. Never blocks.
   */
  public Optional<Warning> upgradeWarning() {
    return members
        .subList(0, quorum.isPresent() ? members.size() : members.indexOf(inUse) + 1)
        .stream()
        .flatMap(member -> member.upgradeWarning().stream())
        .findFirst();
  }

  /** Returns an exception that names this chain and a problem. */
  public ChainUnavailableException unavailable(String problem) {
    return unavailable(FailureKind.OTHER, problem);
  }

  /** Returns a failure of the given kind that names the chain. */
  public ChainUnavailableException unavailable(FailureKind kind, String problem) {
    return new ChainUnavailableException(kind, "chain " + chain + ": " + problem);
  }

  private ChainUnavailableException unavailable(List<String> problems) {
    return unavailable(String.join("; ", problems));
  }

  private <T> Optional<T> use(AlgodMember member, Request<T> request, List<String> problems)
      throws ChainUnavailableException {
    Optional<T> result = member.attempt(request, problems);
    if (result.isPresent()) {
      inUse = member;
    }
    return result;
  }

  private static boolean isStalled(NodeStatus status) {
    return status.isCatchingUp() || status.sinceLastRound().compareTo(STALL) > 0;
  }

  private List<AlgodMember> inUseFirst() {
    AlgodMember first = inUse;
    return Stream.concat(Stream.of(first), members.stream().filter(member -> !member.equals(first)))
        .toList();
  }

  private List<AlgodMember> soundFirst() {
    Map<Boolean, List<AlgodMember>> byFault =
        members.stream().collect(Collectors.partitioningBy(AlgodMember::hasRecentFault));
    return Stream.of(false, true)
        .flatMap(isFaulty -> byFault.getOrDefault(isFaulty, List.of()).stream())
        .toList();
  }
}
