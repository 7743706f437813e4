package dev.mallard.testnet.clients;

import static dev.mallard.chain.OutboxEntry.ANSWER;
import static dev.mallard.chain.OutboxEntry.RECEIPT;
import static dev.mallard.chain.Outcome.EXECUTED;
import static dev.mallard.chain.Outcome.FAILED;
import static dev.mallard.testnet.clients.AlgorandAnvilBridge.NEWCOMER;
import static dev.mallard.testnet.clients.AlgorandAnvilBridge.STAKES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader.At;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.SentSearch.Sent;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.testnet.clients.Correspondent.Received;
import dev.mallard.testnet.clients.Correspondent.Reported;
import dev.mallard.testnet.harness.DevChain;
import dev.mallard.testnet.harness.chain.AlgodChain;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** Bridges four algods in consensus with anvil, through real bridge nodes on both sides. */
@Tag("clients")
final class AlgorandAnvilTest {
  private static final Bytes THANKS = utf8("thanks");

  /** The Greeter aborts if a greeting has more than 100 bytes. */
  private static final Bytes TOO_LONG_TO_GREET = Bytes.repeat((byte) 'f', 101);

  private static final int LATENCY_SAMPLES = 5;

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path temp = Path.of("");

  @BeforeAll
  static void requirePrograms() throws IOException {
    AlgodChain.requirePrograms();
  }

  @Test
  void everyMessageHasOneOutcomeDespiteFailuresNewValidatorsAndCrashes() throws IOException {
    try (AlgorandNetwork network =
            new AlgorandNetwork(AlgorandSide.CHAIN, temp.resolve("algorand"));
        DevChain anvil = DevChain.start(temp, AnvilSide.CHAIN.value(), 1, 1);
        ChainClient client = anvil.client) {
      network.start();
      try (AlgorandAnvilBridge bridge = new AlgorandAnvilBridge(network, anvil, client, temp)) {
        bridge.connect();
        anvil.localChain().startClock();
        bridge.startFounders();
        bridge.awaitReady();
        Scenario scenario = new Scenario(network, bridge);
        scenario.exchangeMessages();
        scenario.sendFailingMessages();
        scenario.addValidators();
        scenario.crashNodes();
        scenario.crashAllNodesWithPendingEntry();
        scenario.awaitQuiet();
        scenario.assertOneOutcomeEach();
        scenario.assertFeesOnEvm();
        scenario.assertFeesOnAlgorand();
        bridge.awaitReady();
      }
    }
  }

  private static Bytes utf8(String text) {
    return Bytes.wrap(text.getBytes(StandardCharsets.UTF_8));
  }

  /** The test's steps. It records each message with the outcome that it must have. */
  private static final class Scenario {
    private final AlgorandNetwork network;
    private final AlgorandAnvilBridge bridge;
    private final AlgorandSide algorand;
    private final AnvilSide evm;
    private final Map<Long, Expected> fromEvm = new TreeMap<>();
    private final Map<Long, Expected> fromAlgorand = new TreeMap<>();

    private record Expected(Outcome outcome, Bytes payload) {}

    Scenario(AlgorandNetwork network, AlgorandAnvilBridge bridge) {
      this.network = network;
      this.bridge = bridge;
      this.algorand = bridge.algorand;
      this.evm = bridge.evm;
    }

    /** Sends one message at a time, and prints how long each takes. */
    void exchangeMessages() throws IOException {
      List<Long> toAlgorand = new ArrayList<>();
      List<Long> toEvm = new ArrayList<>();
      for (int sample = 0; sample < LATENCY_SAMPLES; sample++) {
        Sent message = sendFromEvm();
        bridge.await("the message's block to be final", () -> evm.isFinal(message));
        long finalRound = network.round();
        toAlgorand.add(awaitSettled(message).round() - finalRound);
        assertEquals(
            Optional.of(message.entry().payload()), algorand.greeterState().bytes("greeting"));

        long index = sendFromAlgorand();
        long sentRound = network.round();
        bridge.await("entry " + index + " to be executed", () -> evm.executed().size() >= index);
        toEvm.add(network.round() - sentRound);
      }
      System.out.println(
          "Algorand rounds from finality on the source to execution: to Algorand "
              + toAlgorand
              + ", to the EVM "
              + toEvm);
    }

