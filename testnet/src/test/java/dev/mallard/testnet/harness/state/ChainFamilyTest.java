package dev.mallard.testnet.harness.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ChainFamilyTest {
  @Test
  void aSingleFamilyAppliesToBothChains() {
    assertEquals(List.of(ChainFamily.BFT, ChainFamily.BFT), ChainFamily.parse("bft"));
    assertEquals(List.of(ChainFamily.BFT, ChainFamily.EVM), ChainFamily.parse("bft,evm"));
    assertEquals(List.of(ChainFamily.EVM, ChainFamily.EVM), ChainFamily.parse(ChainFamily.DEFAULT));
    assertEquals(
        List.of(ChainFamily.BFT, ChainFamily.BFT, ChainFamily.EVM),
        ChainFamily.parse("bft,bft,evm"));
  }

  @Test
  void anAvalancheNodeFailsWithItsBridgeNodeUnlessItIsShared() {
    NetworkState.Running none = NetworkState.Running.none("none", Path.of("none"));
    NetworkState.Side side =
        new NetworkState.Side(
            ChainFamily.parse("avalanche,evm").getFirst().id(0).value(),
            Collections.nCopies(
                4, new NetworkState.ChainNode("", "", List.of("avalanchego"), none)),
            Optional.empty(),
            Collections.nCopies(5, new NetworkState.Node(0, "1", "", 0, 0, "", none)));
    assertEquals(
        List.of(1, 2, 3), IntStream.range(0, 5).filter(side::hasOwnChainNode).boxed().toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "geth", "bft,", "bft,evm,evm,evm,evm", "BFT/EVM"})
  void invalidInputIsRejectedWithAHint(String text) {
    IllegalArgumentException refused =
        assertThrows(IllegalArgumentException.class, () -> ChainFamily.parse(text));
    String message = String.valueOf(refused.getMessage());
    assertTrue(message.startsWith("--chains '" + text + "'"), message);
    assertTrue(message.contains("evm or bft"), message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"1,1/1", "1/1152921504606846975"})
  void stakesThatFitABftChainAreAccepted(String stakes) {
    assertEquals(2, plan(stakes).chains().size());
  }

  @Test
  void stakesThatNoBftChainCanHaveAreRefused() {
    String eleven = String.join(",", Collections.nCopies(11, "1"));
    for (String stakes :
        List.of("1/1152921504606846975,1", "1000000000000000000000000/1", eleven + "/1")) {
      IllegalArgumentException refused =
          assertThrows(IllegalArgumentException.class, () -> plan(stakes), stakes);
      String message = String.valueOf(refused.getMessage());
      assertTrue(message.startsWith("--stakes: "), message);
      assertTrue(message.contains("--chains evm"), message);
      assertEquals(stakes, NetworkPlan.of(folder(), stakes).stakes().toString(), "on anvil");
    }
  }

  @Test
  void aBesuChainHasFourValidatorsOfEqualWeight() {
    List<ChainFamily> chains = ChainFamily.parse("evm,besu");
    StakeSpec defaults = StakeSpec.parse(StakeSpec.defaults(chains), 2);
    assertEquals(
        "40,30,20,10/1,1,1,1", new NetworkPlan(folder(), defaults, chains).stakes().toString());
    for (String stakes : List.of("1/1,1,1", "1/1,1,1,2")) {
      StakeSpec other = StakeSpec.parse(stakes, 2);
      assertThrows(IllegalArgumentException.class, () -> new NetworkPlan(folder(), other, chains));
    }
  }

  private static NetworkPlan plan(String stakes) {
    return new NetworkPlan(folder(), StakeSpec.parse(stakes, 2), ChainFamily.parse("bft"));
  }

  private static NetworkFolder folder() {
    return new NetworkFolder(Path.of("none"));
  }
}
