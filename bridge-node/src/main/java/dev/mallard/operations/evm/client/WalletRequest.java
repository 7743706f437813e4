package dev.mallard.operations.evm.client;

import dev.mallard.chain.KeccakAccumulator;
import dev.mallard.config.input.Eip55;
import dev.mallard.operations.family.model.Refusal;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.picsou.internal.sign.SignatureSchemes;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.web3j.crypto.Keys;
import org.web3j.rlp.RlpDecoder;
import org.web3j.rlp.RlpList;
import org.web3j.rlp.RlpString;
import org.web3j.rlp.RlpType;
import org.web3j.utils.Numeric;

/**
 * A transaction that a wallet is asked to sign.
 *
 * @param unsigned the EIP-155 or EIP-1559 encoding whose hash the signature must cover
 */
record WalletRequest(BridgeAddress from, long chain, Bytes unsigned) {
  private static final byte EIP_1559 = 2;
  private static final List<String> LEGACY_FIELDS =
      List.of("nonce", "gasPrice", "gas", "to", "value", "data");
  private static final List<String> TYPED_FIELDS =
      List.of(
          "chainId", "nonce", "maxPriorityFeePerGas", "maxFeePerGas", "gas", "to", "value", "data");

  /** Returns the transaction as a JSON-RPC parameter. Clef wants addresses with checksums. */
  Map<String, String> fields() {
    return fields(unsigned);
  }

  private Map<String, String> fields(Bytes encoded) {
    Map<String, String> fields = new TreeMap<>();
    fields.put("from", Eip55.checksummed(from));
    fields.put("chainId", Numeric.encodeQuantity(BigInteger.valueOf(chain)));
    Iterator<RlpType> items = items(encoded).iterator();
    for (String name : encoded.get(0) == EIP_1559 ? TYPED_FIELDS : LEGACY_FIELDS) {
      Bytes value = bytes(items.next());
      fields.put(
          name,
          switch (name) {
            case "to" -> Keys.toChecksumAddress(value.toHexString());
            case "data" -> value.toHexString();
            default -> Numeric.encodeQuantity(value.toUnsignedBigInteger());
          });
    }
    fields.remove("to", "0x");
    return fields;
  }

  /**
   * Extracts the compact signature from the signed transaction that a wallet returned. Throws
   * unless the account has signed exactly the requested transaction.
   */
  Bytes signatureIn(Bytes signed, String wallet) throws IOException {
    Map<String, String> returned;
    Bytes scalars;
    try {
      returned = fields(signed);
      List<RlpType> items = items(signed);
      scalars =
          Bytes.concatenate(
              Bytes32.leftPad(bytes(items.get(items.size() - 2))),
              Bytes32.leftPad(bytes(items.getLast())));
    } catch (RuntimeException malformed) { // web3j throws no specific exception.
      throw new IOException(wallet + " returned no transaction of the requested type", malformed);
    }
    Optional<Signature> signature =
        SignatureSchemes.fastest()
            .withParity(KeccakAccumulator.keccak(unsigned.toArray()), scalars.toArray(), from);
    if (signature.isPresent()) {
      return signature.get().compact();
    }
    List<String> changed = differences(fields(), returned);
    throw new Refusal(
        wallet
            + (changed.isEmpty()
                ? " did not sign this transaction as " + from.toHex() + " for chain " + chain
                : " changed the transaction's " + String.join(", ", changed))
            + ", so its result was not sent");
  }

  /** Returns the names of the fields that differ. */
  static List<String> differences(Map<String, String> asked, Map<String, String> returned) {
    return Stream.concat(asked.keySet().stream(), returned.keySet().stream())
        .distinct()
        .sorted()
        .filter(name -> !asked.getOrDefault(name, "").equalsIgnoreCase(returned.get(name)))
        .toList();
  }

  private static List<RlpType> items(Bytes encoded) {
    Bytes list = encoded.get(0) == EIP_1559 ? encoded.slice(1) : encoded;
    return ((RlpList) RlpDecoder.decode(list.toArray()).getValues().getFirst()).getValues();
  }

  private static Bytes bytes(RlpType item) {
    return Bytes.wrap(((RlpString) item).getBytes());
  }
}
