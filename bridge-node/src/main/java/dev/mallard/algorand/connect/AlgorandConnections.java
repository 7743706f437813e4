package dev.mallard.algorand.connect;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.algorand.port.AlgorandDeployment;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.connect.ConnectionSide;
import dev.mallard.family.connect.Connections;
import dev.mallard.keys.AccountKey;
import java.io.IOException;

/** Algorand's operations for connecting a chain to another. */
public final class AlgorandConnections implements Connections {
  @Override
  public AlgorandDeployment view(ChainDescriptor chain) throws IOException {
    return new AlgorandDeployment(AlgorandChain.connect((AlgorandChainFile) chain));
  }

  @Override
  public ConnectionSide open(ChainDescriptor chain, AccountKey key) throws IOException {
    AlgorandDeployment view = view(chain);
    return new AlgorandConnectionSide(view, view.chain().wallet(key));
  }
}
