package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.BridgeReader;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.AppSettings;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.plan.Deployer;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.OnCompletion;
import dev.mallard.chain.algorand.internal.transactions.Programs;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.kit.RemoteChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("clients")
@ExtendWith(SharedAlgod.class)
class DeploymentTest {
  private final TestBridge bridge;

  DeploymentTest(DevAlgod algod) throws IOException {
    bridge = TestBridge.start(algod, 4);
  }

  @Test
  void aDeploymentIsFoundByItsOutboxAndReadsBackItsSettings() throws IOException {
    TestRemote remote = bridge.connect(4, 2);

    assertEquals(
        Optional.of(bridge.apps()),
        BridgeReader.find(bridge.algod().client(), bridge.outbox().id()));
    assertEquals(Optional.empty(), BridgeReader.find(bridge.algod().client(), bridge.inbox().id()));
    assertEquals(
        new BridgeReader.Globals(
            new AppSettings(
                TestBridge.CHAIN,
                bridge.guardian().address(),
                TestBridge.NOTICE_SECONDS,
                TestBridge.WINDOW_ROUNDS,
                TestBridge.RULES),
            bridge.admin().address(),
            List.of(remote.chain()),
            Optional.of(Generation.CURRENT)),
        bridge.reader().globals());
    assertEquals(BundleLimits.V1, remote.stream().limits());
    assertEquals(
        Optional.of(remote.table(1)),
        bridge.reader().trustedTable(remote.chain(), remote.source()).map(StoredTable::table));
    bridge.assertSolvent();
  }

  @Test
  void anApplicationThatWasUpdatedToOurProgramDoesNotMatch() throws IOException {
    Bytes approving = bridge.algod().compile("#pragma version 12\nint 1");
    Programs ours = CompiledApp.load("Greeter").programs();
    Programs other =
        new Programs(approving, approving, ours.globalUints(), ours.globalByteSlices());
    long id =
        bridge.run(Transaction.create(bridge.user(), other, List.of())).getFirst().applicationId();
    bridge.run(
        Transaction.call(bridge.user(), id, List.of())
            .withOnCompletion(OnCompletion.UPDATE)
            .withPrograms(ours.approval(), ours.clearState()));

    Application updated = bridge.algod().client().application(id);
    assertEquals(ours.approval(), updated.approvalProgram());
    assertFalse(CompiledApp.load("Greeter").matches(updated));
  }

  @Test
  void nothingIsSignedForAnotherNetworkThanTheExpectedOne() throws IOException {
    Algod client = bridge.algod().client();
    Bytes32 genesis = client.genesisHash();
    AppSettings settings = bridge.reader().globals().settings();
    Deployer misled = new Deployer(client, bridge.admin(), Optional.of(genesis.not()));
    RsmId chain = new RsmId(77);
    Bytes table = bridge.connect(1, 2).firstTable();
    List<Transaction> calls = List.of(bridge.inbox().pad(bridge.admin(), 0));
    long round = bridge.round();

    TestBridge.assertRejected("another network", () -> misled.deploy(settings));
    TestBridge.assertRejected(
        "another network", () -> misled.connect(bridge.apps(), TestBridge.route(chain), 2, table));
    TestBridge.assertRejected(
        "another network",
        () ->
            new BridgeCaller(client, bridge.apps())
                .execute(Optional.of(genesis.not()), bridge.admin(), calls));
    assertEquals(round, bridge.round());

    BridgeApps apps = new Deployer(client, bridge.admin(), Optional.of(genesis)).deploy(settings);
    assertEquals(Optional.of(apps), BridgeReader.find(client, apps.outbox().id()));
  }

  @Test
  @Tag("AVM-2")
  void theInboxAcceptsTheCertificatesOfTheConnectorKit() throws IOException {
    RsmId chain = new RsmId(77);
    RemoteChain kit =
        new RemoteChain(
            new StreamId(chain, TestBridge.CHAIN),
            ShortAddresses.ofApplication(bridge.inbox().id()),
            Optional.of(TestRemote.OUTBOX));
    bridge.deployer().connect(bridge.apps(), TestBridge.route(chain), 2, kit.firstSet());
    StakeTable table = StoredTable.decode(chain, kit.firstSet()).table();
    Delivery delivery = kit.delivery(1, 3);

    bridge.run(bridge.inbox().accept(bridge.user(), delivery, table, TestRemote.OUTBOX));
    bridge.run(
        delivery.entries().stream()
            .map(entry ->
                bridge
                    .inbox()
                    .execute(bridge.user(), chain, TestRemote.SUBMITTER, entry, Bytes.EMPTY))
            .toList());

    assertEquals(
        List.of(new AppEvent.Accepted(chain, 1, 3, 3, kit.delivery(4, 4).previousAcc())),
        bridge.events(AppEvent.Accepted.class));
    // The kit's fees are 2^95 each, so their sum needs more than 96 bits.
    assertEquals(
        Bytes.fromHexString(
            "01" + "0000000000000001" + "00000001800000000000000000000000" + "020202"),
        bridge.events(AppEvent.Sent.class).getLast().entry().payload());
  }

