package dev.mallard.chain.evm.internal.tx;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.SubmissionStatus;
import dev.mallard.chain.TimedWait;
import dev.mallard.chain.evm.Anvil;
import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.chain.evm.Contention;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.MisbehavingRpc;
import dev.mallard.chain.evm.NonceTakenException;
import dev.mallard.chain.evm.NotReplacedException;
import dev.mallard.chain.evm.TestBridge;
import dev.mallard.chain.evm.TransactionClient;
import dev.mallard.chain.evm.TransactionClient.Progress;
import dev.mallard.chain.evm.TransactionClient.Versions;
import dev.mallard.chain.evm.TransactionTemplate;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests two transactions of one account that compete for a nonce. */
final class ContentionTest {
  private static final CredentialsSigner SIGNER = new CredentialsSigner(TestBridge.KEY);
  private static final BigInteger GWEI = BigInteger.TEN.pow(9);

  private final List<Versions> replacements = new ArrayList<>();
  private Instant now = Instant.EPOCH;
  @AutoClose private Anvil anvil;
  @AutoClose private MisbehavingRpc proxy;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    anvil = Anvil.start(folder, 7001);
    proxy = MisbehavingRpc.inFrontOf(anvil);
    anvil.rpc("anvil_setBalance", TestBridge.KEY.getAddress(), "0xde0b6b3a7640000");
    anvil.rpc("anvil_impersonateAccount", TestBridge.KEY.getAddress());
    anvil.stopMining();
  }

  @Test
  void theWaitForARivalsFinalityOutlastsTheTimeout() {
    sendRival();
    anvil.mine(1);
    Runnable finalizeLate =
        () -> {
          now = now.plus(Duration.ofMinutes(10));
          anvil.mine(1);
        };
    assertThrows(NonceTakenException.class, () -> send(Contention.AWAIT_FINALITY, finalizeLate));
    assertEquals(
        "0x1", anvil.rpc("eth_getBlockByNumber", "finalized", false).get("number").stringValue());
  }

  @Test
  void anUrgentCallThatWasReplacedDoesNotOutbidItsRival() {
    Iterator<Runnable> events = List.<Runnable>of(this::sendRival, () -> anvil.mine(1)).iterator();
    assertThrows(
        NonceTakenException.class, () -> send(Contention.URGENT, () -> events.next().run()));
  }

  @Test
  void anUrgentCallReplacesAPooledTransaction() throws IOException {
    sendRival();
    assertTrue(send(Contention.URGENT, () -> anvil.mine(1)).success());
  }

  @Test
  void outbiddingEndsAtTheEndpointsFeeCap() {
    sendRival();
    proxy.inject((method, _, response) -> {
      if (method.equals("eth_sendRawTransaction") && replacements.size() == 2) {
        response.putObject("error").put("message", "Transaction fee cap exceeded");
      }
    });
    assertThrows(NotReplacedException.class, () -> send(Contention.URGENT, () -> {}));
  }

  @Test
  void anOfferRaisesTheEffectivePriceAsBesuRequiresUnlessGasIsFree() {
    FeePolicy policy = new FeePolicy(ChainProfile.NONE.fees(1_000_000));
    Fees first = policy.suggest(GWEI, BigInteger.ONE);
    Fees next = policy.doubleBoth(first, first, FeePolicy.UNBOUNDED).orElseThrow();
    assertTrue(next.priorityFee().compareTo(GWEI.divide(BigInteger.valueOf(9))) > 0);
    Fees free = new Fees(BigInteger.ZERO, BigInteger.ZERO);
    assertEquals(Optional.empty(), policy.doubleBoth(free, free, FeePolicy.UNBOUNDED));
  }

  private void sendRival() {
    String account = TestBridge.KEY.getAddress();
    String price = "0x" + GWEI.multiply(BigInteger.valueOf(100)).toString(16);
    anvil.rpc(
        "eth_sendTransaction",
        Map.of("from", account, "to", account, "nonce", "0x0", "gas", "0x5208", "gasPrice", price));
  }

  /** Sends with nonce 0, by a clock on which a fee bump is due at every poll. */
  private SubmissionStatus.Mined send(Contention contention, Runnable afterEachPoll)
      throws IOException {
    TransactionClient client = new EvmNode(proxy.url()).transactions(new RsmId(7001));
    TransactionTemplate call =
        new TransactionTemplate(TestBridge.OTHER_ADDRESS.toHex(), BigInteger.ONE, "0x", 21_000);
    TimedWait wait =
        new TimedWait(
            Duration.ofMinutes(3), _ -> afterEachPoll.run(), () -> now = now.plusSeconds(10));
    return client.complete(
        SIGNER, client.sign(SIGNER, 0, call), Progress.UNSENT, contention, replacements::add, wait);
  }
}
