package dev.mallard.operations.flow.claim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.algorand.internal.contracts.BridgeApps;
import dev.mallard.operations.algorand.client.AlgorandChainFile;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.chain.ListedApplications;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes32;
import org.junit.jupiter.api.Test;

final class ClaimChainsTest {
  private static final URI UNUSED = URI.create("http://127.0.0.1:1");
  private static final BridgeAddress CONTRACT = BridgeAddress.fromHex("0x" + "aa".repeat(20));

  @Test
  void aListedRouteAddsNoReadToATransferBetweenFamilies() throws IOException {
    ChainFile source =
        new ChainFile(new RsmId(1), UNUSED, CONTRACT, CONTRACT, CONTRACT, CONTRACT, 1, List.of())
            .with(ListedApplications.NONE.withRoute(CONTRACT));
    AlgorandChainFile destination =
        new AlgorandChainFile(
            new RsmId(2),
            UNUSED,
            Bytes32.repeat((byte) 2),
            BridgeApps.of(1001, 1002, 1003),
            1,
            ChainListing.NONE,
            List.of());
    Chains closed = new Chains(Access.COMMAND);
    closed.close(); // Any read now fails without a request.

    assertEquals(
        Optional.empty(),
        new ClaimChains(closed, List.of(source, destination), Optional.empty())
            .findRouted(MessageId.parse("1-2-1").orElseThrow()));
  }
}
