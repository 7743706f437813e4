package dev.mallard.evm.port;

import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.evm.admin.AdminCalls;
import dev.mallard.evm.admin.ChainConnection;
import dev.mallard.evm.admin.CouncilCall;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.deploy.ChainCapacity;
import dev.mallard.family.Chains;
import dev.mallard.family.Deployment;
import dev.mallard.family.InboxPlanner;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.chain.Plan;
import dev.mallard.family.model.FirstSet;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.function.Consumer;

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
  public Plan replaceSet(Chains chains, ChainDescriptor remote, Consumer<String> warnings)
      throws IOException {
    CouncilCall call = CouncilCall.named(CouncilCall.RENEW_TABLE).orElseThrow();
    AdminCalls calls = new AdminCalls(chain, chains, _ -> remote, warnings);
    return calls.planCall(
        chain.wallet(),
        call,
        calls.encode(call, List.of(remote.id().toString()), /* isByCouncil= */ false));
  }
}
