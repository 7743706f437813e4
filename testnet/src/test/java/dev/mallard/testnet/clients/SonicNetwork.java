package dev.mallard.testnet.clients;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.process.CommandResult;
import dev.mallard.testnet.harness.process.Parallel;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.datatypes.Function;
import org.web3j.abi.datatypes.generated.Uint256;
import org.web3j.utils.Numeric;

/** Sonic's {@code fakenet}, whose validators begin with 5,000,000 tokens of stake each. */
final class SonicNetwork extends ClientNetwork {
  private static final String SFC = "0xfc00face" + "0".repeat(32);
  private static final int DELEGATOR = 6;

  SonicNetwork(Path folder) throws IOException {
    super(folder);
  }

  static void requireClient() {
    requireProgram("Sonic's sonicd", "Sonic", "sonicd", "version");
    requireProgram("Sonic's sonictool", "sonictool", "sonictool", "--version");
  }

  @Override
  void start() throws IOException {
    Parallel.forEach(
        VALIDATORS,
        validator -> {
          String data = Files.createDirectories(dataFolder(validator)).toString();
          CommandResult.runOrThrow("sonictool", "--datadir", data, "genesis", "fake", "4");
        });
    for (int validator : VALIDATORS) {
      launch(
          validator,
          "sonicd",
          "--fakenet "
              + id(validator)
              + "/4 --mode rpc --discovery.v5=false --datadir.minfreedisk 0"
              + " --statedb.livecache 1048576 --statedb.archivecache 1048576"
              + " --http.api eth,net,web3,admin");
    }
    // The genesis ends with block 1, and block 2 creates the validators in the SFC.
    connectAndAwaitBlock(3);
    fundAccounts();
  }

  /** Pays the test accounts from the first validator's account, which its client has unlocked. */
  private void fundAccounts() throws IOException {
    List<String> payments = new ArrayList<>();
    for (int account : FUNDED_ACCOUNTS) {
      Map<String, String> payment =
          Map.of(
              "from", address(0),
              "to", Accounts.address(account),
              "value", Numeric.encodeQuantity(FUNDS));
      payments.add(call(0, "eth_sendTransaction", payment).asString());
    }
    for (int validator : VALIDATORS) {
      await(
          "the test accounts' funds",
          () -> call(validator, "eth_getTransactionReceipt", payments.getLast()).isObject());
    }
  }

  private static int id(int validator) {
    return validator + 1;
  }

  @Override
  String address(int validator) throws IOException {
    return call(validator, "eth_accounts").get(0).asString();
  }

  /** Returns a copy of the keystore that the client wrote, with a password file beside it. */
  @Override
  Path keyFile(int validator) throws IOException {
    Files.writeString(folder().resolve(validator + ".password"), "fakepassword");
    try (Stream<Path> files = Files.list(dataFolder(validator).resolve("keystore"))) {
      Path keystore = files.filter(Files::isRegularFile).findFirst().orElseThrow();
      return Files.writeString(folder().resolve(validator + ".json"), Files.readString(keystore));
    }
  }

  @Override
  Map<String, BigInteger> weights() throws IOException {
    Map<String, BigInteger> weights = new HashMap<>();
    for (int validator : VALIDATORS) {
      Map<String, String> view = Map.of("to", SFC, "data", sfcCall("getValidator", validator));
      byte[] record = Numeric.hexStringToByteArray(call(0, "eth_call", view, "latest").asString());
      // The second word is the received stake.
      weights.put(address(validator), Numeric.toBigInt(record, 32, 32));
    }
    return weights;
  }

  /** Delegates stake to a validator, from an account that has no part in the bridge. */
  void delegate(int validator, BigInteger wei) throws IOException {
    try (ChainClient chain = ChainClient.connect(rpc(0))) {
      var _ =
          chain.transact(Wallet.open(chain, DELEGATOR), SFC, wei, sfcCall("delegate", validator));
    }
  }

  private static String sfcCall(String function, int validator) {
    return FunctionEncoder.encode(
        new Function(function, List.of(new Uint256(id(validator))), List.of()));
  }
}
