package dev.mallard.cli.holder;

import dev.mallard.chain.MessageId;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.ExitCode;
import dev.mallard.cli.common.NodeUrlOptions;
import dev.mallard.cli.common.TransactionOptions;
import dev.mallard.keys.AccountKey;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.InboxPlanner;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.deliver.SelfDelivery;
import dev.mallard.operations.flow.deliver.MessageDelivery;
import dev.mallard.operations.flow.send.Execution;
import java.io.IOException;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/**
 * The {@code mallard deliver} command, with which any account delivers a message without the
 * destination's validators.
 */
@Command(
    name = "deliver",
    description = {
      "Deliver a message and all earlier ones from your own account, without the destination's"
          + " validators.",
      "Any node of either chain supplies the certified bundles; the Inbox verifies them."
    })
public final class DeliverCommand extends BaseCommand {

  @Parameters(paramLabel = "ID", description = "SOURCE-DESTINATION-INDEX, as in 31337-31338-7.")
  private String text = "";

  @Mixin private NodeUrlOptions nodeOptions = new NodeUrlOptions();
  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private TransactionOptions options = new TransactionOptions();

  @Override
  public Integer call() throws IOException {
    MessageId id = messageId(text);
    ChainDescriptor destination = bridge.descriptor(id.stream().destination());
    List<NodeApi> nodes = nodeOptions.nodes(bridge.folder());
    AccountKey payer = options.openAccount(bridge.testUserKeystore());
    Deployment chain = openChains().open(destination);
    var _ = chain.family().requireAccountOf(payer);
    InboxPlanner planner = chain.as(payer).inbox();
    MessageDelivery delivery =
        MessageDelivery.check(
            openChains(), bridge.findDescriptors(), chain, new SelfDelivery(id, nodes), this::warn);
    if (!delivery.wasDone()) {
      delivery.requireSent();
      if (nodes.isEmpty()) {
        throw new IOException("name a node of either chain with --node URL");
      }
      Execution end = options.executor().execute(planner.deliver(delivery.progress()));
      if (!end.isDone()) {
        return ExitCode.of(end);
      }
    }
    delivery.describe(this::warn).forEach(this::println);
    return ExitCode.OK;
  }
}
