package dev.mallard.chain.evm;

import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.FinalityProof;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.abi.datatypes.generated.Uint64;
import org.web3j.abi.datatypes.generated.Uint96;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.ECKeyPair;
import tools.jackson.databind.JsonNode;

/**
 * A fake Outbox and Inbox deployed on a {@link TestNode}, with helpers to send messages and to
 * build deliveries and connectors.
 */
public final class TestBridge {
  public static final RsmId OTHER = new RsmId(7002);
  public static final Credentials KEY =
      Credentials.create(ECKeyPair.create(BigInteger.valueOf(4711)));
  public static final RpcLimits LIMITS =
      new RpcLimits(
          Duration.ofMillis(500),
          Duration.ofMillis(800),
          1 << 20,
          Duration.ofMillis(50),
          Duration.ofMillis(200),
          50);
  public static final FeeOptions FEES =
      new FeeOptions(
          BigInteger.valueOf(1_000_000_000),
          BigInteger.valueOf(2_000_000_000),
          new BigInteger("500000000000"),
          2,
          5_000_000);

  public static final BridgeAddress OTHER_ADDRESS = RealContracts.REMOTE_INBOX;

  private final TestNode node;
  private final BridgeAddress dapp;
  private final BridgeAddress outbox;
  private final BridgeAddress inbox;

  public TestBridge(TestNode node) {
    this.node = node;
    this.dapp = node.account();
    this.outbox = deploy("FakeOutbox");
    this.inbox = deploy("FakeInbox");
    connect();
    node.fund(KEY.getAddress());
    node.mine(3);
  }

  public StreamId outgoing() {
    return new StreamId(new RsmId(node.chainId()), OTHER);
  }

  public StreamId incoming() {
    return outgoing().reverse();
  }

  public BridgeAddress outbox() {
    return outbox;
  }

  public BridgeAddress inbox() {
    return inbox;
  }

  public EvmOptions options(List<URI> urls) {
    return options(urls, LIMITS);
  }

  private EvmOptions options(List<URI> urls, RpcLimits limits) {
    return options(urls, limits, Optional.empty());
  }

  EvmOptions options(List<URI> urls, RpcLimits limits, Optional<BridgeAddress> tokenBridge) {
    return new EvmOptions(
        new RsmId(node.chainId()),
        urls,
        Optional.empty(),
        outbox,
        inbox,
        OTHER_ADDRESS,
        tokenBridge,
        0,
        Duration.ofHours(1),
        limits,
        FEES);
  }

  /**
   * Returns a connector with the production timeouts, because simulating a delivery can exceed the
   * short test timeouts on a busy machine.
   */
  ChainConnector connectorWithDefaultLimits(URI url) {
    return connectorWithDefaultLimits(FinalityProof.NODE_IS_TRUSTED, url);
  }

  ChainConnector connectorWithDefaultLimits(FinalityProof finality, URI url) {
    return connector(options(List.of(url), RpcLimits.DEFAULT), finality);
  }

  public ChainConnector connector(URI... urls) {
    return connector(options(List.of(urls)));
  }

  ChainConnector connector(FinalityProof finality, URI... urls) {
    return connector(options(List.of(urls)), finality);
  }

  public static ChainConnector connector(EvmOptions options) {
    return connector(options, FinalityProof.NODE_IS_TRUSTED);
  }

  private static ChainConnector connector(EvmOptions options, FinalityProof finality) {
    return new EvmConnector(
        options,
        finality,
        new KeccakAccumulator(),
        new CredentialsSigner(KEY),
        InstantSource.system());
  }

  /** Sends entries to the remote chain in one block, without finalizing it. */
  public void send(int entries) {
    send(OTHER, entries, 0);
  }

  void send(RsmId destination, int entries, long deadlineSeconds) {
    byte[] payload = ("payload of " + entries).getBytes(StandardCharsets.UTF_8);
    send(destination, entries, deadlineSeconds, payload);
  }

  /** Sends entries with {@code payloadBytes} of payload each, in one block. */
  void sendLarge(int entries, int payloadBytes) {
    send(OTHER, entries, 0, new byte[payloadBytes]);
  }

