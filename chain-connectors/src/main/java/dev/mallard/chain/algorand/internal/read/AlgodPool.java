package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.ChainConnector.Warning;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.Printable;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.MissingUpgrade;
import dev.mallard.chain.algorand.internal.algod.NodeStatus;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The algods of one network, in order of preference. A request goes to the one in use, and to the
 * others if that fails. An algod of another network is never used. Thread-safe.
 */
public final class AlgodPool {
  private static final Logger LOG = LoggerFactory.getLogger(AlgodPool.class);

  /** How long a faulty algod is asked for the latest round only after the others. */
  private static final Duration FAULT_MEMORY = Duration.ofSeconds(30);

  /** After this time without a block, an algod may have lost its peers. */
  private static final Duration STALL = Duration.ofSeconds(10);

  private final RsmId chain;
  private final Bytes32 genesisHash;
  private final List<Member> members;
  private final InstantSource clock;
  private volatile Member inUse;

  /** One or more requests to the same algod. It may be run again with another algod. */
  @FunctionalInterface
  public interface Request<T> {
    T to(Algod algod) throws IOException;
  }

  /** Signals that an algod's responses contradict what this node knows. */
  static final class FaultException extends IOException {
    private static final long serialVersionUID = 1L;
    private final EndpointStatus.State state;

    FaultException(EndpointStatus.State state, Algod algod, String problem) {
      super("algod at " + algod.name() + ": " + problem);
      this.state = state;
    }
  }

  /** The status with which an algod has just ended a wait for a new block. */
  record Announcement(Algod algod, NodeStatus status) {}

  private record Condition(EndpointStatus.State state, String detail, Instant since) {}

  private static final class Member {
    private final Algod algod;
    private final AtomicLong failures = new AtomicLong();
    private volatile Optional<MissingUpgrade> missingUpgrade = Optional.empty();
    private volatile Condition condition =
        new Condition(EndpointStatus.State.UNCHECKED, "", Instant.EPOCH);

    Member(Algod algod) {
      this.algod = algod;
    }
  }

  /** Creates a pool of at least one algod, without connecting. */
  public AlgodPool(RsmId chain, Bytes32 genesisHash, List<Algod> algods, InstantSource clock) {
    this.chain = chain;
    this.genesisHash = genesisHash;
    this.members = algods.stream().map(Member::new).toList();
    this.clock = clock;
    this.inUse = members.getFirst();
  }

  public RsmId chain() {
    return chain;
  }

  public Bytes32 genesisHash() {
    return genesisHash;
  }

  Algod inUse() {
    return inUse.algod;
  }

  /**
   * Returns the first result. A {@link ChainUnavailableException} from the request is passed on at
   * once, and blames no algod.
   */
  public <T> T call(Request<T> request) throws ChainUnavailableException {
    List<String> problems = new ArrayList<>();
    for (Member member : inUseFirst()) {
      Optional<T> result = attempt(member, request, problems);
      if (result.isPresent()) {
        return result.get();
      }
    }
    throw unavailable(problems);
  }

