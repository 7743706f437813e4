package dev.mallard.evm.port;

import dev.mallard.evm.client.WritableChain;
import dev.mallard.family.InboxPlanner;
import dev.mallard.family.OutboxPlanner;
import dev.mallard.family.Planner;
import dev.mallard.family.RegistryPlanner;
import dev.mallard.family.TokenPlanner;
import java.io.IOException;

/** Plans the transactions of one wallet on an EVM chain. */
public record EvmPlanner(EvmDeployment deployment, WritableChain chain) implements Planner {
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
  public RegistryPlanner registry() {
    return new EvmRegistryPlanner(chain);
  }

  @Override
  public TokenPlanner tokenBridge() {
    return new EvmTokenPlanner(chain);
  }
}
