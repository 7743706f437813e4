package dev.mallard.node.api.route;

import dev.mallard.config.input.Eip55;
import dev.mallard.node.api.http.Exchange;
import dev.mallard.node.api.http.Operation;
import dev.mallard.node.api.http.Parameters;
import dev.mallard.node.api.json.MessageJson;
import dev.mallard.node.api.query.IndexReads;
import dev.mallard.node.reload.View;
import dev.mallard.node.status.MessageReader;
import dev.mallard.node.status.MessageState;
import dev.mallard.node.status.NodeView;
import dev.mallard.node.status.Unknown;
import dev.mallard.node.store.index.MessageParty;
import dev.mallard.node.store.index.MessageQuery;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;

/** The REST operations that search the message index and return pages of results, newest first. */
public record SearchRoutes(
    NodeView view, MessageReader reader, IndexReads reads, View<BridgeGuide> guide) {

  private static final int DEFAULT_PAGE_SIZE = 50;

  private static final String STATES_REMEDY =
      "pass sent, finalized, certified, crossed, held, quacked, executed, delayed, failed, expired"
          + " or receipt";
  private static final Pattern ACCOUNT = Pattern.compile("0x([0-9a-fA-F]{2}){1,32}");
  private static final Pattern BEFORE = Pattern.compile("[A-Za-z0-9._~-]{1,100}");
  private static final Pattern LIMIT = Pattern.compile("[0-9]{1,4}");

  private record Messages(
      List<MessageJson> messages, Optional<String> next, Optional<Unknown> unknown) {
    Messages(List<MessageJson> rows, MessageReader.Page page) {
      this(rows, page.next(), page.unknown());
    }
  }

  private record Transfers(
      List<MessageJson> transfers, Optional<String> next, Optional<Unknown> unknown) {
    Transfers(List<MessageJson> rows, MessageReader.Page page) {
      this(rows, page.next(), page.unknown());
    }
  }

  /**
   * Returns the operations that list messages by filter, messages by sender or recipient, and an
   * account's token transfers.
   */
  public List<Operation> operations() {
    return List.of(
        Operation.get(
            "/v1/messages", this::messages, "tx", "sender", "state", "stream", "limit", "before"),
        Operation.get("/v1/messages/search", this::search, "account", "role", "limit", "before"),
        Operation.get("/v1/transfers", this::transfers, "account", "limit", "before"));
  }

  private void messages(Exchange exchange) {
    Parameters parameters = exchange.parameters();
    MessageQuery query =
        new MessageQuery(
            parameters.optional("stream", Parameters.STREAM_REMEDY, Parameters::stream),
            parameters.optional(
                "tx",
                view.traits().remedy("pass a transaction hash: 0x and 64 hex digits"),
                text -> view.traits().parseHash(text).or(() -> Optional.of(Hash32.fromHex(text)))),
            parameters.optional(
                "sender",
                view.traits().remedy("pass an address: 0x and its hex digits"),
                text ->
                    matching(ACCOUNT, text)
                        .map(Bytes::fromHexString)
                        .or(() -> view.traits().parseAddress(text).map(SearchRoutes::bytes))),
            parameters.optional("state", STATES_REMEDY, MessageState::parse).map(reader::inState),
            before(parameters),
            limit(parameters));
    if (exchange.checkParameters()) {
      send(exchange, query, Messages::new);
    }
  }

  private void search(Exchange exchange) {
    Parameters parameters = exchange.parameters();
    Optional<Bytes> account =
        parameters.required(
            "account",
            view.traits()
                .remedy("pass 0x and 40 hex digits; mixed case must be an EIP-55 checksum"),
            text -> account(text).map(SearchRoutes::bytes));
    MessageParty.Role role =
        parameters
            .optional("role", "pass sender, recipient or any", SearchRoutes::role)
            .orElse(MessageParty.Role.ANY);
    Optional<String> before = before(parameters);
    int limit = limit(parameters);
    if (exchange.checkParameters() && account.isPresent()) {
      MessageParty party = new MessageParty(account.get(), role);
      send(exchange, MessageQuery.of(party, before, limit), Messages::new);
    }
  }

  private void transfers(Exchange exchange) {
    Parameters parameters = exchange.parameters();
    Optional<BridgeAddress> account =
        parameters.required(
            "account", view.traits().remedy(Parameters.ACCOUNT_REMEDY), this::account);
    MessageQuery query =
        new MessageQuery(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            account,
            Optional.empty(),
            before(parameters),
            limit(parameters));
    if (exchange.checkParameters()) {
      send(exchange, query, Transfers::new);
    }
  }

  private Optional<BridgeAddress> account(String text) {
    return view.traits().parseAddress(text).or(() -> Optional.of(Eip55.parseOrZero(text)));
  }

  private static Bytes bytes(BridgeAddress address) {
    return Bytes.wrap(address.toBytes());
  }

  private void send(
      Exchange exchange,
      MessageQuery query,
      BiFunction<List<MessageJson>, MessageReader.Page, Object> document) {
    reads.read(
        exchange,
        () -> reader.search(query),
        page -> {
          var rows =
              page.reports().stream()
                  .map(row -> guide.get(present -> MessageJson.of(row, view.traits(), present)))
                  .toList();
          exchange.sendJson(document.apply(rows, page));
        });
  }

  /**
   * Parses the {@code before} query parameter, the pagination token that the previous page of
   * results returned.
   */
  private static Optional<String> before(Parameters parameters) {
    return parameters.optional("before", IndexReads.BEFORE_REMEDY, text -> matching(BEFORE, text));
  }

  private static int limit(Parameters parameters) {
    int max = MessageQuery.LIMIT_MAX;
    return parameters
        .optional(
            "limit",
            "pass an integer from 1 to " + max,
            text -> matching(LIMIT, text).map(Integer::valueOf).filter(n -> n >= 1 && n <= max))
        .orElse(DEFAULT_PAGE_SIZE);
  }

  private static Optional<String> matching(Pattern pattern, String text) {
    return Optional.of(text).filter(pattern.asMatchPredicate());
  }

  private static Optional<MessageParty.Role> role(String word) {
    return Arrays.stream(MessageParty.Role.values())
        .filter(role -> role.name().toLowerCase(Locale.ROOT).equals(word))
        .findAny();
  }
}
