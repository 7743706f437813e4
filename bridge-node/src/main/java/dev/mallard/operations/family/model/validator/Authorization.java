package dev.mallard.operations.family.model.validator;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.chain.TextFile;
import dev.mallard.chain.TypedData;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.sign.BridgeSigner;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A chain validator's statement that an owner may manage its bridge membership. It is made offline,
 * and its file is EIP-712 typed data, so that other signing tools can sign it too.
 *
 * @param validator the address by which the chain knows the validator
 * @param issuedAt the time of signing in Unix seconds; a later authorization replaces an earlier
 *     one
 */
public record Authorization(
    RsmId chain,
    BridgeAddress registry,
    BridgeAddress validator,
    BridgeAddress owner,
    long issuedAt,
    Optional<Signature> signature) {
  private static final String TYPE =
      "Authorization(address validator,address owner,uint64 issuedAt)";
  private static final Pattern SIGNATURE =
      Pattern.compile("(?:0x)?(\\p{XDigit}{128})(00|01|1[bcBC])?");

  /** Returns this authorization signed with the validator's key. */
  public Authorization signedBy(BridgeSigner key) {
    return with(key.sign(text()));
  }

  /**
   * Returns this authorization with a signature that another tool has made.
   *
   * @param hex r, s and v in 65 bytes, or the 64 bytes of EIP-2098
   * @throws IOException if it is not the validator's signature of this authorization
   */
  public Authorization withSignature(String hex) throws IOException {
    Matcher parts = SIGNATURE.matcher(hex.strip());
    if (!parts.matches()) {
      throw new IOException("the authorization's signature is not 64 or 65 bytes in hex");
    }
    byte[] compact = HexFormat.of().parseHex(parts.group(1));
    // A v of 1 or 28 marks an odd point, which EIP-2098 stores in the top bit of s.
    if (parts.group(2) != null && Set.of(1, 28).contains(HexFormat.fromHexDigits(parts.group(2)))) {
      compact[Signature.BYTES / 2] |= Byte.MIN_VALUE;
    }
    Signature given = new Signature(Bytes.wrap(compact));
    if (!SignatureSchemes.fastest()
        .recover(KeccakAccumulator.keccak(text()), given)
        .equals(Optional.of(validator))) {
      throw new IOException(
          "the authorization is not signed by its validator "
              + validator.toHex()
              + ", or was changed after it was signed");
    }
    return with(given);
  }

  private Authorization with(Signature given) {
    return new Authorization(chain, registry, validator, owner, issuedAt, Optional.of(given));
  }

  private byte[] text() {
    return TypedData.text(
        TypedData.domain(chain, registry),
        TypedData.hash(
            TypedData.hash(TYPE).toBytes(),
            TypedData.word(validator),
            TypedData.word(owner),
            TypedData.word(issuedAt)));
  }

  /** Returns the contents of the authorization's file. */
  public String toJson() {
    return String.format(
        Locale.ROOT,
        """
        {
          "types": {
            "EIP712Domain": [
              {"name": "name", "type": "string"},
              {"name": "version", "type": "string"},
              {"name": "chainId", "type": "uint256"},
              {"name": "verifyingContract", "type": "address"}
            ],
            "Authorization": [
              {"name": "validator", "type": "address"},
              {"name": "owner", "type": "address"},
              {"name": "issuedAt", "type": "uint64"}
            ]
          },
          "primaryType": "Authorization",
          "domain": {"name": "Mallard", "version": "1", "chainId": %s, "verifyingContract": "%s"},
          "message": {"validator": "%s", "owner": "%s", "issuedAt": %s}%s
        }
        """,
        chain.value(),
        registry.toHex(),
        validator.toHex(),
        owner.toHex(),
        issuedAt,
        signature
            .map(signed -> ",\n  \"signature\": \"" + signed.compact().toHexString() + "\"")
            .orElse(""));
  }

  /** Reads an authorization's file, and verifies its signature if it has one. */
  public static Authorization read(Path file) throws IOException {
    if (Files.notExists(file)) {
      throw new IOException(file + " does not exist; `mallard validator authorize` writes it");
    }
    try {
      JsonNode json = JsonMapper.shared().readTree(TextFile.read(file));
      Authorization unsigned =
          new Authorization(
              new RsmId(json.requiredAt("/domain/chainId").asLong()),
              BridgeAddress.fromHex(json.requiredAt("/domain/verifyingContract").asString()),
              BridgeAddress.fromHex(json.requiredAt("/message/validator").asString()),
              BridgeAddress.fromHex(json.requiredAt("/message/owner").asString()),
              json.requiredAt("/message/issuedAt").asLong(),
              Optional.empty());
      return json.has("signature")
          ? unsigned.withSignature(json.get("signature").asString())
          : unsigned;
    } catch (JacksonException | IllegalArgumentException malformed) {
      throw new IOException(
          file + " is not a file that `mallard validator authorize` wrote", malformed);
    }
  }
}
