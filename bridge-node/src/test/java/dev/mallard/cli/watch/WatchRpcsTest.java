package dev.mallard.cli.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

final class WatchRpcsTest {
  @ParameterizedTest
  @CsvSource({"1, 1, , 1", "3, 3, , 2", "4, 5, , 3", "2, 2, 1, 1", "1, 3, 1, 1"})
  void theQuorumIsAMajorityUnlessItIsChosen(int first, int second, String chosen, int quorum) {
    assertEquals(quorum, quorum(first, second, chosen));
  }

  @ParameterizedTest
  @CsvSource({"0, 0, ", "1, 0, ", "1, 0, 1", "2, 2, ", "3, 2, ", "1, 3, ", "1, 3, 2", "1, 1, 0"})
  void aMissingEndpointOrChoiceIsRefused(int first, int second, String chosen) {
    assertThrows(ParameterException.class, () -> quorum(first, second, chosen));
  }

  /**
   * Returns how many RPC endpoints must agree, for two chains with these numbers of endpoints.
   * {@code chosen} is the value of {@code --rpc-quorum}, or null.
   */
  private static int quorum(int first, int second, String chosen) {
    List<String> words = new ArrayList<>();
    for (int port = 1; port <= first + second; port++) {
      words.add("--rpc=" + (port <= first ? 1 : 2) + "=http://127.0.0.1:" + port);
    }
    if (chosen != null) {
      words.add("--rpc-quorum=" + chosen);
    }
    WatchRpcs rpcs = new WatchRpcs();
    new CommandLine(rpcs).parseArgs(words.toArray(String[]::new));
    return rpcs.quorum(List.of(chain(1), chain(2)));
  }

  private static ChainDescriptor chain(long id) {
    BridgeAddress any = BridgeAddress.fromHex("0x" + "11".repeat(20));
    return new ChainFile(
        new RsmId(id), URI.create("http://127.0.0.1:8545"), any, any, any, any, 1, List.of());
  }
}
