package dev.mallard.chain.evm.internal.read;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.id;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.evm.BundleLimitsReader;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.util.Optional;
import org.web3j.utils.Numeric;

/** Reads the bundle limits that an Outbox has recorded for a stream ([OUT-3]). */
public final class BundleLimitsQuery {
  private BundleLimitsQuery() {}

  /**
   * Returns a stream's bundle limits at a finalized block. For a version 1 Outbox they are always
   * {@link BundleLimits#V1}.
   *
   * @throws ChainUnavailableException if the read fails, or if an Outbox of a later version has not
   *     yet connected the stream at that block, so that the limits can still change
   */
  public static BundleLimits read(
      RpcPool pool, BridgeAddress outbox, StreamId stream, BlockRef finalized)
      throws ChainUnavailableException {
    return pool.confirmedConstant(
            "the bundle limits of stream " + stream,
            endpoint -> read(endpoint, outbox, stream.destination(), finalized))
        .orElseThrow(() ->
            new ChainUnavailableException(
                "stream "
                    + stream
                    + " is not connected in a finalized block, so its bundle limits are not fixed"
                    + " yet"));
  }

  private static Optional<BundleLimits> read(
      RpcEndpoint endpoint, BridgeAddress outbox, RsmId destination, BlockRef finalized)
      throws EndpointFaultException {
    RpcCall code = RpcCall.code(outbox, RpcCall.quantity(finalized.number()));
    if (BundleLimitsReader.isVersion1(
        Numeric.toHexString(endpoint.send(code).object("the Outbox's code").asData()))) {
      return Optional.of(BundleLimits.V1);
    }
    OutboxReader.Limits limits =
        new OutboxReader(outbox).limits(id(destination)).from(endpoint, finalized);
    return limits.isFixed() ? Optional.of(limits.bundles()) : Optional.empty();
  }
}
