package dev.mallard.picsou.internal.net;

import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.picsou.internal.net.flow.NetLimits;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SigningDomain;
import dev.mallard.stake.ReplicaId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Endpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The configuration of a node's peer network.
 *
 * @param key the bridge key that identifies this node to its peers
 * @param validators the local chain's validator set, which need not include this node
 * @param signsFor the Inboxes of the local chain and of every chain that this node serves
 * @param endpoint the address to advertise to peers, or empty to advertise none
 * @param listenHost the address to listen on
 * @param port the port to listen on, or 0 for any free port
 * @param contactsFile the file in which peers' addresses are saved, if any; it need not exist yet
 * @param protection the protection level of the connections, which must be the same at all peers
 */
public record PeerNetworkOptions(
    BridgeSigner key,
    StakeTable validators,
    List<SigningDomain> signsFor,
    Optional<Endpoint> endpoint,
    String listenHost,
    int port,
    Optional<Path> contactsFile,
    NetLimits limits,
    Protection protection) {
  public PeerNetworkOptions {
    signsFor = SigningDomain.ordered(signsFor);
    protection.requireFor(validators);
    if (port < 0 || port > 0xffff) {
      throw new IllegalArgumentException("port " + port + " is not in 0..65535");
    }
  }

  /** Returns this node's replica id. */
  ReplicaId self() {
    return new ReplicaId(validators.rsm(), key.address());
  }
}
