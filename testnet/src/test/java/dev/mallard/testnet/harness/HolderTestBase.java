package dev.mallard.testnet.harness;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Base class of tests that need two chains with a version 1 bridge and its version 2 successor.
 * Chain A's native token is registered on both bridges.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@SuppressWarnings("NullAway.Init")
public abstract class HolderTestBase {
  public @AutoClose ChainPair chains;
  public @AutoClose TestBridge v1;
  public @AutoClose TestBridge v2;

  @BeforeAll
  public void deploy(@TempDir Path temp) throws Exception {
    chains = new ChainPair(temp);
    v1 = chains.newBridge(1);
    v2 = chains.newBridge(2);
    chains.save();
  }

  @AfterEach
  void restore() throws IOException {
    chains.restore();
    for (TestBridge bridge : List.of(v1, v2)) {
      bridge.node().bundleFilter = Optional::of;
      bridge.node().quacked = 0;
    }
  }

  public TestBridge version(int major) {
    return major == 1 ? v1 : v2;
  }

  /**
   * Returns how much of chain A's native token, as wrapped by the given bridge, the test account
   * {@link ChainPair#HOLDER} has on chain B.
   */
  public BigInteger wrappedBalance(TestBridge bridge) throws Exception {
    return chains.b.balance(bridge.b.wrapped(bridge.a, BridgedChain.NATIVE), ChainPair.HOLDER);
  }
}
