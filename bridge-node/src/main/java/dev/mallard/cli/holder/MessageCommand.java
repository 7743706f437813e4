package dev.mallard.cli.holder;

import dev.mallard.chain.MessageId;
import dev.mallard.cli.client.NodeApi;
import dev.mallard.cli.common.BaseCommand;
import dev.mallard.cli.common.BridgeOptions;
import dev.mallard.cli.common.JsonOption;
import dev.mallard.cli.common.NodeUrlOptions;
import dev.mallard.operations.family.Families;
import dev.mallard.operations.family.model.guide.QuoteCode;
import java.io.IOException;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code mallard message}: shows the status of one message. */
@Command(
    name = "message",
    description = {
      "Show a message's status, from a node or, in less detail, from both chains.",
      "Exits with 1 if the message is not found, or if its stream has diverged."
    })
public final class MessageCommand extends BaseCommand {

  @Parameters(paramLabel = "ID", description = "SOURCE-DESTINATION-INDEX, as in 31337-31338-7.")
  private String text = "";

  @Mixin private BridgeOptions bridge = new BridgeOptions();
  @Mixin private NodeUrlOptions nodes = new NodeUrlOptions();
  @Mixin private AcceptOption accept = new AcceptOption();
  @Mixin private JsonOption json = new JsonOption();

  @Override
  public Integer call() throws IOException {
    require(
        !isTransaction(text),
        "give a message ID, as in 31337-31338-7. To find a transaction's messages, use a node's"
            + " explorer or /v1/messages?tx=; for a transfer, also `mallard transfer --follow`");
    MessageId id = messageId(text);
    Map<String, NodeApi> apis = nodes.nodesByName(bridge.folder());
    MessageLookup lookup =
        new MessageLookup(id, apis, openChains(), bridge::findDescriptors, this::warn);
    return json.render(
        lookup.read(/* hidesForgery= */ !accept.accepts(QuoteCode.STREAM_DIVERGED.id())));
  }

  private static boolean isTransaction(String text) {
    return Families.all().stream().anyMatch(family -> family.isTransferReference(text.strip()));
  }
}
