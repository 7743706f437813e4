package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.Page;
import dev.mallard.chain.algorand.internal.contracts.model.SourceBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.BridgeKeyAccount;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Mixes honest and dishonest steps, predicts each result with a model, and checks the state after
 * each.
 */
@Tag("clients")
@Tag("AVM-3")
@Tag("AVM-4")
@Tag("AVM-5")
@ExtendWith(SharedAlgod.class)
class RandomStepsTest {
  private static final int STEPS = 400;
  private static final int PAGES = 4;
  private static final long WINDOW = TestBridge.WINDOW_ROUNDS;

  private final TestBridge bridge;
  private final TestRemote remote;
  private final TestRecipient dapp;

  /** The clock value at which each pending entry's window ends, by index. */
  private final NavigableMap<Long, Long> dues = new TreeMap<>();

  private final Map<Long, Outcome> outcomes = new HashMap<>();
  private final List<OutboxEntry> kept = new ArrayList<>();
  private final Set<String> covered = new TreeSet<>();
  private long accepted;
  private long epoch = 1;
  private long pausedRounds;
  private long calls;
  private long callbacks;
  private boolean isBroken;

  RandomStepsTest(DevAlgod algod) throws IOException {
    bridge = TestBridge.start(algod, 1);
    remote = bridge.connect(4, PAGES);
    dapp = TestRecipient.deploy(bridge);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void everyEntryGetsOneOutcomeAndNothingIsDrained(long seed) throws IOException {
    Random random = new Random(seed);
    for (int step = 0; step < STEPS; step++) {
      switch (random.nextInt(16)) {
        case 0, 1, 2 -> accept(random);
        case 3 -> answerAndReceipt(random);
        case 4 -> {
          isBroken = random.nextInt(3) == 0;
          dapp.setBroken(isBroken);
        }
        case 5 -> retry();
        case 6 -> pause(random);
        case 7 -> payFees();
        case 8, 9, 10 -> settle(run(random), true);
        default -> settle(run(random), false);
      }
      check();
    }
    bridge.passRounds(2 * WINDOW + PAGES * Page.ENTRIES / 16 + 1);
    while (!dues.isEmpty()) {
      settle(dues.keySet().stream().limit(10).map(remote::entry).toList(), true);
    }
    check();
    assertEquals(accepted, outcomes.size());
    assertTrue(
        covered.containsAll(
            Set.of("executed", "given up", "refused", "old entry", "pages full", "paused")),
        covered::toString);
  }

  private void accept(Random random) throws IOException {
    boolean isWaiting =
        remote.entries().size() > accepted + Page.ENTRIES
            || remote.entries().stream().skip(accepted).anyMatch(TableUpdate::isIn);
    if (!isWaiting) {
      for (int i = random.nextInt(random.nextBoolean() ? 4 : 64); i >= 0; i--) {
        message(random);
      }
      if (random.nextInt(8) == 0) {
        remote.system(remote.newTable(epoch + 1, 1 + random.nextInt(6)));
      }
    }
    long last = accepted + 1;
    while (last < Math.min(remote.entries().size(), accepted + Page.ENTRIES)
        && !TableUpdate.isIn(remote.entry(last))) {
      last++;
    }
    List<Transaction> delivery = remote.accept(last);
    long oldest = dues.keySet().stream().min(Long::compare).orElse(accepted + 1);
    if (Page.numberOf(last) - Page.numberOf(oldest) >= PAGES) {
      bridge.assertRefused("too many entries are pending", delivery);
      covered.add("pages full");
      return;
    }
    submit(delivery);
    long due = bridge.round() - pausedRounds + WINDOW + (dues.size() + last - accepted) / 16;
    LongStream.rangeClosed(accepted + 1, last).forEach(index -> dues.put(index, due));
    accepted = last;
    epoch += TableUpdate.isIn(remote.entry(last)) ? 1 : 0;
  }

  private void message(Random random) {
    int flags =
        List.of(
                0,
                OutboxEntry.RECEIPT,
                OutboxEntry.REFUND,
                OutboxEntry.ANSWER | OutboxEntry.RECEIPT)
            .get(random.nextInt(4));
    Bytes payload =
        switch (random.nextInt(40)) {
          case 0 -> TestRecipient.FAIL;
          case 1 ->
              Bytes.wrap(new byte[List.of(3_000, 3_001, 4_094, 8_192).get(random.nextInt(4))]);
          case 2 -> TestRecipient.REJECT;
          case 3 -> TestRecipient.READ_BOX;
          default -> TestRecipient.SUCCEED;
        };
    remote.message(random.nextInt(8) == 0 ? TestRemote.DAPP : dapp.address(), flags, payload);
  }

  private void answerAndReceipt(Random random) throws IOException {
    OutboxEntry sent = dapp.send(remote, Bytes.wrap(new byte[random.nextInt(200)]));
    remote.system(SystemPayloads.answer(sent, Outcome.EXECUTED, Bytes.EMPTY));
    remote.system(
        random.nextBoolean() ? remote.keys(1).getFirst().address() : TestRemote.SUBMITTER,
        SystemPayloads.receipt(Outcome.EXECUTED, List.of(sent)));
  }

  /**
   * Returns up to 12 pending entries, in the order of their indexes. They often begin with the
   * oldest.
   */
  private List<OutboxEntry> run(Random random) {
    int skipped = dues.isEmpty() || random.nextBoolean() ? 0 : random.nextInt(dues.size());
    return dues.keySet().stream()
        .skip(skipped)
        .limit(1 + random.nextInt(12))
        .map(remote::entry)
        .toList();
  }

  /**
   * Settles the entries that the model allows in one group, and asserts that each other one is
   * refused.
   */
  private void settle(List<OutboxEntry> entries, boolean isGivingUp) throws IOException {
    long clock = bridge.round() + 1 - pausedRounds;
    List<OutboxEntry> allowed = new ArrayList<>();
    List<Transaction> group = new ArrayList<>();
    for (OutboxEntry entry : entries) {
      Transaction call = isGivingUp ? remote.giveUp(entry) : remote.execute(entry);
      long due =
          Objects.requireNonNull(dues.get(entry.index()))
              + (InboxClient.canShow(entry) ? 0 : WINDOW);
      if (isGivingUp ? clock > due : outcomeOf(entry).isPresent()) {
        allowed.add(entry);
        group.add(call);
      } else {
        bridge.assertRefused(
            isGivingUp
                ? "window is open"
                : InboxClient.canShow(entry) ? "app=" + dapp.id() : "payload differs",
            call);
        covered.add("refused");
      }
    }
    if (group.isEmpty()) {
      return;
    }
    submit(group);
    allowed.forEach(entry -> noteSettled(entry, isGivingUp));
    bridge.assertRefused("the entry is not pending", remote.execute(allowed.getFirst()));
  }

  private void noteSettled(OutboxEntry entry, boolean isGivenUp) {
    dues.remove(entry.index());
    covered.add(isGivenUp ? "given up" : "executed");
    if (entry.index() + SourceBox.RECENT_ENTRIES <= accepted) {
      covered.add("old entry");
    }
    if (!isGivenUp || (entry.has(OutboxEntry.SYSTEM) && !isAnswer(entry))) {
      outcomes.put(entry.index(), outcomeOf(entry).orElseThrow());
      calls += callsDapp(entry) ? 1 : 0;
      callbacks += isAnswer(entry) ? 1 : 0;
    } else if (isAnswer(entry)) {
      outcomes.put(entry.index(), Outcome.EXECUTED);
      kept.add(entry);
    } else {
      outcomes.put(entry.index(), Outcome.FAILED);
    }
  }

  /**
   * Returns the outcome that executing an entry would have now, or empty if the call would abort.
   */
  private Optional<Outcome> outcomeOf(OutboxEntry entry) {
    boolean aborts =
        !InboxClient.canShow(entry)
            || (isAnswer(entry) && isBroken)
            || (callsDapp(entry) && (isBroken || entry.payload().equals(TestRecipient.FAIL)));
    boolean succeeds =
        entry.has(OutboxEntry.SYSTEM)
            || (callsDapp(entry) && !entry.payload().equals(TestRecipient.REJECT));
    return aborts ? Optional.empty() : Optional.of(succeeds ? Outcome.EXECUTED : Outcome.FAILED);
  }

  private boolean callsDapp(OutboxEntry entry) {
    return entry.recipient().equals(TestRemote.bytes(dapp.address()))
        && entry.payload().size() <= OutboxClient.PAYLOAD_BYTES_MAX;
  }

  private static boolean isAnswer(OutboxEntry entry) {
    return entry.has(OutboxEntry.SYSTEM) && entry.payload().get(0) == 2;
  }

  private void retry() throws IOException {
    if (kept.isEmpty()) {
      return;
    }
    Transaction retry = bridge.inbox().retry(bridge.user(), remote.chain(), kept.getFirst());
    if (outcomeOf(kept.getFirst()).isEmpty()) {
      bridge.assertRefused("app=" + dapp.id(), retry);
      return;
    }
    submit(List.of(retry));
    callbacks += isAnswer(kept.removeFirst()) ? 1 : 0;
    bridge.assertRefused("the entry is not kept", retry);
  }

  private void pause(Random random) throws IOException {
    // Nine hours must pass after even the shortest pause.
    bridge.passSeconds(9 * 3_600);
    bridge.run(bridge.inbox().pause(bridge.guardian(), remote.chain()));
    int rounds = random.nextInt(12);
    bridge.passRounds(rounds);
    bridge.run(bridge.inbox().resume(bridge.guardian(), remote.chain()));
    pausedRounds += rounds + 1;
    covered.add("paused");
  }

  private void payFees() throws IOException {
    BridgeAddress key = remote.keys(1).getFirst().address();
    long earned = bridge.reader().deliveryFees(remote.chain(), key);
    if (earned != 0) {
      bridge.algod().fund(BridgeKeyAccount.address(key), Deposits.ACCOUNT);
      submit(List.of(bridge.inbox().payFees(bridge.user(), remote.chain(), key)));
      assertTrue(bridge.events(AppEvent.FeesPaid.class).getLast().amount() >= earned);
    }
  }

  /** Runs a group, and asserts that the submitter loses its fee and nothing else. */
  private void submit(List<Transaction> group) throws IOException {
    Address submitter = bridge.user().address();
    long expected =
        bridge.algod().client().account(submitter).spendable() - bridge.plan(group).fee();
    bridge.run(group);
    assertEquals(expected, bridge.algod().client().account(submitter).spendable());
  }

  private Set<Long> pages() {
    return dues.keySet().stream().map(Page::numberOf).collect(Collectors.toSet());
  }

  private void check() throws IOException {
    SourceBox source = remote.source();
    Set<Long> pages = pages();
    assertEquals(
        List.of(accepted, epoch, (long) dues.size(), (long) pages.size()),
        List.of(source.count(), source.epoch(), source.pending(), source.pages()));
    Map<Long, Long> stored = new HashMap<>();
    for (long number : pages) {
      Page page = bridge.reader().page(remote.chain(), number).orElseThrow().value();
      page.pending().forEach(index -> stored.put(index, page.due(index)));
    }
    assertEquals(dues, stored);
    // The collector throws if an entry was settled twice.
    assertEquals(
        outcomes,
        remote.settled().stream()
            .collect(Collectors.toMap(AppEvent.Settled::index, AppEvent.Settled::outcome)));
    assertEquals(
        List.of(calls, callbacks), List.of(dapp.state("messages"), dapp.state("receipts")));
    assertEquals(remote.sentAcc(remote.sent().size()), remote.stream().acc());
    checkReplies();
    bridge.assertSolvent();
  }

  /**
   * Each settled message is in one receipt, with its fee, and has one reply if its flags ask for
   * one.
   */
  private void checkReplies() {
    Set<Long> receipted = new HashSet<>();
    List<Long> replied = new ArrayList<>();
    for (OutboxEntry sent :
        remote.sent().stream().filter(entry -> entry.has(OutboxEntry.SYSTEM)).toList()) {
      Bytes payload = sent.payload();
      switch (payload.get(0)) {
        case 1 -> {
          List<OutboxEntry> entries =
              LongStream.range(0, payload.size() - 25)
                  .mapToObj(i -> remote.entry(payload.getLong(1) + i))
                  .toList();
          entries.forEach(
              entry -> assertTrue(receipted.add(entry.index()), "an entry is in two receipts"));
          Bytes codes =
              Bytes.of(
                  entries.stream()
                      .mapToInt(entry -> Objects.requireNonNull(outcomes.get(entry.index())).code())
                      .toArray());
          long fees = entries.stream().mapToLong(entry -> entry.fee().longValueExact()).sum();
          assertEquals(SystemPayloads.receipt(payload.getLong(1), fees, codes), payload);
        }
        case 2 -> {
          replied.add(payload.getLong(1));
          assertEquals(outcomes.get(payload.getLong(1)), Outcome.ofCode(payload.get(9)));
        }
        case 6 ->
            outcomes.keySet().stream()
                .filter(
                    index -> remote.entry(index).payload().size() > OutboxClient.PAYLOAD_BYTES_MAX)
                .filter(index -> SystemPayloads.cancellation(remote.hash(index)).equals(payload))
                .forEach(replied::add);
        default -> {}
      }
    }
    List<OutboxEntry> messages =
        outcomes.keySet().stream()
            .sorted()
            .map(remote::entry)
            .filter(entry -> !entry.has(OutboxEntry.SYSTEM))
            .toList();
    assertTrue(
        receipted.containsAll(messages.stream().map(OutboxEntry::index).toList()),
        "a message lacks its receipt");
    assertEquals(
        messages.stream()
            .filter(entry ->
                entry.has(
                    outcomes.get(entry.index()) == Outcome.EXECUTED
                        ? OutboxEntry.ANSWER
                        : OutboxEntry.RECEIPT | OutboxEntry.REFUND))
            .map(OutboxEntry::index)
            .toList(),
        replied.stream().sorted().toList());
  }
}
