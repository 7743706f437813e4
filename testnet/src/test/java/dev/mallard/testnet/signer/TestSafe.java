package dev.mallard.testnet.signer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.Accounts;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.TypeEncoder;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.DynamicArray;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.abi.datatypes.generated.Uint8;
import org.web3j.crypto.Credentials;
import org.web3j.crypto.Keys;
import org.web3j.crypto.Sign;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A 2-of-3 Safe, from the compiled contracts in Safe's npm package. */
public final class TestSafe {
  private static final Path ARTIFACTS =
      Path.of(
          "../contracts-abi/node_modules/@safe-global/safe-smart-account/build/artifacts/contracts");
  private static final String SINGLETON = "0x" + "51".repeat(20);
  private static final String MULTI_SEND = "0x" + "52".repeat(20);
  private static final int EXECUTOR = 23;

  /** A Safe wants signatures in the order of their owners' addresses. */
  private static final List<Credentials> OWNERS =
      Stream.of(20, 21, 22)
          .map(Wallet::testCredentials)
          .sorted(Comparator.comparing(Credentials::getAddress))
          .toList();

  public final String address;
  private final ChainClient chain;

  /** Puts a Safe's proxy at an address on anvil, so that it has that account's roles and funds. */
  TestSafe(ChainClient chain, String address) throws IOException {
    this.chain = chain;
    this.address = address;
    install(SINGLETON, "Safe.sol/Safe.json");
    install(MULTI_SEND, "libraries/MultiSendCallOnly.sol/MultiSendCallOnly.json");
    install(address, "proxies/SafeProxy.sol/SafeProxy.json");
    chain
        .node()
        .order(
            "anvil_setStorageAt",
            address,
            "0x0",
            "0x" + TypeEncoder.encode(new Address(SINGLETON)));
    fund(Accounts.address(EXECUTOR));
    if (Numeric.toBigInt(chain.call(address, encode("getThreshold"))).signum() == 0) {
      send(
          encode(
              "setup",
              new DynamicArray<>(
                  Address.class,
                  OWNERS.stream().map(owner -> new Address(owner.getAddress())).toList()),
              new Uint256(2),
              Address.DEFAULT,
              DynamicBytes.DEFAULT,
              Address.DEFAULT,
              Address.DEFAULT,
              Uint256.DEFAULT,
              Address.DEFAULT));
    }
  }

  /** Returns a funded Safe at an address for which there is no key. */
  public static TestSafe create(ChainClient chain) throws IOException {
    TestSafe safe = new TestSafe(chain, "0x" + "53".repeat(20));
    safe.fund(safe.address);
    return safe;
  }

  /** Makes the address an externally owned account again. */
  void remove() throws IOException {
    chain.node().order("anvil_setCode", address, "0x");
  }

  /** Executes a batch as the Safe's web application does: several calls go through MultiSend. */
  public void execute(Path file) throws IOException {
    send(signed(read(file), 0));
  }

  List<JsonNode> read(Path file) {
    JsonNode batch = JsonMapper.shared().readTree(file);
    assertEquals(Long.toString(chain.chainId()), batch.get("chainId").stringValue());
    assertEquals(
        Keys.toChecksumAddress(address), batch.at("/meta/createdFromSafeAddress").stringValue());
    return batch.get("transactions").valueStream().toList();
  }

  /**
   * Returns the signed call data of the Safe's {@code execTransaction}. If {@code gas} is not zero,
   * that transaction succeeds even when the calls in it fail.
   */
  String signed(List<JsonNode> calls, long gas) throws IOException {
    boolean isSingle = calls.size() == 1;
    String data =
        isSingle
            ? calls.getFirst().get("data").stringValue()
            : encode(
                "multiSend",
                new DynamicBytes(
                    Bytes.concatenate(calls.stream().map(TestSafe::pack).toList()).toArray()));
    Type<?>[] arguments = {
      new Address(isSingle ? calls.getFirst().get("to").stringValue() : MULTI_SEND),
      isSingle ? value(calls.getFirst()) : Uint256.DEFAULT,
      new DynamicBytes(Numeric.hexStringToByteArray(data)),
      new Uint8(isSingle ? 0 : 1),
      new Uint256(gas),
      Uint256.DEFAULT,
      Uint256.DEFAULT,
      Address.DEFAULT,
      Address.DEFAULT,
      new Uint256(Numeric.toBigInt(chain.call(address, encode("nonce"))))
    };
    byte[] hash =
        Numeric.hexStringToByteArray(chain.call(address, encode("getTransactionHash", arguments)));
    List<Bytes> signatures =
        OWNERS.stream()
            .limit(2)
            .map(owner -> Sign.signMessage(hash, owner.getEcKeyPair(), false))
            .flatMap(one -> Stream.of(one.getR(), one.getS(), one.getV()))
            .map(Bytes::wrap)
            .toList();
    arguments[arguments.length - 1] = new DynamicBytes(Bytes.concatenate(signatures).toArray());
    return encode("execTransaction", arguments);
  }

  void send(String input) throws IOException {
    chain.transact(Wallet.open(chain, EXECUTOR), address, BigInteger.ZERO, input);
  }

  void fund(String account) throws IOException {
    chain.node().order("anvil_setBalance", account, Numeric.encodeQuantity(BigInteger.TEN.pow(21)));
  }

  private static Bytes pack(JsonNode call) {
    return Bytes.fromHexString(
        "00"
            + call.get("to").stringValue().substring(2)
            + TypeEncoder.encode(value(call))
            + TypeEncoder.encode(new Uint256(call.get("data").stringValue().length() / 2 - 1))
            + call.get("data").stringValue().substring(2));
  }

  private static Uint256 value(JsonNode call) {
    return new Uint256(new BigInteger(call.get("value").stringValue()));
  }

  private void install(String at, String artifact) throws IOException {
    chain
        .node()
        .order(
            "anvil_setCode",
            at,
            JsonMapper.shared()
                .readTree(ARTIFACTS.resolve(artifact))
                .get("deployedBytecode")
                .asString());
  }

  private static String encode(String name, Type<?>... arguments) {
    return FunctionEncoder.encode(new Function(name, List.of(arguments), List.of()));
  }
}
