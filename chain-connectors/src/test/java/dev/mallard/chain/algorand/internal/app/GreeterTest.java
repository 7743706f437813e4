package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.chain.algorand.internal.contracts.model.CompiledApp;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@Tag("clients")
@ExtendWith(SharedAlgod.class)
class GreeterTest {
  private static final AbiMethod GREET = AbiMethod.of("greet(pay,byte[])uint64");

  private final TestBridge bridge;
  private final TestRemote remote;
  private final long id;

  GreeterTest(DevAlgod algod) throws IOException {
    bridge = TestBridge.start(algod, 1);
    remote = bridge.connect(4, 2);
    List<Bytes> create = AbiMethod.of("create(uint64)void").encode(bridge.outbox().id());
    id =
        bridge
            .run(Transaction.create(bridge.user(), CompiledApp.load("Greeter").programs(), create))
            .getFirst()
            .applicationId();
    bridge.run(
        AbiMethod.of("set_peer(uint64,byte[20])void")
            .payAndCall(bridge.user(), id, Deposits.ACCOUNT, remote.chain(), TestRemote.DAPP));
  }

  @Test
  void itSendsGreetingsAndCountsTheirOutcomes() throws IOException {
    bridge.run(GREET.payAndCall(bridge.user(), id, TestBridge.ALGO, TestRecipient.utf8("hello")));
    bridge.run(GREET.payAndCall(bridge.user(), id, TestBridge.ALGO, Bytes.repeat((byte) 'a', 100)));
    assertEquals(TestRecipient.utf8("hello"), remote.sent().getFirst().payload());
    assertEquals(0, bridge.surplus(id));

    remote.deliver(
        remote.system(SystemPayloads.answer(remote.sent().get(0), Outcome.EXECUTED, Bytes.EMPTY)));
    remote.deliver(remote.system(SystemPayloads.failure(remote.sent().get(1), "no")));

    assertEquals(
        List.of(Optional.of(1L), Optional.of(1L)),
        List.of(state().uint64("delivered"), state().uint64("failed")));
  }

  @Test
  void itKeepsTheNewestGreetingInAnyOrderOfExecution() throws IOException {
    OutboxEntry older = greeting(TestRecipient.utf8("older"));
    OutboxEntry newer = greeting(Bytes.repeat((byte) 'n', 100));

    remote.deliver(newer);
    remote.deliver(older);

    assertEquals(Optional.of(newer.payload()), state().bytes("greeting"));
    assertEquals(
        SystemPayloads.answer(newer, Outcome.EXECUTED, TestRecipient.utf8("thanks")),
        remote.sent().getFirst().payload());
  }

  @Test
  void itRefusesOtherCallersAndOtherChains() throws IOException {
    TestRemote other = bridge.connect(4, 2);
    OutboxEntry foreign = other.message(ShortAddresses.ofApplication(id), 0, Bytes.EMPTY);
    other.acceptAll();
    Transaction direct =
        AbiMethod.of("on_message(uint64,uint64,byte[20],byte[])(bool,byte[])")
            .call(bridge.user(), id, remote.chain(), 1, TestRemote.DAPP, Bytes.EMPTY);

    assertEquals("Greeter: the sender is not the peer", failure(other.execute(foreign)));
    assertEquals("Greeter: only the Inbox may call this", failure(direct));
  }

  private String failure(Transaction call) {
    String reason =
        String.valueOf(
            assertThrows(AlgodException.Rejected.class, () -> bridge.run(call)).getMessage());
    return BridgeApps.explain(
        reason,
        failed -> failed == id ? Optional.of(CompiledApp.load("Greeter")) : Optional.empty());
  }

  private OutboxEntry greeting(Bytes text) {
    return remote.message(
        ShortAddresses.ofApplication(id), OutboxEntry.ANSWER | OutboxEntry.RECEIPT, text);
  }

  private Application state() throws IOException {
    return bridge.algod().client().application(id);
  }
}
