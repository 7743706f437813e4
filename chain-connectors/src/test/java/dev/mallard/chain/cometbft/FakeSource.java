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
  private int headerRequests;
  private int validatorSetRequests;

  FakeSource(LongFunction<List<Member>> members) {
    this.members = members;
  }

  /**
   * Returns a source with four equal validators, one of which is replaced every {@code interval}
   * blocks.
   */
  static FakeSource changing(long interval) {
    return new FakeSource(height ->
        LongStream.range(height / interval, height / interval + 4)
            .mapToObj(key -> new Member(1 + (int) key, 25))
            .toList());
  }

  BlockHead head(long height) {
    return header(height).head();
  }

  int headerRequests() {
    return headerRequests;
  }

  int validatorSetRequests() {
    return validatorSetRequests;
  }

  private Header header(long height) {
    return SignedBlocks.header(
        SignedBlocks.CHAIN, height, members.apply(height), members.apply(height + 1));
  }

  @Override
  public SignedHeader signedHeader(long height) throws IOException {
    headerRequests++;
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
    validatorSetRequests++;
    return SignedBlocks.validators(members.apply(height));
  }
}
