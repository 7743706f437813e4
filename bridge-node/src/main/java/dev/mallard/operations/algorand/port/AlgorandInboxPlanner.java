package dev.mallard.operations.algorand.port;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.algorand.claim.KeptEntries;
import dev.mallard.operations.algorand.claim.OpenClaims;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.connect.SetupSteps;
import dev.mallard.operations.algorand.connect.SourceRules;
import dev.mallard.operations.algorand.deliver.AlgorandDelivery;
import dev.mallard.operations.algorand.replace.AlgorandReplacement;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.InboxPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.claim.ClaimStreams;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.claim.Retry;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.connect.FirstSet;
import dev.mallard.operations.family.model.deliver.SelfDelivery;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.flow.register.PermanentEffects;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;

/** Plans calls of the Inbox of an Algorand network. */
record AlgorandInboxPlanner(AlgorandDeployment deployment, AlgorandWallet wallet)
    implements InboxPlanner {
  @Override
  public Plan register(Deployment remote, FirstSet set) throws IOException {
    SetupSteps setup = new SetupSteps(deployment.chain(), wallet);
    long pages =
        SourceRules.pages(
            remote.outbox().limitsTo(deployment.id()),
            deployment.chain().reader().globals().settings());
    List<Transaction> calls =
        deployment
            .chain()
            .apps()
            .inbox()
            .addSource(wallet.signer(), remote.id(), pages, set.validators().toUpdate());
    return setup.plan(
        List.of(
            setup
                .step(
                    set.describe()
                        + ", and permanently pay for "
                        + pages
                        + " pages of pending entries",
                    Deposits.source(pages),
                    () -> deployment.inbox().trustedSet(remote.id()).isPresent(),
                    calls)
                .permanent(PermanentEffects.REMOTE_SET)));
  }

  @Override
  public void requireLedger(NamedTable ledger) throws IOException {
    throw refusal(ledger);
  }

  @Override
  public Plan connectLedger(NamedTable ledger, BigInteger weiPerGas) throws IOException {
    throw refusal(ledger);
  }

  @Override
  public Plan replaceSet(
      Chains chains, ChainDescriptor remote, List<StandingProof> proofs, boolean acceptsUnchecked)
      throws IOException {
    return new AlgorandReplacement(deployment, deployment.chain(), wallet)
        .planRenewal(chains, remote, proofs, acceptsUnchecked);
  }

  @Override
  public Plan deliver(SelfDelivery delivery) throws IOException {
    return new AlgorandDelivery(deployment.chain(), wallet, delivery).plan();
  }

  @Override
  public List<Claimable> claims(ClaimStreams streams, Optional<TransferEntry> only)
      throws IOException {
    return deployment.inbox().stream(streams.remote()).accepted().count() == 0
        ? List.of()
        : new OpenClaims(deployment.claimant(Optional.of(wallet)), streams, only).find();
  }

  @Override
  public Claimable messageClaim(MessageId id, int answeredBytesMax) {
    return new Claimable.Blocked(
        "Message " + id + " has no open claim: a message from Algorand is never cancelled.");
  }

  /**
   * Plans to pass an outgoing message's response to its sender again. An incoming message has no
   * retry, because Algorand's Inbox does not store failed messages ([AVM-4]).
   */
  @Override
  public Optional<Retry> retry(MessageId message, EntryLog incoming) throws IOException {
    RsmId remote = message.stream().destination();
    return remote.equals(deployment.id())
        ? Optional.empty()
        : new KeptEntries(deployment.claimant(Optional.of(wallet)), remote)
            .response(message, incoming);
  }

  private static IOException refusal(NamedTable ledger) {
    return new IOException(
        ("ledger " + ledger.table().rsm() + " cannot be connected to Algorand,")
            + " which accepts only attestations that name an Outbox. A ledger also pays no fees, and may have more validators than Algorand can verify");
  }
}
