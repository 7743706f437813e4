package dev.mallard.operations.evm.port;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.model.Payout;
import dev.mallard.operations.evm.admin.AdminCalls;
import dev.mallard.operations.evm.admin.ChainConnection;
import dev.mallard.operations.evm.admin.CouncilCall;
import dev.mallard.operations.evm.admin.CouncilClient;
import dev.mallard.operations.evm.admin.EvmPauseSwitch;
import dev.mallard.operations.evm.admin.EvmRoles;
import dev.mallard.operations.evm.admin.FirstEpoch;
import dev.mallard.operations.evm.claim.ClaimSearch;
import dev.mallard.operations.evm.claim.KeptEntries;
import dev.mallard.operations.evm.claim.MessageClaims;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.ChainCapacity;
import dev.mallard.operations.evm.gateway.GatewayLink;
import dev.mallard.operations.evm.message.EvmDelivery;
import dev.mallard.operations.evm.route.RouteGuard;
import dev.mallard.operations.evm.runbook.StepPlanner;
import dev.mallard.operations.evm.transfer.TokenSender;
import dev.mallard.operations.evm.validator.AuthorizedOperator;
import dev.mallard.operations.evm.validator.Registration;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.InboxPlanner;
import dev.mallard.operations.family.OutboxPlanner;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.RegistryPlanner;
import dev.mallard.operations.family.TokenPlanner;
import dev.mallard.operations.family.TransferPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.claim.ClaimStreams;
import dev.mallard.operations.family.model.claim.Claimable;
import dev.mallard.operations.family.model.claim.EntryLog;
import dev.mallard.operations.family.model.claim.Retry;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.connect.FirstSet;
import dev.mallard.operations.family.model.connect.GatewayLinks;
import dev.mallard.operations.family.model.deliver.SelfDelivery;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.role.Role;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.family.model.validator.Authorization;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Plans the transactions of one wallet on an EVM chain. */
public record EvmPlanner(EvmDeployment deployment, WritableChain chain) implements Planner {
  /** Returns the planner of a wallet that is already open. */
  public static EvmPlanner of(WritableChain chain) {
    return new EvmPlanner(new EvmDeployment(chain), chain);
  }

  @Override
  public Plan.Payer payer() {
    return chain.wallet();
  }

  @Override
  public String account() {
    return chain.wallet().isReadOnly() ? "none" : chain.wallet().address();
  }

  @Override
  public boolean isAdmin() throws IOException {
    return chain.isAdmin();
  }

  @Override
  public OutboxPlanner outbox() {
    return new EvmOutboxPlanner(chain);
  }

  @Override
  public InboxPlanner inbox() {
    return new EvmInboxPlanner(chain);
  }

  @Override
  public RegistryPlanner registry(BridgeAddress key, Optional<Authorization> authorization)
      throws IOException {
    BridgeAddress registry = chain.file().registry();
    return new Registration(
        registry, AuthorizedOperator.resolve(registry, chain.wallet(), key, authorization), key);
  }

  @Override
  public Plan beginFirstEpoch(Candidates reviewed) throws IOException {
    return new FirstEpoch(chain, reviewed).plan();
  }

  @Override
  public void verifyFirstEpoch() throws IOException {
    FirstEpoch.verifyRecorded(chain);
  }

  @Override
  public TokenPlanner tokenBridge() {
    return new EvmTokenPlanner(chain);
  }

  @Override
  public TransferPlanner transfers() {
    return new TokenSender(chain).from(chain.wallet());
  }

  @Override
  public List<Change> assign(Role role, AccountAddress account, Set<Part> contracts)
      throws IOException {
    return EvmRoles.assign(chain, role, account, contracts);
  }

  @Override
  public Optional<Council> council() {
    return Optional.of(() -> CouncilClient.handOver(chain));
  }

  @Override
  public Optional<GatewayLinks> linkGateways(Planner other) throws IOException {
    return other instanceof EvmPlanner remote
        ? Optional.of(GatewayLink.check(deployment, remote.deployment).seenBy(chain, remote.chain))
        : Optional.empty();
  }

  @Override
  public Plan setPaused(Part part, BigInteger remote, boolean pauses) throws IOException {
    return new EvmPauseSwitch(chain, part, remote).plan(chain.wallet(), pauses);
  }

  @Override
  public Plan prolongPause(RsmId remote) throws IOException {
    return new StepPlanner(chain).planOwnProlongation(remote);
  }

  @Override
  public Plan pauseRoute(BridgeAddress route, RsmId remote) throws IOException {
    return new RouteGuard(chain, route, remote).planPause();
  }

  @Override
  public Plan confirmPayouts(BridgeAddress route, RsmId remote, List<Payout> payouts)
      throws IOException {
    return new RouteGuard(chain, route, remote).planConfirmation(payouts);
  }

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

    /**
     * Returns the open claims to refunds after cancelled payouts, and the failed refunds that can
     * be retried. Version 1 contracts open no claims, so their logs show none.
     */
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
}
