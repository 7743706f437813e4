package dev.mallard.chain.kit;

import dev.mallard.chain.AttestationText;
import dev.mallard.chain.Delivery;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.TableUpdate;
import dev.mallard.chain.TypedData;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.StreamId;
import dev.mallard.stake.Validator;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.ECKeyPair;
import org.web3j.crypto.Sign;

/**
 * The simulated source of an incoming stream. Each epoch has four new validators, with stakes 40,
 * 30, 20 and 10.
 *
 * @param inbox the Inbox address that is part of each attestation's signed text; {@code
 *     RsmId.asAddress} for a destination without contracts
 * @param outbox the source's Outbox address, if the signed text includes it
 */
public record RemoteChain(StreamId incoming, BridgeAddress inbox, Optional<BridgeAddress> outbox) {
  private static final List<Long> STAKES = List.of(40L, 30L, 20L, 10L);
  private static final Hash32 HEADER = TypedData.hash("any header");

  /**
   * Creates a source whose attestations have the format of version 1 contracts, in which the signed
   * text does not include the Outbox address.
   */
  public RemoteChain(StreamId incoming, BridgeAddress inbox) {
    this(incoming, inbox, Optional.empty());
  }

  /**
   * Returns the validator set to register on the chain under test, encoded by {@link TableUpdate},
   * with the latest possible expiry time.
   */
  public Bytes firstSet() {
    return TableUpdate.write(validators(Epoch.FIRST), -1);
  }

  /** Returns a delivery of messages {@code first..last}, certified by the first validator set. */
  public Delivery delivery(long first, long last) {
    return draft(messages(last), first, Epoch.FIRST).signed();
  }

  StakeTable validators(Epoch epoch) {
    List<Validator> rows = new ArrayList<>();
    for (Credentials key : keys(epoch)) {
      Stake stake = Stake.of(STAKES.get(rows.size()));
      rows.add(new Validator(rows.size(), BridgeAddress.fromHex(key.getAddress()), stake));
    }
    return new StakeTable(incoming.source(), epoch, rows, FaultModel.bft(Stake.of(100)));
  }

  static List<Credentials> keys(Epoch epoch) {
    return LongStream.range(0, STAKES.size())
        .mapToObj(i -> ECKeyPair.create(BigInteger.valueOf(1_000 * epoch.number() + i)))
        .map(Credentials::create)
        .sorted(Comparator.comparing(Credentials::getAddress))
        .toList();
  }

  static List<OutboxEntry> messages(long count) {
    return LongStream.rangeClosed(1, count).mapToObj(RemoteChain::message).toList();
  }

  /**
   * Returns a message whose fields all have different values, so that a chain which hashes them in
   * the wrong order fails.
   */
  static OutboxEntry message(long index) {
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

  /**
   * Returns the entry that announces an epoch's validator set, trusted until {@code endSeconds}.
   */
  OutboxEntry announcement(long index, Epoch epoch, long endSeconds) {
    Bytes zeroAddress = Bytes.repeat((byte) 0, 20);
    Bytes payload = TableUpdate.write(validators(epoch), endSeconds);
    return new OutboxEntry(
        index, zeroAddress, zeroAddress, 0, OutboxEntry.SYSTEM, 0, BigInteger.ZERO, payload);
  }

  static Hash32 acc(StreamId stream, List<OutboxEntry> entries) {
    Hash32 acc = Hash32.ZERO;
    for (OutboxEntry entry : entries) {
      acc = new KeccakAccumulator().extend(stream, acc, entry);
    }
    return acc;
  }

  /**
   * Returns the draft of a valid delivery of the stream's entries from {@code first} on, which a
   * test may then corrupt.
   */
  Draft draft(List<OutboxEntry> stream, long first, Epoch epoch) {
    return new Draft(this, stream, (int) first, epoch);
  }

  /** A delivery before it is signed. Each test of the kit corrupts one of its properties. */
  static final class Draft {
    private final StreamId incoming;
    private final Hash32 previousAcc;
    private final Epoch epoch;
    private final List<OutboxEntry> entries;
    private RemoteChain domain;
    private Hash32 acc;
    private List<Credentials> keys;
    private List<Integer> signers = List.of(0, 1);

    private Draft(RemoteChain source, List<OutboxEntry> stream, int first, Epoch epoch) {
      this.incoming = source.incoming();
      this.previousAcc = acc(incoming, stream.subList(0, first - 1));
      this.epoch = epoch;
      this.entries = new ArrayList<>(stream.subList(first - 1, stream.size()));
      this.domain = source;
      this.acc = acc(incoming, stream);
      this.keys = keys(epoch);
    }

    Draft withKeys(List<Credentials> others) {
      keys = others;
      return this;
    }

    Draft withSigners(Integer... ascending) {
      signers = List.of(ascending);
      return this;
    }

    Draft withDomain(RemoteChain other) {
      domain = other;
      return this;
    }

    Draft withAcc(Hash32 other) {
      acc = other;
      return this;
    }

    /** Replaces the first entry; the certificate still covers the original. */
    Draft withFirstEntry(OutboxEntry other) {
      entries.set(0, other);
      return this;
    }

    Delivery signed() {
      long last = entries.getLast().index();
      byte[] text =
          new AttestationText(domain.incoming().destination(), domain.inbox(), domain.outbox())
              .of(incoming, epoch, last, last, acc, HEADER);
      return new Delivery(
          incoming,
          entries.getFirst().index() - 1,
          previousAcc,
          entries,
          epoch,
          last,
          HEADER,
          Bytes.of(signers.stream().mapToInt(i -> 1 << i).sum()),
          Bytes.concatenate(signers.stream().map(i -> sign(text, keys.get(i))).toList()));
    }

    /** Returns an EIP-2098 compact signature: r, then s with the y parity in its top bit. */
    private static Bytes sign(byte[] text, Credentials key) {
      Sign.SignatureData signature = Sign.signMessage(text, key.getEcKeyPair());
      byte[] s = signature.getS().clone();
      s[0] = (byte) (s[0] | ((signature.getV()[0] - 27) << 7));
      return Bytes.concatenate(Bytes.wrap(signature.getR()), Bytes.wrap(s));
    }
  }
}
