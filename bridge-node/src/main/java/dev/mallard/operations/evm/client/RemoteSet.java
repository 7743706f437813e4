package dev.mallard.operations.evm.client;

import dev.mallard.chain.ledger.NamedTable;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/** Reads the validator sets that a chain publishes for other chains. */
public final class RemoteSet {
  private RemoteSet() {}

  /** Returns an epoch's validator set from the source's registry, or empty if there is none. */
  public static Optional<NamedTable> of(DeployedChain source, BigInteger epoch) throws IOException {
    if (epoch.signum() == 0 || epoch.compareTo(source.read(source.registryReader().epoch())) > 0) {
      return Optional.empty();
    }
    return NamedTable.read(source.id(), Bytes.wrap(source.tableUpdate(epoch)));
  }
}
