package dev.mallard.testnet.harness.chain;

import dev.mallard.keys.BridgeKey;
import dev.mallard.keys.BridgeKeystore;
import dev.mallard.keys.UnrecordedKey;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.FunctionReturnDecoder;
import org.web3j.abi.TypeReference;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicStruct;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.StaticStruct;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.abi.datatypes.generated.Uint256;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A client for a BFT chain's staking module, acting as the operator of one validator. */
public final class StakingModule {
  private static final String STAKING = "0x0000000000000000000000000000000000000800";
  private static final String BECH32 = "0x0000000000000000000000000000000000000400";

  /** A fixed gas limit, because the chain's estimate for staking calls can be too low. */
  private static final long GAS = 1_000_000;

  /**
   * The position of the stake in the hex result of the staking module's {@code validator} function:
   * after "0x" and five 32-byte words.
   */
  private static final int TOKENS_OFFSET = 2 + 5 * 64;

  private final ChainClient chain;
  private final Path home;
  private final BridgeKey operator;

  private StakingModule(ChainClient chain, Path home, BridgeKey operator) {
    this.chain = chain;
    this.home = home;
    this.operator = operator;
  }

  /**
   * Opens the account that operates a validator.
   *
   * @param home the home folder of the validator's chain node
   */
  public static StakingModule open(ChainClient chain, Path home) throws IOException {
    return new StakingModule(
        chain,
        home,
        BridgeKeystore.load(
            home.resolve("operator.json"),
            home.resolve("operator.password"),
            SignatureSchemes.fastest()));
  }

  /** Returns a wallet for the operator's account. */
  public Wallet wallet() throws IOException {
    return Wallet.open(chain, new UnrecordedKey(operator));
  }

  /** Returns the operator's address. */
  public BridgeAddress address() {
    return operator.address();
  }

  /** Returns the wei bonded to the validator, or 0 if the validator does not exist yet. */
  public BigInteger bonded() throws IOException {
    Function query = new Function("validator", List.of(account()), List.of());
    String response = chain.call(STAKING, FunctionEncoder.encode(query));
    return new BigInteger(response.substring(TOKENS_OFFSET, TOKENS_OFFSET + 64), 16);
  }

  /**
   * Delegates or undelegates so that exactly {@code wei} is bonded, creating the validator if
   * necessary.
   */
  public void setBonded(BigInteger wei) throws IOException {
    BigInteger delta = wei.subtract(bonded());
    if (delta.equals(wei)) {
      create(wei);
    } else if (delta.signum() > 0) {
      delegate(delta);
    } else if (delta.signum() < 0) {
      undelegate(delta.negate());
    }
  }

  /** Bonds more of the operator's native tokens to its validator. */
  public void delegate(BigInteger wei) throws IOException {
    send(
        new Function(
            "delegate", List.of(account(), validatorAddress(), new Uint256(wei)), List.of()));
  }

  /**
   * Undelegates part of the operator's stake, which is released after the chain's unbonding period.
   */
  public void undelegate(BigInteger wei) throws IOException {
    send(
        new Function(
            "undelegate", List.of(account(), validatorAddress(), new Uint256(wei)), List.of()));
  }

  private void create(BigInteger wei) throws IOException {
    Path file = home.resolve("config/priv_validator_key.json");
    JsonNode key = JsonMapper.shared().readTree(Files.readString(file)).at("/pub_key/value");
    if (!key.isString()) {
      throw new IOException(file + " has no public key");
    }
    Utf8String none = new Utf8String("");
    Uint256 zero = new Uint256(0);
    send(
        new Function(
            "createValidator",
            List.of(
                new DynamicStruct(
                    new Utf8String(home.getFileName().toString()), none, none, none, none),
                new StaticStruct(zero, zero, zero),
                new Uint256(1),
                account(),
                new Utf8String(key.stringValue()),
                new Uint256(wei)),
            List.of()));
  }

  private void send(Function function) throws IOException {
    String data = FunctionEncoder.encode(function);
    chain.awaitReceipt(chain.send(wallet(), STAKING, BigInteger.ZERO, data, GAS));
  }

  private Address account() {
    return new Address(operator.address().toHex());
  }

  /** Returns the validator's Bech32 operator address, by which the module identifies it. */
  private Utf8String validatorAddress() throws IOException {
    Function query =
        new Function(
            "hexToBech32",
            List.of(account(), new Utf8String("cosmosvaloper")),
            List.of(new TypeReference<Utf8String>() {}));
    String response = chain.call(BECH32, FunctionEncoder.encode(query));
    return (Utf8String)
        FunctionReturnDecoder.decode(response, query.getOutputParameters()).getFirst();
  }
}
