package dev.mallard.testnet.bench.contender;

import dev.mallard.picsou.internal.certify.Protection;
import dev.mallard.testnet.bench.cluster.Batches;
import dev.mallard.testnet.bench.cluster.BenchScenario;
import dev.mallard.testnet.bench.cluster.Clusters;
import dev.mallard.testnet.bench.cluster.Contender;
import dev.mallard.testnet.bench.cluster.SourceLimit;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Runs a validator's streams, or the library through its public API. Each constant is one
 * combination of encryption, signatures and persistence.
 */
public enum MallardContender implements Contender {
  /**
   * The configuration of an EVM chain's validator: TLS, signatures, journal and message index,
   * keccak, and the bundle limits of protocol version 1.
   */
  VALIDATOR(
      "mallard, validator", "no loss with under 1/3 Byzantine, even if all replicas lose power"),
  /** No signatures, encryption or persistence. */
  PLAIN("mallard, plain", "no loss while enough members are up; members and network trusted"),
  /** TLS encryption only. */
  TLS("mallard +tls", "as above; the network need not be trusted"),
  /** TLS and signatures. */
  SIGNED("mallard +signatures", "as above; under 1/3 may be Byzantine"),
  /** TLS, signatures and a journal on disk. */
  DURABLE("mallard +disk", "as above; no loss even if all replicas lose power");

  private final String title;
  private final String guarantees;

  MallardContender(String title, String guarantees) {
    this.title = title;
    this.guarantees = guarantees;
  }

  @Override
  public String title() {
    return title;
  }

  @Override
  public String guarantees() {
    return guarantees;
  }

  @Override
  public Protection protection() {
    return switch (this) {
      case PLAIN -> Protection.PLAIN;
      case TLS -> Protection.ENCRYPTED;
      case SIGNED, DURABLE, VALIDATOR -> Protection.SIGNED;
    };
  }

  @Override
  public String bundles() {
    return switch (this) {
      case PLAIN, TLS -> "CRC-32C, 256 KiB";
      case SIGNED, DURABLE -> "SHA-256, 256 KiB";
      case VALIDATOR -> "keccak, 64 entries, 64 KiB";
    };
  }

  @Override
  public Batches batches(int messageBytes) {
    return this == VALIDATOR ? new OutboxBatches(messageBytes) : new Batches(messageBytes);
  }

  /**
   * Returns true only for {@link #VALIDATOR}, where processing a full send window of bundles takes
   * several seconds.
   */
  @Override
  public boolean isSlowToSettle() {
    return this == VALIDATOR;
  }

  @Override
  public Running start(
      Clusters clusters, BenchScenario scenario, Batches batches, SourceLimit limit, Path folder)
      throws IOException {
    if (this == VALIDATOR) {
      return ValidatorReplicas.start(clusters, scenario, batches, limit, folder);
    }
    return EmbeddedReplicas.start(
        clusters,
        scenario,
        batches,
        limit,
        (builder, replica) ->
            switch (this) {
              case PLAIN -> builder.inMemory().withoutSignaturesOrTls();
              case TLS -> builder.inMemory().withoutSignatures();
              case SIGNED -> builder.inMemory();
              case DURABLE, VALIDATOR ->
                  builder.dataFolder(folder.resolve("store of " + replica.id().key()));
            });
  }

  @Override
  public boolean hasOwnNetwork() {
    return this != VALIDATOR;
  }
}
