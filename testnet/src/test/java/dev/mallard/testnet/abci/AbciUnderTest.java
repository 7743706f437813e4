package dev.mallard.testnet.abci;

import dev.mallard.certify.BridgeKey;
import dev.mallard.certify.SigningDomain;
import dev.mallard.chain.Accumulator;
import dev.mallard.chain.AttestationText;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.TypedData;
import dev.mallard.chain.cometbft.AbciConnector;
import dev.mallard.chain.kit.ChainUnderTest;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import dev.mallard.testnet.localnet.ValidatorKeys;
import java.io.IOException;
import java.math.BigInteger;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;

/** A new link of a running chain. The other chain is one key, which signs as bridge nodes do. */
final class AbciUnderTest implements ChainUnderTest {
  private final AbciChain chain;
  private final RsmId other;
  private final LyingRpc rpc;
  private final BridgeKey key = ValidatorKeys.generate(new SecureRandom()).bridge();

  AbciUnderTest(AbciChain chain, RsmId other) throws IOException {
    this.chain = chain;
    this.other = other;
    Stake one = new Stake(BigInteger.ONE);
    StakeTable table =
        new StakeTable(
            other, Epoch.FIRST, List.of(new Validator(0, key.address(), one)), FaultModel.bft(one));
    chain.run(0, "connect", TableUpdate.write(table, -1).toHexString(), "--chain=" + other.value());
    this.rpc = new LyingRpc(chain.url(0));
  }

  LyingRpc rpc() {
    return rpc;
  }

  @Override
  public StreamId outgoing() {
    return new StreamId(chain.id(), other);
  }

  @Override
  public Accumulator accumulator() {
    return new KeccakAccumulator();
  }

  @Override
  public AbciConnector connect() throws Exception {
    chain.awaitProven();
    return chain.connector(rpc.url());
  }

  @Override
  public void send(int entries) {
    chain.send(other, Collections.nCopies(entries, "hello"));
  }

  @Override
  public void makeFinal() throws Exception {
    chain.awaitProven();
  }

  @Override
  public Delivery delivery(long first, long last) {
    StreamId stream = outgoing().reverse();
    Hash32 header = TypedData.hash("any header");
    AttestationText text =
        new AttestationText(chain.id(), SigningDomain.ofLedger(chain.id()).inbox());
    return new Delivery(
        stream,
        first - 1,
        acc(first - 1),
        LongStream.rangeClosed(first, last).mapToObj(AbciUnderTest::entry).toList(),
        Epoch.FIRST,
        last,
        header,
        Bytes.of(1),
        key.sign(text.of(stream, Epoch.FIRST, last, last, acc(last), header)).compact());
  }

  private Hash32 acc(long count) {
    return count == 0
        ? Hash32.ZERO
        : accumulator().extend(outgoing().reverse(), acc(count - 1), entry(count));
  }

  /** All fields differ, so that Go and Java must agree on each. */
  private static OutboxEntry entry(long index) {
    return new OutboxEntry(
        index,
        Bytes.repeat((byte) 0xab, 20),
        Bytes.repeat((byte) 0xcd, 20),
        50_000,
        OutboxEntry.KEEP,
        -1,
        BigInteger.TWO.pow(95),
        Bytes.of(7));
  }

  @Override
  public void disconnect() {
    rpc.tell((path, truth) -> {
      throw new IOException("cut");
    });
  }

  @Override
  public void reconnect() {
    rpc.tell((path, truth) -> truth.at(path));
  }

  @Override
  public void close() {
    rpc.close();
  }
}
