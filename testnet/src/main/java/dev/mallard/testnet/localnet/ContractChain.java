package dev.mallard.testnet.localnet;

import dev.mallard.evm.client.ChainClient;
import java.io.IOException;
import java.net.URI;
import java.util.List;

/** A local chain with an EVM, on which the bridge's contracts are deployed. */
public interface ContractChain extends LocalChain {
  /** Gives each account a thousand coins for gas. */
  void fund(List<String> accounts) throws IOException, StartFailedException;

  /** Returns when all blocks so far are final. */
  void makeFinal() throws StartFailedException;

  /** The contracts are there: from now on blocks come at the chain's own pace. */
  void startClock() throws StartFailedException;

  /** The RPC for clients without a node of their own. */
  default URI rpcUrl() {
    return URI.create(nodes().getFirst().rpcUrl());
  }

  /** A new connection to it, to be closed. */
  default ChainClient client() {
    return ChainClient.open(id().value(), rpcUrl().toString());
  }
}
