package dev.mallard.family.connect;

import dev.mallard.family.Deployment;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.keys.AccountKey;
import java.io.IOException;

/** A family's operations for connecting a chain to another. The caller closes what they open. */
public interface Connections {
  /** Opens a deployment of this family for reading. */
  Deployment view(ChainDescriptor chain) throws IOException;

  /** Opens a deployment of this family with a key, which need not be its administrator's. */
  ConnectionSide open(ChainDescriptor chain, AccountKey key) throws IOException;
}
