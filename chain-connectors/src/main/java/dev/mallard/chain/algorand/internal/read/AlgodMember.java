package dev.mallard.chain.algorand.internal.read;

import dev.mallard.chain.ChainConnector.Warning;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.EndpointStatus.State;
import dev.mallard.chain.Printable;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.MissingUpgrade;
import dev.mallard.chain.algorand.internal.algod.NodeStatus;
import dev.mallard.chain.algorand.internal.read.AlgodPool.Announcement;
import dev.mallard.chain.algorand.internal.read.AlgodPool.Request;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.tuweni.bytes.Bytes32;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One algod of an {@link AlgodPool}, with the faults that it has shown. Thread-safe. */
final class AlgodMember {
  private static final Logger LOG = LoggerFactory.getLogger(AlgodPool.class);

  /** How long after a fault an algod is asked for the latest round only after the other algods. */
  private static final Duration FAULT_MEMORY = Duration.ofSeconds(30);

  private static final Condition HEALTHY = new Condition(State.HEALTHY, "", Instant.MIN, false);

  private final RsmId chain;
  private final Bytes32 genesisHash;
  private final Algod algod;
  private final InstantSource clock;
  private final AtomicLong failures = new AtomicLong();
  private final AtomicReference<Condition> condition =
      new AtomicReference<>(new Condition(State.UNCHECKED, "", Instant.MIN, false));
  private volatile Optional<MissingUpgrade> missingUpgrade = Optional.empty();

  /** Signals that an algod's responses contradict what this node knows. */
  static final class FaultException extends IOException {
    private static final long serialVersionUID = 1L;
    private final State state;

    FaultException(State state, Algod algod, String problem) {
      super("algod at " + algod.name() + ": " + problem);
      this.state = state;
    }
  }

  private record Condition(State state, String detail, Instant since, boolean outlastsSuccess) {}

  AlgodMember(RsmId chain, Bytes32 genesisHash, Algod algod, InstantSource clock) {
    this.chain = chain;
    this.genesisHash = genesisHash;
    this.algod = algod;
    this.clock = clock;
  }

  Algod algod() {
    return algod;
  }

  boolean isSound() {
    return condition.get().state().isSound();
  }

  boolean hasRecentFault() {
    return isRecent(condition.get());
  }

  /**
   * Runs a request. After a fault, it adds a description to {@code problems} and returns empty.
   *
   * @throws ChainUnavailableException if the request throws it, which is no fault of this algod
   */
  <T> Optional<T> attempt(Request<T> request, List<String> problems)
      throws ChainUnavailableException {
    try {
      if (condition.get().state() != State.HEALTHY) {
        requireNetwork();
      }
      T result = request.to(algod);
      // An algod that returns false data or responds slowly still completes its requests, so a
      // success does not clear a recent fault of those kinds.
      condition.updateAndGet(last -> isHeld(last) ? last : HEALTHY);
      return Optional.of(result);
    } catch (ChainUnavailableException e) {
      throw e;
    } catch (FaultException e) {
      problems.add(blame(e.state, String.valueOf(e.getMessage()), e.state == State.INCONSISTENT));
    } catch (IOException e) {
      problems.add(blame(State.FAILING, String.valueOf(e.getMessage()), false));
    } catch (IllegalArgumentException malformed) {
      String reason = Printable.of(String.valueOf(malformed.getMessage()));
      problems.add(blame(State.INCONSISTENT, describe("invalid data: " + reason), false));
    }
    return Optional.empty();
  }

  /** Like {@link #attempt}. The inner result is empty if this algod lacks the object. */
  <T> Optional<Optional<T>> find(Request<T> request, List<String> problems)
      throws ChainUnavailableException {
    return attempt(
        _ -> {
          try {
            return Optional.of(request.to(algod));
          } catch (AlgodException.NotFound e) {
            return Optional.empty();
          }
        },
        problems);
  }

  /** Returns algod's status, and fails if it has not reached the round {@code known}. */
  NodeStatus poll(long known, Optional<Announcement> announced) throws IOException {
    // Reuse the status that this algod's long poll returned, unless another thread has found a
    // later round since.
    Optional<NodeStatus> offered =
        announced
            .filter(each -> each.algod().equals(algod))
            .map(Announcement::status)
            .filter(each -> each.lastRound() >= known);
    NodeStatus status = offered.isPresent() ? offered.get() : algod.status();
    if (!status.missingUpgrade().equals(missingUpgrade)) {
      missingUpgrade = status.missingUpgrade();
      upgradeWarning()
          .ifPresent(warning ->
              LOG.warn("chain {}: {}. To do: {}", chain, warning.detail(), warning.remedy()));
    }
    if (status.lastRound() < known) {
      throw new FaultException(
          State.BEHIND, algod, "it is at round " + status.lastRound() + ", behind round " + known);
    }
    return status;
  }

  void onOutvoted() {
    String _ = blame(State.INCONSISTENT, describe("a quorum of endpoints disagrees with it"), true);
  }

  void onUnexpected(RuntimeException error) {
    if (!hasRecentFault()) {
      LOG.error(
          "chain {}: internal error while reading from algod at {}", chain, algod.name(), error);
    }
    String _ = blame(State.INCONSISTENT, describe("its response caused an internal error"), true);
  }

  void onOvertaken() {
    String _ = blame(State.FAILING, describe("it responds much later than the other algods"), true);
  }

  EndpointStatus status(boolean isInUse) {
    Condition now = condition.get();
    return new EndpointStatus(algod.name(), now.state(), isInUse, now.detail());
  }

  ChainHealth.Endpoint health(boolean isInUse) {
    return new ChainHealth.Endpoint(
        algod.name(), isInUse, failures.get(), condition.get().detail());
  }

  Optional<Warning> upgradeWarning() {
    return missingUpgrade.map(
        upgrade -> new Warning("consensus", describe(upgrade.detail()), MissingUpgrade.REMEDY));
  }

  String describe(String problem) {
    return "algod at " + algod.name() + ": " + problem;
  }

  static FaultException otherNetwork(Algod algod, Bytes32 found) {
    return new FaultException(
        State.WRONG_CHAIN,
        algod,
        "its network has the genesis hash "
            + found.toBase64String()
            + ": correct chain.algod-urls or chain.genesis-hash");
  }

  private boolean isRecent(Condition fault) {
    return fault.since().isAfter(clock.instant().minus(FAULT_MEMORY));
  }

  private boolean isHeld(Condition fault) {
    return fault.outlastsSuccess() && isRecent(fault);
  }

  private String blame(State state, String problem, boolean outlastsSuccess) {
    failures.incrementAndGet();
    condition.updateAndGet(
        last -> new Condition(state, problem, clock.instant(), outlastsSuccess || isHeld(last)));
    return problem;
  }

  private void requireNetwork() throws IOException {
    Bytes32 found = algod.genesisHash();
    if (!found.equals(genesisHash)) {
      throw otherNetwork(algod, found);
    }
  }
}