    void sendFailingMessages() throws IOException {
      Sent failing = sendFromEvm(algorand.greeter(), TOO_LONG_TO_GREET, FAILED);
      Sent later = sendFromEvm();
      Sent missing = sendFromEvm(ShortAddresses.ofApplication(999_999), utf8("hello"), FAILED);
      Sent oversized = sendFromEvm(algorand.greeter(), Bytes.repeat((byte) 'o', 8_192), FAILED);
      // The Correspondent refuses an empty message.
      sendFromAlgorand(Bytes.EMPTY, FAILED);

      long failedAt = awaitSettled(failing).round();
      assertTrue(failedAt > acceptanceRound(failing) + AlgorandSide.WINDOW_ROUNDS, "the window");
      assertTrue(awaitSettled(later).round() < failedAt, "a failing message blocks no later one");
      assertEquals("the recipient is no application", awaitSettled(missing).value().reason());

      bridge.await("a claim to open", () -> evm.cancellationOf(oversized).isPresent());
      Bytes cancellation = evm.cancellationOf(oversized).orElseThrow();
      assertEquals(List.of(), reports(oversized));
      evm.claim(oversized, cancellation);
      assertEquals(List.of(FAILED), reports(oversized));
      String repeated =
          assertThrows(IOException.class, () -> evm.claim(oversized, cancellation)).toString();
      assertTrue(repeated.contains("no such claim is open"), repeated);
    }

    /** A third validator joins on each chain. The nodes themselves end the epochs. */
    void addValidators() throws IOException {
      bridge.register(NEWCOMER);
      bridge.start(NEWCOMER);
      awaitUnderTraffic(
          "each chain to adopt the other's new validator set",
          () ->
              evm.remoteStakes().equals(stakes(bridge.algorandNodes, 6))
                  && algorand.remoteStakes().equals(stakes(bridge.evmNodes, 18)));
      awaitUnderTraffic(
          "each chain to learn that its new validator set is adopted",
          () -> evm.confirmedEpoch() == 2 && algorand.stream().confirmedEpoch() == 2);
      assertEquals(List.of(2L, 2L), List.of(evm.epoch(), algorand.epoch()));
      bridge.awaitReady();
    }

    void crashNodes() throws IOException {
      sendBothWays();
      bridge.algorandNodes.kill(NEWCOMER);
      bridge.evmNodes.kill(NEWCOMER);
      awaitFurtherMessages();
      bridge.algorandNodes.start(NEWCOMER);
      bridge.evmNodes.start(NEWCOMER);
      awaitFurtherMessages();

      network.kill(AlgorandNetwork.SMALLEST);
      awaitFurtherMessages();
      // Validator 0's first algod is dead, so its bridge node is ready only if it has failed over
      // to its second algod.
      bridge.awaitReady();
      network.restart(AlgorandNetwork.SMALLEST);
      awaitFurtherMessages();
    }

    /**
     * Kills all of Algorand's bridge nodes while an entry is accepted but not yet executed. The
     * entry's sender gets a response only if the nodes still have the payload after their restart.
     * Otherwise the entry would be cancelled.
     */
    void crashAllNodesWithPendingEntry() throws IOException {
      Sent failing = sendFromEvm(algorand.greeter(), TOO_LONG_TO_GREET, FAILED);
      long index = failing.entry().index();
      bridge.await(failing.id() + " to be accepted", () -> algorand.source().count() >= index);
      for (int node = 0; node < BridgeNodes.COUNT; node++) {
        bridge.algorandNodes.kill(node);
      }
      sendBothWays();
      assertEquals(Optional.empty(), algorand.settled(index));
      for (int node = 0; node < BridgeNodes.COUNT; node++) {
        bridge.algorandNodes.start(node);
      }
      bridge.await("the answer to " + failing.id(), () -> !reports(failing).isEmpty());
    }