  /** Returns the first result, or empty if every algod that responds lacks the object. */
  <T> Optional<T> find(Request<T> request) throws ChainUnavailableException {
    List<String> problems = new ArrayList<>();
    for (Member member : inUseFirst()) {
      Optional<T> found =
          attempt(member, algod -> ifPresent(algod, request), problems)
              .flatMap(Function.identity());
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
   * Chooses the algod to use, and returns the result of {@code read} for its last round. It is the
   * first algod that keeps up with the network, or else the one with the highest round.
   *
   * @param known a round that this node has seen; an algod that lacks it is not chosen
   * @param announced the newest status from the long poll, which replaces a request to that algod
   */
  <T> T atLastRound(long known, Optional<Announcement> announced, LongFunction<Request<T>> read)
      throws ChainUnavailableException {
    List<String> problems = new ArrayList<>();
    Map<Member, Long> stalled = new LinkedHashMap<>();
    for (Member member : soundFirst()) {
      Optional<NodeStatus> status =
          attempt(member, _ -> statusFrom(known, member, announced), problems);
      if (status.filter(AlgodPool::isStalled).isPresent()) {
        stalled.put(member, status.get().lastRound());
      } else if (status.isPresent()) {
        Optional<T> result = use(member, read.apply(status.get().lastRound()), problems);
        if (result.isPresent()) {
          return result.get();
        }
      }
    }
    for (Map.Entry<Member, Long> each :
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

  /** Returns the state of each algod, in order of preference. Never blocks. */
  public List<EndpointStatus> endpoints() {
    return members.stream()
        .map(member -> {
          Condition condition = member.condition;
          return new EndpointStatus(
              member.algod.name(), condition.state(), member.equals(inUse), condition.detail());
        })
        .toList();
  }

  /** Returns the failures of each algod. Never blocks. */
  public List<ChainHealth.Endpoint> health() {
    return members.stream()
        .map(member ->
            new ChainHealth.Endpoint(
                member.algod.name(),
                member.equals(inUse),
                member.failures.get(),
                member.condition.detail()))
        .toList();
  }

  /**
   * Returns a warning if the algod in use, or a preferred one, lacks an approved consensus upgrade.
   * The others are not asked for their status. Never blocks.
   */
  public Optional<Warning> upgradeWarning() {
    return members.subList(0, members.indexOf(inUse) + 1).stream()
        .flatMap(member -> upgradeWarning(member).stream())
        .findFirst();
  }

  private static Optional<Warning> upgradeWarning(Member member) {
    return member.missingUpgrade.map(upgrade ->
        new Warning(
            "consensus",
            "algod at " + member.algod.name() + ": " + upgrade.detail(),
            MissingUpgrade.REMEDY));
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

  private <T> Optional<T> use(Member member, Request<T> request, List<String> problems)
      throws ChainUnavailableException {
    Optional<T> result = attempt(member, request, problems);
    if (result.isPresent()) {
      inUse = member;
    }
    return result;
  }

  private <T> Optional<T> attempt(Member member, Request<T> request, List<String> problems)
      throws ChainUnavailableException {
    try {
      if (member.condition.state() != EndpointStatus.State.HEALTHY) {
        requireNetwork(member.algod);
      }
      T result = request.to(member.algod);
      member.condition = new Condition(EndpointStatus.State.HEALTHY, "", Instant.EPOCH);
      return Optional.of(result);
    } catch (ChainUnavailableException e) {
      throw e;
    } catch (FaultException e) {
      problems.add(blame(member, e.state, String.valueOf(e.getMessage())));
    } catch (IOException e) {
      problems.add(blame(member, EndpointStatus.State.FAILING, String.valueOf(e.getMessage())));
    } catch (IllegalArgumentException malformed) {
      String problem =
          "algod at "
              + member.algod.name()
              + ": invalid data: "
              + Printable.of(String.valueOf(malformed.getMessage()));
      problems.add(blame(member, EndpointStatus.State.INCONSISTENT, problem));
    }
    return Optional.empty();
  }

  private String blame(Member member, EndpointStatus.State state, String problem) {
    member.failures.incrementAndGet();
    member.condition = new Condition(state, problem, clock.instant());
    return problem;
  }

  private void requireNetwork(Algod algod) throws IOException {
    Bytes32 found = algod.genesisHash();
    if (!found.equals(genesisHash)) {
      throw otherNetwork(algod, found);
    }
  }

  static FaultException otherNetwork(Algod algod, Bytes32 found) {
    return new FaultException(
        EndpointStatus.State.WRONG_CHAIN,
        algod,
        "its network has the genesis hash "
            + found.toBase64String()
            + ": correct chain.algod-urls or chain.genesis-hash");
  }

  private NodeStatus statusFrom(long known, Member member, Optional<Announcement> announced)
      throws IOException {
    Algod algod = member.algod;
    // Another thread may have found a later round since the announcement.
    Optional<NodeStatus> offered =
        announced
            .filter(each -> each.algod().equals(algod))
            .map(Announcement::status)
            .filter(each -> each.lastRound() >= known);
    NodeStatus status = offered.isPresent() ? offered.get() : algod.status();
    if (!status.missingUpgrade().equals(member.missingUpgrade)) {
      member.missingUpgrade = status.missingUpgrade();
      upgradeWarning(member)
          .ifPresent(warning ->
              LOG.warn("chain {}: {}. To do: {}", chain, warning.detail(), warning.remedy()));
    }
    if (status.lastRound() < known) {
      throw new FaultException(
          EndpointStatus.State.BEHIND,
          algod,
          "it is at round " + status.lastRound() + ", behind round " + known);
    }
    return status;
  }

  private static boolean isStalled(NodeStatus status) {
    return status.isCatchingUp() || status.sinceLastRound().compareTo(STALL) > 0;
  }

  private static <T> Optional<T> ifPresent(Algod algod, Request<T> request) throws IOException {
    try {
      return Optional.of(request.to(algod));
    } catch (AlgodException.NotFound e) {
      return Optional.empty();
    }
  }

  private List<Member> inUseFirst() {
    Member first = inUse;
    return Stream.concat(Stream.of(first), members.stream().filter(member -> !member.equals(first)))
        .toList();
  }

  private List<Member> soundFirst() {
    Instant recent = clock.instant().minus(FAULT_MEMORY);
    Map<Boolean, List<Member>> byFault =
        members.stream()
            .collect(Collectors.partitioningBy(member -> member.condition.since().isAfter(recent)));
    return Stream.of(false, true)
        .flatMap(isFaulty -> byFault.getOrDefault(isFaulty, List.of()).stream())
        .toList();
  }
}
