package dev.mallard.testnet.localnet.chain;

import dev.mallard.stake.RsmId;
import java.util.List;
import org.web3j.rlp.RlpEncoder;
import org.web3j.rlp.RlpList;
import org.web3j.rlp.RlpString;
import org.web3j.rlp.RlpType;
import org.web3j.utils.Numeric;
import tools.jackson.databind.node.ObjectNode;

/** The genesis of a QBFT chain that lists its validators in its block headers. */
public final class QbftGenesis {
  /** The {@code mixHash} that marks a block of IBFT or QBFT. */
  private static final String DIGEST =
      "0x63746963616c2062797a616e74696e65206661756c7420746f6c6572616e6365";

  private QbftGenesis() {}

  /**
   * Returns Besu's genesis file, with Cancun's rules and a block every second. The base fee starts
   * at 7 wei, where that of an idle chain settles.
   */
  static String json(RsmId id, List<String> validators) {
    ObjectNode genesis = EthGenesis.shanghai(id);
    genesis
        .withObject("/config")
        .put("cancunTime", 0)
        .putObject("qbft")
        .put("blockperiodseconds", 1)
        .put("epochlength", 30_000)
        .put("requesttimeoutseconds", 4);
    return genesis
        .put("difficulty", "0x1")
        .put("baseFeePerGas", "0x7")
        .put("mixHash", DIGEST)
        .put("extraData", extraData(validators))
        .toPrettyString();
  }

  /** Returns QBFT's extra data: a vanity, the validators, no vote, round 0 and no seals. */
  public static String extraData(List<String> validators) {
    List<RlpType> addresses =
        validators.stream()
            .<RlpType>map(address -> RlpString.create(Numeric.hexStringToByteArray(address)))
            .toList();
    return Numeric.toHexString(
        RlpEncoder.encode(
            new RlpList(
                RlpString.create(new byte[32]),
                new RlpList(addresses),
                new RlpList(),
                RlpString.create(0),
                new RlpList())));
  }
}
