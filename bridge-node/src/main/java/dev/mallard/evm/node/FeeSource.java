package dev.mallard.evm.node;

import dev.mallard.config.NodeConfig;
import dev.mallard.evm.audit.GovernanceSource;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.PinnedChain;
import dev.mallard.evm.price.LossNote;
import dev.mallard.evm.price.OutboxTerms;
import dev.mallard.evm.price.RecentDeliveries;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.price.DeliveryTotals;
import dev.mallard.guide.FeeReport;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Compares the fees of one incoming stream's recent deliveries with their cost. It has its own RPC
 * clients, which deliveries do not share. Not thread-safe.
 */
public final class FeeSource implements AutoCloseable {
  private static final int DELIVERIES_MAX = 16;
  private static final long BLOCKS_MAX = 5_000;

  private final StreamId stream;
  private final GovernanceSource destination;
  private final Optional<GovernanceSource> source;
  private final RecentDeliveries recent;
  private Optional<LossNote.ChainInputs> lastSource = Optional.empty();

  /**
   * Creates an instance without sending a request.
   *
   * @param source the reader of the source chain; empty if the node knows no RPC of that chain
   */
  public FeeSource(RsmId remote, Optional<GovernanceSource> source, GovernanceSource destination) {
    this.stream = new StreamId(remote, destination.id());
    this.destination = destination;
    this.source = source;
    this.recent = new RecentDeliveries(remote, DELIVERIES_MAX, BLOCKS_MAX);
  }

  /**
   * Returns an instance for each incoming stream between EVM chains. Ledgers are left out, because
   * they have no fees.
   */
  static List<FeeSource> of(NodeConfig config, List<ChainFile> files) {
    List<GovernanceSource> chains = GovernanceSource.of(config, files);
    Optional<GovernanceSource> own = find(chains, config.chain().id());
    List<FeeSource> sources = new ArrayList<>();
    for (NodeConfig.Remote remote : config.remotesOf(ChainDescriptor.DEFAULT_FAMILY)) {
      if (own.isPresent() && remote.hasContracts()) {
        sources.add(new FeeSource(remote.id(), find(chains, remote.id()), own.get()));
      }
    }
    return sources;
  }

  private static Optional<GovernanceSource> find(List<GovernanceSource> chains, RsmId id) {
    return chains.stream().filter(chain -> chain.id().equals(id)).findFirst();
  }

  StreamId stream() {
    return stream;
  }

  /**
   * Reads the deliveries since the last call, and compares the fees of the most recent deliveries
   * with their cost. Blocks on RPC requests.
   */
  public FeeReport read() throws IOException {
    LossNote.ChainInputs destinationSide =
        destination.read(chain -> {
          recent.update(chain);
          return side(chain, stream.source());
        });
    DeliveryTotals cost = recent.withMessages();
    return LossNote.of(
        stream, cost, cost.deliveries() == 0 ? Optional.empty() : readSource(), destinationSide);
  }

  /**
   * Returns the source chain's contracts version and the centre of the range in which its Outbox
   * allows message prices. While the source is unreachable, it returns the values that were last
   * read, or empty if none were.
   */
  private Optional<LossNote.ChainInputs> readSource() {
    try {
      if (source.isPresent()) {
        lastSource = Optional.of(source.get().read(chain -> side(chain, stream.destination())));
      }
      return lastSource;
    } catch (IOException unreachable) {
      return lastSource; // The source chain's governance health check reports the outage.
    }
  }

  private static LossNote.ChainInputs side(PinnedChain chain, RsmId other) throws IOException {
    BigInteger centre =
        OutboxTerms.bounds(chain, BigInteger.valueOf(other.value()))
            .map(bounds -> bounds.range().centre().weiPerGas())
            .orElse(BigInteger.ZERO);
    return new LossNote.ChainInputs(chain.version(), centre, chain.currency());
  }

  @Override
  public void close() {
    destination.close();
    source.ifPresent(GovernanceSource::close);
  }
}
