package dev.mallard.bridge.evm.port;

import dev.mallard.bridge.evm.admin.AdminCalls;
import dev.mallard.bridge.evm.admin.ChainConnection;
import dev.mallard.bridge.evm.admin.CouncilCall;
import dev.mallard.bridge.evm.claim.ClaimSearch;
import dev.mallard.bridge.evm.claim.KeptEntries;
import dev.mallard.bridge.evm.claim.MessageClaims;
import dev.mallard.bridge.evm.client.WritableChain;
import dev.mallard.bridge.evm.deploy.ChainCapacity;
import dev.mallard.bridge.evm.message.EvmDelivery;
import dev.mallard.bridge.family.Chains;
import dev.mallard.bridge.family.Deployment;
import dev.mallard.bridge.family.InboxPlanner;
import dev.mallard.bridge.family.chain.ChainDescriptor;
import dev.mallard.bridge.family.model.Plan;
import dev.mallard.bridge.family.model.claim.ClaimStreams;
import dev.mallard.bridge.family.model.claim.Claimable;
import dev.mallard.bridge.family.model.claim.EntryLog;
import dev.mallard.bridge.family.model.claim.Retry;
import dev.mallard.bridge.family.model.claim.TransferEntry;
import dev.mallard.bridge.family.model.connect.FirstSet;
import dev.mallard.bridge.family.model.deliver.SelfDelivery;
import dev.mallard.bridge.family.model.stream.StandingProof;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.ledger.NamedTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans calls of the Inbox of an EVM chain. */
record EvmInboxPlanner(WritableChain chain) implements InboxPlanner {
  @Override
  public Plan register(Deployment remote, FirstSet set) throws IOException {
    return new ChainConnection(chain, remote.id()).planRegistration(remote, set);
  }

  @Override
  public void requireLedger(NamedTable ledger) throws IOException {
    ChainCapacity.requireConnectable(chain, ledger.table().rsm(), ledger.table().size());
  }

  @Override
  public Plan connectLedger(NamedTable ledger, BigInteger weiPerGas) throws IOException {
    return new ChainConnection(chain, ledger.table().rsm()).plan(ledger, weiPerGas);
  }

  @Override
  public Plan replaceSet(
      Chains chains, ChainDescriptor remote, List<StandingProof> proofs, boolean acceptsUnchecked)
      throws IOException {
    CouncilCall call = CouncilCall.named(CouncilCall.RENEW_TABLE).orElseThrow();
    AdminCalls calls =
        new AdminCalls(chain, chains, _ -> remote, _ -> {})
            .withProofs(_ -> proofs, acceptsUnchecked);
    return calls.planCall(
        chain.wallet(),
        call,
        calls.encode(call, List.of(remote.id().toString()), /* isByCouncil= */ false));
  }

  @Override
  public Plan deliver(SelfDelivery delivery) throws IOException {
    return new EvmDelivery(chain, delivery).plan();
  }

  /** Version 1 contracts open no claims, so their logs show none. */
  @Override
  public List<Claimable> claims(ClaimStreams streams, Optional<TransferEntry> only)
      throws IOException {
    List<Claimable> found = new ArrayList<>(new ClaimSearch(chain, streams).find(only));
    found.addAll(new KeptEntries(chain).refunds(streams, only));
    return found;
  }

  @Override
  public Claimable messageClaim(MessageId id, int answeredBytesMax) throws IOException {
    return new MessageClaims(chain).of(id, answeredBytesMax);
  }

  @Override
  public Optional<Retry> retry(MessageId message, EntryLog incoming) throws IOException {
    return new KeptEntries(chain).find(message, incoming);
  }
}
