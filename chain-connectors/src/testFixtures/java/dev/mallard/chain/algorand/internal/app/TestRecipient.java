package dev.mallard.chain.algorand.internal.app;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.algorand.internal.algod.DevAlgod;
import dev.mallard.chain.algorand.internal.contracts.model.ShortAddresses;
import dev.mallard.chain.algorand.internal.transactions.Address;
import dev.mallard.chain.algorand.internal.transactions.Programs;
import dev.mallard.chain.algorand.internal.transactions.Transaction;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;

/** An instance of {@code recipient.teal}. The first byte of a payload selects what it does. */
public record TestRecipient(TestBridge bridge, long id) {
  public static final Bytes SUCCEED = Bytes.of(0);
  public static final Bytes FAIL = Bytes.of(1);
  public static final Bytes REPLY = Bytes.of(3);
  public static final Bytes RETURN_LONGEST = Bytes.of(4);
  public static final Bytes LOG_NO_RESULT = Bytes.of(5);
  public static final Bytes READ_BOX = Bytes.of(6);
  public static final Bytes REJECT = Bytes.of(7);

  /** Makes it log the bytes that follow, and then succeed. */
  public static final Bytes ECHO = Bytes.of(8);

  /** The recipient's default result. */
  public static final Bytes OK = utf8("ok");

  public static TestRecipient deploy(TestBridge bridge) throws IOException {
    DevAlgod algod = bridge.algod();
    Bytes approval =
        algod.compile(Files.readString(Path.of("src/test/resources/algorand/recipient.teal")));
    Programs programs = new Programs(approval, algod.compile("#pragma version 12\nint 1"), 6, 1);
    long id =
        bridge
            .run(
                Transaction.create(
                    bridge.user(), programs, List.of(Bytes.ofUnsignedLong(bridge.outbox().id()))))
            .getFirst()
            .applicationId();
    algod.fund(Address.ofApplication(id), 1_000 * TestBridge.ALGO);
    return new TestRecipient(bridge, id);
  }

  /** Returns a payload that costs the given multiple of 4,000 opcodes. */
  public static Bytes burn(int units) {
    return Bytes.of(2, units);
  }

  public BridgeAddress address() {
    return ShortAddresses.ofApplication(id);
  }

  /** Makes both callbacks fail, or work again. */
  public void setBroken(boolean isBroken) throws IOException {
    bridge.run(
        Transaction.call(bridge.user(), id, List.of(utf8("break"), Bytes.of(isBroken ? 1 : 0))));
  }

  /** Sends a message that asks for an answer, and returns its entry. */
  public OutboxEntry send(TestRemote remote, Bytes payload) throws IOException {
    Bytes argument = Bytes.concatenate(Bytes.ofUnsignedShort(payload.size()), payload);
    bridge.run(
        Transaction.call(
            bridge.user(),
            id,
            List.of(utf8("send"), Bytes.ofUnsignedLong(remote.chain().value()), argument)));
    return remote.sent().getLast();
  }

  /** Returns a call that makes this application call another one. */
  public Transaction call(long application, List<Bytes> arguments) {
    return Transaction.call(
        bridge.user(),
        id,
        Stream.concat(
                Stream.of(utf8("call"), Bytes.ofUnsignedLong(application)), arguments.stream())
            .toList());
  }

  /**
   * Returns the count of "messages" or "receipts", the last message's "index", or the last
   * "outcome".
   */
  public long state(String name) throws IOException {
    return bridge.algod().client().application(id).uint64(name).orElse(0L);
  }

  public static Bytes utf8(String text) {
    return Bytes.wrap(text.getBytes(StandardCharsets.UTF_8));
  }
}
