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
 * Applies the light client's verification rules, cheapest check first. It is stateless and performs
 * no I/O.
 *
 * <p>Validators with 2/3 of the voting power cannot sign two blocks at one height without being
 * slashed. That guarantee holds only while their stake is bonded, so the trusting period must be
 * shorter than the unbonding period.
 */
record BlockVerifier(Duration trustingPeriod) {
  /** The tolerated difference between the validators' clocks and the local clock. */
  static final Duration CLOCK_DRIFT_MAX = Duration.ofSeconds(10);

  /**
   * Verifies the initial trusted block against the height and hash that the operator configured or
   * an earlier run saved.
   */
  Verdict verifyInitial(BlockRef expected, UntrustedBlock block) {
    Bytes hash = Bytes.wrap(expected.hash().toBytes());
    return block.header().height() == expected.number() && block.header().hash().equals(hash)
        ? verifySigned(block, Optional.empty())
        : new Verdict.Refused(Flaw.OTHER_HASH);
  }

  /** Verifies a block against an older block that is already verified. */
  Verdict verify(VerifiedBlock trusted, UntrustedBlock block, Instant now) {
    Header trustedHeader = trusted.header();
    Header header = block.header();
    if (!trustedHeader.time().plus(trustingPeriod).isAfter(now)) {
      return new Verdict.Refused(Flaw.TRUST_EXPIRED);
    }
    if (!header.chainId().equals(trustedHeader.chainId())) {
      return new Verdict.Refused(Flaw.OTHER_CHAIN);
    }
    if (header.height() <= trustedHeader.height() || !header.time().isAfter(trustedHeader.time())) {
      return new Verdict.Refused(Flaw.NOT_NEWER);
    }
    if (header.time().isAfter(now.plus(CLOCK_DRIFT_MAX))) {
      return new Verdict.Refused(Flaw.FROM_THE_FUTURE);
    }
    boolean isNext = header.height() == trustedHeader.height() + 1;
    if (isNext && !header.validatorsHash().equals(trustedHeader.nextValidatorsHash())) {
      return new Verdict.Refused(Flaw.UNEXPECTED_VALIDATORS);
    }
    return verifySigned(block, isNext ? Optional.empty() : Optional.of(trusted.validators()));
  }

  /**
   * Verifies that the block's signers hold more than 2/3 of the voting power in the block's own
   * validator set, and more than 1/3 in the trusted set. The trusted validators' signatures are
   * checked first, because an attacker could list thousands of other validators to waste CPU time.
   *
   * @param trusted the trusted validator set, or empty if the block's own set is already known to
   *     be correct
   */
  private static Verdict verifySigned(UntrustedBlock block, Optional<ValidatorSet> trusted) {
    if (!isCommitForHeader(block)) {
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

  private static boolean isCommitForHeader(UntrustedBlock block) {
    return block.commit().height() == block.header().height()
        && block.commit().block().hash().equals(block.header().hash());
  }

  /**
   * Returns the validators that match {@code filter} and validly signed the block. A vote belongs
   * to the validator at the same index. Invalid votes are ignored.
   */
  private static List<CometValidator> signers(
      UntrustedBlock block, Predicate<CometValidator> filter) {
    List<CometValidator> signers = new ArrayList<>();
    for (int i = 0; i < block.validators().size(); i++) {
      Commit.Vote vote = block.commit().votes().get(i);
      CometValidator validator = block.validators().get(i);
      if (vote.choice() == Commit.Choice.BLOCK
          && filter.test(validator)
          && validator.hasSigned(
              block.commit().signedBytes(block.header().chainId(), vote.time()),
              vote.signature())) {
        signers.add(validator);
      }
    }
    return signers;
  }
}
