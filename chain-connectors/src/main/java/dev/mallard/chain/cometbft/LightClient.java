package dev.mallard.chain.cometbft;

import dev.mallard.chain.AtomicFile;
import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.FinalityProof;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proves that blocks of a CometBFT chain are final by verifying the validators' signatures. It
 * skips from a verified block directly to the requested block. If the validator set has changed too
 * much in between, it bisects: it first verifies the block halfway. If a source is unreachable or
 * its proof is invalid, the next source is tried.
 */
public final class LightClient implements FinalityProof {
  /** The maximum number of verified blocks kept in memory ([G-4]). */
  private static final int KEPT_MAX = 64;

  /**
   * The maximum number of blocks fetched for one proof ([G-4]). Bisection halves the distance with
   * each fetch, so this is enough to verify at least one new block. If the limit is reached, the
   * next call continues from the last verified block.
   */
  private static final int STEPS_MAX = 64;

  /** The time after which a proof from a slow source is abandoned. */
  private static final Duration PROOF_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration SAVE_INTERVAL = Duration.ofHours(1);
  private static final Logger LOG = LoggerFactory.getLogger(LightClient.class);

  /** The block sources, starting with the one that most recently supplied a valid proof. */
  private final List<BlockSource> sources;

  private final TrustedBlock configured;

  /**
   * The file that holds a recently verified block, so that a restart does not depend on the older,
   * configured block.
   */
  private final Path file;

  private final BlockVerifier verifier;
  private final InstantSource clock;
  private final NavigableMap<Long, VerifiedBlock> proven = new TreeMap<>();
  private Instant savedAt;

  /**
   * Creates a light client without sending any request.
   *
   * @param file the file to which a verified block is saved at most once an hour, for the next
   *     start
   */
  public LightClient(LightClientOptions options, Path file, InstantSource clock) {
    this(sources(options), options, file, clock);
  }

  LightClient(
      List<BlockSource> sources, LightClientOptions options, Path file, InstantSource clock) {
    this.sources = new ArrayList<>(sources);
    this.configured = options.trustedBlock();
    this.file = file;
    this.verifier = new BlockVerifier(options.trustingPeriod());
    this.clock = clock;
    this.savedAt = clock.instant();
  }

  private static List<BlockSource> sources(LightClientOptions options) {
    return options.cometUrls().stream().<BlockSource>map(CometRpc::new).toList();
  }

  @Override
  public synchronized Optional<String> objection(BlockHead head) throws ChainUnavailableException {
    BlockHead signed = provenHead(head.ref().number());
    return signed.equals(head)
        ? Optional.empty()
        : Optional.of(
            "block "
                + head.ref()
                + ", its parent hash or its timestamp differs from the block that the validators"
                + " signed, "
                + signed.ref());
  }

  private BlockHead provenHead(long height) throws ChainUnavailableException {
    List<String> failures = new ArrayList<>();
    for (BlockSource source : List.copyOf(sources)) {
      try {
        BlockHead head = prove(source, height).header().head();
        sources.remove(source);
        sources.addFirst(source);
        return head;
      } catch (IOException e) {
        failures.add(source + ": " + e.getMessage());
      }
    }
    throw new ChainUnavailableException(
        "no proof that block "
            + height
            + " is final (chain.comet-urls): "
            + String.join("; ", failures));
  }

