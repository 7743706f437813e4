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
 * Declares which keys a cluster shares with one other chain. Two clusters send each other their
 * rules, and keys are replicated only while the rules match.
 *
 * @param term a random id that changes with each declaration, unless {@link #replacing} keeps it.
 *     Changes sent for another term are not applied, and each new term starts with a snapshot
 * @param contract the contract with which keys are shared; zero in other modes
 * @param gas the gas limit of each message to that contract; zero in other modes
 */
public record Rules(long term, Kind kind, List<Share> shares, BridgeAddress contract, long gas) {
  /** The rules before the first declaration. */
  static final Rules NONE = new Rules(0, Kind.NOTHING, List.of(), BridgeAddress.ZERO, 0);

  static final int SHARES_MAX = 64;
  private static final int PREFIX_BYTES_MAX = 256;

  /** The sharing mode. */
  public enum Kind {
    /** No keys are shared. */
    NOTHING,
    /** One cluster, the primary, replicates its keys to a standby cluster, the copy. */
    MIRROR,
    /**
     * Changes are replicated in both directions. Each shared prefix is written either by one of the
     * two clusters, or by both.
     */
    RECONCILE,
    /**
     * Local changes are sent as messages to a contract, and the contract's messages are applied as
     * changes.
     */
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
          "a message may have at most " + LedgerMessage.GAS_MAX + " gas, got " + gas);
    }
  }

  /**
   * Creates rules for sharing between two clusters, with a new random id ({@link #term}).
   *
   * @throws IllegalArgumentException if the prefixes overlap, or are too many or too long
   */
  public static Rules of(Kind kind, List<Share> shares) {
    return new Rules(newTerm(), kind, shares, BridgeAddress.ZERO, 0);
  }

  /**
   * Creates rules that send changes under {@code out} to a contract, and write the contract's
   * messages under {@code in}.
   */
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

  /**
   * Returns whether an operator has ended the sharing, as opposed to never having declared rules.
   */
  public boolean isEnded() {
    return kind == Kind.NOTHING && term != 0;
  }

  /** Returns whether this cluster sends the changes under at least one shared prefix. */
  public boolean isSending() {
    return shares.stream().anyMatch(share -> share.way() != Share.Way.IN);
  }

  /** Returns whether this cluster receives the changes under at least one shared prefix. */
  public boolean isReceiving() {
    return shares.stream().anyMatch(share -> share.way() != Share.Way.OUT);
  }

  /**
   * Returns whether this cluster is a mirror's copy: the standby that receives the primary's
   * changes.
   */
  public boolean isCopy() {
    return kind == Kind.MIRROR && isReceiving();
  }

  /** Returns whether this cluster is a mirror's primary. */
  public boolean isPrimary() {
    return kind == Kind.MIRROR && isSending();
  }

  /**
   * Returns the rules to store when these replace {@code before}. If the old and new rules share
   * the same prefixes with the same contract, the result keeps the old id ({@link #term}), because
   * a new id would cause all shared keys to be sent to the contract again.
   */
  Rules replacing(Rules before) {
    boolean isSame =
        kind == Kind.CONTRACT && contract.equals(before.contract) && shares.equals(before.shares);
    return isSame ? new Rules(before.term, kind, shares, contract, gas) : this;
  }

  /**
   * Returns whether the other cluster's rules have the same mode and prefixes as these, with
   * opposite directions. A contract declares no rules, so it always matches.
   */
  boolean isCompatibleWith(Rules remote) {
    return kind == Kind.CONTRACT || (kind == remote.kind && mirrored().equals(remote.shares));
  }

  /**
   * Returns the shared prefixes as the other cluster must declare them: with the local and remote
   * prefix swapped, and the direction reversed.
   */
  List<Share> mirrored() {
    return shares.stream().map(Share::mirrored).toList();
  }

  /**
   * Returns the index of the {@link Share} whose local prefix the key starts with, or -1 if there
   * is none.
   */
  int shareIndexOf(Key key) {
    for (int index = 0; index < shares.size(); index++) {
      if (key.startsWith(shares.get(index).here())) {
        return index;
      }
    }
    return -1;
  }

  Share.Way directionOf(Change change) {
    return shares.get(change.share()).way();
  }

  /**
   * Returns the full local keys that a change affects. The change itself holds them without the
   * shared prefix.
   */
  KeyRange keysOf(Change change) {
    return change.keys().within(shares.get(change.share()).here());
  }

  SharingProto.Rules.Builder toProto() {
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
    return Protos.bytes(toProto());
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
