package dev.mallard.chain.algorand;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.SignedStatement;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.TypedData;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.app.TestBridge;
import dev.mallard.chain.algorand.internal.app.TestKey;
import dev.mallard.chain.algorand.internal.app.TestRecipient;
import dev.mallard.chain.algorand.internal.app.TestRemote;
import dev.mallard.chain.algorand.internal.contracts.model.Generation;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.calls.OutboxClient;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;

/**
 * The identity of a bridge that is connected to a {@link RemoteStream}, with a {@link
 * TestRecipient}. Its text form lets a recording store it.
 */
record Deployment(
    Bytes32 genesisHash, long outbox, long inbox, long registry, long round, long recipient) {
  /** The local validators. The first runs the node under test. */
  static final List<TestKey> VALIDATORS = TestKey.sorted("local", 2);

  static final TestKey NODE = VALIDATORS.getFirst();
  static final long WINDOW_ROUNDS = 8;

  private static final int PAGES = 8;

  /** Deploys the applications, begins the first epoch, and funds the node's account. */
  static TestBridge deploy(DevAlgod algod) throws IOException {
    return deploy(algod, Generation.CURRENT);
  }

  static TestBridge deploy(DevAlgod algod, Generation generation) throws IOException {
    TestBridge bridge = new TestBridge(algod, generation, TestBridge.RULES, WINDOW_ROUNDS);
    bridge.activate(VALIDATORS);
    algod.fund(NODE.account().address(), 100 * TestBridge.ALGO);
    return bridge;
  }

  static Deployment connect(TestBridge bridge) throws IOException {
    return connect(
        bridge, TableUpdate.write(RemoteStream.table(), bridge.now() + 365 * TestBridge.DAY));
  }

  static Deployment connect(TestBridge bridge, Bytes remoteSet) throws IOException {
    long round = bridge.round();
    bridge
        .deployer()
        .connect(bridge.apps(), TestBridge.route(RemoteStream.CHAIN), PAGES, remoteSet);
    return new Deployment(
        bridge.algod().client().genesisHash(),
        bridge.outbox().id(),
        bridge.inbox().id(),
        bridge.registry().id(),
        round,
        TestRecipient.deploy(bridge).id());
  }

  static Deployment parse(String text) {
    String[] fields = text.split(" ", -1);
    long[] numbers = Arrays.stream(fields).skip(1).mapToLong(Long::parseLong).toArray();
    return new Deployment(
        Bytes32.fromHexString(fields[0]),
        numbers[0],
        numbers[1],
        numbers[2],
        numbers[3],
        numbers[4]);
  }

  /** Sends a message from the bridge's user to the remote chain. */
  static void send(TestBridge bridge, Bytes payload) throws IOException {
    bridge.run(
        bridge
            .outbox()
            .send(
                bridge.user(),
                TestBridge.ALGO,
                new OutboxClient.Message(
                    RemoteStream.CHAIN, TestRemote.DAPP, 50_000, 0, 0, payload)));
  }

  String text() {
    return genesisHash.toHexString()
        + " "
        + outbox
        + " "
        + inbox
        + " "
        + registry
        + " "
        + round
        + " "
        + recipient;
  }

  BridgeAddress recipientAddress() {
    return ShortAddresses.ofApplication(recipient);
  }

  /** Returns a validator's attestation of the outgoing stream, in which each entry is a bundle. */
  SignedStatement statement(TestKey signer, long count, Hash32 acc) {
    Hash32 header = TypedData.hash("any header");
    byte[] text =
        new AttestationText(
                RemoteStream.CHAIN,
                TestRemote.INBOX,
                Optional.of(ShortAddresses.ofApplication(outbox)))
            .of(RemoteStream.OUTGOING, Epoch.FIRST, count, count, acc, header);
    return new SignedStatement(
        RemoteStream.OUTGOING, Epoch.FIRST, count, count, acc, header, signer.sign(text));
  }

  AlgorandOptions options(String token, URI... urls) {
    return new AlgorandOptions(List.of(urls), token, genesisHash, outbox, inbox, registry, round);
  }

  static AlgorandConnector open(AlgorandOptions options, InstantSource clock) {
    return new AlgorandConnector(
        TestBridge.CHAIN, options, NODE.address(), NODE::sign, Duration.ofSeconds(1), clock);
  }

  static AlgorandConnector open(AlgorandOptions options, int quorum, InstantSource clock) {
    return new AlgorandConnector(
        TestBridge.CHAIN,
        options,
        quorum,
        NODE.address(),
        NODE::sign,
        Duration.ofSeconds(1),
        clock);
  }
}
