package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdClient;
import dev.mallard.chain.etcd.EtcdLedger;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyRange;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.etcd.Transaction;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;

/**
 * What a cluster keeps about the keys that it shares with one other chain: all below {@code
 * shared/ID/} in its ledger's prefix. Calls block.
 */
public record Sharing(EtcdLedger ledger, LedgerDesk desk, RsmId other) {
  /**
   * The keys that say where things stand, read in one revision.
   *
   * @param theirs the other side's rules, as far as they have arrived
   * @param theirFormat by its last hello, which arrived in revision {@code helloAt}; 0 for none
   * @param probeAt when an operator last asked whether the other side responds
   */
  record State(
      long revision,
      Rules rules,
      long rulesAt,
      Rules theirs,
      Applied applied,
      long appliedAt,
      long theirFormat,
      long helloAt,
      long probeAt) {
    /** Whether the keys that come from there are as they once were there. */
    boolean isWhole() {
      return applied.point().isWhole() && applied.point().term() == rules.term();
    }
  }

  /** One for each chain that a cluster is connected to, by their ids. */
  public static List<Sharing> all(EtcdLedger ledger, LedgerDesk desk) throws IOException {
    return desk.links().keySet().stream()
        .sorted()
        .map(other -> new Sharing(ledger, desk, other))
        .toList();
  }

  /** What is declared here. */
  public Rules rules() throws IOException {
    return state().rules();
  }

  /**
   * Declares what is shared from now on. The nodes tell the other side, and begin with a snapshot.
   * A copy that is none any more takes writes again.
   *
   * @throws IOException if the rules don't fit the other chain, or what is shared with a third one
   */
  public void declare(Rules rules) throws IOException {
    if (!rules.shares().isEmpty()
        && desk.link(other).hasContracts() != (rules.kind() == Rules.Kind.CONTRACT)) {
      throw new IOException(
          "chain "
              + other
              + " is of another kind: `mallard ledger publish` is for chains with contracts, mirror and reconcile for etcd");
    }
    check(rules);
    ChangeWriter.retrying(
        this,
        new CopySpace(etcd()),
        (state, writer) -> {
          Rules next = rules.after(state.rules());
          if (state.rules().isCopy()) {
            writer.declare(next, writes -> {});
          } else {
            etcd().commit(new Transaction().put(rulesKey(), next.toBytes()));
          }
          return next;
        });
    if (!rules.isCopy()) {
      setFree();
    }
  }

  /** It is a copy no more: its leases run, and clients may write what no other mirror covers. */
  void setFree() throws IOException {
    LockOrder.restore(this);
    Leases.grant(this);
    if (new Fence(this).lift()) {
      for (Sharing third : all(ledger, desk)) {
        Rules rules = third.rules();
        if (rules.isCopy()) {
          new Fence(third).raise(rules.shares());
        }
      }
    }
  }

  /** Throws if there are keys below a prefix that these rules newly hand to the other side. */
  public void checkNothingLost(Rules rules) throws IOException {
    List<Share> before = rules().shares();
    for (Share share : rules.shares()) {
      long keys = 0;
      for (KeyRange range : shareable(share.keys())) {
        keys += etcd().range(range, 1, EtcdClient.NOW).count();
      }
      if (keys > 0 && share.way() == Share.Way.IN && !before.contains(share)) {
        throw new IOException(
            "chain "
                + desk.rsm()
                + " has "
                + keys
                + " keys "
                + share.here()
                + "* that would be replaced or deleted: give --overwrite if they may be lost");
      }
    }
  }

  /**
   * Keys that two other chains write would go round for ever, or be deleted by each one's
   * snapshots.
   */
  void check(Rules rules) throws IOException {
    for (Share share : rules.shares()) {
      if (share.here().startsWith(ledger.prefix())) {
        throw new IOException(
            "prefix '"
                + share.here()
                + "' is the bridge's own: choose one outside of "
                + ledger.prefix());
      }
    }
    for (Sharing third : all(ledger, desk)) {
      for (Share taken : third.other.equals(other) ? List.<Share>of() : third.rules().shares()) {
        if (taken.way() != Share.Way.OUT
            && rules.shares().stream()
                .anyMatch(
                    share -> share.way() != Share.Way.OUT && share.keys().overlaps(taken.keys()))) {
          throw new IOException(
              "chain "
                  + third.other
                  + " writes below '"
                  + taken.here()
                  + "' already: choose another prefix, or `mallard ledger unshare` first");
        }
      }
    }
  }

  State state() throws IOException {
    EtcdClient.Reading read =
        etcd().read(rulesKey(), theirRulesKey(), appliedKey(), theirFormatKey(), probeKey());
    Function<Key, Bytes> value = key -> read.get(key).map(KeyValue::value).orElse(Bytes.EMPTY);
    return new State(
        read.revision(),
        Rules.read(value.apply(rulesKey())),
        read.revisionOf(rulesKey()),
        Rules.read(value.apply(theirRulesKey())),
        Applied.read(value.apply(appliedKey())),
        read.revisionOf(appliedKey()),
        value.apply(theirFormatKey()).toLong(),
        read.revisionOf(theirFormatKey()),
        read.revisionOf(probeKey()));
  }

  /** How full the member is. */
  public Capacity capacity() throws IOException {
    return new Capacity(etcd().status());
  }

  EtcdClient etcd() {
    return ledger.member();
  }

  /** Of some keys those that are not the bridge's own, which are never shared. */
  List<KeyRange> shareable(KeyRange keys) {
    return keys.without(KeyRange.below(ledger.prefix()));
  }

  Key rulesKey() {
    return key("rules");
  }

  Key theirRulesKey() {
    return key("their-rules");
  }

  Key theirFormatKey() {
    return key("their-format");
  }

  Key probeKey() {
    return key("probe");
  }

  Key appliedKey() {
    return key("applied");
  }

  Key key(String name) {
    return ledger.prefix().plus("shared/" + other + "/" + name);
  }
}