  private void send(RsmId destination, int entries, long deadlineSeconds, byte[] payload) {
    call(outbox, sendMany(destination, entries, deadlineSeconds, payload));
  }

  /** Puts entries and a delivery into the pool, without waiting for their block. */
  void enqueue(int entries, Delivery delivery) {
    enqueue(outbox, FunctionEncoder.encode(sendMany(OTHER, entries, 0, new byte[9])));
    enqueue(inbox, InboxCalls.deliver(delivery));
  }

  private void enqueue(BridgeAddress to, String data) {
    ((Anvil) node)
        .rpc(
            "eth_sendTransaction",
            Map.of("from", dapp.toHex(), "to", to.toHex(), "data", data, "gas", "0x989680"));
  }

  private Function sendMany(RsmId destination, int entries, long deadlineSeconds, byte[] payload) {
    return new Function(
        "sendMany",
        List.of(
            new Uint64(destination.value()),
            new Address(dapp.toHex()),
            new Uint64(new BigInteger(Long.toUnsignedString(deadlineSeconds))),
            new DynamicBytes(payload),
            new Uint256(entries)),
        List.of());
  }

  /**
   * Returns a delivery of the incoming stream's entries {@code first..last}, with a dummy
   * certificate.
   */
  public Delivery delivery(long first, long last) {
    return delivery(incoming(), first, last);
  }

  Delivery delivery(StreamId stream, long first, long last) {
    List<OutboxEntry> entries = new ArrayList<>();
    for (long i = first; i <= last; i++) {
      entries.add(
          new OutboxEntry(
              i,
              Bytes.wrap(dapp.toBytes()),
              Bytes.wrap(dapp.toBytes()),
              50_000,
              OutboxEntry.RECEIPT,
              i == 2 ? -1 : 0,
              BigInteger.TEN,
              Bytes.ofUnsignedLong(i)));
    }
    return new Delivery(
        stream,
        first - 1,
        Hash32.ZERO,
        entries,
        Epoch.FIRST,
        last,
        Hash32.ZERO,
        Bytes.of(7),
        Bytes.repeat((byte) 1, 3 * 64));
  }

  /**
   * Submits a delivery from an account other than the connector's. If mining is stopped, it stays
   * pending until the next block.
   */
  void deliverFromOtherAccount(Delivery delivery) {
    node.transact(
        Map.of(
            "from",
            dapp.toHex(),
            "to",
            inbox.toHex(),
            "data",
            InboxCalls.deliver(delivery),
            "gas",
            "0x989680"));
  }

  private void connect() {
    call(
        inbox,
        new Function(
            "connect",
            List.of(
                new Uint64(OTHER.value()),
                new DynamicArray<>(
                    Address.class,
                    new Address(dapp.toHex()),
                    new Address(outbox.toHex()),
                    new Address(inbox.toHex()),
                    new Address(KEY.getAddress())),
                new DynamicArray<>(
                    Uint96.class,
                    new Uint96(BigInteger.valueOf(40)),
                    new Uint96(BigInteger.valueOf(30)),
                    new Uint96(BigInteger.valueOf(20)),
                    new Uint96(BigInteger.valueOf(10)))),
            List.of()));
  }

  private BridgeAddress deploy(String name) {
    JsonNode receipt =
        node.transact(
            Map.of("from", dapp.toHex(), "data", "0x" + bytecode(name), "gas", "0x4c4b40"));
    return BridgeAddress.fromHex(receipt.get("contractAddress").stringValue());
  }

  private void call(BridgeAddress to, Function function) {
    node.transact(
        Map.of(
            "from",
            dapp.toHex(),
            "to",
            to.toHex(),
            "data",
            FunctionEncoder.encode(function),
            "gas",
            "0x989680"));
  }

  private static String bytecode(String name) {
    try (InputStream in = TestBridge.class.getResourceAsStream("/contracts/" + name + ".bin")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.US_ASCII)
          .strip();
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }
}
