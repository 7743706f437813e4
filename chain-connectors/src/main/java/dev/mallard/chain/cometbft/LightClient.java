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
 * Proves blocks of a CometBFT chain by its validators' signatures. It goes from a proven block
 * straight to the one that is asked for; where the validators have changed too much, it proves one
 * half-way first. A source that is unreachable, or whose proof is not good, hands over to the next.
 */
public final class LightClient implements FinalityProof {
  /** Proven blocks that are remembered ([G-4]). */
  private static final int KEPT_MAX = 64;

  /**
   * Blocks looked at for one answer ([G-4]): enough to halve any distance until something is
   * proven. That is kept, so that the next answer goes on from there.
   */
  private static final int STEPS_MAX = 64;

  /** After that long a slow source has had its chance. */
  private static final Duration ANSWER_TIME_MAX = Duration.ofSeconds(10);

  private static final Duration NOTE_PAUSE = Duration.ofHours(1);
  private static final Logger LOG = LoggerFactory.getLogger(LightClient.class);

  /** The one that answered last comes first. */
  private final List<BlockSource> sources;

  private final TrustedBlock configured;

  /** Holds a block that was proven a while ago, so that a restart needs no older trust. */
  private final Path file;

  private final BlockVerifier verifier;
  private final InstantSource clock;
  private final NavigableMap<Long, VerifiedBlock> proven = new TreeMap<>();
  private Instant notedAt;

  /**
   * Asks nothing yet.
   *
   * @param file where a proven block is noted every hour, for the next start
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
    this.notedAt = clock.instant();
  }

  private static List<BlockSource> sources(LightClientOptions options) {
    return options.cometUrls().stream().<BlockSource>map(CometRpc::new).toList();
  }

  @Override
  public synchronized Optional<String> objection(BlockHead head) throws ChainUnavailableException {
    BlockHead signed = signed(head.ref().number());
    return signed.equals(head)
        ? Optional.empty()
        : Optional.of(
            "block "
                + head.ref()
                + ", its parent or its time is not what the validators signed, "
                + signed.ref());
  }

  private BlockHead signed(long height) throws ChainUnavailableException {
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

  /** The block of a height, proven with what this source says. */
  synchronized VerifiedBlock prove(BlockSource source, long height) throws IOException {
    if (proven.isEmpty()) {
      remember(start(source));
    }
    Map.Entry<Long, VerifiedBlock> nearest = proven.floorEntry(height);
    if (nearest == null) {
      throw new IOException("it is older than block " + proven.firstKey() + ", where proofs start");
    }
    VerifiedBlock trusted = nearest.getValue();
    long wanted = height;
    Instant end = clock.instant().plus(ANSWER_TIME_MAX);
    for (int step = 0; trusted.header().height() < height; step++) {
      if (step == STEPS_MAX || clock.instant().isAfter(end)) {
        throw new IOException("proven up to block " + trusted.header().height() + " so far");
      }
      UntrustedBlock block = ask(source, wanted, Optional.of(trusted.validators()));
      switch (verifier.verify(trusted, block, clock.instant())) {
        case Verdict.Verified(VerifiedBlock verified) -> {
          remember(verified);
          trusted = verified;
          wanted = height;
        }
        case Verdict.TooFar() ->
            wanted = trusted.header().height() + (wanted - trusted.header().height()) / 2;
        case Verdict.Refused(Verdict.Flaw flaw) -> throw refused(wanted, flaw);
      }
    }
    return trusted;
  }

  /** The newest block that was vouched for, by this node's own earlier proof or its operator. */
  private VerifiedBlock start(BlockSource source) throws IOException {
    List<TrustedBlock> vouched =
        Stream.concat(noted().stream(), Stream.of(configured))
            .sorted(Comparator.comparingLong((TrustedBlock b) -> b.ref().number()).reversed())
            .toList();
    Optional<IOException> failure = Optional.empty();
    for (TrustedBlock block : vouched) {
      try {
        return start(source, block);
      } catch (IOException e) {
        failure = Optional.of(e);
      }
    }
    throw failure.orElseThrow();
  }

  private VerifiedBlock start(BlockSource source, TrustedBlock named) throws IOException {
    long height = named.ref().number();
    return switch (verifier.verifyNamed(named.ref(), ask(source, height, Optional.empty()))) {
      case Verdict.Verified(VerifiedBlock verified) -> verified;
      case Verdict.Refused(Verdict.Flaw flaw) -> throw refused(height, flaw);
      case Verdict.TooFar() -> throw new IllegalStateException("a named block is never too far");
    };
  }

  private static IOException refused(long height, Verdict.Flaw flaw) {
    return new IOException("its proof of block " + height + " is not good: " + flaw.sentence());
  }

  /** Validators change seldom: those that are known need not be asked for. */
  private static UntrustedBlock ask(BlockSource source, long height, Optional<ValidatorSet> known)
      throws IOException {
    SignedHeader signed = source.signedHeader(height);
    if (signed.header().height() != height) {
      throw new IOException("asked for block " + height + ", got " + signed.header().height());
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
    if (!now.isBefore(notedAt.plus(NOTE_PAUSE))) {
      notedAt = now;
      note(new TrustedBlock(block.header().head().ref()));
    }
  }

  /** Empty if there is none, or none that can be read: the configured block serves as well. */
  private Optional<TrustedBlock> noted() {
    try {
      return TrustedBlock.parse(Files.readString(file));
    } catch (IOException none) {
      return Optional.empty();
    }
  }

  private void note(TrustedBlock block) {
    try {
      AtomicFile.write(file, block + "\n");
    } catch (IOException e) {
      LOG.warn(
          "could not note the proven block {}: {}. After a restart proofs start at {} again",
          block,
          String.valueOf(e),
          configured);
    }
  }
}
