package dev.mallard.app.cli;

import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.Wallet;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.keys.AccountKey;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** One account's connections to several chains, closed together. */
public final class WritableChains implements AutoCloseable {
  private final AccountKey key;
  private final List<ChainClient> clients = new ArrayList<>();

  public WritableChains(AccountKey key) {
    this.key = key;
  }

  /** Connects to the file's RPC endpoint, and fails if that endpoint serves a different chain. */
  public static ChainClient connect(ChainFile file) throws IOException {
    return ChainClient.connectChecked(file);
  }

  public WritableChain open(ChainFile file) throws IOException {
    ChainClient chain = connect(file);
    clients.add(chain);
    return new WritableChain(file, chain, Wallet.open(chain, key));
  }

  /** Connects to each chain, and returns the connections in the order of the files. */
  public List<WritableChain> open(List<ChainFile> files) throws IOException {
    List<WritableChain> ends = new ArrayList<>();
    for (ChainFile file : files) {
      ends.add(open(file));
    }
    return ends;
  }

  @Override
  public void close() {
    clients.forEach(ChainClient::close);
  }
}
