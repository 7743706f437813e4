package dev.mallard.testnet.harness;

import static dev.mallard.testnet.harness.Cli.mallard;

import dev.mallard.testnet.harness.process.StartFailedException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/**
 * Two anvil chains that the tests of one class share. {@code restore} returns them to the state at
 * {@link #save}.
 */
public final class HolderChains implements AutoCloseable {
  public static final int ADMIN = 0;
  public static final int HOLDER = 1;
  public static final int OTHER = 2;

  public final Path folder;
  public final DevChain a;
  public final DevChain b;
  private final String key;

  public HolderChains(Path folder) throws IOException {
    this(folder, 1);
  }

  /** Starts chains on which a block is final after twice the given number of blocks. */
  public HolderChains(Path folder, int slots) throws IOException {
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
  public Result run(String line, List<String> more) {
    return runWithKey(key, line, more);
  }

  public Result runWithKey(String keystore, String line, List<String> more) {
    return mallard(line, more, "--key", keystore, "--yes");
  }

  /** Mines until the present blocks of both chains are final. */
  public void finalizeBlocks() throws IOException {
    for (DevChain chain : List.of(a, b)) {
      long head = chain.client.latestBlock();
      while (chain.rpc.block("finalized").orElseThrow().ref().number() < head) {
        chain.mine(1);
      }
    }
  }

  public void save() throws IOException {
    a.save();
    b.save();
  }

  public void restore() throws IOException {
    a.restore();
    b.restore();
  }

  @Override
  public void close() {
    a.close();
    b.close();
  }
}
