package dev.mallard.operations.algorand.port;

import static dev.mallard.operations.algorand.port.AlgorandDeployment.unsigned;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader.At;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.algorand.connect.AlgorandPrices;
import dev.mallard.operations.algorand.connect.SourceRules;
import dev.mallard.operations.algorand.message.PendingEntries;
import dev.mallard.operations.algorand.node.GovernanceNotices;
import dev.mallard.operations.algorand.node.MessageTerms;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.InboxPort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.connect.SourceLimits;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.price.GasCosts;
import dev.mallard.operations.family.model.trust.SetHistory;
import dev.mallard.operations.family.model.trust.SetTrust;
import dev.mallard.operations.family.model.trust.TrustedSet;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the Inbox of an Algorand network. */
record AlgorandInbox(AlgorandDeployment deployment) implements InboxPort {
  private static final Duration USUAL_CAP = Duration.ofDays(31);

  @Override
  public InboxStream stream(RsmId source) throws IOException {
    return box(source)
        .map(box ->
            new InboxStream(
                new StreamPosition(box.count(), box.acc()),
                box.sequence(),
                box.pending(),
                unsigned(box.epoch())))
        .orElse(InboxStream.NONE);
  }

  @Override
  public Optional<TrustedSet> trustedSet(RsmId source) throws IOException {
    return stored(source).map(Stored::set);
  }

  @Override
  public List<Finding> checkSource(Deployment source) throws IOException {
    return SourceRules.check(source, deployment);
  }

  /**
   * Returns the source's bundle limits unchanged. The Inbox accepts a bundle as the hashes of its
   * entries, so their gas and size do not matter. One call takes 64 hashes, and no bundle has more
   * entries.
   *
   * @throws IOException if failing messages could delay the source's validator set update until the
   *     previous set has expired
   */
  @Override
  public BundleLimits fit(SourceLimits source) throws IOException {
    long _ = SourceRules.pages(source, deployment.chain().reader().globals().settings());
    return source.bundles();
  }

  @Override
  public GasCosts gasCosts() throws IOException {
    return AlgorandPrices.costs(deployment.chain().params().minFee());
  }

  /**
   * Returns whether the validator set arrived with the expiry {@code genuineEnd}. If so, an earlier
   * expiry can only come from the Inbox's maximum trusting period. The Inbox stores each set
   * unchanged, so the original expiry can still be read.
   */
  @Override
  public boolean isCapped(RsmId source, TrustedSet held, long genuineEnd) throws IOException {
    return stored(source)
            .filter(stored -> stored.set().equals(held))
            .orElseThrow(() -> TrustedSet.keepsChanging(deployment.id()))
            .statedEnd()
        == genuineEnd;
  }

  @Override
  public SetHistory setHistory(RsmId source) throws IOException {
    Optional<SourceBox> box = box(source);
    return new SetHistory(
        box.map(SourceBox::tableSecondsMax)
            .filter(cap -> cap > USUAL_CAP.toSeconds())
            .map(BigInteger::valueOf),
        Optional.of(unsigned(box.map(SourceBox::replacements).orElse(0L))));
  }

  /**
   * A trusted validator set, and the expiry with which it arrived. The Inbox's maximum trusting
   * period may make the set expire earlier.
   */
  private record Stored(TrustedSet set, long statedEnd) {}

  private Optional<Stored> stored(RsmId source) throws IOException {
    for (int read = 0; read < TrustedSet.READS_MAX; read++) {
      Optional<SourceBox> state = box(source);
      if (state.isEmpty()) {
        return Optional.empty();
      }
      Optional<StoredTable> stored = deployment.chain().reader().trustedTable(source, state.get());
      if (stored.isPresent()) {
        TrustedSet set =
            TrustedSet.of(
                unsigned(state.get().epoch()),
                unsigned(state.get().tableEnd()),
                stored.get().table());
        return Optional.of(new Stored(set, stored.get().end()));
      }
    }
    throw TrustedSet.keepsChanging(deployment.id());
  }

  private Optional<SourceBox> box(RsmId source) throws IOException {
    return deployment.chain().reader().source(source).map(At::value);
  }

  @Override
  public boolean paysAfterExpiry() throws IOException {
    return deployment
        .chain()
        .reader()
        .globals()
        .generation()
        .equals(Optional.of(Generation.V0_3_0));
  }

  @Override
  public SetTrust trust(RsmId remote) throws IOException {
    return GovernanceNotices.trust(deployment.connections(), remote);
  }

  @Override
  public List<Finding> checkDelivery(QuoteRequest.OfMessage message, ChainDescriptor source)
      throws IOException {
    return MessageTerms.checkDelivery(message, deployment.connections());
  }

  @Override
  public Optional<String> pending(MessageId id) throws IOException {
    return new PendingEntries(deployment.chain(), id.stream().source()).describe(id.index());
  }

  @Override
  public boolean isSettledUpTo(MessageId id) throws IOException {
    return new PendingEntries(deployment.chain(), id.stream().source()).isSettledUpTo(id.index());
  }
}
