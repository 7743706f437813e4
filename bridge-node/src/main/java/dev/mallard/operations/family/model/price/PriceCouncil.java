package dev.mallard.operations.family.model.price;

import dev.mallard.stake.BridgeAddress;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The open proposals of a chain's validator council for the price of one stream's messages, and one
 * validator's votes on them.
 *
 * @param open the proposals that call exactly the Outbox's {@code setPrice} for that stream, and
 *     are neither executed nor expired, oldest first
 */
public record PriceCouncil(BridgeAddress address, List<Proposal> open, Calls calls) {
  public PriceCouncil {
    open = List.copyOf(open);
  }

  /**
   * A proposed price.
   *
   * @param readyAt the time from which it may be executed; empty while it lacks approvals
   * @param isBacked whether the validator approves it
   */
  public record Proposal(long id, Price price, Optional<Instant> readyAt, boolean isBacked) {}

  /** Encodes calls of the council. */
  public interface Calls {
    Bytes propose(Price price);

    Bytes approve(long proposal, boolean agrees);

    Bytes execute(long proposal);
  }
}
