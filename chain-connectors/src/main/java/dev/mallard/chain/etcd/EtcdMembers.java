package dev.mallard.chain.etcd;

import dev.mallard.chain.generated.etcd.Member;
import dev.mallard.chain.generated.etcd.MemberListRequest;
import dev.mallard.chain.generated.etcd.MemberListResponse;
import dev.mallard.chain.ledger.LedgerDesk;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.registry.Endpoint;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Derives the validator set from an etcd cluster's membership ([EPOCH-1]). Each bridge node
 * registers under the id of the member that it runs beside. The nodes of the voting members are the
 * validators.
 */
public final class EtcdMembers {
  private static final Logger LOG = LoggerFactory.getLogger(EtcdMembers.class);
  private static final int MEMBERS_MAX = 100;

  /**
   * The text by which a node announces two abilities: it reads block format 2, and it reports its
   * unapplied bundles before a mirror's standby cluster becomes the primary. The command {@code
   * mirror promote} of release 0.5.0 ignores the reports of a node with any other text.
   */
  private static final String FORMAT = "2 reports";

  private final EtcdClient member;
  private final Key prefix;
  private final Key formatsPrefix;
  private final LedgerDesk ledgerClient;

  public EtcdMembers(EtcdLedger ledger, LedgerDesk ledgerClient) {
    this.member = ledger.member();
    this.prefix = ledger.prefix().plus("members/");
    this.formatsPrefix = ledger.prefix().plus("formats/");
    this.ledgerClient = ledgerClient;
  }

  /**
   * Registers this node for its etcd member. This replaces the member's previous node, and removes
   * any registration of the same bridge key for another member.
   */
  public void register(BridgeAddress key, Endpoint endpoint) throws IOException {
    ledgerClient.hasEpoch(); // This call throws if the cluster has another chain id.
    Key own = ownKey();
    Transaction writes =
        new Transaction().put(own, key.toHex() + "@" + endpoint).put(formatKeyOf(own), FORMAT);
    for (KeyValue node : nodes().found().values()) {
      if (!node.key().equals(own) && node.text().startsWith(key.toHex())) {
        unregister(node.key(), writes);
      }
    }
    member.commit(writes);
  }

  /**
   * Returns whether any node is registered under the current id of this node's member. Restoring a
   * snapshot can change the id.
   *
   * @param key this node's bridge key; a registration with another key is logged, but still counts
   */
  public boolean isRegistered(BridgeAddress key) throws IOException {
    Optional<KeyValue> node = member.get(ownKey());
    node.filter(other -> !other.text().startsWith(key.toHex()))
        .ifPresent(_ ->
            LOG.debug(
                "chain {}: another node is registered for this node's etcd member",
                ledgerClient.rsm()));
    return node.isPresent();
  }

  /**
   * Returns whether at least one node is registered, and all registered nodes can read block format
   * 2. A node announces that support by writing a key under {@code formats/} in the same revision
   * as its registration. An older node writes only the registration, so the two revisions differ.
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
   * Starts a new epoch if the voting members' nodes have changed, or if half of the validator set's
   * trusting period has passed. Also deletes the registrations of removed members. The first epoch
   * needs a registered node for every voting member; later epochs need nodes for a majority of the
   * voting members.
   */
  public void follow() throws IOException {
    Map<Key, KeyValue> nodes = new HashMap<>(nodes().found());
    Map<BridgeAddress, String> validators = new HashMap<>();
    int voters = 0;
    for (Member clusterMember : listMembers().getMembersList()) {
      KeyValue node = nodes.remove(keyOf(clusterMember.getId()));
      boolean isVoter = !clusterMember.getIsLearner();
      voters += isVoter ? 1 : 0;
      if (isVoter && node != null) {
        String[] parts = node.text().split("@", 2);
        validators.put(BridgeAddress.fromHex(parts[0]), parts[1]);
      }
    }
    for (Key removed : nodes.keySet()) {
      member.commit(unregister(removed, new Transaction()));
    }
    boolean isEnough =
        validators.size() == voters || (2 * validators.size() > voters && ledgerClient.hasEpoch());
    if (isEnough && ledgerClient.name(validators)) {
      LOG.info(
          "chain {}: new epoch with {} validators for {} voting etcd members",
          ledgerClient.rsm(),
          validators.size(),
          voters);
    }
  }

  /** A registered node. */
  public record Node(BridgeAddress key, String endpoint) {}

  /** Returns the registered nodes, whether or not they run. */
  public List<Node> registered() throws IOException {
    return nodes().found().values().stream()
        .map(node -> node.text().split("@", 2))
        .map(parts -> new Node(BridgeAddress.fromHex(parts[0]), parts[1]))
        .toList();
  }

  private Transaction unregister(Key node, Transaction writes) {
    return writes.delete(KeyRange.of(node)).delete(KeyRange.of(formatKeyOf(node)));
  }

  private Key formatKeyOf(Key node) {
    return formatsPrefix.plus(node.after(prefix));
  }

  private Key ownKey() throws IOException {
    return keyOf(listMembers().getHeader().getMemberId());
  }

  private MemberListResponse listMembers() throws IOException {
    return member.call(
        EtcdMethod.MEMBER_LIST, MemberListRequest.newBuilder().setLinearizable(true).build());
  }

  private EtcdClient.Reading nodes() throws IOException {
    return member.range(KeyRange.below(prefix), MEMBERS_MAX, EtcdClient.NOW);
  }

  /** Returns a member's registration key, which ends with its id in hex, as etcdctl prints it. */
  private Key keyOf(long memberId) {
    return prefix.plus(Long.toHexString(memberId));
  }
}
