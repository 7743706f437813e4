package dev.mallard.chain.kit;

import dev.mallard.chain.Accumulator;
import dev.mallard.chain.ChainConnector;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.ledger.Ledger;
import dev.mallard.chain.ledger.LedgerConnector;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.tuweni.bytes.Bytes;

/** Adapts any ledger to the test kit. The remote RSM that it is connected to is only simulated. */
final class LedgerUnderTest implements ChainUnderTest {
  private static final StreamId OUTGOING = new StreamId(new RsmId(1_001), new RsmId(1_002));
  private static final BridgeAddress ACCOUNT =
      BridgeAddress.fromHex("0x00000000000000000000000000000000000000a1");

  /** A heartbeat interval so long that no empty block is written during a test. */
  private static final Duration NO_HEARTBEAT = Duration.ofDays(1);

  private final Callable<Ledger> opener;
  private final LedgerDesk writer;
  private volatile boolean isDisconnected;

  LedgerUnderTest(Callable<Ledger> opener) throws Exception {
    this.opener = opener;
    this.writer = new LedgerDesk(OUTGOING.source(), opener.call(), InstantSource.system());
    Stake stake = new Stake(BigInteger.ONE);
    StakeTable remoteSet =
        new StakeTable(
            OUTGOING.destination(),
            Epoch.FIRST,
            List.of(new Validator(0, ACCOUNT, stake)),
            FaultModel.cft(stake));
    writer.connect(
        new NamedTable(remoteSet, Instant.now().plus(NO_HEARTBEAT).getEpochSecond()), false);
  }

  @Override
  public StreamId outgoing() {
    return OUTGOING;
  }

  @Override
  public Accumulator accumulator() {
    return new KeccakAccumulator();
  }

  @Override
  public ChainConnector connect() throws Exception {
    return new LedgerConnector(
        new LedgerDesk(
            OUTGOING.source(), new DisconnectableLedger(opener.call()), InstantSource.system()),
        Optional.empty(),
        ACCOUNT,
        NO_HEARTBEAT,
        NO_HEARTBEAT);
  }

  @Override
  public void send(int entries) throws IOException {
    writer.send(
        OUTGOING.destination(),
        Collections.nCopies(
            entries,
            new LedgerMessage(ACCOUNT, ACCOUNT, 100_000, Bytes.fromHexString("0xc0ffee"))));
  }

  /** Does nothing, because every ledger block is final immediately. */
  @Override
  public void makeFinal() {}

  @Override
  public Delivery delivery(long first, long last) {
    StreamId incoming = OUTGOING.reverse();
    Bytes account = Bytes.wrap(ACCOUNT.toBytes());
    Hash32 before = Hash32.ZERO;
    List<OutboxEntry> entries = new ArrayList<>();
    for (long index = 1; index <= last; index++) {
      OutboxEntry entry =
          new OutboxEntry(
              index, account, account, 0, 0, 0, BigInteger.ZERO, Bytes.ofUnsignedLong(index));
      if (index < first) {
        before = accumulator().extend(incoming, before, entry);
      } else {
        entries.add(entry);
      }
    }
    return new Delivery(
        incoming,
        first - 1,
        before,
        entries,
        Epoch.FIRST,
        last,
        Hash32.ZERO,
        Bytes.EMPTY,
        Bytes.EMPTY);
  }

  @Override
  public void disconnect() {
    isDisconnected = true;
  }

  @Override
  public void reconnect() {
    isDisconnected = false;
  }

  @Override
  public void close() {
    writer.close();
  }

  /** A ledger wrapper that fails all reads and writes while the test simulates a network outage. */
  private final class DisconnectableLedger implements Ledger {
    private final Ledger ledger;

    DisconnectableLedger(Ledger ledger) {
      this.ledger = ledger;
    }

    private Ledger requireConnected() throws IOException {
      if (isDisconnected) {
        throw new IOException("nothing listens there");
      }
      return ledger;
    }

    @Override
    public String name() {
      return ledger.name();
    }

    @Override
    public long newest() throws IOException {
      return requireConnected().newest();
    }

    @Override
    public NavigableMap<Long, byte[]> read(long from, int blocksMax) throws IOException {
      return requireConnected().read(from, blocksMax);
    }

    @Override
    public boolean append(long number, byte[] block) throws IOException {
      return requireConnected().append(number, block);
    }

    @Override
    public void close() {
      ledger.close();
    }
  }
}
