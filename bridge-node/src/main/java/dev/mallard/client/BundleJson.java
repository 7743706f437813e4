package dev.mallard.client;

import dev.mallard.bundle.BundlePage;
import dev.mallard.c3b.stream.Attestation;
import dev.mallard.c3b.stream.BundleHeader;
import dev.mallard.c3b.stream.Certificate;
import dev.mallard.c3b.stream.CertifiedBundle;
import dev.mallard.c3b.stream.EncodedEntries;
import dev.mallard.c3b.stream.Signature;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/** Reads an untrusted response of {@code /v1/bundles}. */
final class BundleJson {
  /** Far above any validator set; bounds the bitmap that a node can make a client allocate. */
  private static final int SIGNER_MAX = 1 << 16;

  private BundleJson() {}

  /** Empty if the response is malformed. */
  static Optional<BundlePage> page(StreamId stream, JsonNode json) {
    try {
      List<CertifiedBundle> bundles = new ArrayList<>();
      for (JsonNode bundle : json.required("bundles")) {
        bundles.add(bundle(stream, bundle));
      }
      String next = json.required("next").asString().toUpperCase(Locale.ROOT);
      return Optional.of(new BundlePage(bundles, BundlePage.Next.valueOf(next)));
    } catch (JacksonException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static CertifiedBundle bundle(StreamId stream, JsonNode json) {
    BundleHeader header =
        new BundleHeader(
            stream,
            json.required("sequence").longValue(),
            new Epoch(json.required("epoch").longValue()),
            json.required("blockNumber").longValue(),
            hash(json, "blockHash"),
            json.required("firstIndex").longValue(),
            json.required("lastIndex").longValue(),
            hash(json, "accBefore"),
            hash(json, "accAfter"));
    return new CertifiedBundle(
        header,
        new EncodedEntries(Bytes.fromHexString(json.required("entries").asString())),
        certificate(header, json.required("certificate")));
  }

  private static Certificate certificate(BundleHeader header, JsonNode json) {
    BitSet signers = new BitSet();
    for (JsonNode signer : json.required("signers")) {
      int index = signer.intValue();
      if (index < 0 || index > SIGNER_MAX) {
        throw new IllegalArgumentException("signer " + index);
      }
      signers.set(index);
    }
    List<Signature> signatures = new ArrayList<>();
    for (JsonNode signature : json.required("signatures")) {
      signatures.add(new Signature(Bytes.fromHexString(signature.asString())));
    }
    Attestation attestation =
        new Attestation(
            header.stream(),
            new Epoch(json.required("epoch").longValue()),
            header.sequence(),
            header.lastIndex(),
            header.accAfter(),
            hash(json, "header"));
    return new Certificate(attestation, signers, signatures);
  }

  private static Hash32 hash(JsonNode json, String field) {
    return Hash32.fromHex(json.required(field).asString());
  }
}
