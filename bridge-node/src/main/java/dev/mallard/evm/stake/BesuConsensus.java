package dev.mallard.evm.stake;

import dev.mallard.evm.client.ChainClient;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.web3j.protocol.core.Request;
import org.web3j.protocol.core.methods.response.EthAccounts;
import org.web3j.protocol.core.methods.response.Web3ClientVersion;
import tools.jackson.core.JacksonException;

/**
 * What a Besu node reports about its QBFT consensus. Its {@code admin_nodeInfo} omits the genesis
 * file's transitions, so only the consensus's own list shows that a validator contract is in use.
 *
 * @param validators the newest block's validators; empty if the RPC does not serve the QBFT API
 */
record BesuConsensus(Optional<Set<BridgeAddress>> validators) {
  /** Besu's error code for a method whose API is not enabled. */
  private static final int METHOD_NOT_ENABLED = -32604;

  /** Returns empty if the chain node is not known to be Besu. */
  static Optional<BesuConsensus> read(ChainClient chain) {
    Optional<Set<BridgeAddress>> validators = validators(chain);
    return validators.isPresent() || isBesu(chain)
        ? Optional.of(new BesuConsensus(validators))
        : Optional.empty();
  }

  private static Optional<Set<BridgeAddress>> validators(ChainClient chain) {
    // The response has the form of that to eth_accounts: a list of addresses.
    @SuppressWarnings("unchecked")
    var request = (Request<String, EthAccounts>) chain.web3j().ethAccounts();
    request.setMethod("qbft_getValidatorsByBlockNumber");
    request.setParams(List.of("latest"));
    try {
      return Optional.ofNullable(request.send().getAccounts())
          .map(list -> list.stream().map(BridgeAddress::fromHex).collect(Collectors.toSet()));
    } catch (IOException | IllegalArgumentException | JacksonException unusable) {
      return Optional.empty(); // A gateway may forbid the method. Callers report the missing list.
    }
  }

  private static boolean isBesu(ChainClient chain) {
    try {
      Web3ClientVersion version = chain.web3j().web3ClientVersion().send();
      return version.hasError()
          ? version.getError().getCode() == METHOD_NOT_ENABLED
          : String.valueOf(version.getResult()).startsWith("besu/");
    } catch (IOException forbidden) {
      return false;
    }
  }
}