    void awaitQuiet() {
      bridge.await(
          "every entry to be settled",
          () -> {
            // Executing an entry between these reads can create a new entry, such as a receipt. The
            // numbers of sent entries are therefore read both first and last.
            long toEvm = algorand.stream().count();
            long toAlgorand = evm.sent().size();
            return evm.executed().size() >= toEvm
                && algorand.events(AppEvent.Settled.class).size() >= toAlgorand
                && algorand.stream().count() == toEvm
                && evm.sent().size() == toAlgorand;
          });
    }

    /** Checks each entry's outcome on its destination, and what the applications were told. */
    void assertOneOutcomeEach() throws IOException {
      assertEquals(
          outcomes(fromEvm, evm.sent().size()),
          algorand.events(AppEvent.Settled.class).stream()
              .map(event -> Map.entry(event.value().index(), event.value().outcome()))
              .sorted(Map.Entry.comparingByKey())
              .toList());
      assertEquals(
          outcomes(fromAlgorand, algorand.stream().count()),
          evm.executed().stream().map(entry -> Map.entry(entry.index(), entry.outcome())).toList());
      assertEquals(0, algorand.source().pending());
      assertEquals(List.of(), algorand.events(AppEvent.Kept.class));

      List<Reported> reports = new ArrayList<>(bridge.correspondent.reported());
      reports.sort(Comparator.comparingLong(Reported::index));
      assertEquals(List.copyOf(fromEvm.keySet()), reports.stream().map(Reported::index).toList());
      for (Reported report : reports) {
        assertEquals(fromEvm.get(report.index()), new Expected(report.outcome(), report.payload()));
        assertEquals(
            report.outcome() == EXECUTED, report.answer().equals(THANKS), report::toString);
      }

      List<Received> greetings = new ArrayList<>();
      for (Map.Entry<Long, Expected> message : fromAlgorand.entrySet()) {
        Expected expected = message.getValue();
        assertEquals(List.of(expected.outcome()), algorand.answers(message.getKey()));
        if (expected.outcome() == EXECUTED) {
          greetings.add(new Received(message.getKey(), algorand.greeter(), expected.payload()));
        }
      }
      assertEquals(greetings, bridge.correspondent.received());
      assertEquals(
          Optional.of((long) greetings.size()), algorand.greeterState().uint64("delivered"));
      assertEquals(Optional.of(1L), algorand.greeterState().uint64("failed"));
      System.out.println(
          "Messages: " + fromEvm.size() + " to Algorand, " + fromAlgorand.size() + " to the EVM");
    }

    /** Algorand's validators get all fees that were paid on the EVM, except for rounding. */
    void assertFeesOnEvm() throws IOException {
      BigInteger paid =
          evm.sent().stream().map(sent -> sent.entry().fee()).reduce(BigInteger::add).orElseThrow();
      assertTrue(paid.signum() > 0);
      assertEquals(
          paid,
          evm.receipts().stream()
              .map(receipt -> receipt.fees)
              .reduce(BigInteger::add)
              .orElseThrow());
      assertEquals(BigInteger.ZERO, evm.feesHeld());
      long remainder = paid.subtract(evm.payFees()).longValueExact();
      assertTrue(remainder >= 0 && remainder < 2 * BridgeNodes.COUNT, "left: " + remainder);
    }

    /** The EVM's validators are credited all fees that were paid on Algorand. */
    void assertFeesOnAlgorand() throws IOException {
      long paid =
          algorand.events(AppEvent.Sent.class).stream()
              .mapToLong(sent -> sent.value().entry().fee().longValueExact())
              .sum();
      Map<BridgeAddress, Long> earned = new HashMap<>();
      for (BridgeAddress key : algorand.remoteStakes().keySet()) {
        earned.put(key, algorand.deliveryFees(key));
      }
      assertEquals(0, algorand.stream().held());
      assertEquals(
          paid,
          algorand.stream().shared() + earned.values().stream().mapToLong(Long::longValue).sum());
      var busiest = earned.entrySet().stream().max(Map.Entry.comparingByValue()).orElseThrow();
      assertTrue(algorand.payFees(busiest.getKey()) > busiest.getValue(), "its fees and its share");
    }

