package dev.mallard.evm.port;

import static dev.mallard.evm.client.ContractViews.callView;
import static dev.mallard.evm.port.EvmDeployment.number;

import dev.mallard.contracts.Inbox;
import dev.mallard.evm.client.ContractState;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.family.InboxPort;
import dev.mallard.family.model.InboxStream;
import dev.mallard.family.model.StreamPosition;
import dev.mallard.family.model.TrustedSet;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Reads the Inbox of an EVM chain. */
record EvmInbox(DeployedChain chain) implements InboxPort {
  @Override
  public InboxStream stream(RsmId source) throws IOException {
    var stream = ContractState.incoming(chain.inbox(), number(source));
    return new InboxStream(new StreamPosition(stream.count(), stream.acc()), 0, stream.epoch());
  }

  @Override
  public Optional<TrustedSet> trustedSet(RsmId source) throws IOException {
    Inbox inbox = chain.inbox();
    BigInteger remote = number(source);
    for (int read = 0; read < TrustedSet.READS_MAX; read++) {
      BigInteger epoch = ContractState.incoming(inbox, remote).epoch();
      if (epoch.signum() == 0) {
        return Optional.empty();
      }
      BigInteger end = callView(inbox.tableEnd(remote));
      // If the Inbox has adopted another set meanwhile, the expiry may belong to that one.
      if (ContractState.incoming(inbox, remote).epoch().equals(epoch)) {
        var table = ContractState.stakeTable(inbox, remote, epoch);
        List<TrustedSet.Member> members =
            IntStream.range(0, table.keys().size())
                .mapToObj(i ->
                    new TrustedSet.Member(
                        BridgeAddress.fromHex(table.keys().get(i)), table.stakes().get(i)))
                .toList();
        return Optional.of(new TrustedSet(epoch, end, members, table.u(), table.r()));
      }
    }
    throw TrustedSet.keepsChanging(chain.id());
  }
}
