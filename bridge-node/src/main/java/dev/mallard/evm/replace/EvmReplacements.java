package dev.mallard.evm.replace;

import dev.mallard.evm.admin.AdminCalls;
import dev.mallard.evm.admin.CouncilCall;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.port.EvmDeployment;
import dev.mallard.evm.recovery.FalseCertificates;
import dev.mallard.family.Deployment;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.replace.Replacements;
import dev.mallard.keys.AccountKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * The EVM operations for replacing a remote validator set. They make the same checks as a council's
 * proposal.
 */
public final class EvmReplacements implements Replacements {
  @Override
  public Plan planAnnouncement(Deployment local, AccountKey caller, RsmId remote)
      throws IOException {
    return plan(local, caller, CouncilCall.ANNOUNCE_REPLACEMENT, remote, withoutRemote(local));
  }

  @Override
  public Plan planWithdrawal(Deployment local, AccountKey caller, RsmId remote) throws IOException {
    return plan(local, caller, CouncilCall.WITHDRAW_REPLACEMENT, remote, withoutRemote(local));
  }

  @Override
  public Plan planRenewal(
      Deployment local, AccountKey caller, ChainDescriptor remote, Consumer<String> warnings)
      throws IOException {
    return plan(
        local,
        caller,
        CouncilCall.RENEW_TABLE,
        remote.id(),
        new AdminCalls(deployment(local), _ -> remote, warnings));
  }

  @Override
  public boolean isSlashed(Deployment local, BridgeAddress key) throws IOException {
    DeployedChain deployment = deployment(local);
    return FalseCertificates.isSlashed(deployment.registry(), deployment.version(), key);
  }

  private static Plan plan(
      Deployment local, AccountKey caller, String name, RsmId remote, AdminCalls calls)
      throws IOException {
    CouncilCall call = CouncilCall.named(name).orElseThrow();
    String data = calls.encode(call, List.of(remote.toString()), /* isByCouncil= */ false);
    return calls.planCall(Wallet.open(deployment(local).chain(), caller), call, data);
  }

  private static AdminCalls withoutRemote(Deployment local) {
    return new AdminCalls(
        deployment(local),
        id -> {
          throw new IllegalStateException("a notice needs no file of chain " + id);
        },
        _ -> {});
  }

  private static DeployedChain deployment(Deployment view) {
    return ((EvmDeployment) view).chain();
  }
}
