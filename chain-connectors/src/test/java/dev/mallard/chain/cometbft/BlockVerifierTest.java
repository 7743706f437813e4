package dev.mallard.chain.cometbft;

import static dev.mallard.chain.cometbft.SignedBlocks.header;
import static dev.mallard.chain.cometbft.SignedBlocks.signed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import dev.mallard.chain.cometbft.SignedBlocks.Member;
import dev.mallard.chain.cometbft.Verdict.Flaw;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the ways in which a Byzantine RPC endpoint could try to pass off a block as final. */
@Tag("OUT-2")
final class BlockVerifierTest {
  private static final Member A = new Member(1, 40);
  private static final Member B = new Member(2, 30);
  private static final Member C = new Member(3, 20);
  private static final Member D = new Member(4, 10);
  private static final List<Member> ALL = List.of(A, B, C, D);
  private static final Duration PERIOD = Duration.ofDays(14);
  private static final Instant NOW = SignedBlocks.START.plusSeconds(100);

  private final BlockVerifier verifier = new BlockVerifier(PERIOD);
  private final VerifiedBlock trusted =
      verified(verifier.verifyInitial(header(10, ALL).head().ref(), signed(10, ALL)));

  private static VerifiedBlock verified(Verdict verdict) {
    return assertInstanceOf(Verdict.Verified.class, verdict).block();
  }

  private void assertRefused(Flaw flaw, UntrustedBlock block) {
    assertEquals(new Verdict.Refused(flaw), verifier.verify(trusted, block, NOW));
  }

  @Test
  void signaturesOfMoreThanTwoThirdsProveTheNextBlockAndLaterOnes() {
    for (long height : List.of(11L, 12L, 90L)) {
      UntrustedBlock block = signed(header(height, ALL), ALL, List.of(A, B));
      assertEquals(
          block.header().head(), verified(verifier.verify(trusted, block, NOW)).header().head());
    }
  }

  @Test
  void twoThirdsOfThePowerOrLessIsRejected() {
    List<Member> thirds = List.of(new Member(1, 1), new Member(2, 1), new Member(3, 1));
    VerifiedBlock start =
        verified(verifier.verifyInitial(header(1, thirds).head().ref(), signed(1, thirds)));
    UntrustedBlock block = signed(header(2, thirds), thirds, thirds.subList(0, 2));
    assertEquals(new Verdict.Refused(Flaw.TOO_LITTLE_POWER), verifier.verify(start, block, NOW));
    assertRefused(Flaw.TOO_LITTLE_POWER, signed(header(11, ALL), ALL, List.of(B, C, D)));
    assertRefused(Flaw.TOO_LITTLE_POWER, signed(header(11, ALL), ALL, List.of()));
  }

  @Test
  void forgedSignatureIsIgnoredWhileOthersCount() {
    UntrustedBlock good = signed(11, ALL);
    assertRefused(Flaw.TOO_LITTLE_POWER, withVote(good, 0, v -> signedBy(v, new byte[64])));
    verified(verifier.verify(trusted, withVote(good, 3, v -> signedBy(v, new byte[64])), NOW));
    verified(verifier.verify(trusted, withVote(good, 3, v -> signedBy(v, new byte[3])), NOW));
  }

  @Test
  void repeatedSignatureCountsOnce() {
    UntrustedBlock good = signed(11, ALL);
    List<Commit.Vote> copies = Collections.nCopies(4, good.commit().votes().getFirst());
    assertRefused(Flaw.TOO_LITTLE_POWER, withVotes(good, copies));
  }

  @Test
  void duplicateValidatorInvalidatesTheSet() {
    List<Member> twice = List.of(A, A, B, C, D);
    assertRefused(Flaw.UNSOUND_VALIDATORS, signed(12, twice));
  }

