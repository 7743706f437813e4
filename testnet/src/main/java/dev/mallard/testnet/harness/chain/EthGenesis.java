package dev.mallard.testnet.harness.chain;

import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.List;
import java.util.OptionalLong;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The genesis of a local chain that runs an Ethereum client. */
final class EthGenesis {
  private static final List<String> FORKS =
      List.of(
          "homestead",
          "eip150",
          "eip155",
          "eip158",
          "byzantium",
          "constantinople",
          "petersburg",
          "istanbul",
          "berlin",
          "london");

  /** The gas limit of an Ethereum block. */
  static final long BLOCK_GAS = 60_000_000;

  private static final int ACCOUNTS = 20;
  private static final BigInteger WEI_EACH = BigInteger.TEN.pow(24);

  private EthGenesis() {}

  /**
   * Returns a genesis file for geth with all forks up to Osaka, in which the test accounts are
   * funded.
   *
   * @param development the genesis of {@code geth --dev}, which has the forks' system contracts
   * @param amsterdam the time of the Amsterdam fork in seconds, or empty if it is not scheduled
   */
  static String forGeth(RsmId id, String development, OptionalLong amsterdam) {
    JsonNode template = JsonMapper.shared().readTree(development);
    ObjectNode genesis = shanghai(id).put("difficulty", "0").put("gasLimit", "" + BLOCK_GAS);
    genesis.withObject("/alloc").setAll(template.withObject("/alloc"));
    ObjectNode config = genesis.withObject("/config").put("terminalTotalDifficulty", 0);
    List.of("cancun", "prague", "osaka").forEach(fork -> config.put(fork + "Time", 0));
    amsterdam.ifPresent(time -> config.put("amsterdamTime", time));
    config.put("eip170Block", 0);
    config.set("blobSchedule", template.at("/config/blobSchedule"));
    return genesis.toPrettyString();
  }

  /** Returns the part of a genesis file that does not depend on the consensus. */
  static ObjectNode shanghai(RsmId id) {
    ObjectNode genesis = JsonMapper.shared().createObjectNode();
    ObjectNode config = genesis.putObject("config").put("chainId", id.value());
    FORKS.forEach(fork -> config.put(fork + "Block", 0));
    config.put("shanghaiTime", 0);
    ObjectNode accounts = genesis.put("gasLimit", "30000000").putObject("alloc");
    for (int i = 0; i < ACCOUNTS; i++) {
      accounts
          .putObject(Wallet.testCredentials(i).getAddress())
          .put("balance", WEI_EACH.toString());
    }
    return genesis;
  }
}
