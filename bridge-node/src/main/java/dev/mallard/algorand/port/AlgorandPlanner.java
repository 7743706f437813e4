package dev.mallard.algorand.port;

import dev.mallard.algorand.client.AlgorandTexts;
import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.algorand.connect.Admission;
import dev.mallard.algorand.pause.AlgorandPauseSwitch;
import dev.mallard.algorand.role.AlgorandRoles;
import dev.mallard.algorand.validator.AlgorandMembership;
import dev.mallard.family.InboxPlanner;
import dev.mallard.family.OutboxPlanner;
import dev.mallard.family.Planner;
import dev.mallard.family.RegistryPlanner;
import dev.mallard.family.TokenPlanner;
import dev.mallard.family.model.Change;
import dev.mallard.family.model.Plan;
import dev.mallard.family.model.account.AccountAddress;
import dev.mallard.family.model.connect.Candidates;
import dev.mallard.family.model.pause.Part;
import dev.mallard.family.model.role.Role;
import dev.mallard.family.model.validator.Authorization;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
  public List<Change> assign(Role role, AccountAddress account, Set<Part> contracts)
      throws IOException {
    return List.of(new AlgorandRoles(deployment.chain()).assign(wallet, role, account));
  }

  @Override
  public Plan handOver() throws IOException {
    throw new IOException(deployment.label() + " has no council");
  }

  @Override
  public boolean isRekeyedAway() throws IOException {
    return !wallet.isReadOnly()
        && wallet.signingObstacle(wallet.algod().account(wallet.address())).isPresent();
  }

  @Override
  public Plan setPaused(Part part, BigInteger remote, boolean pauses) throws IOException {
    return new AlgorandPauseSwitch(deployment.chain(), new RsmId(remote.longValueExact()))
        .plan(wallet, pauses);
  }
}
