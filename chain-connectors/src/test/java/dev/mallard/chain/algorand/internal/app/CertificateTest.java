package dev.mallard.chain.algorand.internal.app;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.PayloadHash;
import dev.mallard.chain.algorand.internal.abi.AbiMethod;
import dev.mallard.chain.algorand.internal.abi.AbiValues;
import dev.mallard.chain.algorand.internal.algod.Algod;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.Congestion;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.contracts.model.AppEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.EntryHeader;
import dev.mallard.chain.algorand.internal.contracts.model.StoredTable;
import dev.mallard.chain.algorand.internal.plan.BridgeCaller;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.CertificateVerifier;
import dev.mallard.chain.algorand.internal.transactions.calls.InboxClient;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("clients")
@Tag("AVM-2")
@ExtendWith(SharedAlgod.class)
class CertificateTest {
  private final TestBridge bridge;

  CertificateTest(DevAlgod algod) throws IOException {
    bridge = TestBridge.start(algod, 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {85, 126})
  void theLargestSetCertifiesAFullDeliveryThatEndsWithTheLargestUpdate(int signers)
      throws IOException {
    TestRemote remote = bridge.connect(126, 2);
    remote.deliver(message(remote));
    IntStream.range(0, 63).forEach(i -> message(remote));
    OutboxEntry update = remote.system(remote.newTable(2, 126));

    bridge.run(remote.accept(remote.delivery(2, 65, 1, signers)));

    assertEquals(Optional.of(remote.table(2)), trusted(remote));
    assertEquals(SystemPayloads.confirmation(2), remote.sent().getLast().payload());
    assertEquals(Outcome.EXECUTED, remote.deliver(update).outcome());
    message(remote);
    bridge.assertRefused(
        "too little stake has signed", remote.accept(remote.delivery(66, 66, 2, 84)));
    bridge.run(remote.accept(remote.delivery(66, 66, 2, signers)));
    bridge.assertSolvent();
  }

  @Test
  void anUpdateTakesEffectWhenItIsAcceptedAndCannotBeHidden() throws IOException {
    TestRemote remote = bridge.connect(19, 2);
    OutboxEntry update = remote.system(remote.newTable(2, 4));
    message(remote);
    bridge.assertRefused("the payload differs from its hash", changed(remote, 1, 7, Bytes.EMPTY));
    bridge.assertRefused(
        "the last entry differs",
        changed(remote, 1, 6, EntryHeader.of(update.withPayload(Bytes.of(5))).fields()));

    bridge.run(remote.accept(1));

    assertEquals(Optional.of(remote.table(2)), trusted(remote));
    assertEquals(
        List.of(new AppEvent.TableAdopted(remote.chain(), 2)),
        bridge.events(AppEvent.TableAdopted.class));
    Delivery byOldSet = remote.delivery(2, 2, 1, 19);
    assertThrows(AlgodException.Rejected.class, () -> bridge.run(remote.accept(byOldSet)));
    bridge.run(remote.accept(2));
  }

  @Test
  void anInvalidUpdateFailsAndTheSetStays() throws IOException {
    TestRemote remote = bridge.connect(4, 2);
    Bytes table = remote.newTable(2, 4);
    Bytes withRepeatedRow = Bytes.concatenate(table, table.slice(table.size() - 32));
    for (Bytes payload :
        List.of(
            withRepeatedRow,
            table.slice(0, 50),
            remote.newTable(3, 4),
            Bytes.of(3),
            Bytes.of(9),
            Bytes.EMPTY)) {
      assertEquals("the system entry is invalid", remote.deliver(remote.system(payload)).reason());
    }
    assertEquals(Optional.of(remote.table(1)), trusted(remote));
  }

  /** This is why a chain whose sets can grow beyond 126 members must not be connected. */
  @Test
  void anUpdateToMoreThan126MembersCannotBeAccepted() throws IOException {
    TestRemote remote = bridge.connect(4, 2);
    remote.system(remote.newTable(2, 127));
    bridge.assertRefused("the payload differs from its hash", remote.accept(1));
  }

  @Test
  @Tag("AVM-3")
  void entriesAreAcceptedInOrderAndOnlyOnce() throws IOException {
    TestRemote remote = bridge.connect(4, 2);
    IntStream.range(0, 70).forEach(i -> message(remote));
    bridge.assertRefused("earlier entries are missing", remote.accept(remote.delivery(2, 3, 1, 3)));
    bridge.assertRefused("at most 64 entries", remote.accept(65));
    bridge.run(remote.accept(2));
    bridge.run(remote.execute(remote.entry(2)));
    bridge.assertRefused("already accepted", remote.accept(remote.delivery(1, 2, 1, 3)));

    bridge.run(remote.accept(remote.delivery(1, 4, 1, 3)));

    assertEquals(List.of(1L, 3L, 4L), remote.page(1).orElseThrow().pending());
    assertEquals(3, bridge.events(AppEvent.Accepted.class).getLast().firstIndex());
    bridge.assertRefused("the entry is not pending", remote.execute(remote.entry(5)));
  }

  @Test
  void aCertificateNeedsTheVerifiersCallForThisDigestAndTheseKeys() throws IOException {
    TestRemote remote = bridge.connect(4, 2);
    message(remote);
    message(remote);
    Delivery delivery = remote.delivery(1, 1, 1, 3);
    List<Transaction> calls = remote.accept(delivery);
    AbiValues noted = arguments(calls, InboxClient.NOTE_SIGNERS, 0);
    long inbox = bridge.inbox().id();

    bridge.assertRefused("too little stake has signed", remote.accept(remote.delivery(1, 1, 1, 2)));
    bridge.assertRefused(
        "the CertificateVerifier must send",
        InboxClient.NOTE_SIGNERS.call(bridge.user(), inbox, noted.values().toArray()),
        calls.getLast());
    bridge.assertRefused("for another attestation", remote.accept(2).getFirst(), calls.getLast());
    bridge.assertRefused("by other keys", changed(remote, 1, 5, Bytes.of(0, 1, 2)));
    bridge.assertRefused("the signers must ascend", changed(remote, 1, 5, Bytes.of(3, 3, 3)));
    bridge.assertRefused("for another attestation", changed(remote, 1, 3, 9));
    Bytes hashAndAByte = Bytes.concatenate(Bytes.of(0), Bytes.wrap(remote.hash(1).toBytes()));
    bridge.assertRefused("extraction end 64 is beyond length", changed(remote, 1, 2, hashAndAByte));
    Signer withTwoSignatures = CertificateVerifier.signer(delivery.signatures().slice(0, 128));
    bridge.assertRefused(
        "rejected by logic",
        InboxClient.NOTE_SIGNERS.call(withTwoSignatures, inbox, noted.values().toArray()),
        calls.getLast());
    bridge.assertRefused(
        "rejected by logic",
        bridge.inbox().accept(bridge.user(), delivery, remote.table(1), TestRemote.INBOX));

    bridge.run(calls);
    assertEquals(1, remote.source().count());
  }

  @Test
  void theVerifierRefusesToBeRekeyed() throws IOException {
    TestRemote remote = bridge.connect(4, 2);
    message(remote);
    List<Transaction> calls = remote.accept(1);
    Address thief = bridge.user().address();
    bridge.algod().fund(CertificateVerifier.ADDRESS, TestBridge.ALGO);
    Transaction funding = pay(CertificateVerifier.ADDRESS, 1_000);
    Signer withoutSignatures = CertificateVerifier.signer(Bytes.EMPTY);
    Transaction empty =
        InboxClient.NOTE_SIGNERS
            .call(
                withoutSignatures,
                bridge.inbox().id(),
                Hash32.ZERO,
                PayloadHash.SHA_256.digest(Bytes.EMPTY))
            .withFee(1_000);

    bridge.assertRefused("rejected by logic", calls.getFirst().withRekeyTo(thief), calls.getLast());
    TestBridge.assertRejected(
        "rejected by logic", () -> bridge.algod().send(funding, empty.withRekeyTo(thief)));
    TestBridge.assertRejected(
        "rejected by logic",
        () ->
            bridge
                .algod()
                .send(
                    funding,
                    Transaction.pay(withoutSignatures, thief, 0)
                        .withRekeyTo(thief)
                        .withFee(1_000)));

    bridge.algod().send(funding, empty);
    bridge.run(remote.accept(1));
    assertEquals(1, remote.source().count());
  }

  @Test
  void theVerifierPaysOnlyAFeeThatItHasJustReceived() throws IOException {
    TestRemote remote = bridge.connect(4, 2);
    message(remote);
    Transaction call = remote.accept(1).getFirst().withFee(1_000);
    DevAlgod algod = bridge.algod();
    algod.fund(CertificateVerifier.ADDRESS, TestBridge.ALGO);

    TestBridge.assertRejected("rejected by logic", () -> algod.send(call));
    for (Transaction before :
        List.of(pay(CertificateVerifier.ADDRESS, 999), pay(bridge.admin().address(), 1_000))) {
      TestBridge.assertRejected("rejected by logic", () -> algod.send(before, call));
    }
    algod.send(pay(CertificateVerifier.ADDRESS, 1_000), call);
  }

  @Test
  void eachTransactionOfTheLargestDeliveryPaysTheFeeOfACongestedPool() throws IOException {
    TestRemote remote = bridge.connect(126, 2);
    IntStream.range(0, 63).forEach(i -> message(remote));
    remote.system(remote.newTable(2, 126));
    bridge.algod().fund(CertificateVerifier.ADDRESS, Deposits.ACCOUNT);
    long balance = bridge.balance(bridge.user().address());
    Algod algod = bridge.algod().client();

    Plan.Ready plan =
        new BridgeCaller(algod, bridge.apps())
            .planner(bridge.user())
            .plan(remote.accept(remote.delivery(1, 64, 1, 126)), Congestion.params(algod, 16))
            .orThrow();
    algod.sendAndWait(plan.signed());

    for (int i = 0; i < plan.group().transactions().size(); i++) {
      MsgpackMap fields = plan.group().unsigned().get(i).get("txn").map();
      int bytes = plan.group().transactions().get(i).sender().sign(fields).encoded().size();
      assertTrue(fields.get("fee").uint64() >= 16L * bytes, "the fee of transaction " + i);
    }
    assertEquals(64, remote.source().count());
    assertEquals(balance - plan.fee(), bridge.balance(bridge.user().address()));
  }

  private Transaction pay(Address receiver, long microAlgos) {
    return Transaction.pay(bridge.user(), receiver, microAlgos).withFee(1_000);
  }

  private static OutboxEntry message(TestRemote remote) {
    return remote.message(TestRemote.DAPP, 0, Bytes.of(7));
  }

  private Optional<StakeTable> trusted(TestRemote remote) throws IOException {
    return bridge.reader().trustedTable(remote.chain(), remote.source()).map(StoredTable::table);
  }

  /** Returns a valid delivery in which one argument of {@code accept} is replaced. */
  private List<Transaction> changed(TestRemote remote, long last, int argument, Object value)
      throws IOException {
    List<Transaction> calls = remote.accept(last);
    Object[] values =
        arguments(calls, InboxClient.ACCEPT, 1).values().stream()
            .map(each -> each instanceof AbiValues tuple ? tuple.values() : each)
            .toArray();
    values[argument] = value;
    return List.of(
        calls.getFirst(), InboxClient.ACCEPT.call(bridge.user(), bridge.inbox().id(), values));
  }

  private AbiValues arguments(List<Transaction> calls, AbiMethod method, int place)
      throws IOException {
    Plan.Ready plan = bridge.plan(calls);
    return method
        .decodeArguments(plan.simulation().transactions().get(plan.firstCall() + place).arguments())
        .orElseThrow();
  }
}
