package dev.mallard.testnet.localnet.chain;

import dev.mallard.bridge.evm.client.Wallet;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The genesis of an {@link EthChain}, with proof of stake and the Shanghai rules active from the
 * start.
 */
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

  private static final int ACCOUNTS = 20;
  private static final BigInteger WEI_EACH = BigInteger.TEN.pow(24);

  private EthGenesis() {}

  /** Returns the genesis file for {@code geth init}, in which the test accounts are funded. */
  static String json(RsmId id) {
    ObjectNode genesis = shanghai(id).put("difficulty", "0");
    genesis.withObject("/config").put("terminalTotalDifficulty", 0);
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
