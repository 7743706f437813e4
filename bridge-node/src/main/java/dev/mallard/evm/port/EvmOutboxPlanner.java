package dev.mallard.evm.port;

import dev.mallard.evm.admin.AdminCalls;
import dev.mallard.evm.admin.ChainConnection;
import dev.mallard.evm.admin.CouncilCall;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.validator.FeeAccount;
import dev.mallard.family.Deployment;
import dev.mallard.family.OutboxPlanner;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.validator.EpochFees;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;

/** Plans calls of the Outbox of an EVM chain. */
record EvmOutboxPlanner(WritableChain chain) implements OutboxPlanner {
  @Override
  public Plan open(Deployment remote, BigInteger weiPerGas) throws IOException {
    return new ChainConnection(chain, remote.id()).planOpening(remote);
  }

  @Override
  public Plan setFirstPrice(Deployment remote, BigInteger weiPerGas) throws IOException {
    return chain.plan(
        List.of(
            new ChainConnection(chain, remote.id())
                .planPrice(remote.registry().finalSet(), weiPerGas)));
  }

  @Override
  public Plan announceReplacement(RsmId remote) throws IOException {
    return AdminCalls.planNotice(chain, CouncilCall.ANNOUNCE_REPLACEMENT, remote);
  }

  @Override
  public Plan withdrawReplacement(RsmId remote) throws IOException {
    return AdminCalls.planNotice(chain, CouncilCall.WITHDRAW_REPLACEMENT, remote);
  }

  @Override
  public Plan claimFees(RsmId validatorChain, BridgeAddress key, List<EpochFees> epochs)
      throws IOException {
    return new FeeAccount(chain, validatorChain, key).planClaim(chain.wallet(), epochs);
  }
}
