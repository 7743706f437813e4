package dev.mallard.evm.connect;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.port.EvmDeployment;
import dev.mallard.family.Deployment;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.connect.ConnectionSide;
import dev.mallard.family.connect.Connections;
import dev.mallard.keys.AccountKey;
import java.io.IOException;

/** The EVM operations for connecting a chain to another. */
public final class EvmConnections implements Connections {
  @Override
  public Deployment view(ChainDescriptor chain) throws IOException {
    return new EvmDeployment(DeployedChain.connect((ChainFile) chain));
  }

  @Override
  public ConnectionSide open(ChainDescriptor chain, AccountKey key) throws IOException {
    ChainFile file = (ChainFile) chain;
    ChainClient client = ChainClient.connect(file);
    try {
      return new EvmSide(new WritableChain(file, client, Wallet.openOrReadOnly(client, key)));
    } catch (IOException unreadable) {
      client.close();
      throw unreadable;
    }
  }
}
