package dev.mallard.operations.evm.port;

import static dev.mallard.operations.evm.port.EvmDeployment.number;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.admin.AdminCalls;
import dev.mallard.operations.evm.admin.AdminChange;
import dev.mallard.operations.evm.admin.ChainConnection;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.EventQuery;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.price.OutboxTerms;
import dev.mallard.operations.evm.price.PriceHistory;
import dev.mallard.operations.evm.validator.FeeAccount;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.OutboxPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.claim.ClaimText;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.price.PriceCall;
import dev.mallard.operations.family.model.price.PriceSchedule;
import dev.mallard.operations.family.model.price.PriceTerms;
import dev.mallard.operations.family.model.validator.EpochFees;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** Plans calls of the Outbox of an EVM chain. */
record EvmOutboxPlanner(WritableChain chain) implements OutboxPlanner {

  @Override
  public Plan open(Deployment remote, BigInteger weiPerGas) throws IOException {
    return new ChainConnection(chain, remote.id()).planOpening(remote);
  }

  @Override
  public Plan setFirstPrice(Deployment remote, BigInteger weiPerGas) throws IOException {
    return chain.plan(
        List.of(
            new ChainConnection(chain, remote.id())
                .planPrice(
                    remote.registry().finalSet(), remote.inbox().gasNeedsAhead(), weiPerGas)));
  }

  @Override
  public Plan setAnnounced(RsmId remote, boolean announces) throws IOException {
    return AdminCalls.planNotice(
        chain,
        announces ? CouncilCall.ANNOUNCE_REPLACEMENT : CouncilCall.WITHDRAW_REPLACEMENT,
        remote);
  }

  @Override
  public Plan claimFees(RsmId validatorChain, BridgeAddress key, List<EpochFees> epochs)
      throws IOException {
    return new FeeAccount(chain, validatorChain, key).planClaim(chain.wallet(), epochs);
  }

  @Override
  public PriceCall changePrice(
      ChainDescriptor destination,
      PriceTerms terms,
      PriceSchedule.Step step,
      boolean findsCompeting)
      throws IOException {
    EventQuery later =
        chain
            .events(chain.file().outbox(), Outbox.PRICESET_EVENT, number(destination.id()))
            .since(terms.block() + 1);
    String description =
        ("set the price of messages to " + destination.label() + " to " + step.price().text())
            + (step.movesRange()
                ? ", which moves the price range: holders are warned, and notices restart"
                : "");
    AdminChange change =
        new AdminChange(
            chain,
            OutboxTerms.setPrice(chain, number(destination.id()), step.price()),
            description,
            () -> later.newest().map(PriceHistory::priceIn).equals(Optional.of(step.price())));
    // A change is simulated at the newest block, which on an idle chain may be too old to allow it.
    Step block =
        ChainTime.planBlockAt(
            chain.wallet(), BigInteger.valueOf(step.notBefore().getEpochSecond()));
    boolean mayCompete = findsCompeting && change.hasRole() && change.status().proposal().isEmpty();
    return new PriceCall(
        change,
        List.of(chain.plan(List.of(block))),
        mayCompete ? priceProposals(destination.id()) : List.of());
  }

  @Override
  public Optional<Claimable> sendCancellation(TransferEntry transfer) throws IOException {
    RsmId source = transfer.id().stream().source();
    BigInteger remote = BigInteger.valueOf(source.value());
    Hash32 cause = transfer.hash();
    Step.Check isSent =
        () -> !chain.read(chain.outboxReader().isCancellationDeferred(remote, cause));
    if (!chain.version().has(ContractsFeature.DEFERRED_CANCELLATIONS) || isSent.holds()) {
      return Optional.empty();
    }
    String description =
        "report the cancelled payout of " + transfer.id() + " to " + chainLabel(source);
    if (chain.wallet().isReadOnly()) {
      return Optional.of(Claimable.Blocked.byKey(transfer.id(), chain.file().label()));
    }

    Work send =
        chain.transaction(
            chain.outboxCall(outbox -> outbox.sendCancellation(remote, cause.toBytes())));
    Step step = new Step(description, isSent, send.unlessPreempted(isSent));
    return Optional.of(
        new Claimable.Due(chain.plan(List.of(step)), () -> List.of(ClaimText.thenClaim(source))));
  }

  private List<PriceCall.Proposal> priceProposals(RsmId destination) throws IOException {
    Optional<CouncilClient> council =
        CouncilClient.at(chain, chain.read(chain.outboxReader().admin()).toHex());
    if (council.isEmpty()) {
      return List.of();
    }
    return council.get().proposals().stream()
        .filter(proposal -> !proposal.isMade() && proposal.setsPriceTo(destination))
        .map(proposal -> new PriceCall.Proposal(proposal.id(), proposal.text()))
        .toList();
  }
}
