package dev.mallard.chain.cometbft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.ChainUnavailableException;
import dev.mallard.chain.cometbft.SignedBlocks.Member;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class LightClientTest {
  private static final List<Member> FIXED_MEMBERS =
      List.of(new Member(1, 40), new Member(2, 30), new Member(3, 30));
  private static final Duration PERIOD = Duration.ofSeconds(5_000);

  @TempDir private Path folder = Path.of("");

  /**
   * Creates a client whose clock shows the time of block {@code now}, and whose root of trust is
   * block {@code trusted}.
   */
  static LightClient client(
      Path folder, long now, long trusted, FakeSource honest, BlockSource... sources) {
    return client(folder, () -> now, trusted, honest, sources);
  }

  static LightClient client(
      Path folder, LongSupplier now, long trusted, FakeSource honest, BlockSource... sources) {
    LightClientOptions options =
        new LightClientOptions(
            List.of(URI.create("http://unused")),
            new TrustedBlock(honest.head(trusted).ref()),
            PERIOD);
    return new LightClient(
        List.of(sources),
        options,
        folder.resolve("proven-block"),
        () -> SignedBlocks.START.plusSeconds(now.getAsLong()));
  }

  @Test
  @Tag("OUT-2")
  void distantBlockIsProvenInOneStepIfValidatorsAreUnchanged() throws Exception {
    FakeSource source = new FakeSource(height -> FIXED_MEMBERS);
    LightClient client = client(folder, 4_000, 1, source, source);
    assertEquals(Optional.empty(), client.objection(source.head(4_000)));
    assertEquals(2, source.headerRequests(), "the trusted block and the requested block");
    assertEquals(1, source.validatorSetRequests());
    assertEquals(Optional.empty(), client.objection(source.head(4_000)));
    assertEquals(2, source.headerRequests(), "the verified block is cached");
  }

  @Test
  void wrongHashParentOrTimeIsRejected() throws Exception {
    FakeSource source = new FakeSource(height -> FIXED_MEMBERS);
    LightClient client = client(folder, 100, 1, source, source);
    BlockHead head = source.head(50);
    BlockHead other = source.head(51);
    for (BlockHead forged :
        List.of(
            new BlockHead(
                new dev.mallard.chain.BlockRef(50, other.ref().hash()),
                head.parentHash(),
                head.timestampSeconds()),
            new BlockHead(head.ref(), other.parentHash(), head.timestampSeconds()),
            new BlockHead(head.ref(), head.parentHash(), head.timestampSeconds() + 1))) {
      String objection = client.objection(forged).orElseThrow();
      assertTrue(objection.contains(head.ref().toString()), objection);
    }
  }

  @Test
  void failsOverFromAByzantineOrUnreachableSource() throws Exception {
    FakeSource honest = FakeSource.changing(10);
    BlockSource byzantine =
        new FakeSource(height -> List.of(new Member(2_000, 100))) {
          @Override
          public SignedHeader signedHeader(long height) throws IOException {
            return height == 1 ? honest.signedHeader(1) : super.signedHeader(height);
          }

          @Override
          public List<CometValidator> validators(long height) {
            return height == 1 ? honest.validators(1) : super.validators(height);
          }
        };
    BlockSource unreachable =
        new FakeSource(height -> FIXED_MEMBERS) {
          @Override
          public SignedHeader signedHeader(long height) throws IOException {
            throw new IOException("unreachable");
          }
        };
    LightClient client = client(folder, 200, 1, honest, unreachable, byzantine, honest);
    assertEquals(Optional.empty(), client.objection(honest.head(100)));
    int requestsBefore = honest.headerRequests();
    client.objection(honest.head(101));
    assertEquals(
        requestsBefore + 1, honest.headerRequests(), "the last successful source is queried first");
    ChainUnavailableException e =
        assertThrows(
            ChainUnavailableException.class,
            () ->
                client(folder.resolve("b"), 200, 1, honest, unreachable, byzantine)
                    .objection(honest.head(100)));
    assertTrue(e.getMessage().contains("unreachable"), e.getMessage());
    assertTrue(e.getMessage().contains("is invalid"), e.getMessage());
  }

  @Test
  void validBlockOfAnotherHeightIsRejected() throws Exception {
    FakeSource honest = new FakeSource(height -> FIXED_MEMBERS);
    BlockSource wrongHeight =
        new FakeSource(height -> FIXED_MEMBERS) {
          @Override
          public SignedHeader signedHeader(long height) throws IOException {
            return super.signedHeader(height == 1 ? 1 : height + 5);
          }
        };
    LightClient client = client(folder, 100, 1, honest, wrongHeight, honest);
    assertEquals(Optional.empty(), client.objection(honest.head(50)));
  }

  @Test
  void restartUsesTheSavedBlockWhenTheConfiguredBlockHasExpired() throws Exception {
    FakeSource source = new FakeSource(height -> FIXED_MEMBERS);
    AtomicLong now = new AtomicLong(100);
    LightClient client = client(folder, now::get, 1, source, source);
    client.objection(source.head(100));
    assertFalse(
        Files.exists(folder.resolve("proven-block")), "no block is saved within the first hour");
    now.set(4_500);
    client.objection(source.head(4_500));
    LightClient restarted = client(folder, 9_000, 1, source, source);
    assertEquals(Optional.empty(), restarted.objection(source.head(9_000)));
    Files.writeString(folder.resolve("proven-block"), "nonsense");
    LightClient withoutSavedBlock = client(folder, 9_000, 1, source, source);
    ChainUnavailableException e =
        assertThrows(
            ChainUnavailableException.class, () -> withoutSavedBlock.objection(source.head(9_000)));
    assertTrue(e.getMessage().contains("chain.trusted-block"), e.getMessage());
  }

  @Test
  void savedBlockOfAnotherChainIsIgnored() throws Exception {
    FakeSource source = new FakeSource(height -> FIXED_MEMBERS);
    Files.writeString(
        folder.resolve("proven-block"),
        new TrustedBlock(FakeSource.changing(3).head(50).ref()).toString());
    assertEquals(
        Optional.empty(), client(folder, 100, 1, source, source).objection(source.head(60)));
  }

  @Test
  void aBlockBeforeTheTrustedOneCannotBeProven() {
    FakeSource source = new FakeSource(height -> FIXED_MEMBERS);
    LightClient client = client(folder, 100, 50, source, source);
    ChainUnavailableException e =
        assertThrows(ChainUnavailableException.class, () -> client.objection(source.head(49)));
    assertTrue(e.getMessage().contains("older than block 50"), e.getMessage());
  }
}