    /**
     * Returns the expected outcome of each entry of a stream. Entries that are not among the test's
     * messages, such as receipts, must all be executed.
     */
    private static List<Map.Entry<Long, Outcome>> outcomes(
        Map<Long, Expected> messages, long count) {
      Expected system = new Expected(EXECUTED, Bytes.EMPTY);
      return LongStream.rangeClosed(1, count)
          .mapToObj(index -> Map.entry(index, messages.getOrDefault(index, system).outcome()))
          .toList();
    }

    private static Map<BridgeAddress, BigInteger> stakes(BridgeNodes nodes, int decimals) {
      Map<BridgeAddress, BigInteger> stakes = new HashMap<>();
      for (int node = 0; node < BridgeNodes.COUNT; node++) {
        stakes.put(
            nodes.key(node).address(),
            BigInteger.TEN.pow(decimals).multiply(BigInteger.valueOf(STAKES.get(node))));
      }
      return stakes;
    }

    /** Sends a message each way, and keeps sending until both have been answered. */
    private void awaitFurtherMessages() throws IOException {
      Sent message = sendFromEvm();
      long index = sendFromAlgorand();
      awaitUnderTraffic(
          "the answers to " + message.id() + " and to Algorand's entry " + index,
          () -> !reports(message).isEmpty() && !algorand.answers(index).isEmpty());
    }

    private void awaitUnderTraffic(String description, Callable<Boolean> condition) {
      bridge.await(
          description,
          () -> {
            try {
              sendBothWays();
            } catch (IOException e) {
              // The wait would ignore an IOException.
              throw new UncheckedIOException(e);
            }
            return condition.call();
          });
    }

    private void sendBothWays() throws IOException {
      sendFromEvm();
      sendFromAlgorand();
    }

    private Sent sendFromEvm() throws IOException {
      return sendFromEvm(algorand.greeter(), utf8("to Algorand " + fromEvm.size()), EXECUTED);
    }

    /**
     * Sends a message from the EVM chain, and records its expected outcome. A message that must
     * fail asks only for a receipt. Any other message also asks for the recipient's response.
     */
    private Sent sendFromEvm(BridgeAddress recipient, Bytes payload, Outcome outcome)
        throws IOException {
      Sent sent =
          bridge.correspondent.send(recipient, outcome == FAILED ? RECEIPT : ANSWER, payload);
      fromEvm.put(sent.entry().index(), new Expected(outcome, payload));
      return sent;
    }

    private long sendFromAlgorand() throws IOException {
      return sendFromAlgorand(utf8("to the EVM " + fromAlgorand.size()), EXECUTED);
    }

    private long sendFromAlgorand(Bytes payload, Outcome outcome) throws IOException {
      long index = algorand.greet(payload);
      fromAlgorand.put(index, new Expected(outcome, payload));
      return index;
    }

    private At<AppEvent.Settled> awaitSettled(Sent message) throws IOException {
      long index = message.entry().index();
      bridge.await(message.id() + " to be settled", () -> algorand.settled(index).isPresent());
      return algorand.settled(index).orElseThrow();
    }

    private long acceptanceRound(Sent message) throws IOException {
      return algorand.events(AppEvent.Accepted.class).stream()
          .filter(event -> event.value().count() >= message.entry().index())
          .findFirst()
          .orElseThrow()
          .round();
    }

    private List<Outcome> reports(Sent message) throws IOException {
      return bridge.correspondent.reported().stream()
          .filter(report -> report.index() == message.entry().index())
          .map(Reported::outcome)
          .toList();
    }
  }
}