  @Test
  void overflowingOrNonPositivePowerInvalidatesTheSet() {
    for (long power : List.of(Long.MAX_VALUE, ValidatorSet.POWER_MAX, 0L, -5L, Long.MIN_VALUE)) {
      assertRefused(Flaw.UNSOUND_VALIDATORS, signed(12, List.of(A, new Member(9, power))));
    }
  }

  @Test
  void nilAndAbsentVotesDoNotCount() {
    UntrustedBlock good = signed(11, ALL);
    for (Commit.Choice choice : List.of(Commit.Choice.NIL, Commit.Choice.ABSENT)) {
      assertRefused(
          Flaw.TOO_LITTLE_POWER,
          withVote(good, 0, v -> new Commit.Vote(choice, v.time(), v.signature())));
    }
  }

  @Test
  void aVoteBindsItsTimeTheRoundAndTheChain() {
    UntrustedBlock good = signed(11, ALL);
    assertRefused(
        Flaw.TOO_LITTLE_POWER,
        withVote(good, 0, v -> new Commit.Vote(v.choice(), v.time().plusNanos(1), v.signature())));
    Commit commit = good.commit();
    assertRefused(
        Flaw.TOO_LITTLE_POWER,
        with(good, new Commit(11, commit.round() + 1, commit.block(), commit.votes())));
    UntrustedBlock otherChainBlock = signed(header("test-2", 11, ALL, ALL), ALL, ALL);
    assertRefused(Flaw.OTHER_CHAIN, otherChainBlock);
    assertRefused(
        Flaw.TOO_LITTLE_POWER,
        with(good, new Commit(11, 1, commit.block(), otherChainBlock.commit().votes())));
  }

  @Test
  void signaturesOfAnotherBlockOrHeightProveNothing() {
    UntrustedBlock good = signed(11, ALL);
    assertRefused(Flaw.OTHER_COMMIT, with(good, signed(12, ALL).commit()));
    Commit commit = good.commit();
    assertRefused(Flaw.OTHER_COMMIT, with(good, new Commit(12, 1, commit.block(), commit.votes())));
  }

  @Test
  void modifiedHeaderDoesNotMatchTheCommit() {
    UntrustedBlock good = signed(11, ALL);
    Header h = good.header();
    Bytes other = SignedBlocks.hash("another");
    BlockId parent = new BlockId(other, 1, h.lastBlock().partsHash());
    BlockId parts = new BlockId(h.lastBlock().hash(), 2, h.lastBlock().partsHash());
    for (Header changed :
        List.of(
            changed(h, 10, 1, parts, h.dataHash(), h.appHash(), h.proposer()),
            changed(h, 11, 2, h.lastBlock(), h.dataHash(), h.appHash(), h.proposer()),
            changed(h, 11, 1, parent, h.dataHash(), h.appHash(), h.proposer()),
            changed(h, 11, 1, parts, h.dataHash(), h.appHash(), h.proposer()),
            changed(h, 11, 1, h.lastBlock(), other, h.appHash(), h.proposer()),
            changed(h, 11, 1, h.lastBlock(), h.dataHash(), other, h.proposer()),
            changed(h, 11, 1, h.lastBlock(), h.dataHash(), h.appHash(), other))) {
      assertRefused(
          Flaw.OTHER_COMMIT, new UntrustedBlock(changed, good.commit(), good.validators()));
    }
  }

  private static Header changed(
      Header h, long block, long app, BlockId parent, Bytes data, Bytes state, Bytes proposer) {
    return new Header(
        block,
        app,
        h.chainId(),
        h.height(),
        h.time(),
        parent,
        h.lastCommitHash(),
        data,
        h.validatorsHash(),
        h.nextValidatorsHash(),
        h.consensusHash(),
        state,
        h.lastResultsHash(),
        h.evidenceHash(),
        proposer);
  }

