package dev.mallard.chain.ledger;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.BlockRef;
import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Outcome;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.stake.Validator;
import dev.mallard.stake.registry.Registry;
import dev.mallard.stake.registry.RegistryEntry;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Encodes and decodes ledger blocks. A block consists of a JSON header, a tab, and the raw payloads
 * of its entries in the header's order, so that a ledger can be inspected with ordinary tools. The
 * block hash is the hash of the header, whose accumulators cover the payloads.
 */
final class BlockCodec {
  /**
   * The newest block version. A ledger writes version 1 until one of its streams switches to
   * storing payload digests in place of payloads. A header without a version field is read as
   * version 1. Old releases do not check the version field, so version 2 also renames {@code
   * validatorsUntil}, which they require. They then reject a version 2 block instead of misreading
   * it.
   */
  private static final int VERSION = 2;

  private static final String DIGESTS_FROM = "digestsFrom";

  private static final byte HEADER_END = '\t';

  private final JsonMapper json = new JsonMapper();

  byte[] encode(LedgerBlock block) {
    List<Bytes> payloads = new ArrayList<>();
    ObjectNode root = json.createObjectNode();
    boolean isFirstVersion = block.digestsFrom().isEmpty();
    root.put("version", isFirstVersion ? 1 : VERSION);
    root.put("chain", block.chain().value());
    root.put("parent", block.head().parentHash().toHex());
    root.put("time", block.head().timestampSeconds());
    root.put("writer", block.writer());
    ObjectNode links = root.putObject("streams");
    block.links().entrySet().stream()
        .sorted(Map.Entry.comparingByKey())
        .forEach(link -> write(link.getValue(), links.putObject(link.getKey().toString())));
    block.connected().ifPresent(table -> write(table, root.putObject("connected")));
    root.put("epoch", block.localSet().epoch());
    root.put("validatorsAt", block.localSet().blockNumber());
    root.put(trustedUntilField(isFirstVersion), block.localSet().endSeconds());
    new TreeMap<>(block.digestsFrom())
        .forEach((to, from) -> root.withObjectProperty(DIGESTS_FROM).put(to.toString(), from));
    block.validators().ifPresent(registry -> write(registry, root.putObject("validators")));
    if (!block.sent().isEmpty()) {
      ObjectNode sent = root.putObject("sent");
      block
          .sent()
          .forEach((to, sentEntries) -> {
            ObjectNode out = sent.putObject(to.toString());
            write(sentEntries.before(), out.putObject("before"));
            writeEntries(sentEntries.entries(), out.putArray("messages"), payloads);
          });
    }
    block.arrival().ifPresent(arrival -> write(arrival, root.putObject("arrived"), payloads));
    byte[] header = json.writeValueAsBytes(root);
    ByteBuffer bytes =
        ByteBuffer.allocate(header.length + 1 + payloads.stream().mapToInt(Bytes::size).sum());
    bytes.put(header).put(HEADER_END);
    payloads.forEach(payload -> bytes.put(payload.toArrayUnsafe()));
    return bytes.array();
  }

  private static String trustedUntilField(boolean isFirstVersion) {
    return isFirstVersion ? "validatorsUntil" : "trustedUntil";
  }

  private static void write(LinkState link, ObjectNode out) {
    out.put("contracts", link.hasContracts());
    out.put("firstEpoch", link.firstEpoch().number());
    write(link.sent(), out.putObject("sent"));
    out.put("confirmed", link.confirmed());
    out.put("bookmark", link.bookmark().toBase64String());
    write(link.accepted(), out.putObject("accepted"));
    out.put("epoch", link.believed().epoch().number());
    out.put("validatorsAt", link.believed().namedAt());
    out.put("validatorsUntil", link.believed().endSeconds());
  }

  private static void write(LinkState.Position position, ObjectNode out) {
    out.put("count", position.count())
        .put("bundles", position.bundles())
        .put("acc", position.acc().toHex());
  }

