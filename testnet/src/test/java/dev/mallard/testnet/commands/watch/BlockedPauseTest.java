package dev.mallard.testnet.commands.watch;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Result.assertContains;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.ProfileKey;
import dev.mallard.chain.evm.UnconfirmedException;
import dev.mallard.keys.BridgeKey;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Planner;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.operations.flow.send.Invocation;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.NodelessNetwork;
import dev.mallard.testnet.harness.server.DialectProxy;
import dev.mallard.testnet.harness.server.DialectProxy.SentTransaction;
import dev.mallard.testnet.signer.StandInWallet;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.web3j.crypto.TransactionDecoder;

/** Tests pauses from an account whose next nonces another program's stuck transactions hold. */
@Tag("system")
@Timeout(90)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class BlockedPauseTest {
  private static final long GWEI = 1_000_000_000;
  private static final BigInteger REMOTE = BigInteger.valueOf(92);
  private static final String ACCOUNT = Accounts.address(0);
  private static final BridgeKey KEY = Accounts.key(0);

  /** The stuck transactions by nonce, each as the condition for replacing it. */
  private final Map<Long, Predicate<SentTransaction>> stuck = new ConcurrentHashMap<>();

  private final List<SentTransaction> offers = new CopyOnWriteArrayList<>();
  private final Set<Long> queued = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean awaitsReceipt = new AtomicBoolean();
  private final StringBuilder output = new StringBuilder();
  @AutoClose private NodelessNetwork network;
  @AutoClose private ChainClient chain;
  @AutoClose private DialectProxy proxy;
  private ChainFile direct;
  private ChainFile file;
  private Path folder;
  private String snapshot;
  private long first;
  private Instant now = Instant.now();
  private Runnable whileWaiting;
  private volatile boolean isPoolHidden;
  private volatile Thread command;

  @BeforeAll
  void start(@TempDir Path temp) throws IOException {
    network = new NodelessNetwork(temp, 91, 30);
    direct = ChainFile.read(network.folder().chainFile(91));
    chain = ChainClient.connect(direct);
    proxy = new DialectProxy(direct.rpc());
    proxy.setRules(List.of(this::emulatePool));
    first = chain.nonce(ACCOUNT).longValueExact();
    chain.node().order("evm_setTime", Instant.now().getEpochSecond());
    chain.node().order("evm_mine");
  }

  @BeforeEach
  void reset(@TempDir Path temp) throws IOException {
    folder = temp;
    file = direct.withRpc(URI.create(proxy.url()));
    snapshot = chain.node().ask("evm_snapshot");
    command = Thread.currentThread();
    whileWaiting = () -> {};
    isPoolHidden = false;
    stuck.clear();
    offers.clear();
    queued.clear();
    output.setLength(0);
  }

  @AfterEach
  void revert() throws IOException {
    chain.node().order("anvil_dropAllTransactions");
    chain.node().order("evm_revert", snapshot);
  }

  @ParameterizedTest
  @CsvSource({"0, 0", "0, 90", "40, 40", "440, 440"})
  void aPauseOutbidsUnknownFees(long tipGwei, long capGwei) throws IOException {
    stuck.put(first, gethRule(tipGwei, capGwei));
    pause(Part.TOKEN_BRIDGE);
    assertPaused(Part.TOKEN_BRIDGE);
    assertContains(output.toString(), "takes nonce " + first, "cancels");
    assertTrue(offers.getLast().feeCap() <= Math.min(500, 5 + 3 * capGwei) * GWEI);
  }

  @Test
  void severalPausesReplaceOneTransactionEachAndWaitOnce() throws IOException {
    LongStream.range(first, first + 3).forEach(nonce -> stuck.put(nonce, gethRule(5, 5)));
    AtomicInteger waits = new AtomicInteger();
    whileWaiting = waits::incrementAndGet;
    pause(Part.TOKEN_BRIDGE, Part.INBOX);
    assertPaused(Part.TOKEN_BRIDGE, Part.INBOX);
    assertEquals(Set.of(first + 2), stuck.keySet());
    assertEquals(1, waits.get());
  }

  @Test
  void aTransactionInFlightIsNotReplaced() throws IOException {
    stuck.put(first, gethRule(0, 0));
    whileWaiting =
        () -> {
          assertDoesNotThrow(() -> chain.transfer(Wallet.open(chain, 0), ACCOUNT, BigInteger.ONE));
          stuck.clear();
        };
    pause(Part.TOKEN_BRIDGE);
    assertPaused(Part.TOKEN_BRIDGE);
    assertEquals(first + 2, chain.nonce(ACCOUNT).longValueExact());
    assertFalse(output.toString().contains("takes nonce"), output::toString);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPauseThatCannotOutbidQueuesOnce(boolean isBalanceTheBound) throws IOException {
    if (isBalanceTheBound) {
      chain.node().order("anvil_setBalance", ACCOUNT, "0x" + Long.toHexString(1_000_000 * GWEI));
    } else {
      file = file.with(ChainProfile.NONE.with(ProfileKey.FEE_WEI_MAX, 30 * GWEI));
    }
    stuck.put(first, gethRule(40, 40));
    for (int run = 0; run < 2; run++) {
      assertThrows(UnconfirmedException.class, () -> pause(Part.TOKEN_BRIDGE));
    }
    assertEquals(Set.of(first + 1), queued);
    assertContains(output.toString(), "cannot be replaced", "fee-wei-max");
    assertTrue(offers.stream().allMatch(offer -> offer.feeCap() <= 30 * GWEI));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aWalletOutbidsATransactionInAHiddenPool(boolean isFrame) throws IOException {
    isPoolHidden = true;
    stuck.put(first, gethRule(5, 5));
    Path toml = Files.writeString(folder.resolve("a.toml"), file.toToml());
    try (ChainClient walletsNode = ChainClient.connect(file);
        StandInWallet wallet =
            new StandInWallet(isFrame, Wallet.testCredentials(0), List.of(walletsNode))) {
      mallard("pause --yes --chain " + toml + wallet.options()).succeeds("outbidding", "is paused");
    }
    assertPaused(Part.TOKEN_BRIDGE);
  }

  @Test
  void aRecoverysPauseReplacesItToo() throws Exception {
    try (BridgedChain destination = BridgedChain.open(network.folder().chainFile(91));
        BridgedChain source = BridgedChain.open(network.folder().chainFile(92))) {
      Forger forger = new Forger(source, destination, List.of(source.key(0)));
      forger.deliver(List.of(forger.noOpMessage(1)), 1);
    }
    stuck.put(first, gethRule(5, 5));
    Path toml = Files.writeString(folder.resolve("a.toml"), file.toToml());
    String options =
        (" --chain " + toml + " --chain " + network.folder().chainFile(92))
            + (" --key " + Accounts.keystore(folder, "guardian", 0));
    mallard("recover run --from 92 --yes" + options).prints("takes nonce " + first, "done: pause");
    assertPaused(Part.TOKEN_BRIDGE);
  }

  /** geth replaces a transaction only for 10 % more on both the tip and the fee cap. */
  private static Predicate<SentTransaction> gethRule(long tipGwei, long capGwei) {
    return next ->
        next.tip() * 10 >= tipGwei * GWEI * 11 && next.feeCap() * 10 >= capGwei * GWEI * 11;
  }

  private JsonObject emulatePool(DialectProxy.Call call) throws IOException {
    // This ends the wait as its timeout would. It happens once, while the command is blocked in
    // this request, so it cannot reach the thread after the command has ended.
    if (awaitsReceipt.getAndSet(false)) {
      command.interrupt();
    }
    if (call.is("eth_getTransactionCount")
        && call.params().contains("pending")
        && !stuck.isEmpty()
        && !isPoolHidden) {
      long next = Collections.max(stuck.keySet()) + 1 + queued.size();
      return JsonObject.of("result", "0x" + Long.toHexString(next));
    }
    if (!call.sends(offers::add) || stuck.isEmpty()) {
      return null;
    }
    long nonce = TransactionDecoder.decode(call.params().getString(0)).getNonce().longValueExact();
    if (!stuck.containsKey(nonce)) {
      queued.add(nonce);
      awaitsReceipt.set(true);
      return null;
    }
    if (!call.sends(stuck.get(nonce))) {
      return DialectProxy.error(-32000, "replacement transaction underpriced");
    }
    stuck.remove(nonce);
    return null;
  }

  private final class User implements Invocation.User {
    @Override
    public void tell(String line) {
      warn(line);
      if (line.contains("waiting up to")) {
        whileWaiting.run();
      }
    }

    @Override
    public void warn(String warning) {
      output.append(warning).append('\n');
    }

    @Override
    public boolean confirms(String question) {
      return true;
    }
  }

  /** Returns a time that advances with each call, so that waits are short. */
  private Instant tick() {
    now = now.plusSeconds(8);
    return now;
  }

  private void pause(Part... parts) throws IOException {
    User user = new User();
    Invocation urgent = new Invocation("pause", false, true, Optional.empty(), false, user);
    try (Executor executor = new Executor(folder, urgent, this::tick);
        Chains chains = new Chains(Access.COMMAND, executor.earlierRuns())) {
      try {
        Planner planner = chains.open(file).as(KEY);
        List<Plan> plans = new ArrayList<>();
        for (Part part : parts) {
          plans.add(planner.setPaused(part, REMOTE, true));
        }
        executor.executeUnattended(plans);
        executor.markComplete();
      } finally {
        boolean _ = Thread.interrupted();
      }
    }
  }

  private void assertPaused(Part... parts) throws IOException {
    try (Chains chains = new Chains(Access.COMMAND)) {
      for (Part part : parts) {
        assertTrue(chains.open(direct).pause(part, REMOTE).isPaused(), output::toString);
      }
    }
  }
}
