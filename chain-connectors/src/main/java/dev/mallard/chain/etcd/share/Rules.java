package dev.mallard.chain.etcd.share;

import com.google.protobuf.ByteString;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.generated.sharing.SharingProto;
import dev.mallard.chain.ledger.LedgerMessage;
import dev.mallard.stake.BridgeAddress;
import java.security.SecureRandom;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;

/**
 * What a cluster shares with one other chain. Two clusters tell each other theirs, and keys cross
 * only while both agree.
 *
 * @param term new with each declaration. What was sent for another one is not applied, and a new
 *     one begins with a snapshot
 * @param contract with which keys are shared, and the gas for each message to it; else zero
 */
public record Rules(long term, Kind kind, List<Share> shares, BridgeAddress contract, long gas) {
  /** Before anything is declared. */
  static final Rules NONE = new Rules(0, Kind.NOTHING, List.of(), BridgeAddress.ZERO, 0);

  static final int SHARES_MAX = 64;
  private static final int PREFIX_BYTES_MAX = 256;

  /** What it is for. */
  public enum Kind {
    /** No keys are shared. */
    NOTHING,
    /** One cluster is the copy of the other. */
    MIRROR,
    /** Each has its own keys, and shares some. */
    RECONCILE,
    /** Changes are messages to a contract, and its messages are changes. */
    CONTRACT
  }

  public Rules {
    shares = List.copyOf(shares);
    if (shares.size() > SHARES_MAX
        || shares.stream()
            .anyMatch(
                share -> Math.max(share.here().size(), share.there().size()) > PREFIX_BYTES_MAX)) {
      throw new IllegalArgumentException(
          "give at most " + SHARES_MAX + " prefixes, of at most " + PREFIX_BYTES_MAX + " bytes");
    }
    for (int i = 0; i < shares.size(); i++) {
      for (Share before : shares.subList(0, i)) {
        if (before.keys().overlaps(shares.get(i).keys())) {
          throw new IllegalArgumentException(
              "prefixes '"
                  + before.here()
                  + "' and '"
                  + shares.get(i).here()
                  + "' overlap: each key can have only one rule");
        }
      }
    }
    if (gas < 0 || gas > LedgerMessage.GAS_MAX) {
      throw new IllegalArgumentException(
          "a message has at most " + LedgerMessage.GAS_MAX + " gas, got " + gas);
    }
  }

  /**
   * Between two clusters, with a new term.
   *
   * @throws IllegalArgumentException if prefixes overlap, or are too many or too long
   */
  public static Rules of(Kind kind, List<Share> shares) {
    return new Rules(newTerm(), kind, shares, BridgeAddress.ZERO, 0);
  }

  /** Changes below {@code out} go to a contract, and what it sends is written below {@code in}. */
  public static Rules ofContract(BridgeAddress contract, long gas, Key out, Key in) {
    return new Rules(
        newTerm(),
        Kind.CONTRACT,
        List.of(new Share(out, Key.EMPTY, Share.Way.OUT), new Share(in, Key.EMPTY, Share.Way.IN)),
        contract,
        gas);
  }

  private static long newTerm() {
    return new SecureRandom().nextLong(1, Long.MAX_VALUE);
  }

  /** Whether somebody has declared that nothing is shared any more. */
  public boolean isEnded() {
    return kind == Kind.NOTHING && term != 0;
  }

  /** Whether any changes leave. */
  public boolean isSending() {
    return shares.stream().anyMatch(share -> share.way() != Share.Way.IN);
  }

  /** Whether any arrive. */
  public boolean isReceiving() {
    return shares.stream().anyMatch(share -> share.way() != Share.Way.OUT);
  }

  /** Whether this cluster is a mirror's copy. */
  public boolean isCopy() {
    return kind == Kind.MIRROR && isReceiving();
  }

  /** Whether it is a mirror's primary. */
  public boolean isPrimary() {
    return kind == Kind.MIRROR && isSending();
  }

  /**
   * In the place of others. Where only the gas changes the term goes on, so that a contract gets no
   * key twice.
   */
  Rules after(Rules before) {
    boolean isSame =
        kind == Kind.CONTRACT && contract.equals(before.contract) && shares.equals(before.shares);
    return isSame ? new Rules(before.term, kind, shares, contract, gas) : this;
  }

  /** A contract is not asked. */
  boolean isAgreed(Rules theirs) {
    return kind == Kind.CONTRACT || (kind == theirs.kind && mirrored().equals(theirs.shares));
  }

  /** The shares as the other side declares them. */
  List<Share> mirrored() {
    return shares.stream().map(Share::mirrored).toList();
  }

  /** The place of the share that a key lies in; -1 for none. */
  int placeOf(Key key) {
    for (int place = 0; place < shares.size(); place++) {
      if (key.startsWith(shares.get(place).here())) {
        return place;
      }
    }
    return -1;
  }

  Share.Way wayOf(Change change) {
    return shares.get(change.share()).way();
  }

  /** The keys of a change in this cluster. */
  KeyRange keysOf(Change change) {
    return change.keys().within(shares.get(change.share()).here());
  }

  SharingProto.Rules.Builder write() {
    SharingProto.Rules.Builder out =
        SharingProto.Rules.newBuilder().setTerm(term).setKind(kind.name());
    for (Share share : shares) {
      out.addShares(
          SharingProto.Share.newBuilder()
              .setHere(Protos.of(share.here()))
              .setThere(Protos.of(share.there()))
              .setWay(share.way().name()));
    }
    return out.setContract(ByteString.copyFrom(contract.toBytes())).setGas(gas);
  }

  Bytes toBytes() {
    return Protos.bytes(write());
  }

  static Rules read(Bytes bytes) {
    return read(Protos.parse(SharingProto.Rules.parser(), bytes));
  }

  static Rules read(SharingProto.Rules in) {
    if (in.getTerm() == 0) {
      return NONE;
    }
    List<Share> shares =
        in.getSharesList().stream()
            .map(share ->
                new Share(
                    Protos.key(share.getHere()),
                    Protos.key(share.getThere()),
                    Share.Way.valueOf(share.getWay())))
            .toList();
    return new Rules(
        in.getTerm(),
        Kind.valueOf(in.getKind()),
        shares,
        BridgeAddress.of(in.getContract().toByteArray()),
        in.getGas());
  }
}
