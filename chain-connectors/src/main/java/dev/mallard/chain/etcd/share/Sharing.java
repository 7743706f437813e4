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
 * Reads and updates a cluster's state for sharing keys with one other chain. The state is stored
 * under {@code shared/ID/} within the ledger's prefix. Calls block.
 */
public record Sharing(EtcdLedger ledger, LedgerDesk desk, RsmId other) {
  /**
   * The sharing state, read at one revision.
   *
   * @param remoteRules the other cluster's rules, as last received
   * @param remoteFormat the block format version that the other cluster last announced in a {@code
   *     hello} message; 0 if none has arrived
   * @param helloRevision the revision in which that announcement was stored
   * @param probeRevision the revision in which an operator last tested whether the other cluster
   *     responds
   * @param answer the other cluster's newest answer to such a test
   * @param answerToSend this cluster's answer to the other cluster's newest such test
   */
  record State(
      long revision,
      Rules rules,
      long rulesRevision,
      Rules remoteRules,
      ApplyProgress applied,
      long appliedRevision,
      long remoteFormat,
      long helloRevision,
      long probeRevision,
      ProbeAnswer answer,
      ProbeAnswer answerToSend) {
    /**
     * Returns whether the replicated keys were received under the current sharing rules, and no
     * snapshot or transaction of the other cluster is only partly applied.
     */
    boolean isConsistent() {
      return applied.point().isWhole() && applied.point().term() == rules.term();
    }
  }

  /** Returns an instance for each chain that the cluster is connected to, ordered by chain id. */
  public static List<Sharing> all(EtcdLedger ledger, LedgerDesk ledgerClient) throws IOException {
    return ledgerClient.links().keySet().stream()
        .sorted()
        .map(other -> new Sharing(ledger, ledgerClient, other))
        .toList();
  }

  /** Returns the rules that this cluster has declared. */
  public Rules rules() throws IOException {
    return state().rules();
  }

  /**
   * Declares new sharing rules. The nodes then send the rules to the other cluster, and start
   * replication with a snapshot. A cluster that stops being a mirror's standby accepts writes
   * again.
   *
   * @throws IOException if the rules do not suit the other chain's kind, or {@link #checkPrefixes}
   *     rejects them
   */
  public void declare(Rules rules) throws IOException {
    if (!rules.shares().isEmpty()
        && desk.link(other).hasContracts() != (rules.kind() == Rules.Kind.CONTRACT)) {
      throw new IOException(
          "chain "
              + other
              + " is the wrong kind of chain: use `mallard ledger publish` for chains with"
              + " contracts, and mirror or reconcile for etcd");
    }
    checkPrefixes(rules);
    ChangeWriter.retrying(
        this,
        new CopySpaceReclaimer(ledger),
        (state, writer) -> {
          Rules next = rules.replacing(state.rules());
          if (state.rules().isCopy()) {
            writer.declare(next, writes -> {});
          } else {
            etcd().commit(new Transaction().put(rulesKey(), next.toBytes()));
          }
          return next;
        });
    if (!rules.isCopy()) {
      releaseCopy();
    }
  }

  /**
   * Makes a cluster that was a mirror's standby usable by clients: restores the order of locks,
   * grants the leases, and gives clients their write permissions back, except under prefixes that
   * are still mirrored from a third cluster.
   */
  void releaseCopy() throws IOException {
    LockOrder.restore(this);
    new LeaseGrants(this).grantAll();
    if (new WriteFence(this).lift()) {
      for (Sharing third : all(ledger, desk)) {
        Rules rules = third.rules();
        WriteFence fence = new WriteFence(third);
        if (rules.isCopy() || fence.isRetired()) {
          fence.raise(rules.shares());
        }
      }
    }
  }

  /**
   * Throws if local keys exist under a prefix that the given rules newly reserve for the other
   * chain's writes, since replication would replace or delete those keys.
   *
   * @param override the option that accepts the loss
   */
  public void checkNothingLost(Rules rules, String override) throws IOException {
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
                + "* that would be replaced or deleted: pass "
                + override
                + " to accept their loss");
      }
    }
  }

  /**
   * Throws if a prefix in the rules lies within the bridge's own keys, or if the rules receive
   * changes under a prefix that already receives changes from a third chain. With two sources for
   * one prefix, changes would circulate between the chains indefinitely, or each source's snapshot
   * would delete the other's keys.
   */
  void checkPrefixes(Rules rules) throws IOException {
    for (Share share : rules.shares()) {
      if (share.here().startsWith(ledger.prefix())) {
        throw new IOException(
            "prefix '"
                + share.here()
                + "' is reserved for the bridge: choose one outside of "
                + ledger.prefix());
      }
    }
    for (Sharing third : all(ledger, desk)) {
      for (Share thirdShare :
          third.other.equals(other) ? List.<Share>of() : third.rules().shares()) {
        if (thirdShare.way() != Share.Way.OUT
            && rules.shares().stream()
                .anyMatch(share ->
                    share.way() != Share.Way.OUT && share.keys().overlaps(thirdShare.keys()))) {
          throw new IOException(
              "chain "
                  + third.other
                  + " already writes under '"
                  + thirdShare.here()
                  + "': choose another prefix, or run `mallard ledger unshare` first");
        }
      }
    }
  }

  /**
   * Returns whether this cluster has stopped being a mirror's standby, but its keys still lack
   * their leases, or its clients their write permissions.
   */
  public boolean isPromotionUnfinished() throws IOException {
    WriteFence fence = new WriteFence(this);
    return !rules().isCopy() && (Leases.hasNotes(this) || fence.isRaised()) && !fence.isRetired();
  }

  State state() throws IOException {
    EtcdClient.Reading read =
        etcd()
            .read(
                rulesKey(),
                remoteRulesKey(),
                appliedKey(),
                remoteFormatKey(),
                probeKey(),
                answerKey(),
                remoteProbeKey());
    Function<Key, Bytes> value = key -> read.get(key).map(KeyValue::value).orElse(Bytes.EMPTY);
    return new State(
        read.revision(),
        Rules.read(value.apply(rulesKey())),
        read.revisionOf(rulesKey()),
        Rules.read(value.apply(remoteRulesKey())),
        ApplyProgress.read(value.apply(appliedKey())),
        read.revisionOf(appliedKey()),
        value.apply(remoteFormatKey()).toLong(),
        read.revisionOf(remoteFormatKey()),
        read.revisionOf(probeKey()),
        ProbeAnswer.read(value.apply(answerKey())),
        new ProbeAnswer(value.apply(remoteProbeKey()).toLong(), read.revisionOf(remoteProbeKey())));
  }

  /** Returns the member's storage usage and quota. */
  public Capacity capacity() throws IOException {
    return new Capacity(etcd().status());
  }

  EtcdClient etcd() {
    return ledger.member();
  }

  /** Returns the parts of a range outside the bridge's own keys, which are never shared. */
  List<KeyRange> shareable(KeyRange keys) {
    return keys.without(KeyRange.below(ledger.prefix()));
  }

  Key rulesKey() {
    return key("rules");
  }

  Key remoteRulesKey() {
    return key("their-rules");
  }

  Key remoteFormatKey() {
    return key("their-format");
  }

  Key probeKey() {
    return key("probe");
  }

  Key remoteProbeKey() {
    return key("their-probe");
  }

  Key answerKey() {
    return key("their-answer");
  }

  Key appliedKey() {
    return key("applied");
  }

  Key key(String name) {
    return ledger.prefix().plus("shared/" + other + "/" + name);
  }
}
