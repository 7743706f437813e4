package dev.mallard.testnet.node;

import static dev.mallard.testnet.harness.Cli.mallard;
import static dev.mallard.testnet.harness.Wrappers.callView;
import static java.math.BigInteger.ZERO;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState.Node;
import dev.mallard.testnet.harness.state.NetworkState.Side;
import dev.mallard.testnet.upgrade.ReleasedProgram;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/**
 * Tests that nodes of the newest release work with the current contracts, including the entries
 * that the contracts add to a stream themselves, such as the announcement of a validator set
 * replacement.
 */
@Tag("system")
final class ReleasedNodesTest {
  /**
   * The bit offset of the field {@code weiPerGas} in the first storage word of the Solidity struct
   * {@code Streams.Stream}.
   */
  private static final int PRICE_AT = 72;

  /** The bit offset of the field {@code messageGas} in the struct {@code Streams.Stream}. */
  private static final int MESSAGE_GAS_AT = 128;

  /** The bit offset of the field {@code held} in the struct {@code Streams.Stream}. */
  private static final int HELD_AT = 160;

  private static final int SLOTS_MAX = 64;

  @Test
  void aNoticeArrivesAndAFreeBacklogIsReleased(@TempDir Path temp) throws Exception {
    ReleasedProgram release = ReleasedProgram.NEWEST;
    release.ensureBuilt();
    NetworkFolder folder = new NetworkFolder(temp.resolve("net"));
    String dir = "--dir=" + folder.root();
    mallard("testnet up --stakes=1/1", dir).succeeds();
    try (LocalNetwork network = LocalNetwork.view(folder)) {
      Side a = network.state().sides().getFirst();
      Side b = network.state().sides().getLast();
      network.killNode(0, 0);
      network.killNode(1, 0);
      try (ChainClient sourceClient = a.client();
          ChainClient destinationClient = b.client()) {
        Outbox outbox = sourceClient.load(Outbox::load, a.deployed().outbox());
        Outbox remote = destinationClient.load(Outbox::load, b.deployed().outbox());
        BigInteger to = BigInteger.valueOf(b.chainId());
        EvmNode anvil = new EvmNode(URI.create(a.rpcUrl()));
        assertEquals(
            ContractsVersion.CURRENT,
            ContractsVersion.read(sourceClient.web3j(), outbox.getContractAddress()));

        announce(anvil, sourceClient, outbox, to);
        fillBacklogWithFreeMessage(anvil, sourceClient, outbox, to);
        List<Integer> flags =
            sourceClient.logs(outbox.getContractAddress(), Outbox.SENT_EVENT, 0).stream()
                .map(log -> Outbox.getSentEventFromLog(log).flags.intValue())
                .toList();
        assertEquals(OutboxEntry.SYSTEM | OutboxEntry.RECEIPT, flags.getLast());
        assertEquals(callView(outbox.CALM_GAS()), callView(outbox.backlog(to)));

        for (Node node : network.state().nodes()) {
          release.run("testnet", "restart", node.process().name(), dir);
        }
        network.await("the receipt", () -> callView(outbox.backlog(to)).signum() == 0);
        assertTrue(callView(remote.isUnderNotice(BigInteger.valueOf(a.chainId()))));
        for (Node node : network.state().nodes()) {
          network.await(node.name() + " is ready", () -> network.api(node).isReady());
        }
      }
    } finally {
      release.run("testnet", "down", dir);
    }
  }

  private static void announce(EvmNode anvil, ChainClient chain, Outbox outbox, BigInteger to)
      throws IOException {
    String council = callView(outbox.admin());
    String data = outbox.announceReplacement(to).encodeFunctionCall();
    anvil.order("anvil_impersonateAccount", council);
    anvil.order("anvil_setBalance", council, "0xde0b6b3a7640000");
    var call = Map.of("from", council, "to", outbox.getContractAddress(), "data", data);
    chain.awaitReceipt(anvil.ask("eth_sendTransaction", call));
  }

  /**
   * Sends one message that pays no fee, but counts as {@code CALM_GAS} of undelivered gas (the
   * backlog at which the Outbox starts to add a surcharge). This makes the Outbox request a
   * receipt. A test network's price cannot be lowered to zero, so this method writes a zero price
   * and a large {@code messageGas} directly into the Outbox's storage.
   */
  private static void fillBacklogWithFreeMessage(
      EvmNode anvil, ChainClient chain, Outbox outbox, BigInteger to) throws IOException {
    String address = outbox.getContractAddress();
    BigInteger mask = BigInteger.TWO.pow(HELD_AT).subtract(BigInteger.TWO.pow(PRICE_AT));
    BigInteger price = callView(outbox.lowestPrice(to));
    BigInteger free = callView(outbox.CALM_GAS()).shiftLeft(MESSAGE_GAS_AT);
    for (int base = 0; base < SLOTS_MAX; base++) {
      String slot = Hash.sha3(String.format(Locale.ROOT, "0x%064x%064x", to, base));
      BigInteger word = Numeric.toBigInt(anvil.ask("eth_getStorageAt", address, slot, "latest"));
      if (word.mod(BigInteger.TWO.pow(MESSAGE_GAS_AT)).shiftRight(PRICE_AT).equals(price)) {
        String changed = String.format(Locale.ROOT, "0x%064x", word.andNot(mask).or(free));
        anvil.order("anvil_setStorageAt", address, slot, changed);
      }
    }
    Wallet user = Wallet.open(chain, NetworkPlan.USER);
    BigInteger gas = BigInteger.valueOf(10_000);
    user.send(outbox, ZERO, outbox.send(to, user.address(), gas, ZERO, ZERO, new byte[0], ZERO));
  }
}
