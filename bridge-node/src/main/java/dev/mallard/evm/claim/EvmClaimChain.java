package dev.mallard.evm.claim;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.ContractsFeature;
import dev.mallard.contracts.Outbox;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.message.EvmMessageReader;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Step;
import dev.mallard.family.claim.ClaimChain;
import dev.mallard.family.claim.ClaimText;
import dev.mallard.family.claim.Claimable;
import dev.mallard.family.claim.EntryLog;
import dev.mallard.family.claim.LoggedEntry;
import dev.mallard.family.claim.Payouts;
import dev.mallard.family.claim.Retry;
import dev.mallard.family.claim.SentTransfer;
import dev.mallard.family.message.MessageReader;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.web3j.protocol.core.methods.response.Log;

/**
 * An EVM chain's part in claims and retries. Version 1 contracts open no claims, so their logs show
 * none.
 */
record EvmClaimChain(DeployedChain deployment, Payer payer) implements ClaimChain {
  private static final long CANCELLATION_GAS = 200_000;

  @Override
  public ChainDescriptor file() {
    return deployment.file();
  }

  @Override
  public MessageReader messages() {
    return new EvmMessageReader(deployment);
  }

  @Override
  public Payouts payouts() {
    return new EvmPayouts(deployment, payer);
  }

  @Override
  public EntryLog sentTo(RsmId destination) {
    return new OutboxLog(deployment, destination);
  }

  @Override
  public boolean prunesEntries() {
    return false;
  }

  @Override
  public Optional<EntryLog> receivedFrom(RsmId source) {
    return Optional.of((last, match) -> new DeliverySearch(deployment, source, last, match).run());
  }

  @Override
  public Optional<SentTransfer> transferIn(LoggedEntry entry) {
    return SentTransfer.in(entry, deployment.file().bridge());
  }

  @Override
  public List<Claimable> claims(ClaimChain.Streams streams, Optional<SentTransfer> only)
      throws IOException {
    List<Claimable> found = new ArrayList<>(new ClaimSearch(deployment, payer, streams).find(only));
    found.addAll(new KeptEntries(deployment, payer).refunds(streams, only));
    return found;
  }

  @Override
  public Claimable messageClaim(MessageId id, int answeredBytesMax) throws IOException {
    return new MessageClaims(deployment, payer).of(id, answeredBytesMax);
  }

  @Override
  public Set<Hash32> deferredCancellations(RsmId source) throws IOException {
    if (!canDefer()) {
      return Set.of();
    }
    BigInteger remote = BigInteger.valueOf(source.value());
    Set<Hash32> causes = new HashSet<>();
    for (Log log :
        deployment.events(deployment.outbox(), Outbox.CANCELLATIONDEFERRED_EVENT, remote).all()) {
      byte[] cause = Outbox.getCancellationDeferredEventFromLog(log).cause;
      if (callView(deployment.outbox().isCancellationDeferred(remote, cause))) {
        causes.add(Hash32.of(cause));
      }
    }
    return causes;
  }

  @Override
  public Optional<Claimable> deferredCancellation(SentTransfer transfer) throws IOException {
    Outbox outbox = deployment.outbox();
    RsmId source = transfer.id().stream().source();
    BigInteger remote = BigInteger.valueOf(source.value());
    byte[] cause = transfer.hash().toBytes();
    Step.Check isSent = () -> !callView(outbox.isCancellationDeferred(remote, cause));
    if (!canDefer() || isSent.holds()) {
      return Optional.empty();
    }
    String description = "report the cancelled payout of " + transfer.id() + " to chain " + source;
    return Optional.of(
        payer.claim(
            transfer.id(),
            chain -> {
              Step.Task send = chain.transaction(outbox, outbox.sendCancellation(remote, cause));
              Step step =
                  new Step(description, CANCELLATION_GAS, isSent, send.unlessPreempted(isSent));
              return new Claimable.Due(
                  chain.plan(List.of(step)), () -> List.of(ClaimText.thenClaim(source)));
            }));
  }

  private boolean canDefer() throws IOException {
    return deployment.version().has(ContractsFeature.DEFERRED_CANCELLATIONS);
  }

  @Override
  public Optional<Retry> keptMessage(LoggedEntry message) throws IOException {
    return new KeptEntries(deployment, payer).message(message);
  }

  @Override
  public Optional<Retry> keptResponse(MessageId message, EntryLog incoming) throws IOException {
    return new KeptEntries(deployment, payer).response(message, incoming);
  }

  @Override
  public void close() {
    deployment.close();
  }
}
