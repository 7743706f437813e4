package dev.mallard.testnet.etcd;

import dev.mallard.testnet.localnet.StartFailedException;
import java.io.IOException;

/** A demo, or a measurement. */
@FunctionalInterface
public interface EtcdScript {
  /** Starts what it needs in a network that is empty, and leaves it running. */
  EtcdReport play(EtcdNetwork network) throws IOException, StartFailedException;
}
