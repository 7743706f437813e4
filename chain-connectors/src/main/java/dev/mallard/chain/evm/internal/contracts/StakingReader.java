package dev.mallard.chain.evm.internal.contracts;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.RpcPool.Decoder;
import dev.mallard.stake.BridgeAddress;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Bool;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.DynamicStruct;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.abi.datatypes.generated.Uint64;

/**
 * The views of a chain's own staking contract, or of a stake module. Such contracts have no
 * generated wrapper, so a view is named by its function.
 */
public record StakingReader(BridgeAddress contract) {

  /**
   * A bonded validator of a cosmos/evm chain, with its operator's address as the chain writes it.
   */
  public record CosmosValidator(String operator, BigInteger tokens) {}

  /**
   * Returns a call of the named function. Its result is empty unless the function returns exactly
   * one number.
   */
  public View<Optional<BigInteger>> number(String function, Type<?>... arguments) {
    return view(function, View::onlyNumber, arguments);
  }

  /**
   * Returns a call of the named function. Its result is empty unless the function returns exactly
   * one number of seconds, of at most 68 years.
   */
  public View<Optional<Duration>> duration(String function) {
    return view(
        function,
        result ->
            View.onlyNumber(result)
                .filter(seconds -> seconds.bitLength() < Integer.SIZE)
                .map(seconds -> Duration.ofSeconds(seconds.longValueExact())));
  }

  public View<BridgeAddress> address(String function, Type<?>... arguments) {
    return view(function, result -> result.address(0), arguments);
  }

  /** Reads the validators of a QBFT contract or adapter. */
  public View<List<BridgeAddress>> qbftValidators() {
    return view("getValidators", result -> each(result.array(0), one -> one.address(0)));
  }

  /** Reads the ids of an epoch's validators from the SFC, Sonic's staking contract. */
  public View<List<BigInteger>> sonicValidatorIds(BigInteger epoch) {
    return view(
        "getEpochValidatorIDs",
        result -> each(result.array(0), id -> id.unsigned(0, 256)),
        new Uint256(epoch));
  }

  /**
   * Reads from the SFC, Sonic's staking contract, the account that holds a validator's own stake.
   */
  public View<BridgeAddress> sonicValidator(BigInteger id) {
    return view("getValidator", fields -> fields.address(2), new Uint256(id));
  }

  /** Reads a page of the bonded validators from the staking precompile of cosmos/evm. */
  public View<List<CosmosValidator>> cosmosValidators(int offset, int limit) {
    DynamicStruct page =
        new DynamicStruct(
            new DynamicBytes(new byte[0]),
            new Uint64(offset),
            new Uint64(limit),
            new Bool(false),
            new Bool(false));
    Decoder<CosmosValidator> validator =
        fields ->
            new CosmosValidator(new String(fields.dynamicBytes(0), UTF_8), fields.unsigned(4, 256));
    return view(
        "validators",
        result -> each(result.tuples(0), validator),
        new Utf8String("BOND_STATUS_BONDED"),
        page);
  }

  /**
   * Reads the validators to which an account delegates, from the distribution precompile of
   * cosmos/evm. They are Bech32 addresses with the chain's own prefix.
   */
  public View<List<String>> cosmosDelegations(BridgeAddress delegator) {
    return view(
        "delegatorValidators",
        result -> each(result.tuples(0), text -> new String(text.asBytes(), UTF_8)),
        new Address(delegator.toHex()));
  }

  private <T> View<T> view(String function, Decoder<T> decoder, Type<?>... arguments) {
    return View.named(contract, function, decoder, arguments);
  }

  private static <T> List<T> each(List<AbiReader> elements, Decoder<T> decoder)
      throws EndpointFaultException {
    List<T> values = new ArrayList<>();
    for (AbiReader element : elements) {
      values.add(decoder.from(element));
    }
    return values;
  }
}
