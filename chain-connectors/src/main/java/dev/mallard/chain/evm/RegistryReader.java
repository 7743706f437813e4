package dev.mallard.chain.evm;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.unsigned;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.BlockReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcCall;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.tuweni.bytes.Bytes;
import org.jspecify.annotations.Nullable;

/**
 * Reads a chain's StakeRegistry contract. Validator sets are always read at a finalized block, so
 * no reorg can change them.
 */
public final class RegistryReader implements ValidatorList {
  /**
   * The sentinel address that the registry reports as the owner of a slashed bridge key
   * ([EPOCH-7]).
   */
  public static final BridgeAddress NOBODY = StakeRegistryReader.NOBODY;

  /**
   * The byte offset of the expiry time in the payload of a validator set update. It follows a type
   * byte and the 8-byte epoch number.
   */
  private static final int EXPIRY_OFFSET = 1 + Long.BYTES;

  private final RpcPool pool;
  private final StakeRegistryReader reader;
  private final RsmId chain;
  private volatile @Nullable Registry lastRead;

  /**
   * Creates a reader; sends nothing yet.
   *
   * @param contract the StakeRegistry's address
   * @param rpcUrls http or https URLs in order of preference, as in {@link EvmOptions}
   */
  public RegistryReader(RsmId chain, BridgeAddress contract, List<URI> rpcUrls) {
    this(chain, contract, rpcUrls, ChainProfile.NONE);
  }

  /** Creates a reader with a chain profile, which determines which block is final. */
  public RegistryReader(
      RsmId chain, BridgeAddress contract, List<URI> rpcUrls, ChainProfile profile) {
    this(chain, contract, rpcUrls, profile, 1);
  }

  /**
   * Creates a reader with a chain profile, and with the number of endpoints that must confirm each
   * result.
   */
  public RegistryReader(
      RsmId chain, BridgeAddress contract, List<URI> rpcUrls, ChainProfile profile, int quorum) {
    this(RpcPool.of(chain, rpcUrls, profile, quorum), chain, contract);
  }

  RegistryReader(RpcPool pool, RsmId chain, BridgeAddress contract) {
    this.chain = chain;
    this.reader = new StakeRegistryReader(contract);
    this.pool = pool;
  }

  /**
   * Returns the validators of the current epoch, with their network addresses.
   *
   * @throws NoEpochException if the first epoch has not begun
   */
  @Override
  public Registry read() throws IOException {
    AtomicBoolean isEmpty = new AtomicBoolean();
    try {
      Registry current =
          pool.confirmedChange("the validators", lastRead, endpoint -> read(endpoint, isEmpty));
      lastRead = current;
      return current;
    } catch (ChainUnavailableException unavailable) {
      throw isEmpty.get() ? new NoEpochException(noEpoch()) : unavailable;
    }
  }

  /** Returns the validator set of an epoch, as of the newest finalized block. */
  @Override
  public StakeTable table(Epoch epoch) throws IOException {
    return pool.confirmedConstant(
        "the validators of epoch " + epoch,
        endpoint ->
            call(endpoint, reader.registry(chain, epoch), BlockReader.finalized(endpoint)).table());
  }

  @Override
  public Optional<Instant> trustedUntil(Epoch epoch) throws IOException {
    View<Bytes> update = reader.tableUpdate(unsigned(epoch.number()));
    return pool.confirmedConstant(
        "the trusting period of epoch " + epoch,
        endpoint -> {
          byte[] payload = call(endpoint, update, BlockReader.finalized(endpoint)).toArrayUnsafe();
          long end =
              payload.length < EXPIRY_OFFSET + Long.BYTES
                  ? -1
                  : ByteBuffer.wrap(payload).getLong(EXPIRY_OFFSET);
          if (end < 0 || end > Instant.MAX.getEpochSecond()) {
            throw new EndpointFaultException(
                "malformed response: a validator set without an expiry");
          }
          return Optional.of(Instant.ofEpochSecond(end));
        });
  }

  /**
   * Returns whether, at the newest block, a bridge key is registered for future epochs or still has
   * stake bonded. This includes a validator that the chain's staking module has jailed, which has
   * no stake but stays registered.
   */
  @Override
  public boolean isBonded(BridgeAddress key) throws IOException {
    View<StakeRegistryReader.Link> view = reader.links(key);
    return pool.confirmed(
        "the bond of " + key,
        endpoint -> {
          StakeRegistryReader.Link link =
              view.decoder()
                  .from(
                      sendCall(endpoint, view.at("latest"), "the newest block", FailureKind.OTHER));
          return link.isListed() || link.stake().signum() > 0;
        });
  }

  private String noEpoch() {
    return "StakeRegistry " + reader.contract() + " of chain " + chain + " has no epoch yet";
  }

  /**
   * Reads the current validators from one endpoint. If the endpoint reports that no epoch has
   * begun, it may just be lagging, so this method sets {@code isEmpty} and throws, which makes the
   * pool try the other endpoints.
   */
  private Registry read(RpcEndpoint endpoint, AtomicBoolean isEmpty) throws EndpointFaultException {
    BlockRef finalized = BlockReader.finalized(endpoint);
    long epoch = AbiReader.toLong(call(endpoint, reader.epoch(), finalized));
    if (epoch == 0) {
      isEmpty.set(true);
      throw new EndpointFaultException(noEpoch());
    }
    return call(endpoint, reader.registry(chain, new Epoch(epoch)), finalized);
  }

  private <T> T call(RpcEndpoint endpoint, View<T> view, BlockRef at)
      throws EndpointFaultException {
    String block = "the finalized block " + at.number();
    return view.decoder().from(sendCall(endpoint, view.at(at), block, FailureKind.NOT_DEPLOYED));
  }

  private AbiReader sendCall(
      RpcEndpoint endpoint, RpcCall call, String block, FailureKind ifMissing)
      throws EndpointFaultException {
    String remedy = "check the StakeRegistry's address, or wait until its deployment is finalized";
    return endpoint
        .send(call)
        .abi(
            "the StakeRegistry's return data",
            reader.contract() + " in " + block + ": " + remedy,
            ifMissing);
  }
}
