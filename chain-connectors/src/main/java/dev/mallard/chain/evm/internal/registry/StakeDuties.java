package dev.mallard.chain.evm.internal.registry;

import static dev.mallard.chain.evm.internal.abi.BridgeAbi.HEADER_STAKE;
import static dev.mallard.chain.evm.internal.abi.BridgeAbi.REGISTRY;

import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.chain.evm.QbftHeader;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.contracts.StakingReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcEndpoint;
import dev.mallard.chain.evm.internal.rpc.RpcPool;
import dev.mallard.chain.evm.internal.rpc.RpcResponse;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.web3j.abi.datatypes.Address;

/**
 * Keeps a StakeRegistry's records in step with the chain's stake module, if it has one. Once a
 * minute the node checks whether a QBFT chain's validator list has changed, whether any validator
 * has lost stake, and whether its own validator has gained some.
 */
final class StakeDuties {
  /** The time between checks. Test networks with shorter epochs check more often. */
  private static final long CHECK_SECONDS = 60;

  /**
   * The shortest time between a heartbeat and an extra heartbeat that is sent to record a gain in
   * the validator's stake. It bounds the cost if the registry never records all of the stake, as
   * happens above the registry's cap.
   */
  private static final long GAIN_SECONDS = TimeUnit.HOURS.toSeconds(1);

  /**
   * If the validator's stake has grown by at most one part in this many, the node sends no extra
   * heartbeat, and the next regular heartbeat records the gain.
   */
  private static final BigInteger CHANGE_PARTS = BigInteger.valueOf(20);

  /**
   * The number of validators whose stake one {@code noteLosses} call checks (the contract's {@code
   * QUESTIONS_MAX}). The registry lists at most 700 validators.
   */
  private static final int SLICE_SIZE = 16;

  private static final int SLICE_COUNT = 44;

  /**
   * The node logs a warning after this many checks in a row in which it could not submit the proof
   * of a changed QBFT validator list.
   */
  private static final int FAILED_PROOFS_TO_WARN = 5;

  private static final Logger LOG = LoggerFactory.getLogger(StakeDuties.class);

  private final RpcPool pool;
  private final RegistryCalls calls;
  private Optional<Settings> settings = Optional.empty();
  private long lastCheck;

  /**
   * The number of checks in a row that have found a {@linkplain #sharedCall call that any validator
   * could make} to be due. This node makes the call once the number exceeds that of the validators
   * ahead of it.
   */
  private int dueChecks;

  /** The contract that the call counted by {@link #dueChecks} goes to; empty if no call is due. */
  private Optional<BridgeAddress> dueAt = Optional.empty();

  /** The number of checks in a row in which the gas estimation for a header proof has failed. */
  private long failedProofs;

  /**
   * The StakeRegistry's settings that never change. {@code module} is the stake module's address,
   * or zero if validators bond their stake in the registry itself.
   */
  private record Settings(BridgeAddress module, long epochSecondsMin) {}

  private record Call(BridgeAddress to, String data, String description) {}

  StakeDuties(RpcPool pool, RegistryCalls calls) {
    this.pool = pool;
    this.calls = calls;
  }

  /**
   * Returns the number of the check interval that contains a time, given in Unix seconds. An
   * interval lasts at most a minute, and has one check.
   */
  long period(long seconds) {
    long epochSecondsMin = settings.map(Settings::epochSecondsMin).orElse(0L);
    return seconds / Math.clamp(epochSecondsMin, RegistryDuties.TURN_SECONDS, CHECK_SECONDS);
  }

  /**
   * Makes the next call that is due, and returns whether a transaction was sent.
   *
   * @param now the chain's time in Unix seconds
   * @param turnsAhead how many validators precede this one. It waits that many checks before it
   *     makes a call that any of them could make, so that only one pays
   */
  boolean perform(RegistryDuties.ValidatorStatus own, long now, int turnsAhead)
      throws ChainUnavailableException {
    if (settings.isEmpty()) {
      settings = Optional.of(pool.read("the registry's stake module", this::readSettings));
    }
    Settings known = settings.get();
    long check = period(now);
    if (known.module().equals(BridgeAddress.ZERO) || check == lastCheck) {
      return false;
    }
    lastCheck = check;
    Optional<Call> shared = sharedCall(known.module());
    // A call to the stake module often makes a call to the registry due. When the due call changes,
    // the validators' turns start again from the first validator.
    if (!shared.map(Call::to).equals(dueAt)) {
      dueAt = shared.map(Call::to);
      dueChecks = 0;
    }
    dueChecks = shared.isPresent() ? dueChecks + 1 : 0;
    if (dueChecks > turnsAhead) {
      dueChecks = 0;
      Call call = shared.orElseThrow();
      if (calls.send(call.to(), call.data(), call.description())) {
        return true;
      }
    }
    if (hasGained(own, now, known)) {
      return calls.send(RegistryDuties.HEARTBEAT, "a heartbeat (to record more stake)");
    }
    // The shared call checks only the first slice of the registry's validators for lost stake. Each
    // check here covers one further slice, so all are covered within an hour.
    long slice = (check + turnsAhead) % SLICE_COUNT;
    return slice != 0 && calls.send(noteLosses(slice), "a call to record lost stake");
  }

