package dev.mallard.chain.algorand.internal.token;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.SharedAlgod;
import dev.mallard.chain.algorand.internal.app.SystemPayloads;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.contracts.TokenEvent;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Deposits;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.PeerBox;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** A TokenBridge with one peer, two slots, and three tokens: ALGO, an asset, and wrapped ether. */
@ExtendWith(SharedAlgod.class)
abstract class TokenFixture {
  static final long ALGO = TestBridge.ALGO;
  static final long DAY = TestBridge.DAY;

  final TestBridge bridge;
  final TestPeer peer;
  final TestRemote remote;
  final TokenClient client;
  final TokenReader tokens;
  final TestAsset usdAsset;
  final TestAsset etherAsset;
  final Origin algo;
  final Origin usd;
  final Origin ether;

  /** Has opted in to both assets, and holds 1,000 units of {@link #usd}. */
  final Signer holder;

  /** Has opted in to nothing. */
  final Signer other;

  private long nonces;

  TokenFixture(DevAlgod algod) throws IOException {
    this(algod, Generation.CURRENT);
  }

  TokenFixture(DevAlgod algod, Generation generation) throws IOException {
    bridge = TestBridge.start(algod, generation, 1);
    peer = TestPeer.connect(bridge, 2);
    remote = peer.remote();
    client = peer.client();
    tokens = peer.tokens();
    holder = algod.newAccount(1_000 * ALGO);
    other = algod.newAccount(100 * ALGO);
    usdAsset = TestAsset.create(algod.client(), bridge.admin(), "USD");
    usdAsset.give(holder, 1_000);
    algo = peer.registerHome(0);
    usd = peer.registerHome(usdAsset.id());
    ether = peer.registerWrapped(BridgeAddress.ZERO);
    etherAsset = new TestAsset(algod.client(), bridge.admin(), asset(ether));
    bridge.run(Transaction.optIn(holder, etherAsset.id()));
  }

  @AfterEach
  final void nothingIsPendingOrUnaccounted() throws IOException {
    long slots = 0;
    for (RsmId chain : bridge.reader().globals().destinations()) {
      assertEquals(0, bridge.reader().source(chain).orElseThrow().value().pending());
      slots += tokens.peer(chain).map(PeerBox::freeSlots).orElse(0L);
    }
    assertEquals(
        required(algo).longValueExact() + slots * Deposits.RECORD, bridge.surplus(client.id()));
    assertEquals(required(ether), etherAsset.balance(client.address()));
    bridge.assertSolvent();
  }

  final long asset(Origin token) throws IOException {
    return tokens.token(token).orElseThrow().asset();
  }

  final BigInteger required(Origin token) throws IOException {
    return tokens.token(token).orElseThrow().required();
  }

  /**
   * Returns a balance. Here, all amounts of type {@code long} are unsigned, in the asset's unit.
   */
  final long balance(Origin token, Address account) throws IOException {
    return token.equals(algo)
        ? bridge.balance(account)
        : bridge
            .algod()
            .client()
            .holding(account, asset(token))
            .map(held -> held.amount().longValue())
            .orElse(0L);
  }

  final long available(Origin token) throws IOException {
    return tokens.route(token, peer.chain()).orElseThrow().available().longValue();
  }

  /** Returns a transfer to the peer, with a new nonce. */
  final TokenClient.Transfer transfer(Origin token, long amount, Address refundTo)
      throws IOException {
    return new TokenClient.Transfer(
        asset(token), unsigned(amount), peer.chain(), TestPeer.HOLDER, refundTo, --nonces, 0, 0);
  }

  final List<Transaction> sending(Origin token, long amount) throws IOException {
    return client.send(holder, ALGO, transfer(token, amount, holder.address()));
  }

  final OutboxEntry send(Origin token, long amount) throws IOException {
    return send(token, amount, holder.address());
  }

  final OutboxEntry send(Origin token, long amount, Address refundTo) throws IOException {
    bridge.run(client.send(holder, ALGO, transfer(token, amount, refundTo)));
    return remote.sent().getLast();
  }

  final void sendMessages(int count) throws IOException {
    for (int sent = 0; sent < count; sent += 7) {
      bridge.run(
          IntStream.range(sent, Math.min(count, sent + 7))
              .boxed()
              .flatMap(i -> remote.sending(0, Bytes.ofUnsignedShort(i)).stream())
              .toList());
    }
  }

  final long quote() throws IOException {
    return TokenClient.QUOTE
        .decodeResult(bridge.run(client.quote(bridge.user(), peer.chain(), 0)).getFirst().logs())
        .uint64(0);
  }

  final OutboxEntry arrival(Origin token, long amount, Address recipient) throws IOException {
    return peer.transfer(
        token, unsigned(amount).multiply(tokens.token(token).orElseThrow().scale()), recipient);
  }

  /** Has all entries accepted, and returns the call that executes one. */
  final Transaction executing(OutboxEntry entry) throws IOException {
    remote.acceptAll();
    return remote.execute(entry);
  }

  /** Returns a third party's call that releases a payout. */
  final Transaction releasing(BridgeAddress payout, Address receiver) {
    return client.release(bridge.user(), payout, receiver);
  }

  final List<TokenEvent> events(Transaction call) throws IOException {
    return TokenEvent.of(client, bridge.run(call).getFirst());
  }

  /** Asserts that a call pays exactly the amount, reports that, and cannot be repeated. */
  final void assertPaysOnce(Origin token, long amount, Address receiver, Transaction call)
      throws IOException {
    long before = balance(token, receiver);
    TokenEvent.Paid paid = assertInstanceOf(TokenEvent.Paid.class, events(call).getLast());
    assertEquals(
        List.of(receiver, asset(token), unsigned(amount)),
        List.of(paid.receiver(), paid.asset(), paid.amount()));
    assertThrows(AlgodException.Rejected.class, () -> bridge.run(call));
    assertEquals(before + amount, balance(token, receiver));
  }

  final void assertArrives(Origin token, long amount, Address recipient) throws IOException {
    assertPaysOnce(token, amount, recipient, executing(arrival(token, amount, recipient)));
    assertEquals(Outcome.EXECUTED, remote.settled().getLast().outcome());
  }

  /** Executes an entry whose payout must wait, and returns the payout's name. */
  final BridgeAddress assertWaits(OutboxEntry entry) throws IOException {
    return assertInstanceOf(TokenEvent.Delayed.class, events(executing(entry)).getLast()).payout();
  }

  /**
   * Asserts that a transfer fails at once, changes nothing, and gets one answer with its payload.
   */
  final void assertRejected(String reason, OutboxEntry transfer) throws IOException {
    assertChangesNothing(executing(transfer));
    assertEquals(reason, remote.settled().getLast().reason());
    bridge.assertRefused("the entry is not pending", remote.execute(transfer));
    assertEquals(1, remote.timesSent(SystemPayloads.failure(transfer, reason)));
  }

  final void assertChangesNothing(Transaction call) throws IOException {
    List<Object> before = state();
    assertEquals(List.of(), events(call));
    assertEquals(before, state());
  }

  static BigInteger unsigned(long amount) {
    return new BigInteger(Long.toUnsignedString(amount));
  }

  private List<Object> state() throws IOException {
    List<Object> state = new ArrayList<>(List.of(tokens.payouts(), tokens.peer(peer.chain())));
    for (Origin token : List.of(algo, usd, ether)) {
      state.add(
          List.of(
              required(token),
              tokens.route(token, peer.chain()),
              balance(token, client.address())));
    }
    return state;
  }
}
