package dev.mallard.chain.evm;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.NamedOutboxes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.StreamId;
import java.util.Optional;
import org.web3j.utils.Numeric;

/** Reads whether the attestations of a connection name their source's Outbox ([CERT-1]). */
final class NamedOutboxesReader {
  private NamedOutboxesReader() {}

  /** At a finalized block; unavailable until the stream is connected, which fixes the answer. */
  static Optional<NamedOutboxes> read(
      RpcPool pool, BridgeAddress outbox, StreamId stream, BlockRef finalized)
      throws ChainUnavailableException {
    String what = "the signing domain of stream " + stream;
    // Throws unless the Outbox exists and the stream is connected.
    BundleLimits _ = BundleLimitsReader.read(pool, outbox, stream, finalized);
    if (!pool.read(what, endpoint -> version(endpoint, outbox)).isAtLeast2()) {
      return Optional.empty();
    }
    String data =
        BridgeAbi.selector("outboxAt(uint64)")
            + Numeric.cleanHexPrefix(BridgeAbi.word(stream.destination()));
    RpcCall call = RpcCall.view(outbox, data, finalized);
    BridgeAddress remote =
        pool.read(
            what,
            endpoint ->
                new AbiReader(endpoint.ask(call).object("the remote Outbox").asData()).address(0));
    return remote.equals(BridgeAddress.ZERO)
        ? Optional.empty()
        : Optional.of(new NamedOutboxes(outbox, remote));
  }

  private static ContractsVersion version(RpcEndpoint endpoint, BridgeAddress outbox)
      throws EndpointFaultException {
    // An endpoint that has not reached the deployment would make it look like version 1.
    if (endpoint.ask(RpcCall.code(outbox, "latest")).object("the Outbox's code").asData().length
        == 0) {
      throw new EndpointFaultException("no contract at " + outbox);
    }
    return ContractsVersion.read(endpoint::ask, outbox);
  }
}
