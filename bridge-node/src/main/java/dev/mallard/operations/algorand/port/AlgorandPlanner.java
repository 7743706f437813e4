package dev.mallard.operations.algorand.port;

import dev.mallard.operations.algorand.client.AlgorandTexts;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.algorand.connect.Admission;
import dev.mallard.operations.algorand.pause.AlgorandPauseSwitch;
import dev.mallard.operations.algorand.role.AlgorandRoles;
import dev.mallard.operations.algorand.transfer.AssetSender;
import dev.mallard.operations.algorand.validator.AlgorandMembership;
import dev.mallard.operations.family.InboxPlanner;
import dev.mallard.operations.family.OutboxPlanner;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.RegistryPlanner;
import dev.mallard.operations.family.TokenPlanner;
import dev.mallard.operations.family.TransferPlanner;
import dev.mallard.operations.family.model.Change;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.account.AccountAddress;
import dev.mallard.operations.family.model.connect.Candidates;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.family.model.pause.Pause;
import dev.mallard.operations.family.model.role.Role;
import dev.mallard.operations.family.model.validator.Authorization;
import dev.mallard.operations.flow.recover.Runbook;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Plans the transactions of one wallet on an Algorand network. */
public record AlgorandPlanner(AlgorandDeployment deployment, AlgorandWallet wallet)
    implements Planner {
  @Override
  public Plan.Payer payer() {
    return wallet.plan(deployment.id().toString(), List.of()).payer();
  }

  @Override
  public String account() {
    return wallet.isReadOnly() ? "none" : wallet.address().toString();
  }

  @Override
  public boolean isAdmin() throws IOException {
    return deployment.chain().reader().globals().admin().equals(wallet.address());
  }

  @Override
  public OutboxPlanner outbox() {
    return new AlgorandOutboxPlanner(deployment, wallet);
  }

  @Override
  public InboxPlanner inbox() {
    return new AlgorandInboxPlanner(deployment, wallet);
  }

  @Override
  public RegistryPlanner registry(BridgeAddress key, Optional<Authorization> authorization)
      throws IOException {
    if (authorization.isPresent()) {
      throw new IOException(AlgorandTexts.NO_AUTHORIZATIONS);
    }
    return new AlgorandMembership(deployment.chain(), wallet, key);
  }

  @Override
  public Plan beginFirstEpoch(Candidates reviewed) throws IOException {
    return new Admission(deployment.chain()).plan(wallet, reviewed);
  }

  @Override
  public TokenPlanner tokenBridge() {
    return new AlgorandTokenPlanner(deployment, wallet);
  }

  @Override
  public TransferPlanner transfers() throws IOException {
    return new AssetSender(deployment.chain(), deployment.tokens(), wallet);
  }

  @Override
  public List<Change> assign(Role role, AccountAddress account, Set<Part> contracts)
      throws IOException {
    return List.of(new AlgorandRoles(deployment.chain()).assign(wallet, role, account));
  }

  @Override
  public Plan setPaused(Part part, BigInteger remote, boolean pauses) throws IOException {
    return new AlgorandPauseSwitch(deployment.chain(), new RsmId(remote.longValueExact()))
        .plan(wallet, pauses);
  }

  /**
   * Keeps the payouts from a chain stopped by placing or renewing the administrator's hold, which
   * works whether or not the guardian's pause still runs.
   */
  @Override
  public Plan prolongPause(RsmId remote) throws IOException {
    Pause pause = deployment.pause(Part.TOKEN_BRIDGE, BigInteger.valueOf(remote.value()));
    Instant now = deployment.time();
    boolean isDue =
        Stream.concat(pause.until().stream(), pause.heldUntil().stream())
            .allMatch(end -> Runbook.isProlongationDue(end, now));
    return isDue && isAdmin()
        ? tokenBridge().holdPayouts(remote)
        : new Plan(payer(), BigInteger.ZERO, List.of());
  }
}
