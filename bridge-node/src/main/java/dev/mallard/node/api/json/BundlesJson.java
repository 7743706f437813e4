package dev.mallard.node.api.json;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.mallard.picsou.internal.bundle.BundlePage;
import dev.mallard.picsou.internal.c3b.stream.Attestation;
import dev.mallard.picsou.internal.c3b.stream.BundleHeader;
import dev.mallard.picsou.internal.c3b.stream.Certificate;
import dev.mallard.picsou.internal.c3b.stream.CertifiedBundle;
import dev.mallard.picsou.internal.c3b.stream.EncodedEntries;
import dev.mallard.picsou.internal.c3b.stream.Signature;
import dev.mallard.stake.Epoch;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.StreamId;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/** The response of {@code /v1/bundles}. */
public record BundlesJson(List<Bundle> bundles, String next) {
  /**
   * The highest validator index accepted among a certificate's signers. It is far above the size of
   * any validator set, and limits the size of the signer bitmap that a malicious node's response
   * can make the client allocate.
   */
  private static final int SIGNER_MAX = 1 << 16;

  /** A mapper that requires every field, and rejects nulls and type coercion. */
  private static final JsonMapper STRICT =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
          .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
          .changeDefaultNullHandling(any -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
          .build();

  record Bundle(
      long sequence,
      long epoch,
      long blockNumber,
      String blockHash,
      long firstIndex,
      long lastIndex,
      String accBefore,
      String accAfter,
      String entries,
      Proof certificate) {}

  record Proof(long epoch, String header, List<Integer> signers, List<String> signatures) {}

  /** Converts a batch of certified bundles to the JSON document that a node sends. */
  public static BundlesJson of(BundlePage page) {
    return new BundlesJson(
        page.bundles().stream().map(BundlesJson::json).toList(), page.next().word());
  }

  private static Bundle json(CertifiedBundle bundle) {
    BundleHeader header = bundle.header();
    Certificate proof = bundle.proof();
    return new Bundle(
        header.sequence(),
        header.epoch().number(),
        header.blockNumber(),
        header.blockHash().toHex(),
        header.firstIndex(),
        header.lastIndex(),
        header.accBefore().toHex(),
        header.accAfter().toHex(),
        bundle.body().encoded().toHexString(),
        new Proof(
            proof.attestation().epoch().number(),
            proof.attestation().header().toHex(),
            proof.signers().stream().boxed().toList(),
            proof.signatures().stream()
                .map(signature -> signature.compact().toHexString())
                .toList()));
  }

  /**
   * Parses an untrusted node's response to {@code /v1/bundles}, or returns empty if it is
   * malformed.
   */
  public static Optional<BundlePage> read(StreamId stream, String response) {
    try {
      return Optional.ofNullable(STRICT.readValue(response, BundlesJson.class))
          .map(json ->
              new BundlePage(
                  json.bundles().stream().map(bundle -> bundle(stream, bundle)).toList(),
                  BundlePage.Next.valueOf(json.next().toUpperCase(Locale.ROOT))));
    } catch (JacksonException | IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }

  private static CertifiedBundle bundle(StreamId stream, Bundle json) {
    BundleHeader header =
        new BundleHeader(
            stream,
            json.sequence(),
            new Epoch(json.epoch()),
            json.blockNumber(),
            Hash32.fromHex(json.blockHash()),
            json.firstIndex(),
            json.lastIndex(),
            Hash32.fromHex(json.accBefore()),
            Hash32.fromHex(json.accAfter()));
    EncodedEntries entries = new EncodedEntries(Bytes.fromHexString(json.entries()));
    return new CertifiedBundle(header, entries, certificate(header, json.certificate()));
  }

  private static Certificate certificate(BundleHeader header, Proof json) {
    BitSet signers = new BitSet();
    for (int index : json.signers()) {
      if (index < 0 || index > SIGNER_MAX) {
        throw new IllegalArgumentException("signer " + index);
      }
      signers.set(index);
    }
    return new Certificate(
        new Attestation(
            header.stream(),
            new Epoch(json.epoch()),
            header.sequence(),
            header.lastIndex(),
            header.accAfter(),
            Hash32.fromHex(json.header())),
        signers,
        json.signatures().stream().map(Bytes::fromHexString).map(Signature::new).toList());
  }
}
