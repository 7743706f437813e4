package dev.mallard.testnet.repeat;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.plan.GroupPlanner;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.http.HttpStatusException;
import dev.mallard.fixture.StubHttpServer;
import dev.mallard.operations.algorand.client.AlgorandWallet;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.flow.send.Executor;
import dev.mallard.operations.flow.send.Invocation;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests how a repeated command handles an irreversible step whose transaction group did not reach
 * algod.
 */
@Tag("clients")
final class AlgorandExecutorTest {
  private static final int VALID_ROUNDS = 10;

  private final List<String> sent = new CopyOnWriteArrayList<>();
  private final AtomicInteger blockReads = new AtomicInteger();
  @TempDir private Path folder;
  @AutoClose private DevAlgod algod;
  @AutoClose private StubHttpServer proxy;
  private AlgorandWallet wallet;
  private volatile String lost;
  private boolean isUrgent;
  private String command = "connect";
  private ObservedChain.Algorand chain;
  private List<String> labels = List.of();

  private record Script() implements Invocation.User {
    @Override
    public void tell(String line) {}

    @Override
    public void warn(String warning) {}

    @Override
    public boolean confirms(String question) {
      return true;
    }
  }

  @BeforeEach
  void loseAGroup() throws IOException {
    algod = DevAlgod.start(Files.createDirectory(folder.resolve("algod")));
    chain = new ObservedChain.Algorand(algod);
    proxy = StubHttpServer.start("/", this::forward);
    Algod client = new Algod(URI.create(proxy.url()), "");
    wallet =
        new AlgorandWallet(
            client, client.transactionParams().genesisHash(), algod.newAccount(10_000_000));
    assertThrows(IOException.class, () -> run(1, () -> {}));
    lost = sent.getFirst();
    sent.clear();
    algod.makeBlock();
  }

  private void forward(HttpExchange exchange) throws IOException {
    String path = exchange.getRequestURI().toString();
    byte[] body = exchange.getRequestBody().readAllBytes();
    chain.transactionIn(path, body).ifPresent(sent::add);
    if (path.startsWith("/v2/blocks/")) {
      blockReads.incrementAndGet();
    }
    try {
      if (lost == null && !sent.isEmpty()) {
        throw new HttpStatusException(500, "", "lost");
      }
      byte[] response = chain.request(path, body);
      exchange.sendResponseHeaders(200, response.length);
      exchange.getResponseBody().write(response);
    } catch (HttpStatusException refused) {
      byte[] reason = refused.body().getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(refused.status(), reason.length);
      exchange.getResponseBody().write(reason);
    } finally {
      exchange.close();
    }
  }

  private void run(long amount, Plan.Preparation check) throws IOException {
    Work.Planning group =
        () -> {
          check.run();
          List<Transaction> calls =
              List.of(Transaction.pay(wallet.signer(), wallet.address(), amount));
          var params = wallet.algod().transactionParams().validFor(VALID_ROUNDS);
          return wallet.simulated(
              Optional.empty(),
              new GroupPlanner(wallet.algod(), wallet.signer()).build(calls, params).orThrow());
        };
    Step plain = new Step("bind", 0, Work.later(group));
    Step step = command.equals("pause") ? plain : plain.permanent("it stays");

    Invocation invocation =
        new Invocation(command, false, isUrgent, Optional.empty(), false, new Script());
    try (Executor executor =
        new Executor(
            folder.resolve("state"),
            invocation,
            () -> Instant.now().plusSeconds(lost == null ? 0 : 120))) {
      executor.executeUnattended(List.of(executor.once(wallet.plan("7", List.of(step)), labels)));
      executor.markComplete();
    }
  }

  @Test
  void theBytesAreSentAgainOnlyAfterTheChecks() throws IOException {
    run(1, () -> assertEquals(List.of(), sent));
    assertEquals(List.of(lost), sent);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void otherCallsWaitForTheExpiryUnlessTheyAreUrgent(boolean isPause) throws IOException {
    long lastValid = wallet.algod().status().lastRound() - 1 + VALID_ROUNDS;
    String refusal = String.valueOf(assertThrows(IOException.class, () -> run(2, () -> {})));
    assertTrue(refusal.contains("round " + lastValid), refusal);
    isUrgent = isPause;
    while (!isPause && wallet.algod().status().lastRound() < lastValid) {
      algod.makeBlock();
    }
    run(2, () -> assertEquals(List.of(), sent));
    assertEquals(1, sent.size());
    assertNotEquals(lost, sent.getFirst());
  }

  @Test
  void aLabelledStepIsBuiltAgainOnlyAfterProvenAbsence() throws IOException {
    labels = List.of("slots");
    chain.rejectNext();
    assertThrows(IOException.class, () -> run(1, () -> {}));
    for (int round = 0; round < VALID_ROUNDS; round++) {
      algod.makeBlock();
    }
    sent.clear();
    chain.hide("/v2/blocks/.*");
    assertThrows(IOException.class, () -> run(1, () -> {}));
    assertEquals(List.of(), sent);
    chain.hide("");
    run(1, () -> {});
    assertEquals(1, sent.size());
  }

  @Test
  void aPauseIsSentAgainWithoutASearch() throws IOException {
    command = "pause";
    isUrgent = true;
    lost = null;
    assertThrows(IOException.class, () -> run(2, () -> {}));
    lost = sent.getFirst();
    sent.clear();
    algod.makeBlock();
    blockReads.set(0);
    run(
        2,
        () -> {
          assertEquals(List.of(lost), sent);
          assertEquals(0, blockReads.get());
        });
  }

  @Test
  void anExpiredGroupWithoutALabelIsNotSearchedFor() throws IOException {
    for (int round = 0; round < VALID_ROUNDS; round++) {
      algod.makeBlock();
    }
    blockReads.set(0);
    run(1, () -> assertTrue(blockReads.get() <= 1, "only the checkpoint is read"));
    assertEquals(1, sent.size());
  }
}