  @Test
  void noApplicationCanBeUpdatedDeletedOrOptedIn() {
    Programs other = CompiledApp.load("Greeter").programs();
    List<Bytes> pad = AbiMethod.of("pad(uint64)void").encode(0);
    for (long id : List.of(bridge.outbox().id(), bridge.inbox().id(), bridge.registry().id())) {
      for (List<Bytes> arguments : List.of(pad, List.<Bytes>of())) {
        Transaction call = Transaction.call(bridge.admin(), id, arguments);
        String reason = "app=" + id;
        bridge.assertRefused(
            reason,
            call.withOnCompletion(OnCompletion.UPDATE)
                .withPrograms(other.approval(), other.clearState()));
        bridge.assertRefused(reason, call.withOnCompletion(OnCompletion.DELETE));
        bridge.assertRefused(reason, call.withOnCompletion(OnCompletion.OPT_IN));
      }
    }
  }

  @Test
  void onlyTheBridgeCallsTheOutboxsInnerMethods() throws IOException {
    RsmId chain = bridge.connect(4, 2).chain();
    TestRecipient other = TestRecipient.deploy(bridge);
    BridgeAddress key = TestRemote.SUBMITTER;
    List<List<Bytes>> calls =
        List.of(
            AbiMethod.of("send_system(uint64,byte[20],byte[])void").encode(chain, key, Bytes.of(5)),
            AbiMethod.of("request_receipt(uint64)void").encode(chain),
            AbiMethod.of("note_adoption(uint64,uint64)void").encode(chain, 2),
            AbiMethod.of("receive_confirmation(uint64,uint64)void").encode(chain, 1),
            AbiMethod.of("begin_epoch(uint64)byte[]").encode(2),
            AbiMethod.of("announce(uint64,byte[])void").encode(chain, Bytes.of(3)),
            AbiMethod.of("keep(uint64,byte[32])void").encode(chain, Hash32.ZERO),
            AbiMethod.of("release(uint64,byte[32])void").encode(chain, Hash32.ZERO),
            AbiMethod.of("receive_receipt(uint64,uint64,uint64,byte[20])void")
                .encode(chain, 1, 1, key),
            AbiMethod.of("pay_validator(uint64,byte[20],uint64,uint512,uint512)uint64")
                .encode(chain, key, 0, 1, 1),
            AbiMethod.of("end_notice(uint64)void").encode(chain),
            AbiMethod.of("receive_notice(uint64,uint64,bool)void").encode(chain, 1, true),
            AbiMethod.of("receive_disturbance(uint64)void").encode(chain),
            AbiMethod.of("note_pause(uint64,uint64)void").encode(chain, 1));
    for (List<Bytes> arguments : calls) {
      bridge.assertRefused(
          "only the bridge's applications",
          Transaction.call(bridge.admin(), bridge.outbox().id(), arguments));
      bridge.assertRefused(
          "only the bridge's applications", other.call(bridge.outbox().id(), arguments));
    }
  }

  @Test
  void rolesAreCheckedAndCanBeHandedOver() throws IOException {
    TestRemote remote = bridge.connect(4, 2);
    Signer user = bridge.user();
    bridge.assertRefused(
        "only the administrator", bridge.outbox().open(user, TestBridge.route(new RsmId(5))));
    bridge.assertRefused("only the administrator", bridge.outbox().setAdmin(user, user.address()));
    bridge.assertRefused(
        "does not have this role",
        bridge.inbox().addSource(user, new RsmId(5), 2, remote.firstTable()));
    bridge.assertRefused(
        "does not have this role", bridge.inbox().pause(bridge.admin(), remote.chain()));
    bridge.assertRefused(
        "already set",
        bridge
            .outbox()
            .setWriters(
                bridge.admin(),
                bridge.inbox().id(),
                bridge.registry().id(),
                bridge.apps().tokenBridge(bridge.algod().client())));
    bridge.assertRefused(
        "already initialized", bridge.registry().initialize(user, TestBridge.RULES));
    bridge.assertRefused(
        "already connected",
        bridge.inbox().addSource(bridge.admin(), remote.chain(), 2, remote.firstTable()));

    bridge.run(
        bridge.outbox().setGuardian(bridge.admin(), user.address()),
        bridge.outbox().setAdmin(bridge.admin(), Address.ZERO));

    bridge.assertRefused(
        "only the administrator", bridge.outbox().setPrice(bridge.admin(), remote.chain(), 1));
    bridge.run(bridge.inbox().pause(user, remote.chain()));
    assertEquals(bridge.round(), remote.source().stoppedRound());
  }

  @Test
  @Tag("AVM-2")
  void aSetOfMoreThan126ValidatorsIsRefusedAtConnect() {
    TestBridge.assertRejected("more than 126 validators", () -> bridge.connect(127, 2));
  }

  @Test
  @Tag("AVM-3")
  void aLongerWindowNeedsMorePages() throws IOException {
    TestBridge slow = new TestBridge(bridge.algod(), TestBridge.RULES, 101);
    slow.activate(TestKey.sorted("local", 1));
    int pages = (int) slow.reader().globals().settings().pagesMin();

    TestBridge.assertRejected("the window needs more pages", () -> slow.connect(1, pages - 1));
    assertEquals(pages, slow.connect(1, pages).source().pagesMax());
  }

  @Test
  void aFailedCreationIsExplained() {
    AppSettings settings = new AppSettings(TestBridge.CHAIN, Address.ZERO, 0, 0, TestBridge.RULES);
    TestBridge.assertRejected(
        "Inbox: the window is out of range", () -> bridge.deployer().deploy(settings));
  }
}
