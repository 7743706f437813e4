package dev.mallard.chain.algorand.internal.token;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.algod.ExecutedTransaction;
import dev.mallard.chain.algorand.internal.algod.Simulation;
import dev.mallard.chain.algorand.internal.app.SystemPayloads;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestRecipient;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.codec.MsgpackMap;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.contracts.model.Tickets;
import dev.mallard.chain.algorand.internal.plan.Plan;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Programs;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transfer counts only the payments that belong to its call. */
@Tag("clients")
@Tag("AVM-6")
class DepositsTest extends TokenFixture {
  DepositsTest(DevAlgod algod) throws IOException {
    super(algod);
  }

  @Test
  void aSenderPaysExactlyTheQuoteAndTheAmount() throws IOException {
    long quote = quote();
    long before = balance(algo, holder.address());
    TokenClient.Transfer transfer = transfer(algo, 10, other.address());
    bridge.assertRefused("the payment is too low", client.send(holder, quote - 1, transfer));

    ExecutedTransaction call =
        bridge.runPaidBy(bridge.user(), client.send(holder, ALGO, transfer)).getLast();

    assertEquals(before - quote - 10, balance(algo, holder.address()));
    BridgeAddress ticket = Tickets.ofTransfer(holder.address(), transfer.nonce());
    assertEquals(
        List.of(new TokenEvent.Sent(peer.chain(), 1, ticket, holder.address(), 0, BigInteger.TEN)),
        TokenEvent.of(client, call));
    assertEquals(
        Bytes.concatenate(
            algo.bytes(),
            Bytes32.leftPad(Bytes.of(10)),
            Bytes.wrap(ticket.toBytes()),
            TestPeer.HOLDER),
        remote.sent().getLast().payload());
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void theFeeAndADepositOfAlgoMustBePlainPaymentsOfTheCaller(int position) throws IOException {
    Transaction payment = Transaction.pay(other, client.address(), ALGO);
    List<Transaction> group = client.send(other, ALGO, transfer(algo, 10, other.address()));

    assertRefused(
        "must go to the application",
        group,
        position,
        Transaction.pay(other, holder.address(), ALGO));
    assertRefused(
        "the caller must send", group, position, Transaction.pay(holder, client.address(), ALGO));
    // Another authorizer would make algod refuse the call before it runs.
    assertRefused("must not rekey", group, position, payment.withRekeyTo(other.address()));
    // A closed account can still send an empty payment.
    assertRefused(
        "must not close out",
        client.send(other, ALGO, transfer(algo, 0, other.address())),
        position,
        payment.withCloseTo(client.address()));
  }

  @Test
  void aDepositOfAnAssetMustBeAPlainTransferOfTheCaller() throws IOException {
    Signer issuer = bridge.admin();
    List<Transaction> group = sending(usd, 10);
    MsgpackMap empty =
        MsgpackMap.EMPTY.with("type", "axfer").withFixedBytes("arcv", client.address().bytes());
    MsgpackMap fields = empty.with("xaid", usdAsset.id()).with("aamt", 10L);
    send(usd, 10);

    assertRefused(
        "must go to the application",
        group,
        1,
        Transaction.transferAsset(holder, usdAsset.id(), holder.address(), BigInteger.TEN));
    assertRefused("the caller must send", group, 1, Transaction.ofFields(issuer, fields));
    assertRefused("must not rekey", group, 1, group.get(1).withRekeyTo(holder.address()));
    assertRefused(
        "must not close out",
        group,
        1,
        Transaction.ofFields(holder, fields.withFixedBytes("aclose", client.address().bytes())));
    assertRefused("names no asset", group, 1, Transaction.ofFields(holder, empty));
    for (Address victim : List.of(holder.address(), client.address())) {
      assertRefused(
          "must not be a clawback",
          client.send(issuer, ALGO, transfer(usd, 10, issuer.address())),
          1,
          Transaction.ofFields(issuer, fields.withFixedBytes("asnd", victim.bytes())));
    }
    assertRefused("transaction type is pay", group, 0, Transaction.ofFields(holder, fields));
  }

  @Test
  void onePaymentCannotServeTwoCallsOrBothPurposes() throws IOException {
    List<Transaction> first = sending(algo, ALGO);
    List<Transaction> second = sending(algo, ALGO);
    Transaction addSlot = client.addSlots(holder, peer.chain(), 1).getLast();

    bridge.assertRefused("the deposit is no payment", join(first, second.subList(2, 3)));
    bridge.assertRefused("transaction type is pay", join(first, second.subList(1, 3)));
    bridge.assertRefused("transaction type is pay", join(first, List.of(addSlot)));
    bridge.assertRefused(
        "the deposit is no payment", first.get(0), first.get(1), addSlot, first.get(2));
    bridge.assertRefused("would result negative", first.subList(1, 3));

    bridge.run(join(first, second));
    assertEquals(2 * ALGO, available(algo));
  }

  @Test
  void aTokenLeavesOnlyTowardsAChainThatItIsRegisteredFor() throws IOException {
    TestPeer second = TestPeer.connect(bridge, 0);
    assertArrives(ether, 10, holder.address());
    for (Origin token : List.of(algo, usd, ether)) {
      TestBridge.assertRejected(
          "not registered for this chain", () -> second.send(holder, asset(token), 1));
    }
    TestBridge.assertRejected(
        "only returns to its origin", () -> second.registerHome(etherAsset.id()));
  }

  @Test
  void aCopyOfAWrappedAssetIsATokenOfItsOwn() throws IOException {
    MsgpackMap params =
        MsgpackMap.EMPTY
            .with("t", 10L)
            .withFixedBytes("am", Bytes32.rightPad(ether.bytes()))
            .withFixedBytes("r", client.address().bytes());
    long copy =
        bridge
            .run(
                Transaction.ofFields(
                    holder, MsgpackMap.EMPTY.with("type", "acfg").with("apar", params)))
            .getFirst()
            .createdAsset();
    TestBridge.assertRejected("must optin", () -> peer.send(holder, copy, 10));

    Origin origin = peer.registerHome(copy);

    assertEquals(origin.bytes(), send(origin, 10).payload().slice(0, Origin.BYTES));
    assertEquals(Optional.empty(), tokens.wrappedBy(copy));
  }

  @Test
  void anAssetThatIsFrozenByDefaultMovesOnlyBetweenUnfrozenAccounts() throws IOException {
    MsgpackMap params =
        MsgpackMap.EMPTY
            .with("t", 10L)
            .with("df", true)
            .withFixedBytes("f", holder.address().bytes());
    long id =
        bridge
            .run(
                Transaction.ofFields(
                    holder, MsgpackMap.EMPTY.with("type", "acfg").with("apar", params)))
            .getFirst()
            .createdAsset();
    Origin origin = peer.registerHome(id);
    bridge.assertRefused("frozen", sending(origin, 10));

    new TestAsset(bridge.algod().client(), holder, id).freeze(client.address(), false);
    send(origin, 10);
    bridge.run(Transaction.optIn(other, id));

    assertRejected("the recipient is frozen", arrival(origin, 10, other.address()));
    assertArrives(origin, 10, holder.address());
  }

  @Test
  void aTransferThatCouldNotArriveOrBeRefundedIsRefused() throws IOException {
    bridge.assertRefused("the amount is zero", sending(usd, 0));
    for (Address refundTo : List.of(new Address(Bytes32.ZERO), client.address())) {
      TestBridge.assertRejected("cannot receive tokens", () -> send(usd, 1, refundTo));
    }
    bridge.assertRefused("the peer is not bound", sendingTo(new RsmId(5), TestPeer.HOLDER, 0, 0));
    bridge.assertRefused(
        "the recipient is missing", sendingTo(peer.chain(), Bytes.wrap(new byte[20]), 0, 0));
    bridge.assertRefused(
        "must have 20 bytes", sendingTo(peer.chain(), holder.address().bytes(), 0, 0));
    bridge.assertRefused(
        "the deadline is out of range",
        sendingTo(peer.chain(), TestPeer.HOLDER, bridge.now() - 1, 0));
    bridge.assertRefused(
        "the gas limit is out of range", sendingTo(peer.chain(), TestPeer.HOLDER, 0, 1_850_001));

    bridge.run(sendingTo(peer.chain(), TestPeer.HOLDER, bridge.now(), 1_850_000));
    OutboxEntry sent = remote.sent().getLast();
    assertEquals(
        List.of(bridge.now(), 2_000_000L), List.of(sent.deadlineSeconds(), sent.gasLimit()));
  }

  @Test
  void aNonceServesEachSenderOnceInEveryStateOfItsTransfer() throws IOException {
    TokenClient.Transfer transfer = transfer(usd, 10, other.address());
    List<Transaction> group = client.send(holder, ALGO, transfer);
    bridge.run(group);
    bridge.assertRefused("the nonce is already used", group);
    BridgeAddress refund = assertWaits(peer.fail(remote.sent().getLast()));
    bridge.assertRefused("the nonce is already used", group);
    bridge.run(client.release(other, refund, holder.address()));
    bridge.assertRefused("the nonce is already used", group);

    bridge.run(client.send(bridge.admin(), ALGO, transfer));
    assertEquals(10, available(usd));
  }

  @Test
  void aSignedTransferStaysValidAfterOthersHaveSent() throws IOException {
    assertArrives(ether, 10, holder.address());
    List<Plan.Ready> signed = new ArrayList<>();
    for (Origin token : List.of(algo, usd, ether)) {
      signed.add(bridge.plan(sending(token, 10)));
    }
    peer.send(other, 0, 5);

    for (Plan.Ready plan : signed.reversed()) {
      bridge.algod().client().sendAndWait(plan.signed());
    }

    assertEquals(
        List.of(15L, 10L, -1L), List.of(available(algo), available(usd), available(ether)));
  }

  /** The message that fills a stream also appends two system entries, which cost more opcodes. */
  @Test
  void aSignedTransferOrMessageStaysValidIfItComesToFillTheStreamUnderANewLimit()
      throws IOException {
    assertArrives(ether, 10, holder.address());
    sendMessages(3_998);
    List<Plan.Ready> signed = new ArrayList<>();
    for (Origin token : List.of(algo, usd, ether)) {
      signed.add(bridge.plan(sending(token, 10)));
      peer.setLimit(token, 1, 1);
    }
    signed.add(bridge.plan(remote.sending(0, Bytes.EMPTY)));
    sendMessages(1);

    for (Plan.Ready plan : signed) {
      assertEquals(
          Optional.empty(),
          bridge.algod().client().simulate(plan.group(), Simulation.Mode.STRICT).failure());
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anApplicationSendsFromAnInnerGroup(boolean isInsideDelivery) throws IOException {
    long sender = deploySender();

    if (isInsideDelivery) {
      remote.deliver(remote.message(ShortAddresses.ofApplication(sender), 0, Bytes.EMPTY));
    } else {
      bridge.run(Transaction.call(other, sender, List.of(Bytes.of(1))));
    }

    OutboxEntry sent = remote.sent().getFirst();
    assertEquals(Tickets.ofTransfer(Address.ofApplication(sender), 1), TestPeer.ticket(sent));
    assertPaysOnce(usd, 10, holder.address(), executing(peer.fail(sent)));
  }

  @Test
  void anInnerCallCannotUseThePaymentsOfTheOuterGroup() throws IOException {
    Transaction forwarded = TestRecipient.deploy(bridge).call(client.id(), arguments());

    assertRefused(
        "would result negative",
        client.send(bridge.user(), ALGO, transfer(algo, 10, holder.address())),
        2,
        forwarded);
  }

  @Tag("AVM-7")
  @Test
  void aTransferToAnAlgorandPeerHasTheFormThatAlgorandAccepts() throws IOException {
    TestRemote network = bridge.connect(1, 2);
    BridgeAddress application = ShortAddresses.ofApplication(1_004);
    bridge.run(client.bindPeer(bridge.admin(), network.chain(), application, 150_000));
    bridge.run(client.registerHome(bridge.admin(), 0, network.chain()));
    bridge.assertRefused("must have 32 bytes", sendingTo(network.chain(), TestPeer.HOLDER, 0, 0));
    bridge.run(sendingTo(network.chain(), other.address().bytes(), 0, 0));
    bridge.run(sendingTo(network.chain(), other.address().bytes(), 0, 0));
    OutboxEntry sent = network.sent().getFirst();

    OutboxEntry mirrored =
        network.append(
            new OutboxEntry(
                0,
                /* sender= */ sent.recipient(),
                /* recipient= */ sent.sender(),
                sent.gasLimit(),
                sent.flags(),
                0,
                sent.fee(),
                sent.payload()));
    OutboxEntry answer = network.system(SystemPayloads.failure(network.sent().getLast(), "no"));
    network.acceptAll();

    assertPaysOnce(algo, 10, other.address(), network.execute(mirrored));
    assertPaysOnce(algo, 10, holder.address(), network.execute(answer));
  }

  /** Deploys {@code token-sender.teal}, and gives it the tokens that it sends. */
  private long deploySender() throws IOException {
    DevAlgod algod = bridge.algod();
    String teal =
        Files.readString(Path.of("src/test/resources/algorand/token-sender.teal"))
            .replace("TMPL_ASSET", Long.toString(usdAsset.id()))
            .replace("TMPL_BRIDGE", Long.toString(client.id()))
            .replace("TMPL_ESCROW", client.address().toString())
            .replace(
                "TMPL_ARGUMENTS",
                arguments().stream()
                    .map(each -> "byte " + each.toHexString() + "; itxn_field ApplicationArgs")
                    .collect(Collectors.joining("\n")));
    Programs programs =
        new Programs(algod.compile(teal), algod.compile("#pragma version 12\nint 1"), 0, 0);
    long id = bridge.run(Transaction.create(other, programs, List.of())).getFirst().applicationId();
    algod.fund(Address.ofApplication(id), 10 * ALGO);
    bridge.run(
        Transaction.call(holder, id, List.of()),
        Transaction.transferAsset(
            holder, usdAsset.id(), Address.ofApplication(id), BigInteger.TEN));
    return id;
  }

  private List<Bytes> arguments() {
    return TokenClient.SEND.encode(peer.chain(), TestPeer.HOLDER, holder.address(), 1, 0, 0);
  }

  private List<Transaction> sendingTo(RsmId chain, Bytes recipient, long deadline, long extraGas)
      throws IOException {
    return client.send(
        holder,
        ALGO,
        new TokenClient.Transfer(
            0,
            BigInteger.TEN,
            chain,
            recipient,
            holder.address(),
            bridge.round(),
            deadline,
            extraGas));
  }

  private void assertRefused(
      String reason, List<Transaction> group, int position, Transaction replacement) {
    List<Transaction> changed = new ArrayList<>(group);
    changed.set(position, replacement);
    TestBridge.assertRejected(reason, () -> bridge.runPaidBy(bridge.user(), changed));
  }

  private static List<Transaction> join(List<Transaction> first, List<Transaction> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }
}
