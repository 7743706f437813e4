package dev.mallard.chain.cometbft;

import dev.mallard.chain.Printable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Strictly parses CometBFT's JSON-RPC responses, in which 64-bit numbers are strings and hashes are
 * hex without a 0x prefix.
 */
final class CometResponseParser {
  private static final String KEY_TYPE = "tendermint/PubKeyEd25519";
  private static final int SHOWN_CHARS_MAX = 200;
  private static final int HASH_BYTES = 32;

  /**
   * The maximum number of JSON tokens in a response ([G-4]). Each parsed token takes more memory
   * than its encoding.
   */
  private static final int TOKENS_MAX = 1 << 18;

  private final JsonMapper json =
      new JsonMapper(
          JsonFactory.builder()
              .streamReadConstraints(
                  StreamReadConstraints.builder().maxTokenCount(TOKENS_MAX).build())
              .build());

  private final UnaryOperator<String> redactor;

  /** Creates a parser that masks secrets with {@code redactor} in the text that it quotes. */
  CometResponseParser(UnaryOperator<String> redactor) {
    this.redactor = redactor;
  }

  /** One page of a validator set, with the size of the whole set. */
  record Page(List<CometValidator> validators, int total) {}

  /** The mempool's response to a transaction. Code 0 means that it was accepted. */
  record Admission(int code, String log) {}

  /**
   * Parses the result of a response. May throw the unchecked exceptions of JSON, number and date
   * parsing.
   */
  private interface ResultParser<T> {
    T parse(JsonNode result) throws IOException;
  }

  SignedHeader signedHeader(byte[] response) throws IOException {
    return read(
        response,
        result -> {
          JsonNode signed = result.required("signed_header");
          return new SignedHeader(
              header(signed.required("header")), commit(signed.required("commit")));
        });
  }

  Page validators(byte[] response) throws IOException {
    return read(
        response,
        result -> {
          List<CometValidator> validators = new ArrayList<>();
          for (JsonNode validator : result.required("validators")) {
            validators.add(validator(validator));
          }
          return new Page(validators, Math.toIntExact(number(result, "total")));
        });
  }

  long height(byte[] response) throws IOException {
    return read(response, result -> number(result.required("sync_info"), "latest_block_height"));
  }

  StateProof proof(byte[] response) throws IOException {
    return read(
        response,
        result -> {
          JsonNode steps = result.required("response").path("proofOps").path("ops");
          return new StateProof(
              steps.valueStream().map(step -> base64(step.required("data"))).toList());
        });
  }

  Admission admission(byte[] response) throws IOException {
    // CometBFT reports an error if the node already has the transaction from a peer, but that
    // counts as accepted.
    if (new String(response, StandardCharsets.UTF_8).contains("tx already exists in cache")) {
      return new Admission(0, "");
    }
    return read(
        response,
        result -> new Admission(result.required("code").intValue(), truncate(text(result, "log"))));
  }

  private <T> T read(byte[] response, ResultParser<T> parser) throws IOException {
    try {
      JsonNode root = json.readTree(response);
      JsonNode error = root.get("error");
      if (error != null) {
        throw new IOException("error response: " + truncate(error.toString()));
      }
      return parser.parse(root.required("result"));
    } catch (StreamReadException e) {
      // Its message may quote a part of a secret, which the redactor would not find.
      throw new IOException("malformed response: not valid JSON");
    } catch (JacksonException
        | IllegalArgumentException
        | ArithmeticException
        | DateTimeException e) {
      throw new IOException("malformed response: " + truncate(String.valueOf(e.getMessage())));
    }
  }

  private static Header header(JsonNode header) {
    JsonNode version = header.required("version");
    return new Header(
        number(version, "block"),
        version.has("app") ? number(version, "app") : 0,
        text(header, "chain_id"),
        number(header, "height"),
        time(header, "time"),
        blockId(header.required("last_block_id")),
        hash(header, "last_commit_hash"),
        hash(header, "data_hash"),
        hash(header, "validators_hash"),
        hash(header, "next_validators_hash"),
        hash(header, "consensus_hash"),
        hex(header, "app_hash"),
        hash(header, "last_results_hash"),
        hash(header, "evidence_hash"),
        hex(header, "proposer_address"));
  }

  private static Commit commit(JsonNode commit) {
    return new Commit(
        number(commit, "height"),
        commit.required("round").intValue(),
        blockId(commit.required("block_id")),
        commit.required("signatures").valueStream().map(CometResponseParser::vote).toList());
  }

  private static Commit.Vote vote(JsonNode vote) {
    JsonNode signature = vote.required("signature");
    return new Commit.Vote(
        switch (vote.required("block_id_flag").intValue()) {
          case 1 -> Commit.Choice.ABSENT;
          case 2 -> Commit.Choice.BLOCK;
          case 3 -> Commit.Choice.NIL;
          default -> throw new IllegalArgumentException("a vote of unknown kind");
        },
        time(vote, "timestamp"),
        signature.isNull() ? Bytes.EMPTY : base64(signature));
  }

  private CometValidator validator(JsonNode validator) throws IOException {
    JsonNode key = validator.required("pub_key");
    if (!text(key, "type").equals(KEY_TYPE)) {
      throw new IOException(
          "a validator's key is a "
              + truncate(text(key, "type"))
              + ", but only Ed25519 is supported: set chain.finality to \"node\"");
    }
    return new CometValidator(base64(key.required("value")), number(validator, "voting_power"));
  }

  private static BlockId blockId(JsonNode id) {
    JsonNode parts = id.required("parts");
    return new BlockId(hash(id, "hash"), parts.required("total").intValue(), hash(parts, "hash"));
  }

  private static long number(JsonNode object, String field) {
    long number = Long.parseLong(text(object, field));
    if (number < 0) {
      throw new IllegalArgumentException(field + " is negative");
    }
    return number;
  }

  private static Instant time(JsonNode object, String field) {
    return Instant.parse(text(object, field));
  }

  /** Parses a hash field, which must be empty or 32 bytes long. */
  private static Bytes hash(JsonNode object, String field) {
    Bytes hash = hex(object, field);
    if (!hash.isEmpty() && hash.size() != HASH_BYTES) {
      throw new IllegalArgumentException(field + " has " + hash.size() + " bytes");
    }
    return hash;
  }

  private static Bytes hex(JsonNode object, String field) {
    return Bytes.wrap(HexFormat.of().parseHex(text(object, field)));
  }

  private static Bytes base64(JsonNode text) {
    return Bytes.wrap(Base64.getDecoder().decode(text(text)));
  }

  private static String text(JsonNode object, String field) {
    return text(object.required(field));
  }

  private static String text(JsonNode value) {
    if (value.isNull()) {
      throw new IllegalArgumentException("null instead of a string");
    }
    return value.stringValue();
  }

  private String truncate(String text) {
    return Printable.of(Printable.cut(redactor.apply(text), SHOWN_CHARS_MAX));
  }
}
