package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Bond;
import dev.mallard.chain.algorand.internal.contracts.model.Candidate;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.RegistryRules;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.RegistryClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("clients")
@ExtendWith(SharedAlgod.class)
class StakeRegistryTest {
  private static final long STAKE = TestBridge.STAKE;
  private static final RegistryRules RULES = TestBridge.RULES;

  private final DevAlgod algod;

  StakeRegistryTest(DevAlgod algod) {
    this.algod = algod;
  }

  @ParameterizedTest
  @CsvSource({"100, 3", "126, 14"})
  void aLargeSetBeginsAndIsAnnouncedToEveryChain(int validators, int chains) throws IOException {
    TestBridge bridge = TestBridge.start(algod, validators);
    List<TestRemote> remotes = new ArrayList<>();
    for (int i = 0; i < chains; i++) {
      remotes.add(bridge.connect(1, 2));
    }
    List<BridgeAddress> keys = bridge.validators().stream().map(TestKey::address).toList();
    assertEquals(keys, keys(bridge, 1));
    for (List<TestKey> batch : TestBridge.batches(bridge.validators(), 6)) {
      bridge.run(
          batch.stream()
              .flatMap(
                  key -> bridge.registry().addStake(bridge.admin(), key.address(), STAKE).stream())
              .toList());
    }
    bridge.passSeconds(RULES.epochSecondsMin());
    bridge.awake(bridge.validators());

    bridge.run(bridge.registry().endEpoch(bridge.user(), validators));

    StoredTable stored =
        bridge.reader().localTable(TestBridge.CHAIN, new Epoch(2)).orElseThrow().value();
    assertEquals(keys, keys(bridge, 2));
    assertEquals(FaultModel.bft(Stake.of(2 * STAKE * validators)), stored.table().faultModel());
    assertEquals(bridge.now() + RULES.tableSeconds(), stored.end());
    for (TestRemote remote : remotes) {
      assertEquals(
          Optional.of(stored.table()), TableUpdate.read(TestBridge.CHAIN, remote.sent().getLast()));
      assertEquals(remote.sentAcc(1), remote.stream().acc());
    }
    assertEquals(2 * STAKE * validators, bridge.surplus(bridge.registry().id()));
    bridge.assertSolvent();
  }

  @Test
  void inAFullListANewcomerMustBondMoreThanTheWeakest() throws IOException {
    TestBridge bridge = TestBridge.start(algod, 126);
    TestKey newcomer = TestKey.of("newcomer");
    bridge.assertRefused(
        "must exceed the weakest", bridge.register(bridge.user(), newcomer, STAKE));

    bridge.run(bridge.register(bridge.user(), newcomer, STAKE + 1));

    assertEquals(
        List.of(new AppEvent.Left(bridge.validators().getFirst().address())),
        bridge.events(AppEvent.Left.class));
    assertEquals(
        Stream.concat(Stream.of(newcomer), bridge.validators().stream().skip(1))
            .map(TestKey::address)
            .sorted()
            .toList(),
        bridge.reader().candidates().orElseThrow().value().stream().map(Candidate::key).toList());
    BridgeAddress displaced = bridge.validators().getFirst().address();
    bridge.run(bridge.registry().addStake(bridge.admin(), displaced, 1));
    assertTrue(bridge.reader().bond(displaced).orElseThrow().value().isListed());
    assertEquals(127 * STAKE + 2, bridge.surplus(bridge.registry().id()));
  }

  @Test
  void theAdministratorChoosesOnlyTheFirstSet() throws IOException {
    TestBridge bridge = new TestBridge(algod, RULES, 1);
    RegistryClient registry = bridge.registry();
    TestKey key = TestKey.of("left out");
    Bytes proofForAdmin =
        key.sign(registry.keyProofText(TestBridge.CHAIN, bridge.admin().address(), key.address()));
    bridge.assertRefused(
        "the key proof is wrong",
        registry.register(bridge.user(), key.address(), STAKE, "", proofForAdmin));
    bridge.assertRefused(
        "the bond is too low", bridge.register(bridge.user(), key, RULES.bondMin() - 1));
    bridge.run(bridge.register(bridge.user(), key, STAKE));
    bridge.assertRefused("does not have this role", registry.admit(bridge.user(), key.address()));
    bridge.run(
        registry.admit(bridge.admin(), key.address()),
        registry.updateEndpoint(bridge.user(), key.address(), "a:1"));
    assertEquals(
        new Bond(bridge.user().address(), STAKE, true, false, 0, 0, 0, "a:1", 0),
        bond(bridge, key));
    assertEquals(
        List.of(new Candidate(key.address(), STAKE, 0, 0, bridge.now())),
        bridge.reader().candidates().orElseThrow().value());
    bridge.assertRefused(
        "the candidates have changed", registry.activate(bridge.admin(), 1, STAKE + 1));

    bridge.run(registry.leaveOut(bridge.admin(), key.address()));
    bridge.activate(TestKey.sorted("local", 2));

    bridge.assertRefused(
        "the first epoch has begun", registry.admit(bridge.admin(), key.address()));
    bridge.run(registry.withdraw(bridge.user(), key.address()));
    assertEquals(2 * STAKE, bridge.surplus(registry.id()));
  }

