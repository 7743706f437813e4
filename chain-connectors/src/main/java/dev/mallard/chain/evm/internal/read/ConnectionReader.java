package dev.mallard.chain.evm.internal.read;

import static dev.mallard.chain.evm.ContractsFeature.OPENING;
import static dev.mallard.chain.evm.ContractsFeature.REWIND;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.id;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.InboxRecovery;
import dev.mallard.chain.NamedOutboxes;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Reads what contracts of version 2 and later record about a connection to a remote chain.
 * Thread-safe.
 */
public final class ConnectionReader {
  private final RpcPool pool;
  private final BridgeAddress outbox;
  private final BridgeAddress inbox;
  private final InboxStateVerifier verifier;
  private final Map<StreamId, InboxRecovery> recoveries = new ConcurrentHashMap<>();
  private volatile @Nullable ContractsVersion version;

  public ConnectionReader(
      RpcPool pool, BridgeAddress outbox, BridgeAddress inbox, InboxStateVerifier verifier) {
    this.pool = pool;
    this.outbox = outbox;
    this.inbox = inbox;
    this.verifier = verifier;
  }

  /**
   * Returns the addresses of the local and the remote Outbox, as of a finalized block. Each is part
   * of the signing domain of the attestations for the stream that it sends ([CERT-1]). Returns
   * empty if the connection uses the version 1 signing domain, which names no Outbox. With
   * contracts of version 2 or later, the read fails until the stream is connected, because the
   * result can change until then.
   */
  public Optional<NamedOutboxes> namedOutboxes(StreamId outgoing, BlockRef finalized)
      throws ChainUnavailableException {
    if (!version().has(OPENING)) {
      return Optional.empty();
    }
    // This call throws unless the stream is connected.
    BundleLimits _ = BundleLimitsQuery.read(pool, outbox, outgoing, finalized);
    View<BridgeAddress> view = new OutboxReader(outbox).outboxAt(id(outgoing.destination()));
    BridgeAddress remote =
        pool.confirmedConstant(
            "the signing domain of stream " + outgoing, endpoint -> view.from(endpoint, finalized));
    return remote.equals(BridgeAddress.ZERO)
        ? Optional.empty()
        : Optional.of(new NamedOutboxes(outbox, remote));
  }

  /**
   * Returns the Inbox's record of replacements of the source's validator set, up to the given block
   * ([EPOCH-9]).
   */
  public InboxRecovery recovery(StreamId incoming, BlockRef at) throws ChainUnavailableException {
    if (!version().has(REWIND)) {
      return InboxRecovery.NONE;
    }
    View<InboxReader.Recovery> view = new InboxReader(inbox).recoveryOf(id(incoming.source()));
    @Nullable InboxRecovery known = recoveries.get(incoming);
    InboxRecovery recovery =
        pool.confirmedChange(
            "the validator set replacements of stream " + incoming,
            known,
            endpoint -> {
              InboxReader.Recovery stored = view.from(endpoint, at);
              long unfinished = stored.isUnwinding() ? 1 : 0;
              return new InboxRecovery(
                  stored.replacements() - unfinished, stored.count(), stored.voidUntil());
            });
    if (recovery.hasRewound() && !recovery.equals(known)) {
      verifier.onRewound(incoming.source(), at);
    }
    recoveries.put(incoming, recovery);
    return recovery;
  }

  private ContractsVersion version() throws ChainUnavailableException {
    ContractsVersion known = version;
    if (known == null) {
      known = pool.confirmedConstant("the contracts' version", this::readVersion);
      version = known;
    }
    return known;
  }

  /**
   * Reads the contracts' version. Fails if the Outbox has no code, because the contracts would
   * otherwise look like version 1 on an endpoint that has not yet synced the deployment block.
   */
  private ContractsVersion readVersion(RpcEndpoint endpoint) throws EndpointFaultException {
    return ContractsVersionQuery.read(
        call -> {
          RpcResponse response = endpoint.send(call);
          if (response.object("the Outbox").asData().length == 0) {
            throw new EndpointFaultException("no contract at " + outbox);
          }
          return response;
        },
        outbox);
  }
}
