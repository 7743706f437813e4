package dev.mallard.chain.algorand.internal.token;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.app.SystemPayloads;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.contracts.TokenReader;
import dev.mallard.chain.algorand.internal.contracts.model.Origin;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Signer;
import dev.mallard.chain.algorand.internal.transactions.calls.TokenClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;
import org.bouncycastle.util.BigIntegers;

/** The token bridge of a {@link TestRemote}, bound to a deployment's TokenBridge. */
public record TestPeer(TestBridge bridge, TestRemote remote, TokenReader tokens) {
  public static final BridgeAddress ADDRESS = BridgeAddress.fromHex("0x" + "7b".repeat(20));
  public static final Bytes HOLDER = Bytes.repeat((byte) 0x4a, 20);

  /** Connects a new chain, binds its token bridge, and pays for slots for delayed arrivals. */
  public static TestPeer connect(TestBridge bridge, long slots) throws IOException {
    TestPeer peer = new TestPeer(bridge, bridge.connect(1, 4), TokenReader.of(bridge.reader()));
    bridge.run(peer.client().bindPeer(bridge.admin(), peer.chain(), ADDRESS, 150_000));
    bridge.run(peer.client().addSlots(bridge.admin(), peer.chain(), slots));
    return peer;
  }

  public RsmId chain() {
    return remote.chain();
  }

  public TokenClient client() {
    return tokens.client();
  }

  public Origin registerHome(long asset) throws IOException {
    bridge.run(client().registerHome(bridge.admin(), asset, chain()));
    return Origin.ofAsset(TestBridge.CHAIN, asset);
  }

  /** Wraps a token of 18 decimals in an asset of 8. */
  public Origin registerWrapped(BridgeAddress token) throws IOException {
    Origin origin = new Origin(chain(), token);
    bridge.run(
        client()
            .registerWrapped(
                bridge.admin(), origin, new TokenClient.Wrapping("Token", "TOK", 8, 10)));
    return origin;
  }

  /** Sends tokens to {@link #HOLDER}, and returns the transfer's entry. */
  public OutboxEntry send(Signer sender, long asset, long amount) throws IOException {
    long nonce = bridge.round();
    TokenClient.Transfer transfer =
        new TokenClient.Transfer(
            asset, BigInteger.valueOf(amount), chain(), HOLDER, sender.address(), nonce, 0, 0);
    bridge.run(client().send(sender, TestBridge.ALGO, transfer));
    return remote.sent().getLast();
  }

  /** Appends a transfer from {@link #HOLDER}, whose amount is in the origin chain's unit. */
  public OutboxEntry transfer(Origin origin, BigInteger amount, Address recipient) {
    return message(payload(origin, amount, recipient));
  }

  /** Returns the payload that an EVM token bridge sends for a transfer to an Algorand account. */
  public static Bytes payload(Origin origin, BigInteger amount, Address recipient) {
    return Bytes.concatenate(
        origin.bytes(),
        Bytes.wrap(BigIntegers.asUnsignedByteArray(32, amount)),
        HOLDER,
        Bytes.wrap(ShortAddresses.ofAccount(recipient).toBytes()),
        HOLDER,
        recipient.bytes());
  }

  /** Returns the refund address of a transfer from Algorand. */
  public static BridgeAddress ticket(OutboxEntry sent) {
    return BridgeAddress.of(sent.payload().toArray(), 60);
  }

  /** Appends the answer that a transfer from Algorand has failed. */
  public OutboxEntry fail(OutboxEntry sent) {
    return remote.system(SystemPayloads.failure(sent, "no"));
  }

  /** Appends the cancellation of the payout that an entry from Algorand has caused. */
  public OutboxEntry cancel(OutboxEntry sent) {
    return remote.system(
        SystemPayloads.cancellation(
            new KeccakAccumulator().entryHash(remote.incoming().reverse(), sent)));
  }

  public void setLimit(Origin origin, long capacity, long perSecond) throws IOException {
    bridge.run(
        client()
            .setLimit(
                bridge.admin(),
                origin,
                chain(),
                BigInteger.valueOf(capacity),
                BigInteger.valueOf(perSecond)));
  }

  /** Appends a message between the two token bridges, with the gas of an ordinary transfer. */
  public OutboxEntry message(Bytes payload) {
    return message(170_000, payload);
  }

  public OutboxEntry message(long gasLimit, Bytes payload) {
    return remote.append(
        new OutboxEntry(
            0,
            Bytes.wrap(ADDRESS.toBytes()),
            Bytes.wrap(ShortAddresses.ofApplication(client().id()).toBytes()),
            gasLimit,
            OutboxEntry.RECEIPT,
            0,
            BigInteger.ONE,
            payload));
  }
}