  /**
   * Returns a call that is due and that any validator could make, or empty if there is none. The
   * call records a changed QBFT validator list, or else the stake that the registry's first {@link
   * #SLICE_SIZE} validators have lost. On most chains those are all validators.
   */
  private Optional<Call> sharedCall(BridgeAddress module) throws ChainUnavailableException {
    List<QbftHeader> proof =
        pool.read("the QBFT validator list", endpoint -> proofOfChange(endpoint, module));
    if (proof.isEmpty()) {
      failedProofs = 0;
    } else {
      List<byte[]> headers = proof.stream().map(header -> header.encoded().toArray()).toList();
      String submission = HEADER_STAKE.submit(headers).encodeFunctionCall();
      // Simulate the submission first, because a header from a faulty proposer can make the stake
      // module reject the proof.
      if (calls.estimateGas(module, submission).isPresent()) {
        failedProofs = 0;
        return Optional.of(new Call(module, submission, "the changed QBFT validator list"));
      }
      failedProofs++;
      if (failedProofs == FAILED_PROOFS_TO_WARN) {
        LOG.warn(
            "cannot record the changed QBFT validator list in stake module {}: gas estimation"
                + " failed in {} checks in a row, so the old list stays in force",
            module.toHex(),
            failedProofs);
      }
    }
    return calls.estimateGas(noteLosses(0)).isPresent()
        ? Optional.of(new Call(calls.registry(), noteLosses(0), "a call to record lost stake"))
        : Optional.empty();
  }

  /**
   * Returns headers that prove a validator list other than the recorded one. The result is empty if
   * there are none, or the module is not a {@code QbftHeaderStake}.
   */
  private static List<QbftHeader> proofOfChange(RpcEndpoint endpoint, BridgeAddress module)
      throws EndpointFaultException {
    QbftReader chain = new QbftReader(endpoint::send);
    Set<BridgeAddress> listed = chain.newestHeader().map(QbftHeader::validators).orElse(Set.of());
    StakingReader adapter = new StakingReader(module);
    if (listed.isEmpty() || optionalNumber(endpoint, adapter.number("recordedBlock")).isEmpty()) {
      return List.of();
    }
    Optional<Set<BridgeAddress>> recorded =
        optionalView(endpoint, adapter.qbftValidators())
            .map(Set::copyOf)
            .filter(validators -> !validators.equals(listed));
    return recorded.isEmpty() ? List.of() : chain.proof(recorded.get().size());
  }

  /** Returns whether a heartbeat would now record notably more stake for this node's validator. */
  private boolean hasGained(RegistryDuties.ValidatorStatus own, long now, Settings known)
      throws ChainUnavailableException {
    // The registry records no further gain in stake until the previous gain has started to count,
    // which takes the minimum length of an epoch.
    if (!own.isListed()
        || now < own.bondedAt() + known.epochSecondsMin()
        || now < own.heartbeatAt() + Math.min(known.epochSecondsMin(), GAIN_SECONDS)) {
      return false;
    }
    BigInteger notable = own.stake().add(own.stake().divide(CHANGE_PARTS));
    View<Optional<BigInteger>> current =
        new StakingReader(known.module()).number("stakeOf", new Address(own.owner().toHex()));
    return pool.read("this validator's stake", endpoint -> optionalNumber(endpoint, current))
        .filter(stake -> stake.compareTo(notable) > 0)
        .isPresent();
  }

  private Settings readSettings(RpcEndpoint endpoint) throws EndpointFaultException {
    StakeRegistryReader registry = new StakeRegistryReader(calls.registry());
    return new Settings(
        registry.stakeModule().from(endpoint, "latest"),
        AbiReader.toLong(registry.epochSecondsMin().from(endpoint, "latest")));
  }

  private static String noteLosses(long slice) {
    return REGISTRY.noteLosses(BigInteger.valueOf(slice * SLICE_SIZE)).encodeFunctionCall();
  }

  /** Calls a module's view, and returns empty unless it returns one number. */
  private static Optional<BigInteger> optionalNumber(
      RpcEndpoint endpoint, View<Optional<BigInteger>> view) throws EndpointFaultException {
    return optionalView(endpoint, view).flatMap(number -> number);
  }

  /**
   * Calls a module's view, and returns empty if its execution fails or its result is malformed. A
   * stake module may lack the view, revert or return any data, which is no fault of the endpoint.
   */
  private static <T> Optional<T> optionalView(RpcEndpoint endpoint, View<T> view)
      throws EndpointFaultException {
    RpcResponse response = endpoint.send(view.at("latest"));
    if (response instanceof RpcResponse.Failure failure
        && (failure.isRevert() || ContractErrors.isExecutionFailure(failure.message()))) {
      return Optional.empty();
    }
    AbiReader result = response.abi("a view's return data");
    try {
      return Optional.of(view.decoder().from(result));
    } catch (EndpointFaultException malformed) {
      return Optional.empty();
    }
  }
}
