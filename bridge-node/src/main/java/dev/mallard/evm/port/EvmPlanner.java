package dev.mallard.evm.port;

import dev.mallard.evm.admin.CouncilClient;
import dev.mallard.evm.admin.EvmPauseSwitch;
import dev.mallard.evm.admin.EvmRoles;
import dev.mallard.evm.admin.FirstEpoch;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.gateway.GatewayLink;
import dev.mallard.evm.validator.AuthorizedOperator;
import dev.mallard.evm.validator.Registration;
import dev.mallard.family.InboxPlanner;
import dev.mallard.family.OutboxPlanner;
import dev.mallard.family.Planner;
import dev.mallard.family.RegistryPlanner;
import dev.mallard.family.TokenPlanner;
import dev.mallard.family.model.Change;
import dev.mallard.family.model.Plan;
import dev.mallard.family.model.account.AccountAddress;
import dev.mallard.family.model.connect.Candidates;
import dev.mallard.family.model.connect.GatewayLinks;
import dev.mallard.family.model.pause.Part;
import dev.mallard.family.model.role.Role;
import dev.mallard.family.model.validator.Authorization;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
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
  public List<Change> assign(Role role, AccountAddress account, Set<Part> contracts)
      throws IOException {
    return EvmRoles.assign(chain, role, account, contracts);
  }

  @Override
  public Plan handOver() throws IOException {
    return CouncilClient.handOver(chain);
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
}
