package dev.mallard.chain.cometbft;

import java.time.Instant;
import java.util.Collection;
import java.util.List;
import org.apache.tuweni.bytes.Bytes;
import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** Builds blocks, one second apart, with real signatures from test validators. */
final class SignedBlocks {
  static final Instant START = Instant.parse("2026-01-01T00:00:00.123456789Z");
  static final String CHAIN = "test-1";
  static final int ROUND = 1;

  private SignedBlocks() {}

  /** A test validator, whose key pair is derived from the number {@code key}. */
  record Member(int key, long power) {
    private byte[] secret() {
      byte[] secret = new byte[Ed25519.SECRET_KEY_SIZE];
      secret[0] = (byte) key;
      secret[1] = (byte) (key >>> 8);
      return secret;
    }

    CometValidator validator() {
      byte[] publicKey = new byte[Ed25519.PUBLIC_KEY_SIZE];
      Ed25519.generatePublicKey(secret(), 0, publicKey, 0);
      return new CometValidator(Bytes.wrap(publicKey), power);
    }

    Bytes sign(Bytes message) {
      byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
      Ed25519.sign(secret(), 0, message.toArrayUnsafe(), 0, message.size(), signature, 0);
      return Bytes.wrap(signature);
    }
  }

  static Header header(String chain, long height, List<Member> current, List<Member> next) {
    return new Header(
        11,
        1,
        chain,
        height,
        START.plusSeconds(height),
        new BlockId(hash("parent of " + height), 1, hash("parts")),
        hash("last commit"),
        hash("data"),
        ValidatorSet.hash(validators(current)),
        ValidatorSet.hash(validators(next)),
        hash("consensus"),
        hash("state before " + height),
        hash("results"),
        hash("evidence"),
        Bytes.repeat((byte) 7, 20));
  }

  static Header header(long height, List<Member> members) {
    return header(CHAIN, height, members, members);
  }

  /** Returns a block signed by {@code voters}. The other members' votes are absent. */
  static UntrustedBlock signed(Header header, List<Member> members, Collection<Member> voters) {
    Commit empty = commit(header, List.of());
    List<Commit.Vote> votes =
        members.stream()
            .map(member ->
                voters.contains(member)
                    ? vote(empty, header, member)
                    : new Commit.Vote(Commit.Choice.ABSENT, Instant.EPOCH, Bytes.EMPTY))
            .toList();
    return new UntrustedBlock(header, commit(header, votes), validators(members));
  }

  static UntrustedBlock signed(long height, List<Member> members) {
    return signed(header(height, members), members, members);
  }

  static Commit.Vote vote(Commit commit, Header header, Member member) {
    Instant time = header.time().plusNanos(1 + member.key());
    return new Commit.Vote(
        Commit.Choice.BLOCK, time, member.sign(commit.signedBytes(header.chainId(), time)));
  }

  static Commit commit(Header header, List<Commit.Vote> votes) {
    return new Commit(
        header.height(), ROUND, new BlockId(header.hash(), 1, hash("parts of this")), votes);
  }

  static List<CometValidator> validators(List<Member> members) {
    return members.stream().map(Member::validator).toList();
  }

  static Bytes hash(String of) {
    return MerkleRoot.sha256(Bytes.wrap(of.getBytes(java.nio.charset.StandardCharsets.UTF_8)));
  }
}
