package dev.mallard.testnet.app;

import static dev.mallard.testnet.harness.Cli.mallard;

import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.Result;
import dev.mallard.testnet.harness.process.StartFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Two anvil chains that the tests of one class share. {@code restore} returns them to the state at
 * {@link #save}.
 */
final class HolderChains implements AutoCloseable {
  static final int ADMIN = 0;
  static final int HOLDER = 1;
  static final int OTHER = 2;

  final Path folder;
  final DevChain a;
  final DevChain b;
  private final String key;

  HolderChains(Path folder) throws IOException {
    this(folder, 1);
  }

  /** Starts chains on which a block is final after twice the given number of blocks. */
  HolderChains(Path folder, int slots) throws IOException {
    this.folder = folder;
    this.key = Accounts.keystore(folder, "holder", HOLDER);

    this.a = DevChain.start(folder, 71, slots, 6);
    try {
      this.b = DevChain.start(folder, 72, slots, 6);
    } catch (StartFailedException failure) {
      a.close();
      throw failure;
    }
  }

  /**
   * Runs a {@code mallard} command with the key of the test account {@link #HOLDER}. The arguments
   * are {@code line}, split at spaces, followed by {@code more}.
   */
  Result run(String line, List<String> more) {
    return runWithKey(key, line, more);
  }

  Result runWithKey(String keystore, String line, List<String> more) {
    return mallard(line, more, "--key", keystore, "--yes");
  }

  /** Mines until the present blocks of both chains are final. */
  void finalizeBlocks() throws IOException {
    for (DevChain chain : List.of(a, b)) {
      long head = chain.client.latestBlock();
      while (chain.rpc.block("finalized").orElseThrow().ref().number() < head) {
        chain.mine(1);
      }
    }
  }

  void save() throws IOException {
    a.save();
    b.save();
  }

  void restore() throws IOException {
    a.restore();
    b.restore();
  }

  @Override
  public void close() {
    a.close();
    b.close();
  }
}
