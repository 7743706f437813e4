package dev.mallard.operations.flow.node;

import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.model.guide.FeeReport;
import dev.mallard.operations.family.model.price.DeliveryTotals;
import dev.mallard.operations.family.model.price.PriceBasis;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.Optional;

/**
 * Compares the fees of one incoming stream's recent deliveries with their cost. Not thread-safe.
 */
public final class FeeSource {
  private final WatchedChain source;
  private final WatchedChain destination;
  private Optional<LossNote.ChainInputs> lastSource = Optional.empty();

  public FeeSource(WatchedChain source, WatchedChain destination) {
    this.source = source;
    this.destination = destination;
  }

  /** Reads the deliveries since the last call, and reports on the most recent ones. Blocks. */
  public FeeReport read() throws IOException {
    return destination.read(chain -> {
      DeliveryTotals cost = chain.history().recentDeliveries(source.id());
      LossNote.ChainInputs own = side(chain, source.id());
      return LossNote.of(
          new StreamId(source.id(), chain.id()),
          cost,
          cost.deliveries() == 0 ? Optional.empty() : readSource(),
          own);
    });
  }

  /**
   * Reads the source chain's fee share and message price. While that chain is unreachable, returns
   * the values that were last read, if any.
   */
  private Optional<LossNote.ChainInputs> readSource() {
    try {
      lastSource = Optional.of(source.read(chain -> side(chain, destination.id())));
      return lastSource;
    } catch (IOException unreachable) {
      return lastSource; // The source chain's governance health check reports the outage.
    }
  }

  private static LossNote.ChainInputs side(Deployment chain, RsmId other) throws IOException {
    PriceBasis price = chain.outbox().priceBasis(other);
    return new LossNote.ChainInputs(price.share(), price.centreWei(), chain.file().currency());
  }
}
