package dev.mallard.testnet.clients;

import dev.mallard.chain.evm.EvmVersion;
import dev.mallard.contracts.TestValidatorList;
import dev.mallard.operations.evm.code.ContractBuild;
import dev.mallard.testnet.harness.Accounts;
import dev.mallard.testnet.harness.chain.BesuChain.QbftGenesis;
import dev.mallard.testnet.harness.chain.QbftNodeKey;
import dev.mallard.testnet.harness.process.CommandResult;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A GoQuorum network with QBFT, free gas and a block every second. */
final class GoQuorumNetwork extends ClientNetwork {
  static final String VALIDATOR_CONTRACT = "0x" + "0".repeat(36) + "8888";

  private static final String GENESIS =
      """
      {
        "config": {
          "chainId": 1337, "isQuorum": true, "txnSizeLimit": 64,
          "homesteadBlock": 0, "eip150Block": 0, "eip155Block": 0, "eip158Block": 0,
          "byzantiumBlock": 0, "constantinopleBlock": 0, "petersburgBlock": 0, "istanbulBlock": 0,
          "qbft": {
            "blockperiodseconds": 1, "epochlength": 30000, "requesttimeoutseconds": 4,
            "policy": 0, "ceil2Nby3Block": 0
          }
        },
        "gasLimit": "0x1c9c380",
        "difficulty": "0x1",
        "mixHash": "0x63746963616c2062797a616e74696e65206661756c7420746f6c6572616e6365"
      }
      """;

  /** Where the chain keeps its validators. */
  enum ValidatorList {
    IN_HEADERS,
    IN_CONTRACT
  }

  private final ValidatorList list;

  GoQuorumNetwork(Path folder, ValidatorList list) throws IOException {
    super(folder);
    this.list = list;
  }

  static void requireClient() {
    requireProgram("GoQuorum's geth, not go-ethereum's,", "Quorum Version", "geth", "version");
  }

  @Override
  void start() throws IOException {
    Path genesis = Files.writeString(folder().resolve("genesis.json"), genesis().toString());
    for (int validator : VALIDATORS) {
      Files.writeString(keyFile(validator), new QbftNodeKey(validator).privateKey());
      CommandResult.runOrThrow(
          "geth", "--datadir", dataFolder(validator).toString(), "init", genesis.toString());
      launch(
          validator,
          "geth",
          "--nodekey "
              + keyFile(validator).getFileName()
              + " --networkid 1337 --syncmode full --gcmode archive --cache 64 --mine"
              + " --miner.gasprice 0 --miner.gastarget 30000000 --miner.gaslimit 30000000"
              + " --http.api eth,net,web3,admin,istanbul");
    }
    // The first proof of the validator list needs blocks from several proposers.
    connectAndAwaitBlock(6);
  }

  private ObjectNode genesis() throws IOException {
    ObjectNode genesis = (ObjectNode) JsonMapper.shared().readTree(GENESIS);
    ObjectNode accounts = genesis.putObject("alloc");
    for (int account : FUNDED_ACCOUNTS) {
      accounts.putObject(Accounts.address(account)).put("balance", FUNDS.toString());
    }
    if (list == ValidatorList.IN_HEADERS) {
      return genesis.put(
          "extraData", QbftGenesis.extraData(VALIDATORS.stream().map(this::address).toList()));
    }
    genesis
        .withObject("/config/qbft")
        .put("validatorselectionmode", "contract")
        .put("validatorcontractaddress", VALIDATOR_CONTRACT);
    ObjectNode storage =
        accounts
            .putObject(VALIDATOR_CONTRACT)
            .put("balance", "0")
            .put("code", validatorContractCode())
            .putObject("storage");
    // Solidity keeps an array's length in its slot, and its elements from that slot's hash on.
    storage.put(word(BigInteger.ZERO), word(BigInteger.valueOf(VALIDATORS.size())));
    BigInteger elements = Numeric.toBigInt(Hash.sha3(new byte[32]));
    for (int validator : VALIDATORS) {
      storage.put(
          word(elements.add(BigInteger.valueOf(validator))),
          word(Numeric.toBigInt(address(validator))));
    }
    return genesis.put("extraData", QbftGenesis.extraData(List.of()));
  }

  /** Returns the runtime code, which follows the INVALID opcode that ends the constructor. */
  private static String validatorContractCode() throws IOException {
    String creation = ContractBuild.code(EvmVersion.ISTANBUL, TestValidatorList.BINARY);
    return "0x" + creation.substring(creation.indexOf("fe60806040") + "fe".length());
  }

  private static String word(BigInteger value) {
    return Numeric.toHexStringWithPrefixZeroPadded(value, 64);
  }

  @Override
  String address(int validator) {
    return new QbftNodeKey(validator).address().toHex();
  }

  @Override
  Path keyFile(int validator) {
    return folder().resolve(validator + ".nodekey");
  }

  @Override
  Map<String, BigInteger> weights() throws IOException {
    Map<String, BigInteger> weights = new HashMap<>();
    for (JsonNode validator : call(0, "istanbul_getValidators")) {
      weights.put(validator.asString(), TOKEN);
    }
    return weights;
  }

  /** Makes the other validators vote one out, and waits until the chain has dropped it. */
  void voteOut(int validator) throws IOException {
    for (int voter : VALIDATORS) {
      if (voter != validator) {
        JsonNode _ = call(voter, "istanbul_propose", address(validator), false);
      }
    }
    await("the vote to pass", () -> !weights().containsKey(address(validator)));
  }
}
