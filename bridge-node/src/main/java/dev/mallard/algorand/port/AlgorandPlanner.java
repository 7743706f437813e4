package dev.mallard.algorand.port;

import dev.mallard.algorand.client.AlgorandWallet;
import dev.mallard.algorand.pause.AlgorandPauseSwitch;
import dev.mallard.family.InboxPlanner;
import dev.mallard.family.OutboxPlanner;
import dev.mallard.family.Planner;
import dev.mallard.family.RegistryPlanner;
import dev.mallard.family.TokenPlanner;
import dev.mallard.family.model.Plan;
import dev.mallard.family.model.pause.Part;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;

/** Plans the transactions of one wallet on an Algorand network. */
public record AlgorandPlanner(AlgorandDeployment deployment, AlgorandWallet wallet)
    implements Planner {
  @Override
  public Plan.Payer payer() {
    return wallet.plan(deployment.id().toString(), List.of()).payer();
  }

  @Override
  public String account() {
    return wallet.address().toString();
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
  public RegistryPlanner registry() {
    return new AlgorandRegistryPlanner(deployment, wallet);
  }

  @Override
  public TokenPlanner tokenBridge() {
    return new AlgorandTokenPlanner(deployment, wallet);
  }

  @Override
  public Plan handOver() throws IOException {
    throw new IOException(deployment.label() + " has no council");
  }

  @Override
  public boolean isRekeyedAway() throws IOException {
    return wallet.signingObstacle(wallet.algod().account(wallet.address())).isPresent();
  }

  @Override
  public Plan setPaused(Part part, BigInteger remote, boolean pauses) throws IOException {
    return new AlgorandPauseSwitch(deployment.chain(), new RsmId(remote.longValueExact()))
        .plan(wallet, pauses);
  }
}
