package dev.mallard.testnet.commands.recover;

import static dev.mallard.testnet.harness.Cli.mallard;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.Access;
import dev.mallard.operations.family.Chains;
import dev.mallard.stake.StreamId;
import dev.mallard.testnet.harness.BridgedChain;
import dev.mallard.testnet.harness.ForgedValues;
import dev.mallard.testnet.harness.Forger;
import dev.mallard.testnet.harness.LocalNetwork;
import dev.mallard.testnet.harness.NetworkStarter;
import dev.mallard.testnet.harness.state.NetworkFolder;
import dev.mallard.testnet.harness.state.NetworkPlan;
import dev.mallard.testnet.harness.state.NetworkState;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Delivers all {@link ForgedValues} to the chain of a running node. */
@Tag("system")
final class ForgedValuesNodeTest {
  private static final StreamId REVERSE = StreamId.parse("31337-31338");

  @AutoClose private LocalNetwork network;
  @AutoClose private BridgedChain origin;
  @AutoClose private BridgedChain source;
  @AutoClose private final Chains chains = new Chains(Access.COMMAND);
  private NetworkState.Node node;

  @BeforeEach
  void start(@TempDir Path temp) throws IOException {
    NetworkFolder folder = new NetworkFolder(temp.resolve("net"));
    network = NetworkStarter.start(NetworkPlan.of(folder, "1/1"), _ -> {}, _ -> {});
    origin = BridgedChain.open(folder.chainFile(REVERSE.source().value()));
    source = BridgedChain.open(folder.chainFile(REVERSE.destination().value()));
    node = network.state().nodes().getFirst();
    network.killNode(1, 0);
  }

  @Test
  void theNodeKeepsIndexingAndCertifyingTheReverseStreamAcrossARestart() throws Exception {
    mallard(command("transfer --amount 1 --from 31337")).succeeds();
    mallard(command("transfer --amount 1 --from 31338")).succeeds();
    ForgedValues values = new ForgedValues(first(REVERSE.reverse()), first(REVERSE));
    Forger forger = new Forger(source, origin, List.of(source.key(0)));
    List<List<OutboxEntry>> deliveries =
        List.of(
            values.receipts(),
            values.answers(),
            values.governance(),
            values.transfers(),
            List.of(ForgedValues.set(2, -1, source.key(0).address(), 700)),
            values.messages(16_316),
            List.of(ForgedValues.set(3, 0, source.key(0).address(), 1)));
    long count = 0;
    long sequence = (1L << 40) - deliveries.size();
    for (List<OutboxEntry> entries : deliveries) {
      forger.deliver(ForgedValuesTest.numbered(entries, count), sequence++);
      count += entries.size();
    }
    long sent = origin.outbox().stream(source.id).send().component1().longValueExact();
    MessageId last = new MessageId(REVERSE, sent);

    assertServes(last);
    network.killNode(0, 0);
    network.restartNode(0, 0);
    assertServes(last);

    mallard(command("status")).prints("1970-01-01");
    mallard(command("doctor")).fails("1970-01-01");
    mallard("check --live", "--config", node.config()).prints("of epoch 3");
    mallard(command("deliver " + last + " --node " + node.restUrl())).succeeds("is delivered");
  }

  private void assertServes(MessageId last) throws IOException {
    // A quote waits several seconds to confirm that the stream has diverged.
    NodeApi api = new NodeApi(node.restUrl(), Duration.ofSeconds(30));
    network.await(
        "the node certifies and indexes " + last,
        () ->
            api.message(last.toString())
                .filter(it -> it.toString().contains("\"certified\""))
                .isPresent());
    network.await("the node reports the expiry", () -> api.notReadyReason().contains("1970-01-01"));
    for (String path :
        List.of(
            "status",
            "streams",
            "peers",
            "governance",
            "escrow",
            "deployment",
            "messages",
            "transfers?account=" + Forger.ACCOUNT,
            "quote?from=31337&to=31338&amount=1&token=" + BridgedChain.NATIVE,
            "messages/31337-31338-1",
            "messages/31337-31338-1/details")) {
      assertFalse(api.read("/v1/" + path).isEmpty(), path);
    }
    assertTrue(api.isLive());
  }

  private OutboxEntry first(StreamId stream) throws IOException {
    ChainFile file = ChainFile.read(network.folder().chainFile(stream.source().value()));
    return chains.open(file).history().entries(stream).at(1).entry();
  }

  private String[] command(String line) {
    return (line + " --dir " + network.folder().root()).split(" ", -1);
  }
}