  private static void write(StakeTable table, ObjectNode out) {
    out.put("chain", table.rsm().value());
    out.put("epoch", table.epoch().number());
    out.put("u", table.faultModel().u().units().toString());
    out.put("r", table.faultModel().r().units().toString());
    ArrayNode rows = out.putArray("rows");
    for (Validator validator : table.validators()) {
      ObjectNode row = rows.addObject();
      row.put("key", validator.key().toHex());
      row.put("stake", validator.stake().units().toString());
    }
  }

  private static void write(Registry registry, ObjectNode out) {
    write(registry.table(), out);
    ArrayNode endpoints = out.putArray("endpoints");
    registry.entries().forEach(entry -> endpoints.add(entry.endpoint()));
  }

  private static void write(
      LedgerBlock.AcceptedDelivery arrival, ObjectNode out, List<Bytes> payloads) {
    out.put("from", arrival.source().value());
    out.put("submitter", arrival.submitter().toHex());
    out.put("first", arrival.firstIndex());
    ArrayNode outcomes = out.putArray("outcomes");
    arrival.outcomes().forEach(outcome -> outcomes.add(outcome.code()));
    writeEntries(arrival.storedEntries(), out.putArray("messages"), payloads);
  }

  private static void writeEntries(List<OutboxEntry> entries, ArrayNode out, List<Bytes> payloads) {
    for (OutboxEntry entry : entries) {
      ObjectNode row = out.addObject();
      row.put("index", entry.index());
      row.put("sender", entry.sender().toHexString());
      row.put("recipient", entry.recipient().toHexString());
      row.put("gas", entry.gasLimit());
      row.put("flags", entry.flags());
      row.put("deadline", Long.toUnsignedString(entry.deadlineSeconds()));
      row.put("fee", entry.fee().toString());
      row.put("bytes", entry.payload().size());
      payloads.add(entry.payload());
    }
  }

  /**
   * Decodes the block stored under the given number.
   *
   * @throws IOException if the bytes are not a valid block, or have a newer version; the message
   *     includes the block number
   */
  LedgerBlock decode(long number, byte[] bytes) throws IOException {
    try {
      int headerBytes = 0;
      while (headerBytes < bytes.length && bytes[headerBytes] != HEADER_END) {
        headerBytes++;
      }
      byte[] header = Arrays.copyOf(bytes, headerBytes);
      JsonNode root = json.readTree(header);
      checkVersion(number, root.path("version"));
      ByteBuffer payloads = ByteBuffer.wrap(bytes).position(headerBytes + 1);
      BlockRef ref = new BlockRef(number, KeccakAccumulator.keccak(header));
      Map<RsmId, Long> digestsFrom = new HashMap<>();
      root.path(DIGESTS_FROM)
          .properties()
          .forEach(to -> digestsFrom.put(RsmId.parse(to.getKey()), to.getValue().longValue()));
      return new LedgerBlock(
          new RsmId(root.required("chain").longValue()),
          new BlockHead(
              ref, Hash32.fromHex(text(root, "parent")), root.required("time").longValue()),
          text(root, "writer"),
          links(root.required("streams")),
          sent(root, payloads),
          optional(root, "arrived").map(arrived -> arrival(arrived, payloads)),
          optional(root, "connected").map(BlockCodec::table),
          optional(root, "validators").map(BlockCodec::registry),
          new LedgerBlock.LocalSet(
              root.required("epoch").longValue(),
              root.required("validatorsAt").longValue(),
              root.required(trustedUntilField(digestsFrom.isEmpty())).longValue()),
          digestsFrom);
    } catch (JacksonException | IllegalArgumentException e) {
      throw new IOException("block " + number + " can't be read: " + e.getMessage(), e);
    }
  }

  private static void checkVersion(long number, JsonNode version) throws IOException {
    if (version.isMissingNode()) {
      return;
    }
    if (!version.isInt() || version.intValue() < 1) {
      throw new IllegalArgumentException("its version is not a positive integer");
    }
    if (version.intValue() > VERSION) {
      throw new IOException(
          "block "
              + number
              + " was written by a newer version of Mallard (block version "
              + version.intValue()
              + ", this program reads "
              + VERSION
              + "). Upgrade Mallard");
    }
  }

