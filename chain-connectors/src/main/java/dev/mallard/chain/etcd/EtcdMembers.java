package dev.mallard.chain.etcd;

import dev.mallard.chain.generated.etcd.Member;
import dev.mallard.chain.generated.etcd.MemberListRequest;
import dev.mallard.chain.generated.etcd.MemberListResponse;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes a stake table of a cluster's members ([EPOCH-1]). Each node writes down beside which member
 * it runs. Those of the members that vote validate.
 */
public final class EtcdMembers {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdMembers.class);
  private static final int MEMBERS_MAX = 100;

  /** The newest version of blocks that this node reads. */
  private static final String FORMAT = "2";

  private final EtcdClient member;
  private final Key prefix;
  private final Key formatsPrefix;
  private final LedgerDesk desk;

  /** Asks nothing yet. */
  public EtcdMembers(EtcdLedger ledger, LedgerDesk desk) {
    this.member = ledger.member();
    this.prefix = ledger.prefix().plus("members/");
    this.formatsPrefix = ledger.prefix().plus("formats/");
    this.desk = desk;
  }

  /**
   * Says that this node runs beside its member, in the place of whichever did before, and beside no
   * other.
   */
  public void register(BridgeAddress key, Endpoint endpoint) throws IOException {
    desk.hasEpoch(); // throws if the cluster is another chain
    Key own = ownKey();
    Transaction writes =
        new Transaction().put(own, key.toHex() + "@" + endpoint).put(formatKeyOf(own), FORMAT);
    for (KeyValue node : nodes().found().values()) {
      if (!node.key().equals(own) && node.text().startsWith(key.toHex())) {
        forget(node.key(), writes);
      }
    }
    member.commit(writes);
  }

  /**
   * Whether any node has registered beside this node's member, under the id that the member has
   * now. A restore from a snapshot can change the id.
   *
   * @param key this node's
   */
  public boolean isRegistered(BridgeAddress key) throws IOException {
    Optional<KeyValue> node = member.get(ownKey());
    node.filter(other -> !other.text().startsWith(key.toHex()))
        .ifPresent(_ -> LOG.debug("chain {}: another node has taken this one's place", desk.rsm()));
    return node.isPresent();
  }

  /**
   * Whether nodes have registered, and all of them read version 2 of blocks. Such a node writes its
   * format with its registration; an older one that takes its place writes only the registration.
   */
  public boolean isUpgraded() throws IOException {
    EtcdClient.Reading nodes = nodes();
    EtcdClient.Reading formats =
        member.range(KeyRange.below(formatsPrefix), MEMBERS_MAX, nodes.revision());
    return nodes.count() > 0
        && nodes.isAll()
        && nodes.found().values().stream()
            .allMatch(node -> formats.revisionOf(formatKeyOf(node.key())) == node.revision());
  }

  /**
   * Begins an epoch if members or their nodes have changed. The first one waits for all of them.
   */
  public void follow() throws IOException {
    Map<Key, KeyValue> nodes = new HashMap<>(nodes().found());
    Map<BridgeAddress, String> validators = new HashMap<>();
    int voters = 0;
    for (Member each : list().getMembersList()) {
      KeyValue node = nodes.remove(keyOf(each.getId()));
      boolean isVoter = !each.getIsLearner();
      voters += isVoter ? 1 : 0;
      if (isVoter && node != null) {
        String[] parts = node.text().split("@", 2);
        validators.put(BridgeAddress.fromHex(parts[0]), parts[1]);
      }
    }
    for (Key removed : nodes.keySet()) {
      member.commit(forget(removed, new Transaction()));
    }
    boolean isEnough =
        validators.size() == voters || (2 * validators.size() > voters && desk.hasEpoch());
    if (isEnough && desk.name(validators)) {
      LOG.info(
          "chain {}: an epoch begins with the nodes of {} of {} members",
          desk.rsm(),
          validators.size(),
          voters);
    }
  }

  private Transaction forget(Key node, Transaction writes) {
    return writes.delete(KeyRange.of(node)).delete(KeyRange.of(formatKeyOf(node)));
  }

  private Key formatKeyOf(Key node) {
    return formatsPrefix.plus(node.after(prefix));
  }

  private Key ownKey() throws IOException {
    return keyOf(list().getHeader().getMemberId());
  }

  private MemberListResponse list() throws IOException {
    return member.call(
        EtcdMethod.MEMBER_LIST, MemberListRequest.newBuilder().setLinearizable(true).build());
  }

  private EtcdClient.Reading nodes() throws IOException {
    return member.range(KeyRange.below(prefix), MEMBERS_MAX, EtcdClient.NOW);
  }

  /** As etcdctl writes a member's id. */
  private Key keyOf(long memberId) {
    return prefix.plus(Long.toHexString(memberId));
  }
}