  @Test
  void validatorsMustMatchTheHeaderHash() {
    UntrustedBlock good = signed(11, ALL);
    List<Member> untrustedMembers = List.of(new Member(7, 100), B, C, D);
    UntrustedBlock swapped =
        new UntrustedBlock(
            good.header(),
            signed(good.header(), untrustedMembers, untrustedMembers).commit(),
            SignedBlocks.validators(untrustedMembers));
    assertRefused(Flaw.OTHER_VALIDATORS, swapped);
    List<Member> inflatedPower = List.of(A, B, C, new Member(4, 1_000));
    assertRefused(
        Flaw.OTHER_VALIDATORS,
        new UntrustedBlock(good.header(), good.commit(), SignedBlocks.validators(inflatedPower)));
  }

  @Test
  void adjacentBlockMustUseTheAnnouncedValidatorSet() {
    List<Member> unannounced = List.of(A, B, C, D, new Member(5, 500));
    assertRefused(Flaw.UNEXPECTED_VALIDATORS, signed(11, unannounced));
  }

  @Test
  void aLaterBlockNeedsMoreThanAThirdOfTrustedPower() {
    List<Member> untrustedMembers = List.of(new Member(7, 50), new Member(8, 50));
    assertEquals(new Verdict.TooFar(), verifier.verify(trusted, signed(12, untrustedMembers), NOW));
    List<Member> mixed = List.of(new Member(7, 500), B, D);
    UntrustedBlock block = signed(header(12, mixed), mixed, mixed);
    verified(verifier.verify(trusted, block, NOW));
    UntrustedBlock byOne = signed(header(12, mixed), mixed, mixed.subList(0, 2));
    assertEquals(new Verdict.TooFar(), verifier.verify(trusted, byOne, NOW), "30 of 100");
  }

  @Test
  void trustExpiresAfterTheTrustingPeriod() {
    Instant end = trusted.header().time().plus(PERIOD);
    UntrustedBlock block = signed(11, ALL);
    assertEquals(new Verdict.Refused(Flaw.TRUST_EXPIRED), verifier.verify(trusted, block, end));
    verified(verifier.verify(trusted, block, end.minusNanos(1)));
  }

  @Test
  void oldAndFutureBlocksAreRejected() {
    assertRefused(Flaw.NOT_NEWER, signed(10, ALL));
    assertRefused(Flaw.NOT_NEWER, signed(9, ALL));
    assertRefused(Flaw.FROM_THE_FUTURE, signed(111, ALL));
    verified(verifier.verify(trusted, signed(109, ALL), NOW));
  }

  @Test
  void initialBlockMustMatchTheTrustedHashAndBeSigned() {
    UntrustedBlock other = signed(header("test-2", 10, ALL, ALL), ALL, ALL);
    assertEquals(
        new Verdict.Refused(Flaw.OTHER_HASH),
        verifier.verifyInitial(trusted.header().head().ref(), other));
    assertEquals(
        new Verdict.Refused(Flaw.TOO_LITTLE_POWER),
        verifier.verifyInitial(
            trusted.header().head().ref(), signed(header(10, ALL), ALL, List.of(A))));
  }

  private static Commit.Vote signedBy(Commit.Vote vote, byte[] signature) {
    return new Commit.Vote(vote.choice(), vote.time(), Bytes.wrap(signature));
  }

  private static UntrustedBlock withVote(
      UntrustedBlock block, int index, Function<Commit.Vote, Commit.Vote> change) {
    List<Commit.Vote> votes = new ArrayList<>(block.commit().votes());
    votes.set(index, change.apply(votes.get(index)));
    return withVotes(block, votes);
  }

  private static UntrustedBlock withVotes(UntrustedBlock block, List<Commit.Vote> votes) {
    Commit old = block.commit();
    return with(block, new Commit(old.height(), old.round(), old.block(), votes));
  }

  private static UntrustedBlock with(UntrustedBlock block, Commit commit) {
    return new UntrustedBlock(block.header(), commit, block.validators());
  }
}