  private static Map<RsmId, LinkState> links(JsonNode root) {
    Map<RsmId, LinkState> links = new HashMap<>();
    root.properties().forEach(link -> links.put(RsmId.parse(link.getKey()), link(link.getValue())));
    return links;
  }

  private static LinkState link(JsonNode link) {
    return new LinkState(
        link.required("contracts").booleanValue(),
        new Epoch(link.required("firstEpoch").longValue()),
        position(link.required("sent")),
        link.required("confirmed").longValue(),
        Bytes.fromBase64String(text(link, "bookmark")),
        position(link.required("accepted")),
        new LinkState.Belief(
            new Epoch(link.required("epoch").longValue()),
            link.required("validatorsAt").longValue(),
            link.required("validatorsUntil").longValue()));
  }

  private static LinkState.Position position(JsonNode position) {
    return new LinkState.Position(
        position.required("count").longValue(),
        position.required("bundles").longValue(),
        Hash32.fromHex(text(position, "acc")));
  }

  private static Map<RsmId, LedgerBlock.SentEntries> sent(JsonNode root, ByteBuffer payloads) {
    Map<RsmId, LedgerBlock.SentEntries> sent = new HashMap<>();
    for (Map.Entry<String, JsonNode> to : root.path("sent").properties()) {
      JsonNode sentEntries = to.getValue();
      sent.put(
          RsmId.parse(to.getKey()),
          new LedgerBlock.SentEntries(
              position(sentEntries.required("before")),
              entries(sentEntries.required("messages"), payloads)));
    }
    return sent;
  }

  private static LedgerBlock.AcceptedDelivery arrival(JsonNode arrival, ByteBuffer payloads) {
    List<Outcome> outcomes = new ArrayList<>();
    for (JsonNode outcome : arrival.required("outcomes")) {
      outcomes.add(Outcome.ofCode(outcome.intValue()));
    }
    return new LedgerBlock.AcceptedDelivery(
        new RsmId(arrival.required("from").longValue()),
        BridgeAddress.fromHex(text(arrival, "submitter")),
        arrival.required("first").longValue(),
        outcomes,
        entries(arrival.required("messages"), payloads));
  }

  private static List<OutboxEntry> entries(JsonNode rows, ByteBuffer payloads) {
    List<OutboxEntry> entries = new ArrayList<>(rows.size());
    for (JsonNode row : rows) {
      int from = payloads.arrayOffset() + payloads.position();
      payloads.position(payloads.position() + row.required("bytes").intValue());
      entries.add(
          new OutboxEntry(
              row.required("index").longValue(),
              Bytes.fromHexString(text(row, "sender")),
              Bytes.fromHexString(text(row, "recipient")),
              row.required("gas").longValue(),
              row.required("flags").intValue(),
              Long.parseUnsignedLong(text(row, "deadline")),
              new BigInteger(text(row, "fee")),
              Bytes.wrap(
                  Arrays.copyOfRange(
                      payloads.array(), from, payloads.arrayOffset() + payloads.position()))));
    }
    return entries;
  }

  private static StakeTable table(JsonNode table) {
    List<Validator> validators = new ArrayList<>();
    for (JsonNode row : table.required("rows")) {
      validators.add(
          new Validator(
              validators.size(), BridgeAddress.fromHex(text(row, "key")), stake(row, "stake")));
    }
    return new StakeTable(
        new RsmId(table.required("chain").longValue()),
        new Epoch(table.required("epoch").longValue()),
        validators,
        new FaultModel(stake(table, "u"), stake(table, "r")));
  }

  private static Registry registry(JsonNode registry) {
    StakeTable table = table(registry);
    JsonNode endpoints = registry.required("endpoints");
    return new Registry(
        table,
        table.validators().stream()
            .map(validator ->
                new RegistryEntry(validator, endpoints.required(validator.index()).stringValue()))
            .toList());
  }

  private static Stake stake(JsonNode object, String field) {
    return new Stake(new BigInteger(text(object, field)));
  }

  private static Optional<JsonNode> optional(JsonNode object, String field) {
    return Optional.ofNullable(object.get(field));
  }

  private static String text(JsonNode object, String field) {
    return object.required(field).stringValue();
  }
}
