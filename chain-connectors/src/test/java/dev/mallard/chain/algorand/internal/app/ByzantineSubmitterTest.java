package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.EntryHeader;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.transactions.BoxReference;
import dev.mallard.chain.algorand.internal.transactions.OnCompletion;
import dev.mallard.chain.algorand.internal.transactions.References;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * No submitter can turn a deliverable message into a failure: after each attempt, it is still
 * executed.
 */
@Tag("clients")
@Tag("AVM-4")
@ExtendWith(SharedAlgod.class)
class ByzantineSubmitterTest {
  private final TestBridge bridge;
  private final TestRemote remote;
  private final TestRecipient recipient;
  private final OutboxEntry message;

  ByzantineSubmitterTest(DevAlgod algod) throws IOException {
    bridge = TestBridge.start(algod, 1);
    remote = bridge.connect(4, 2);
    recipient = TestRecipient.deploy(bridge);
    message = remote.message(recipient.address(), OutboxEntry.RECEIPT, TestRecipient.READ_BOX);
    remote.acceptAll();
  }

  @AfterEach
  void anotherAccountExecutesTheMessage() throws IOException {
    Signer honest = bridge.guardian();
    bridge.run(
        bridge.inbox().execute(honest, remote.chain(), TestRemote.SUBMITTER, message, Bytes.EMPTY));
    assertEquals(
        List.of(Outcome.EXECUTED),
        remote.settled().stream().map(AppEvent.Settled::outcome).toList());
    assertEquals(1, recipient.state("messages"));
  }

  @Test
  void omittingTheRecipientOrItsBoxAborts() throws IOException {
    List<Transaction> planned = planned();
    assertAborts("unavailable App", planned.stream().map(call -> without(call, true)).toList());
    assertAborts(
        "invalid Box reference", planned.stream().map(call -> without(call, false)).toList());
  }

  @Test
  void omittingFeeOrBudgetAborts() throws IOException {
    Plan.Ready plan = bridge.plan(List.of(remote.execute(message)));
    List<Transaction> underpaid = new ArrayList<>(plan.group().transactions());
    underpaid.set(0, underpaid.getFirst().withFee(plan.fee() - 1));
    assertAborts("fee", underpaid);

    OutboxEntry hungry = remote.message(recipient.address(), 0, TestRecipient.burn(2));
    remote.acceptAll();
    Plan.Ready withBudget = bridge.plan(List.of(remote.execute(hungry)));
    List<Transaction> starved = new ArrayList<>(withBudget.group().transactions());
    starved.set(
        0,
        bridge
            .inbox()
            .pad(bridge.user(), 0)
            .withReferences(starved.getFirst().references())
            .withFee(withBudget.fee()));
    assertAborts("budget exceeded", starved);
  }

  @Test
  void anotherPayloadOrHeaderAborts() throws IOException {
    bridge.assertRefused("the payload differs from its hash", withoutPayload(InboxClient.EXECUTE));
    bridge.assertRefused(
        "differs from the accepted one",
        remote.execute(message.withPayload(Bytes.wrap(new byte[3_001]))));
    bridge.assertRefused(
        "differs from the accepted one", remote.execute(message.at(1, OutboxEntry.ASK)));
  }

  @Test
  void acceptingWithoutExecutingLeavesAWholeWindow() throws IOException {
    bridge.assertRefused("the entry's window is open", remote.giveUp(message));
    remote.passWindow(message, 0);
    bridge.assertRefused("the entry's window is open", remote.giveUp(message));
  }

  @Test
  void withholdingThePayloadCostsASecondWindow() throws IOException {
    remote.passWindow(message, TestBridge.WINDOW_ROUNDS);
    bridge.assertRefused("the entry's window is open", withoutPayload(InboxClient.GIVE_UP));
  }

  @Test
  void theCallCannotBeWrappedInOtherCode() throws IOException {
    Signer user = bridge.user();
    Transaction harmless =
        Transaction.call(user, recipient.id(), List.of(TestRecipient.utf8("break"), Bytes.of(0)));
    Transaction payment = Transaction.pay(user, user.address(), 0);

    bridge.assertRefused(
        "an application may not settle",
        recipient.call(bridge.inbox().id(), arguments(InboxClient.EXECUTE, message.payload())));
    bridge.assertRefused("the group may only call the Inbox", harmless, remote.execute(message));
    bridge.assertRefused("the group may only call the Inbox", remote.execute(message), harmless);
    bridge.assertRefused("the group may only call the Inbox", remote.execute(message), payment);
  }

  @Test
  void aReceiptCannotBeSuppressedByACallThatOnlyLooksLikeTheNext() throws IOException {
    OutboxEntry next = remote.message(recipient.address(), 0, TestRecipient.SUCCEED);
    remote.acceptAll();
    Transaction first = remote.execute(message);
    bridge.assertRefused(
        "the entry is not pending",
        first,
        remote.execute(next.at(2, 0)),
        remote.execute(next.at(3, 0)));
    for (OnCompletion action : List.of(OnCompletion.OPT_IN, OnCompletion.CLEAR_STATE)) {
      assertThrows(
          AlgodException.Rejected.class,
          () -> bridge.run(first, remote.execute(next).withOnCompletion(action)));
    }
  }

  /** A node must therefore try an entry in a group of its own before the entry's window ends. */
  @Test
  void aRecipientThatFailsOnlyAfterSimulationAbortsItsWholeGroup() throws IOException {
    TestRecipient hostile = TestRecipient.deploy(bridge);
    OutboxEntry bait = remote.message(hostile.address(), 0, TestRecipient.SUCCEED);
    remote.acceptAll();
    Plan.Ready both = bridge.plan(List.of(remote.execute(message), remote.execute(bait)));

    hostile.setBroken(true);

    assertAborts("app=" + hostile.id(), both.group().transactions());
  }

  private List<Transaction> planned() throws IOException {
    return bridge.plan(List.of(remote.execute(message))).group().transactions();
  }

  /** Removes the references to the recipient's boxes, and optionally that to the recipient. */
  private Transaction without(Transaction call, boolean isWithoutApplication) {
    References all = call.references();
    List<Long> applications = new ArrayList<>(all.applications());
    if (all.boxes().stream().anyMatch(box -> box.applicationId() == recipient.id())) {
      applications.add(recipient.id());
    }
    applications.removeIf(id -> isWithoutApplication && id == recipient.id());
    List<BoxReference> boxes =
        all.boxes().stream()
            .map(box -> box.applicationId() == recipient.id() ? BoxReference.EXTRA_IO : box)
            .toList();
    return call.withReferences(new References(all.accounts(), applications, all.assets(), boxes));
  }

  private void assertAborts(String reason, List<Transaction> group) {
    TestBridge.assertRejected(reason, () -> bridge.algod().send(group.toArray(Transaction[]::new)));
  }

  private Transaction withoutPayload(AbiMethod method) {
    return Transaction.call(bridge.user(), bridge.inbox().id(), arguments(method, Bytes.EMPTY));
  }

  private List<Bytes> arguments(AbiMethod method, Bytes payload) {
    return method.encode(
        remote.chain(),
        message.index(),
        TestRemote.SUBMITTER,
        EntryHeader.of(message).fields(),
        Bytes.EMPTY,
        payload);
  }
}
