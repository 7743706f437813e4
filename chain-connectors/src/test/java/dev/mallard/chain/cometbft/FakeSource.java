package dev.mallard.chain.cometbft;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.cometbft.SignedBlocks.Member;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/**
 * An honest block source for a chain whose validator set may change with the height. Tests override
 * its methods to make it Byzantine.
 */
class FakeSource implements BlockSource {
  private final LongFunction<List<Member>> members;
  private final Map<Long, SignedHeader> signed = new HashMap<>();
  private int headersAsked;
  private int setsAsked;

  FakeSource(LongFunction<List<Member>> members) {
    this.members = members;
  }

  /**
   * Returns a source with four equal validators, one of which is replaced every {@code every}
   * blocks.
   */
  static FakeSource changing(long every) {
    return new FakeSource(height ->
        LongStream.range(height / every, height / every + 4)
            .mapToObj(key -> new Member(1 + (int) key, 25))
            .toList());
  }

  BlockHead head(long height) {
    return header(height).head();
  }

  int headersAsked() {
    return headersAsked;
  }

  int setsAsked() {
    return setsAsked;
  }

  private Header header(long height) {
    return SignedBlocks.header(
        SignedBlocks.CHAIN, height, members.apply(height), members.apply(height + 1));
  }

  @Override
  public SignedHeader signedHeader(long height) throws IOException {
    headersAsked++;
    return signed.computeIfAbsent(
        height,
        h -> {
          List<Member> signers = members.apply(h);
          UntrustedBlock block = SignedBlocks.signed(header(h), signers, signers);
          return new SignedHeader(block.header(), block.commit());
        });
  }

  @Override
  public List<CometValidator> validators(long height) {
    setsAsked++;
    return SignedBlocks.validators(members.apply(height));
  }
}
