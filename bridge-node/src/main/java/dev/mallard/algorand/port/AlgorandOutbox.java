package dev.mallard.algorand.port;

import static dev.mallard.algorand.port.AlgorandDeployment.unsigned;

import dev.mallard.chain.algorand.internal.app.BridgeReader.At;
import dev.mallard.chain.algorand.internal.app.StreamBox;
import dev.mallard.family.OutboxPort;
import dev.mallard.family.model.Opening;
import dev.mallard.family.model.StreamPosition;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.Optional;

/** Reads the Outbox of an Algorand network. */
record AlgorandOutbox(AlgorandDeployment deployment) implements OutboxPort {
  @Override
  public StreamPosition stream(RsmId destination) throws IOException {
    return box(destination)
        .map(box -> new StreamPosition(unsigned(box.count()), box.acc()))
        .orElse(StreamPosition.START);
  }

  @Override
  public Optional<Opening> opening(RsmId destination) throws IOException {
    return box(destination)
        .map(box -> new Opening(unsigned(box.firstEpoch()), box.remoteOutbox(), box.remoteInbox()));
  }

  private Optional<StreamBox> box(RsmId destination) throws IOException {
    return deployment.chain().reader().stream(destination).map(At::value);
  }
}
