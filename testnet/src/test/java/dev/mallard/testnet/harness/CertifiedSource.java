package dev.mallard.testnet.harness;

import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.evm.CredentialsSigner;
import dev.mallard.contracts.Inbox;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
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
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.MutableBytes;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.ECKeyPair;

/** A made-up source chain of a real Inbox. All of its validators sign its first bundle. */
final class CertifiedSource {
  private final Inbox inbox;
  private final StreamId stream;
  private final List<Credentials> validators;

  CertifiedSource(Wallet admin, Inbox inbox, RsmId source, int size) throws IOException {
    ChainClient chain = admin.chain();
    this.inbox = inbox;
    this.stream = new StreamId(source, new RsmId(chain.chainId()));
    this.validators =
        IntStream.rangeClosed(1, size)
            .mapToObj(i -> Credentials.create(ECKeyPair.create(BigInteger.valueOf(i))))
            .sorted(Comparator.comparing(Credentials::getAddress))
            .toList();
    admin.send(inbox, BigInteger.ZERO, inbox.addSource(id(), set(Epoch.FIRST).toArray()));
  }

  StreamId stream() {
    return stream;
  }

  /**
   * Returns the entry that announces the validator set of epoch 2, which has the same validators as
   * epoch 1.
   */
  OutboxEntry update() {
    Bytes nobody = Bytes.wrap(BridgeAddress.ZERO.toBytes());
    return new OutboxEntry(
        1, nobody, nobody, 0, OutboxEntry.SYSTEM, 0, BigInteger.ZERO, set(new Epoch(2)));
  }

  /** Numbers the entries from 1, and certifies them as the stream's first bundles. */
  Delivery certified(List<OutboxEntry> unnumbered, long bundles) throws Exception {
    List<OutboxEntry> entries =
        IntStream.range(0, unnumbered.size())
            .mapToObj(i -> unnumbered.get(i).at(i + 1, 0))
            .toList();
    Hash32 acc = Hash32.ZERO;
    for (OutboxEntry entry : entries) {
      acc = new KeccakAccumulator().extend(stream, acc, entry);
    }
    Hash32 digest =
        Hash32.of(
            inbox
                .attestationDigest(
                    id(),
                    BigInteger.ONE,
                    BigInteger.valueOf(bundles),
                    BigInteger.valueOf(entries.size()),
                    acc.toBytes(),
                    Hash32.ZERO.toBytes())
                .send());
    MutableBytes signers = MutableBytes.create(Math.ceilDiv(validators.size(), Byte.SIZE));
    for (int i = 0; i < validators.size(); i++) {
      signers.set(i / Byte.SIZE, (byte) (signers.get(i / Byte.SIZE) | 1 << (i % Byte.SIZE)));
    }
    Bytes signatures =
        Bytes.concatenate(
            validators.stream().map(key -> new CredentialsSigner(key).sign(digest)).toList());
    return new Delivery(
        stream, 0, Hash32.ZERO, entries, Epoch.FIRST, bundles, Hash32.ZERO, signers, signatures);
  }

  private Bytes set(Epoch epoch) {
    List<Validator> rows =
        IntStream.range(0, validators.size())
            .mapToObj(i ->
                new Validator(
                    i, BridgeAddress.fromHex(validators.get(i).getAddress()), Stake.of(1)))
            .toList();
    return TableUpdate.write(
        new StakeTable(stream.source(), epoch, rows, FaultModel.bft(Stake.of(rows.size()))),
        Long.MAX_VALUE);
  }

  private BigInteger id() {
    return BigInteger.valueOf(stream.source().value());
  }
}
