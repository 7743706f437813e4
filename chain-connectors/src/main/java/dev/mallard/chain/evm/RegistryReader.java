package dev.mallard.chain.evm;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.REGISTRY;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.unsigned;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.ValidatorList;
import dev.mallard.chain.evm.internal.abi.RegistryTableResponse;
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
import org.jspecify.annotations.Nullable;
import org.web3j.protocol.core.RemoteFunctionCall;

/**
 * Reads a chain's StakeRegistry contract. Validator sets are always read at a finalized block, so
 * no reorg can change them.
 */
public final class RegistryReader implements ValidatorList {
  /**
   * The sentinel address that the registry reports as the owner of a slashed bridge key
   * ([EPOCH-7]).
   */
  public static final BridgeAddress NOBODY =
      BridgeAddress.fromHex("0xffffffffffffffffffffffffffffffffffffffff");

  private static final int STAKE_BITS = 96;

  /**
   * The byte offset of the expiry time in the payload of a validator set update. It follows a type
   * byte and the 8-byte epoch number.
   */
  private static final int EXPIRY_OFFSET = 1 + Long.BYTES;

  private final RpcPool pool;
  private final BridgeAddress contract;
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
    this.contract = contract;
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
        endpoint -> registry(endpoint, BlockReader.finalized(endpoint), epoch.number()).table());
  }

  @Override
  public Optional<Instant> trustedUntil(Epoch epoch) throws IOException {
    var update = REGISTRY.tableUpdate(unsigned(epoch.number()));
    return pool.confirmedConstant(
        "the trusting period of epoch " + epoch,
        endpoint -> {
          byte[] payload = call(endpoint, update, BlockReader.finalized(endpoint)).dynamicBytes(0);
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
    RpcCall call = RpcCall.view(contract, REGISTRY.links(key.toHex()), "latest");
    return pool.confirmed(
        "the bond of " + key,
        endpoint -> {
          AbiReader link = sendCall(endpoint, call, "the newest block", FailureKind.OTHER);
          return !link.address(0).equals(BridgeAddress.ZERO)
              || link.unsigned(1, STAKE_BITS).signum() > 0;
        });
  }

  private String noEpoch() {
    return "StakeRegistry " + contract + " of chain " + chain + " has no epoch yet";
  }

  /**
   * Reads the current validators from one endpoint. If the endpoint reports that no epoch has
   * begun, it may just be lagging, so this method sets {@code isEmpty} and throws, which makes the
   * pool try the other endpoints.
   */
  private Registry read(RpcEndpoint endpoint, AtomicBoolean isEmpty) throws EndpointFaultException {
    BlockRef finalized = BlockReader.finalized(endpoint);
    long epoch = call(endpoint, REGISTRY.epoch(), finalized).number(0);
    if (epoch == 0) {
      isEmpty.set(true);
      throw new EndpointFaultException(noEpoch());
    }
    return registry(endpoint, finalized, epoch);
  }

  private Registry registry(RpcEndpoint endpoint, BlockRef finalized, long epoch)
      throws EndpointFaultException {
    var table = REGISTRY.table(unsigned(epoch));
    RegistryTableResponse response = RegistryTableResponse.decode(call(endpoint, table, finalized));
    try {
      return Registry.of(chain, new Epoch(epoch), response.entries(), response.faultModel());
    } catch (IllegalArgumentException unsound) {
      throw new EndpointFaultException("invalid validator set: " + unsound.getMessage(), unsound);
    }
  }

  private AbiReader call(RpcEndpoint endpoint, RemoteFunctionCall<?> function, BlockRef at)
      throws EndpointFaultException {
    return sendCall(
        endpoint,
        RpcCall.view(contract, function, at),
        "the finalized block " + at.number(),
        FailureKind.NOT_DEPLOYED);
  }

  private AbiReader sendCall(
      RpcEndpoint endpoint, RpcCall call, String block, FailureKind ifMissing)
      throws EndpointFaultException {
    String remedy = "check the StakeRegistry's address, or wait until its deployment is finalized";
    return endpoint
        .send(call)
        .abi(
            "the StakeRegistry's return data",
            contract + " in " + block + ": " + remedy,
            ifMissing);
  }
}
