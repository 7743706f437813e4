package dev.mallard.chain.etcd.share;

import dev.mallard.chain.etcd.EtcdMembers;
import dev.mallard.chain.etcd.Key;
import dev.mallard.chain.etcd.KeyValue;
import dev.mallard.chain.generated.sharing.SharingProto;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * Summarizes what the bridge nodes of a mirror's standby cluster report about unapplied bundles
 * from the primary.
 *
 * @param objection why making the standby the primary now could lose a change that can still be
 *     applied
 * @param isPrimaryConnected whether any node has a connection to a node of the primary
 */
record NodeReports(Optional<String> objection, boolean isPrimaryConnected) {
  static Key key(Sharing copy, BridgeAddress node) {
    return copy.key("reports/" + node.toHex());
  }

  /**
   * Reads the reports that the nodes made at or after a revision. A failover is safe if no node
   * holds the bundle after the last applied one, because no later bundle can then be applied
   * either. A registered node without such a report may hold any bundle.
   */
  static NodeReports read(Sharing copy, long revisionMin) throws IOException {
    long applied = copy.desk().link(copy.other()).accepted().bundles();
    List<String> holding = new ArrayList<>();
    List<String> silent = new ArrayList<>();
    boolean isConnected = false;
    boolean isAnnounced = false;
    for (EtcdMembers.Node node : new EtcdMembers(copy.ledger(), copy.desk()).registered()) {
      Bytes stored =
          copy.etcd().get(key(copy, node.key())).map(KeyValue::value).orElse(Bytes.EMPTY);
      SharingProto.NodeReport report = Protos.parse(SharingProto.NodeReport.parser(), stored);
      if (report.getRevision() < revisionMin || report.getHeld() < applied) {
        silent.add(node.endpoint());
      } else if (report.getHeld() > applied) {
        holding.add(node.endpoint());
      } else if (report.getIsSourceConnected()) {
        isConnected = true;
        isAnnounced |= report.getAnnounced() > applied;
      }
    }
    Optional<String> objection = Optional.empty();
    if (!holding.isEmpty()) {
      objection =
          Optional.of(
              "the copy's nodes "
                  + holding
                  + " hold unapplied changes, and etcd has "
                  + copy.capacity()
                  + ": raise etcd's --quota-backend-bytes if it is full, or else remove the cause that"
                  + " their `mallard status` names,");
    } else if (!silent.isEmpty()) {
      objection =
          Optional.of(
              "the copy's nodes "
                  + silent
                  + " do not respond, and may hold unapplied changes: start or upgrade them");
    } else if (isAnnounced) {
      objection =
          Optional.of(
              "the nodes of chain " + copy.other() + " hold changes that have not arrived: wait");
    }
    return new NodeReports(objection, isConnected);
  }
}
