package dev.mallard.operations.evm.port;

import static dev.mallard.operations.evm.port.EvmDeployment.number;

import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.model.StreamPosition;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.PinnedChain;
import dev.mallard.operations.evm.deploy.ChainCapacity;
import dev.mallard.operations.evm.node.PolledChain;
import dev.mallard.operations.evm.price.MessageGas;
import dev.mallard.operations.evm.price.OutboxTerms;
import dev.mallard.operations.evm.transfer.MessageQuote;
import dev.mallard.operations.evm.validator.FeeAccount;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.OutboxPort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.connect.SourceLimits;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.price.FeeShare;
import dev.mallard.operations.family.model.price.PriceBasis;
import dev.mallard.operations.family.model.price.PriceSchedule;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.operations.family.model.validator.Earnings;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.web3j.protocol.core.methods.response.Log;

/** Reads the Outbox of an EVM chain. */
record EvmOutbox(DeployedChain chain, PolledChain polled) implements OutboxPort {
  @Override
  public StreamPosition stream(RsmId destination) throws IOException {
    return chain.read(chain.outboxReader().stream(number(destination)));
  }

  @Override
  public Optional<Opening> opening(RsmId destination) throws IOException {
    BigInteger remote = number(destination);
    BigInteger firstEpoch = chain.firstEpoch(remote);
    return firstEpoch.signum() == 0
        ? Optional.empty()
        : Optional.of(
            new Opening(
                firstEpoch,
                chain.outboxAt(remote),
                chain.read(chain.outboxReader().inboxAt(remote))));
  }

  @Override
  public boolean hasOpening() throws IOException {
    return chain.version().has(ContractsFeature.OPENING);
  }

  @Override
  public boolean isOpenInFinalBlock(RsmId destination) throws IOException {
    return chain.isOpenInFinalBlock(number(destination));
  }

  @Override
  public void requireCanOpen() throws IOException {
    long most = chain.read(chain.outboxReader().destinationsMax());
    if (chain.readIfImplemented(chain.outboxReader().destinations(most - 1)).isPresent()) {
      throw new IOException(
          (chain.file().label() + " is already connected to " + most + " chains,")
              + " the most that its Outbox allows: use another deployment");
    }
  }

  @Override
  public SourceLimits limitsTo(RsmId destination) throws IOException {
    return ChainCapacity.limitsTo(chain, destination);
  }

  @Override
  public PriceBasis priceBasis(RsmId destination) throws IOException {
    FeeShare share = polled.feeShare();
    var bounds = chain.read(chain.outboxReader().priceBounds(number(destination)));
    return new PriceBasis(bounds.setAt().signum() != 0, bounds.weiPerGas(), share);
  }

  @Override
  public Optional<BridgeAddress> tokenBridge() throws IOException {
    return chain
        .readIfImplemented(chain.outboxReader().bridge())
        .filter(address -> !address.equals(BridgeAddress.ZERO));
  }

  @Override
  public List<BigInteger> destinations() throws IOException {
    return chain.connectedChains(chain.outboxReader());
  }

  @Override
  public long messageGas(Deployment remote, List<Candidates> sets) throws IOException {
    long signers =
        sets.stream()
            .map(set -> set.included().stream().map(Candidates.Candidate::stake).toList())
            .mapToLong(MessageGas::signersMax)
            .sum();
    return chain.read(chain.outboxReader().messageGasFor(signers))
        + new EvmInbox(chain).gasNeedsAhead().extraMessageGas(remote.inbox().gasNeedsAhead());
  }

  @Override
  public Earnings fees(RsmId validatorChain, BridgeAddress key, long first, long last)
      throws IOException {
    return new Earnings(
        new FeeAccount(chain, validatorChain, key).read(first, last),
        FeeAccount.claimCost(chain.chain()));
  }

  @Override
  public Optional<PriceTerms> priceTerms(RsmId destination) throws IOException {
    return OutboxTerms.read(
        PinnedChain.newest(chain.file(), chain.chain(), chain.version()), destination);
  }

  @Override
  public boolean isMoveRefused(RsmId destination, PriceSchedule.Step step) throws IOException {
    if (!step.movesRange()
        || step.notBefore().isAfter(ChainTime.instant(ChainTime.newest(chain.chain())))) {
      return false;
    }
    String data = OutboxTerms.setPrice(chain, number(destination), step.price()).data();
    String admin = chain.read(chain.outboxReader().admin()).toHex();
    return chain.chain().revertReason(admin, chain.file().outbox().toHex(), data).isPresent();
  }

  @Override
  public Quote quote(QuoteRequest.OfMessage message, ChainDescriptor destination)
      throws IOException {
    return MessageQuote.sending(message, chain)
        .withWarnings(MessageQuote.trust(message.stream(), chain, destination).stream().toList());
  }

  @Override
  public Set<Hash32> deferredCancellations(RsmId source) throws IOException {
    if (!chain.version().has(ContractsFeature.DEFERRED_CANCELLATIONS)) {
      return Set.of();
    }
    BigInteger remote = BigInteger.valueOf(source.value());
    Set<Hash32> causes = new HashSet<>();
    for (Log log :
        chain.events(chain.file().outbox(), Outbox.CANCELLATIONDEFERRED_EVENT, remote).all()) {
      Hash32 cause = OutboxReader.CANCELLATION_DEFERRED.decode(log);
      if (chain.read(chain.outboxReader().isCancellationDeferred(remote, cause))) {
        causes.add(cause);
      }
    }
    return Collections.unmodifiableSet(causes);
  }
}
