package dev.mallard.status;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainHealth;
import dev.mallard.chain.Funds;
import dev.mallard.replica.DestinationStatus;
import dev.mallard.replica.SourceStatus;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import java.util.List;
import java.util.Optional;

/**
 * A node at one moment.
 *
 * @param startedMillis wall clock of its start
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
   * Who this node is.
   *
   * @param index its place in the stake table; -1 as long as it has none, or none any more
   * @param total stake of all validators; zero as long as its place is not known
   */
  public record Identity(
      RsmId rsm, int index, BridgeAddress key, Stake stake, Stake total, Epoch epoch) {
    /** How people name it: {@code 31337/2}, or by its key as long as it has no place. */
    public String name() {
      return rsm + "/" + (index < 0 ? key : index);
    }

    @Override
    public String toString() {
      return index < 0
          ? name() + ", no validator in epoch " + epoch
          : "validator " + name() + " with stake " + stake + " of " + total + " in epoch " + epoch;
    }
  }

  /**
   * The chain it runs beside.
   *
   * @param seenMillis wall clock when the newest block was first seen; 0 for never
   * @param funds what the account has that submits deliveries; empty while not known
   */
  public record Chain(
      Optional<BlockHead> latest,
      Optional<BlockHead> finalized,
      long seenMillis,
      ChainHealth health,
      Optional<Funds> funds) {}

  /**
   * One thing that is checked all the time.
   *
   * @param component what: {@code chain}, {@code peers}, {@code store}, {@code stream 1-2} …
   * @param detail what is the matter, with values
   * @param remedy what an operator can do; empty when ok
   * @param isNotice ok, but an operator should read it
   */
  public record Health(
      String component,
      boolean ok,
      String detail,
      String remedy,
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean isNotice) {
    /** A check that is no notice. */
    public Health(String component, boolean ok, String detail, String remedy) {
      this(component, ok, detail, remedy, false);
    }

    /** A check that passes. */
    public static Health passing(String component, String detail) {
      return new Health(component, true, detail, "");
    }

    /** A check that fails. */
    public static Health failing(String component, String detail, String remedy) {
      return new Health(component, false, detail, remedy);
    }
  }
}
