package dev.mallard.operations.algorand.port;

import static dev.mallard.operations.algorand.port.AlgorandDeployment.unsigned;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader.At;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.StreamBox;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.operations.algorand.connect.AlgorandPrices;
import dev.mallard.operations.algorand.node.MessageTerms;
import dev.mallard.operations.algorand.price.StreamTerms;
import dev.mallard.operations.algorand.validator.AlgorandEarnings;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.OutboxPort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.connect.SourceLimits;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.price.FeeShare;
import dev.mallard.operations.family.model.price.PriceBasis;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.operations.family.model.validator.Earnings;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Reads the Outbox of an Algorand network. */
record AlgorandOutbox(AlgorandDeployment deployment) implements OutboxPort {
  /**
   * The wei per gas that equal one unit of an Outbox's price, which is in microALGO for a million
   * gas.
   */
  private static final BigInteger WEI_PER_PRICE_UNIT = BigInteger.TEN.pow(6);

  private static final int DESTINATIONS_MAX = 14;

  /**
   * The most messages that can wait for a receipt. The Outbox normally allows 4,000, in eight
   * segments of 500. While the replacement of a validator set is announced, wrapped assets that
   * return to their origin chain may add another 4,000 ([AVM-6]).
   */
  private static final long BACKLOG_MESSAGES_MAX = 2 * 4_000;

  @Override
  public StreamPosition stream(RsmId destination) throws IOException {
    return box(destination)
        .map(box -> new StreamPosition(box.count(), box.acc()))
        .orElse(StreamPosition.START);
  }

  @Override
  public Optional<Opening> opening(RsmId destination) throws IOException {
    return box(destination)
        .map(box -> new Opening(unsigned(box.firstEpoch()), box.remoteOutbox(), box.remoteInbox()));
  }

  @Override
  public boolean hasOpening() {
    return true;
  }

  @Override
  public boolean isOpenInFinalBlock(RsmId destination) throws IOException {
    return box(destination).isPresent();
  }

  @Override
  public void requireCanOpen() throws IOException {
    if (deployment.chain().reader().globals().destinations().size() >= DESTINATIONS_MAX) {
      throw new IOException(
          (deployment.label() + " is already connected to " + DESTINATIONS_MAX + " chains,")
              + " the most that its Outbox allows: use another deployment");
    }
    Optional<NamedTable> current =
        deployment.registry().validatorSet(deployment.registry().epoch());
    if (current.isPresent() && current.get().endSeconds() <= deployment.time().getEpochSecond()) {
      throw new IOException(
          ("the validator set of " + deployment.label() + " has expired:")
              + " run its nodes until they begin a new epoch");
    }
  }

  @Override
  public SourceLimits limitsTo(RsmId destination) throws IOException {
    RegistryRules rules = deployment.chain().reader().globals().settings().rules();
    Optional<StreamBox> stream = box(destination);
    return new SourceLimits(
        deployment.id(),
        Math.toIntExact(rules.validatorsMax()),
        stream.map(StreamBox::limits).orElse(BundleLimits.V1),
        true,
        stream.filter(box -> box.price() == 0).isPresent(),
        new SourceLimits.Backlog(
            BACKLOG_MESSAGES_MAX, false, rules.tableSeconds() - rules.epochSecondsMax()));
  }

  @Override
  public PriceBasis priceBasis(RsmId destination) throws IOException {
    Optional<Long> centre = box(destination).map(StreamBox::priceCentre);
    return new PriceBasis(
        centre.isPresent(),
        BigInteger.valueOf(centre.orElse(0L)).multiply(WEI_PER_PRICE_UNIT),
        FeeShare.MOST);
  }

  @Override
  public List<BigInteger> destinations() throws IOException {
    return deployment.chain().reader().globals().destinations().stream()
        .map(remote -> BigInteger.valueOf(remote.value()))
        .toList();
  }

  @Override
  public long messageGas(Deployment remote, List<Candidates> sets) throws IOException {
    return AlgorandPrices.messageGas(
            limitsTo(remote.id()).validatorsMax(),
            remote.outbox().limitsTo(deployment.id()).validatorsMax(),
            remote.inbox().gasCosts())
        + remote.inbox().gasNeedsAhead().failureGas();
  }

  @Override
  public Earnings fees(RsmId validatorChain, BridgeAddress key, long first, long last)
      throws IOException {
    return new Earnings(
        new AlgorandEarnings(deployment.chain(), validatorChain, key).read(first, last),
        AlgorandEarnings.claimCost(deployment.chain()));
  }

  private Optional<StreamBox> box(RsmId destination) throws IOException {
    return deployment.chain().reader().stream(destination).map(At::value);
  }

  @Override
  public Optional<PriceTerms> priceTerms(RsmId destination) throws IOException {
    Optional<At<StreamBox>> stream = deployment.chain().reader().stream(destination);
    Instant now = deployment.time();
    return stream.map(
        box -> StreamTerms.of(deployment.id(), destination, box.value(), box.round(), now));
  }

  @Override
  public Quote quote(QuoteRequest.OfMessage message, ChainDescriptor destination)
      throws IOException {
    return MessageTerms.quoteSending(message, deployment.connections());
  }
}
