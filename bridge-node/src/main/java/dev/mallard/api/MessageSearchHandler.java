package dev.mallard.api;

import dev.mallard.config.Eip55;
import dev.mallard.store.index.MessageParty;
import dev.mallard.store.index.MessageQuery;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.tuweni.bytes.Bytes;

/** {@code GET /v1/messages/search}: messages and token transfers by sender or recipient. */
final class MessageSearchHandler implements Operation {
  private final NodeView view;
  private final IndexReads reads;

  MessageSearchHandler(NodeView view, IndexReads reads) {
    this.view = view;
    this.reads = reads;
  }

  @Override
  public String path() {
    return "/v1/messages/search";
  }

  @Override
  public Set<String> parameters() {
    return Set.of("account", "role", "limit", "before");
  }

  @Override
  public void handle(Exchange exchange) {
    Parameters parameters = exchange.parameters();
    Optional<Bytes> account =
        parameters.required(
            "account",
            "write 0x and 40 hex digits; mixed case must be an EIP-55 checksum",
            text -> Optional.of(Bytes.wrap(Eip55.parseOrZero(text).toBytes())));
    MessageParty.Role role =
        parameters
            .optional("role", "write sender, recipient or any", MessageSearchHandler::role)
            .orElse(MessageParty.Role.ANY);
    Optional<String> before = MessagesHandler.before(parameters);
    int limit = MessagesHandler.limit(parameters);
    if (exchange.checkParameters() && account.isPresent()) {
      MessageQuery query = MessageQuery.of(new MessageParty(account.get(), role), before, limit);
      reads.read(
          exchange,
          () -> view.messages().search(query),
          page -> exchange.sendJson(MessagesHandler.json(page, view)));
    }
  }

  private static Optional<MessageParty.Role> role(String word) {
    return Arrays.stream(MessageParty.Role.values())
        .filter(role -> role.name().toLowerCase(Locale.ROOT).equals(word))
        .findAny();
  }
}