  @Test
  @Tag("AVM-1")
  void anEpochEndsOnlyWithAgeChangeAndHeartbeats() throws IOException {
    TestBridge bridge = TestBridge.start(algod, 4);
    List<Transaction> end = bridge.registry().endEpoch(bridge.user(), 4);
    bridge.assertRefused("the epoch is too young", end);
    bridge.passSeconds(RULES.epochSecondsMin());
    bridge.assertRefused("too little has changed", end);
    bridge.passSeconds(RULES.epochSecondsMax());
    bridge.assertRefused(
        "only the bridge key's account",
        bridge.registry().awake(bridge.admin(), bridge.validators().getFirst().address()));
    bridge.awake(bridge.validators().subList(0, 2));
    bridge.assertRefused("too little stake has a recent heartbeat", end);
    bridge.awake(bridge.validators().subList(2, 3));

    bridge.run(end);

    assertEquals(
        new AppEvent.EpochBegun(2, 4, 4 * STAKE),
        bridge.events(AppEvent.EpochBegun.class).getLast());
    bridge.assertRefused(
        "has not expired", bridge.registry().forgetTable(bridge.user(), Epoch.FIRST));
    bridge.passSeconds(RULES.tableSeconds());
    long before = bridge.balance(bridge.admin().address());
    bridge.run(bridge.registry().forgetTable(bridge.user(), Epoch.FIRST));
    assertEquals(before + Deposits.table(4), bridge.balance(bridge.admin().address()));
    assertEquals(4 * STAKE, bridge.surplus(bridge.registry().id()));
  }

  @Test
  void theSetOfAStreamsFirstEpochIsNeverDeleted() throws IOException {
    TestBridge bridge = TestBridge.start(algod, 1);
    bridge.connect(1, 2);
    for (int i = 0; i < 2; i++) {
      bridge.passSeconds(RULES.epochSecondsMax());
      bridge.awake(bridge.validators());
      bridge.run(bridge.registry().endEpoch(bridge.user(), 1));
    }
    bridge.passSeconds(RULES.tableSeconds() + 1);

    bridge.assertRefused(
        "a stream begins with this validator set",
        bridge.registry().forgetTable(bridge.user(), Epoch.FIRST));
    bridge.run(bridge.registry().forgetTable(bridge.user(), new Epoch(2)));
  }

  @Test
  void aBondIsLockedUntilNoChainTrustsItsKeyAndTheEvidencePeriodHasPassed() throws IOException {
    TestBridge bridge = TestBridge.start(algod, 4);
    TestRemote remote = bridge.connect(1, 2);
    TestKey key = bridge.validators().getFirst();
    Transaction withdraw = bridge.registry().withdraw(bridge.admin(), key.address());
    Transaction shorten = bridge.registry().shortenUnbonding(bridge.user(), key.address());
    bridge.assertRefused("only the owner", bridge.registry().resign(bridge.user(), key.address()));
    bridge.assertRefused("the unbonding period has not ended", withdraw);
    bridge.run(bridge.registry().resign(bridge.admin(), key.address()));
    assertEquals(
        bridge.now() + RULES.tableSeconds() + RULES.evidenceSeconds(), bond(bridge, key).freeAt());
    bridge.passSeconds(RULES.epochSecondsMin());
    bridge.awake(bridge.validators().subList(1, 4));
    bridge.run(bridge.registry().endEpoch(bridge.user(), 3));
    bridge.assertRefused("a chain may still trust the key", shorten);

    remote.deliver(remote.system(SystemPayloads.confirmation(2)));
    bridge.run(shorten);

    bridge.passSeconds(RULES.evidenceSeconds() - 1);
    bridge.assertRefused("the unbonding period has not ended", withdraw);
    bridge.passSeconds(1);
    bridge.assertRefused(
        "unbonding period has ended",
        bridge.registry().report(bridge.user(), statement(bridge, remote, key, 9, Hash32.ZERO)));
    long expected =
        bridge.balance(bridge.admin().address())
            + STAKE
            + Deposits.BOND
            - bridge.plan(List.of(withdraw)).fee();
    bridge.run(withdraw);
    assertEquals(expected, bridge.balance(bridge.admin().address()));
    assertEquals(3 * STAKE, bridge.surplus(bridge.registry().id()));
  }