  /**
   * Returns the verified block at the given height, fetching any headers that the proof needs from
   * the source.
   */
  synchronized VerifiedBlock prove(BlockSource source, long height) throws IOException {
    if (proven.isEmpty()) {
      remember(verifyInitialBlock(source));
    }
    Map.Entry<Long, VerifiedBlock> nearest = proven.floorEntry(height);
    if (nearest == null) {
      throw new IOException(
          "it is older than block " + proven.firstKey() + ", the oldest verified block");
    }
    VerifiedBlock trusted = nearest.getValue();
    long wanted = height;
    Instant deadline = clock.instant().plus(PROOF_TIMEOUT);
    for (int step = 0; trusted.header().height() < height; step++) {
      if (step == STEPS_MAX || clock.instant().isAfter(deadline)) {
        throw new IOException(
            "verification has only reached block " + trusted.header().height() + " so far");
      }
      UntrustedBlock block = fetch(source, wanted, Optional.of(trusted.validators()));
      switch (verifier.verify(trusted, block, clock.instant())) {
        case Verdict.Verified(VerifiedBlock verified) -> {
          remember(verified);
          trusted = verified;
          wanted = height;
        }
        case Verdict.TooFar() ->
            wanted = trusted.header().height() + (wanted - trusted.header().height()) / 2;
        case Verdict.Refused(Verdict.Flaw flaw) -> throw invalidProof(wanted, flaw);
      }
    }
    return trusted;
  }

  /**
   * Verifies and returns the initial trusted block. Tries the block saved by an earlier run and the
   * configured block, the newer first.
   */
  private VerifiedBlock verifyInitialBlock(BlockSource source) throws IOException {
    List<TrustedBlock> candidates =
        Stream.concat(loadSavedBlock().stream(), Stream.of(configured))
            .sorted(Comparator.comparingLong((TrustedBlock b) -> b.ref().number()).reversed())
            .toList();
    Optional<IOException> failure = Optional.empty();
    for (TrustedBlock block : candidates) {
      try {
        return verifyInitialBlock(source, block);
      } catch (IOException e) {
        failure = Optional.of(e);
      }
    }
    throw failure.orElseThrow();
  }

  private VerifiedBlock verifyInitialBlock(BlockSource source, TrustedBlock candidate)
      throws IOException {
    long height = candidate.ref().number();
    return switch (verifier.verifyInitial(
        candidate.ref(), fetch(source, height, Optional.empty()))) {
      case Verdict.Verified(VerifiedBlock verified) -> verified;
      case Verdict.Refused(Verdict.Flaw flaw) -> throw invalidProof(height, flaw);
      case Verdict.TooFar() ->
          throw new IllegalStateException("the initial trusted block never needs bisection");
    };
  }

  private static IOException invalidProof(long height, Verdict.Flaw flaw) {
    return new IOException("its proof of block " + height + " is invalid: " + flaw.message());
  }

  /**
   * Fetches a block. Validator sets rarely change, so the set is requested only if its hash differs
   * from that of the known set.
   */
  private static UntrustedBlock fetch(BlockSource source, long height, Optional<ValidatorSet> known)
      throws IOException {
    SignedHeader signed = source.signedHeader(height);
    if (signed.header().height() != height) {
      throw new IOException("requested block " + height + ", got " + signed.header().height());
    }
    Optional<ValidatorSet> same =
        known.filter(set -> set.hash().equals(signed.header().validatorsHash()));
    return new UntrustedBlock(
        signed.header(),
        signed.commit(),
        same.isPresent() ? same.get().validators() : source.validators(height));
  }

  private void remember(VerifiedBlock block) {
    proven.put(block.header().height(), block);
    if (proven.size() > KEPT_MAX) {
      proven.pollFirstEntry();
    }
    Instant now = clock.instant();
    if (!now.isBefore(savedAt.plus(SAVE_INTERVAL))) {
      savedAt = now;
      saveBlock(new TrustedBlock(block.header().head().ref()));
    }
  }

  /**
   * Returns the block saved by an earlier run. Returns empty if the file is missing or unreadable,
   * in which case the configured block is used.
   */
  private Optional<TrustedBlock> loadSavedBlock() {
    try {
      return TrustedBlock.parse(Files.readString(file));
    } catch (IOException unreadable) {
      return Optional.empty();
    }
  }

  private void saveBlock(TrustedBlock block) {
    try {
      AtomicFile.write(file, block + "\n");
    } catch (IOException e) {
      LOG.warn(
          "could not save the verified block {}: {}. After a restart, verification starts from {}"
              + " again",
          block,
          String.valueOf(e),
          configured);
    }
  }
}
