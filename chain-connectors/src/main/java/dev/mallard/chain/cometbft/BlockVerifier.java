package dev.mallard.chain.cometbft;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.cometbft.Verdict.Flaw;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.tuweni.bytes.Bytes;

/**
 * The light client's rules, in the order in which they are cheap. Nothing here asks, waits or
 * remembers.
 *
 * <p>Who has two thirds of the power signs no two blocks of one height, or loses its bond. That
 * holds only while the bond is there, hence the trusting period: it must be shorter than the time
 * that a validator waits for its bond.
 */
record BlockVerifier(Duration trustingPeriod) {
  /** Clocks of validators and ours may differ by so much. */
  static final Duration CLOCK_DRIFT_MAX = Duration.ofSeconds(10);

  /** The first block of all, which an operator has named. */
  Verdict verifyNamed(BlockRef named, UntrustedBlock block) {
    Bytes hash = Bytes.wrap(named.hash().toBytes());
    return block.header().height() == named.number() && block.header().hash().equals(hash)
        ? verifySigned(block, Optional.empty())
        : new Verdict.Refused(Flaw.OTHER_HASH);
  }

  /** A block that is newer than one that was verified. */
  Verdict verify(VerifiedBlock trusted, UntrustedBlock block, Instant now) {
    Header before = trusted.header();
    Header header = block.header();
    if (!before.time().plus(trustingPeriod).isAfter(now)) {
      return new Verdict.Refused(Flaw.TRUST_EXPIRED);
    }
    if (!header.chainId().equals(before.chainId())) {
      return new Verdict.Refused(Flaw.OTHER_CHAIN);
    }
    if (header.height() <= before.height() || !header.time().isAfter(before.time())) {
      return new Verdict.Refused(Flaw.NOT_NEWER);
    }
    if (header.time().isAfter(now.plus(CLOCK_DRIFT_MAX))) {
      return new Verdict.Refused(Flaw.FROM_THE_FUTURE);
    }
    boolean isNext = header.height() == before.height() + 1;
    if (isNext && !header.validatorsHash().equals(before.nextValidatorsHash())) {
      return new Verdict.Refused(Flaw.UNEXPECTED_VALIDATORS);
    }
    return verifySigned(block, isNext ? Optional.empty() : Optional.of(trusted.validators()));
  }

  /**
   * Whether enough of the block's own validators signed it, and of those that are trusted already.
   * The latter come first: anybody can name thousands of others, to keep us busy.
   *
   * @param trusted empty if the block's validators are known to be the right ones
   */
  private static Verdict verifySigned(UntrustedBlock block, Optional<ValidatorSet> trusted) {
    if (!isOwnCommit(block)) {
      return new Verdict.Refused(Flaw.OTHER_COMMIT);
    }
    if (!ValidatorSet.hash(block.validators()).equals(block.header().validatorsHash())) {
      return new Verdict.Refused(Flaw.OTHER_VALIDATORS);
    }
    Optional<ValidatorSet> validators = ValidatorSet.of(block.validators());
    if (validators.isEmpty() || block.commit().votes().size() != block.validators().size()) {
      return new Verdict.Refused(Flaw.UNSOUND_VALIDATORS);
    }
    Predicate<CometValidator> isTrusted = v -> trusted.isPresent() && trusted.get().has(v);
    List<CometValidator> signers = signers(block, isTrusted);
    if (trusted.isPresent() && !trusted.get().isMoreThanThirds(1, signers)) {
      return new Verdict.TooFar();
    }
    signers.addAll(signers(block, isTrusted.negate()));
    return validators.get().isMoreThanThirds(2, signers)
        ? new Verdict.Verified(new VerifiedBlock(block.header(), validators.get()))
        : new Verdict.Refused(Flaw.TOO_LITTLE_POWER);
  }

  private static boolean isOwnCommit(UntrustedBlock block) {
    return block.commit().height() == block.header().height()
        && block.commit().block().hash().equals(block.header().hash());
  }

  /** A vote counts for the validator at its place; one that is not good just doesn't count. */
  private static List<CometValidator> signers(
      UntrustedBlock block, Predicate<CometValidator> among) {
    List<CometValidator> signers = new ArrayList<>();
    for (int i = 0; i < block.validators().size(); i++) {
      Commit.Vote vote = block.commit().votes().get(i);
      CometValidator validator = block.validators().get(i);
      if (vote.choice() == Commit.Choice.BLOCK
          && among.test(validator)
          && validator.hasSigned(
              block.commit().signedBytes(block.header().chainId(), vote.time()),
              vote.signature())) {
        signers.add(validator);
      }
    }
    return signers;
  }
}