  @Test
  void aFalseAttestationIsSlashedAndATrueOneIsNot() throws IOException {
    TestBridge bridge = TestBridge.start(algod, 7);
    TestRemote remote = bridge.connect(1, 2);
    TestKey first = bridge.validators().get(0);
    TestKey second = bridge.validators().get(1);
    remote.send(0, Bytes.of(7));
    Transaction falseAcc =
        bridge.registry().report(bridge.user(), statement(bridge, remote, first, 1, Hash32.ZERO));
    bridge.assertRefused("no recorded accumulator contradicts", falseAcc);
    bridge.run(bridge.outbox().noteAcc(bridge.user(), remote.chain()));
    bridge.assertRefused(
        "no recorded accumulator contradicts",
        bridge
            .registry()
            .report(bridge.user(), statement(bridge, remote, first, 1, remote.sentAcc(1))));
    bridge.assertRefused(
        "the signer has no bond",
        bridge
            .registry()
            .report(
                bridge.user(), statement(bridge, remote, TestKey.of("outsider"), 1, Hash32.ZERO)));
    long expected =
        bridge.balance(bridge.user().address()) + STAKE / 20 - bridge.plan(List.of(falseAcc)).fee();

    bridge.run(falseAcc);

    assertEquals(expected, bridge.balance(bridge.user().address()));
    bridge.assertRefused("the bond is slashed", falseAcc);
    bridge.assertRefused(
        "the bond is slashed", bridge.registry().withdraw(bridge.admin(), first.address()));
    // Resigning does not escape, and an entry that was never sent needs no recorded accumulator.
    bridge.run(bridge.registry().resign(bridge.admin(), second.address()));
    bridge.run(
        bridge.registry().report(bridge.user(), statement(bridge, remote, second, 2, Hash32.ZERO)));
    assertEquals(
        List.of(
            new AppEvent.Slashed(first.address(), STAKE),
            new AppEvent.Slashed(second.address(), STAKE)),
        bridge.events(AppEvent.Slashed.class));
    // Slashing ends an epoch that is otherwise too young.
    bridge.awake(bridge.validators().subList(2, 7));
    bridge.run(bridge.registry().endEpoch(bridge.user(), 5));
    assertEquals(
        bridge.validators().stream().skip(2).map(TestKey::address).toList(), keys(bridge, 2));
    assertEquals(7 * STAKE - 2 * STAKE / 20, bridge.surplus(bridge.registry().id()));
  }

  private static SignedStatement statement(
      TestBridge bridge, TestRemote remote, TestKey key, long count, Hash32 acc) {
    StreamId stream = remote.incoming().reverse();
    byte[] text =
        new AttestationText(
                remote.chain(),
                TestRemote.INBOX,
                Optional.of(ShortAddresses.ofApplication(bridge.outbox().id())))
            .of(stream, Epoch.FIRST, 1, count, acc, Hash32.ZERO);
    return new SignedStatement(stream, Epoch.FIRST, 1, count, acc, Hash32.ZERO, key.sign(text));
  }

  private static Bond bond(TestBridge bridge, TestKey key) throws IOException {
    return bridge.reader().bond(key.address()).orElseThrow().value();
  }

  private static List<BridgeAddress> keys(TestBridge bridge, long epoch) throws IOException {
    return bridge
        .reader()
        .localTable(TestBridge.CHAIN, new Epoch(epoch))
        .orElseThrow()
        .value()
        .table()
        .validators()
        .stream()
        .map(Validator::key)
        .toList();
  }
}
