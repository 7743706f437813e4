package dev.mallard.node.status;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.Funds;
import dev.mallard.operations.family.chain.ChainNames;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.Severity;
import dev.mallard.picsou.internal.replica.destination.DestinationStatus;
import dev.mallard.picsou.internal.replica.source.SourceStatus;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A snapshot of a node's status.
 *
 * @param startedMillis the wall-clock time at which the node started
 */
public record NodeStatus(
    Identity identity,
    String version,
    long startedMillis,
    Chain chain,
    List<SourceStatus> sources,
    List<DestinationStatus> destinations,
    List<Health> health) {
  public NodeStatus {
    sources = List.copyOf(sources);
    destinations = List.copyOf(destinations);
    health = List.copyOf(health);
  }

  /**
   * The node's identity as a validator.
   *
   * @param index the node's index in the validator set; -1 while it is not, or no longer, a member
   * @param total the stake of all validators; zero until the node's membership is known
   */
  public record Identity(
      RsmId rsm, int index, BridgeAddress key, Stake stake, Stake total, Epoch epoch) {
    /**
     * Returns the node's display name, such as {@code 31337/2}. It consists of the chain id and the
     * validator index, or the bridge key's address while the node is not a validator.
     */
    public String name() {
      return rsm + "/" + (index < 0 ? key : index);
    }

    @Override
    public String toString() {
      return index < 0
          ? name() + ", not a validator in epoch " + epoch
          : "validator "
              + name()
              + " with "
              + StakeText.share(stake, total)
              + " of the stake in epoch "
              + epoch;
    }
  }

  /**
   * The status of the node's local chain.
   *
   * @param seenMillis the wall-clock time at which the newest block was first seen; 0 if none was
   * @param funds the balance of the account that submits deliveries; empty while unknown
   */
  public record Chain(
      Optional<BlockHead> latest,
      Optional<BlockHead> finalized,
      long seenMillis,
      ChainHealth health,
      Optional<Funds> funds) {}

  /**
   * The result of one health check, with the chain or stream that it concerns.
   *
   * @param finding has the id of a {@link HealthCode}, which may be unknown in another node's
   *     status. Its name is the checked component, such as {@code store} or {@code stream 1-2}
   * @param chain the chain that the component names, if any
   * @param stream the stream that the component names, if any
   */
  public record Health(Finding finding, Optional<Long> chain, Optional<String> stream) {
    /** A health check in the REST API, which nodes and commands of other releases read too. */
    record Json(
        String component,
        boolean ok,
        String detail,
        String remedy,
        @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isNotice,
        String code,
        Optional<Long> chain,
        Optional<String> stream) {}

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Health of(Json row) {
      Severity passed = row.isNotice() ? Severity.WARNING : Severity.OK;
      Severity severity = row.ok() ? passed : Severity.ERROR;
      String name = row.component();
      return new Health(
          new Finding(row.code(), severity, name, row.detail(), row.remedy(), name),
          row.chain(),
          row.stream());
    }

    @JsonValue
    Json toJson() {
      return new Json(component(), ok(), detail(), remedy(), isNotice(), code(), chain, stream);
    }

    /** Returns whether the check passes. The node is ready while all of its checks do. */
    public boolean ok() {
      return !finding.fails();
    }

    /** Returns whether the check passes, but needs an operator's attention. */
    public boolean isNotice() {
      return finding.severity() == Severity.WARNING;
    }

    public String code() {
      return finding.code();
    }

    public String component() {
      return finding.name();
    }

    public String detail() {
      return finding.detail();
    }

    public String remedy() {
      return finding.remedy();
    }

    /** Returns whether the check has one of the codes. */
    public boolean is(HealthCode... codes) {
      return Arrays.stream(codes).anyMatch(finding::is);
    }

    /** Returns the check's name for people, with the name of its chain if that is known. */
    public String title() {
      return chain.map(id -> ChainNames.withName(component(), id)).orElse(component());
    }
  }
}
