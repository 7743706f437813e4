package dev.mallard.evm.port;

import static dev.mallard.evm.client.ContractViews.callAddressView;
import static dev.mallard.evm.port.EvmDeployment.number;

import dev.mallard.evm.client.ContractState;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.family.OutboxPort;
import dev.mallard.family.model.Opening;
import dev.mallard.family.model.StreamPosition;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;

/** Reads the Outbox of an EVM chain. */
record EvmOutbox(DeployedChain chain) implements OutboxPort {
  @Override
  public StreamPosition stream(RsmId destination) throws IOException {
    var stream = ContractState.outgoing(chain.outbox(), number(destination));
    return new StreamPosition(stream.count(), stream.acc());
  }

  @Override
  public Optional<Opening> opening(RsmId destination) throws IOException {
    BigInteger remote = number(destination);
    BigInteger firstEpoch = chain.firstEpoch(remote);
    return firstEpoch.signum() == 0
        ? Optional.empty()
        : Optional.of(
            new Opening(
                firstEpoch,
                chain.outboxAt(remote),
                callAddressView(chain.outbox().inboxAt(remote))));
  }
}
