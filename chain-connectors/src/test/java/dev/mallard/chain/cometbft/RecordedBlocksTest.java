package dev.mallard.chain.cometbft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;
import org.apache.tuweni.bytes.Bytes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests that the computed hashes and signed bytes match responses recorded from a real chain
 * (CometBFT 0.39 with four validators).
 */
final class RecordedBlocksTest {
  static final CometResponseParser PARSER = new CometResponseParser(text -> text);
  private static final BlockVerifier VERIFIER = new BlockVerifier(Duration.ofDays(14));
  static final byte[] LATER = recorded("commit-later");
  private static final VerifiedBlock FIRST = first();

  private static byte[] recorded(String name) {
    String file = "/cometbft/" + name + ".json";
    try (InputStream in = RecordedBlocksTest.class.getResourceAsStream(file)) {
      return Objects.requireNonNull(in, file).readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static UntrustedBlock block(byte[] commit) throws IOException {
    SignedHeader signed = PARSER.signedHeader(commit);
    return new UntrustedBlock(
        signed.header(), signed.commit(), PARSER.validators(recorded("validators")).validators());
  }

  private static VerifiedBlock first() {
    try {
      UntrustedBlock block = block(recorded("commit"));
      Verdict verdict = VERIFIER.verifyInitial(block.header().head().ref(), block);
      return assertInstanceOf(Verdict.Verified.class, verdict).block();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Verdict verify(byte[] commit) throws IOException {
    UntrustedBlock block = block(commit);
    return VERIFIER.verify(FIRST, block, FIRST.header().time().plusSeconds(60));
  }

  @Test
  @Tag("OUT-2")
  void aRealBlockIsProvenByRealSignatures() throws Exception {
    UntrustedBlock block = block(LATER);
    assertEquals(block.commit().block().hash(), block.header().hash());
    assertInstanceOf(Verdict.Verified.class, verify(LATER));
  }

  @Test
  void realSignatureIsValidOnlyForItsValidator() throws Exception {
    UntrustedBlock block = block(LATER);
    Commit.Vote vote = block.commit().votes().getFirst();
    Bytes message = block.commit().signedBytes(block.header().chainId(), vote.time());
    assertTrue(block.validators().getFirst().hasSigned(message, vote.signature()));
    assertEquals(false, block.validators().get(1).hasSigned(message, vote.signature()));
  }

  @Test
  void rpcErrorIsReportedVerbatim() {
    byte[] error =
        "{\"jsonrpc\":\"2.0\",\"id\":-1,\"error\":{\"code\":-32603,\"message\":\"Internal error\",\"data\":\"height 9 must be less\"}}"
            .getBytes(StandardCharsets.UTF_8);
    IOException e = assertThrows(IOException.class, () -> PARSER.signedHeader(error));
    assertTrue(e.getMessage().contains("height 9 must be less"), e.getMessage());
  }
}
