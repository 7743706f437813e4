package dev.mallard.chain.cometbft;

import dev.mallard.chain.BlockRef;
import dev.mallard.stake.Hash32;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The light client's root of trust: the block from which verification starts. Its text form is
 * {@code height:hash}.
 */
public record TrustedBlock(BlockRef ref) {
  private static final Pattern FORMAT =
      Pattern.compile("([1-9][0-9]{0,17}):(?:0x)?([0-9a-fA-F]{64})");

  /** Parses {@code height:hash}, or returns empty if the text is malformed. */
  public static Optional<TrustedBlock> parse(String text) {
    Matcher parts = FORMAT.matcher(text.strip());
    return parts.matches()
        ? Optional.of(
            new TrustedBlock(
                new BlockRef(
                    Long.parseLong(parts.group(1)), Hash32.fromHex("0x" + parts.group(2)))))
        : Optional.empty();
  }

  /**
   * Returns the form that {@link #parse} accepts, with the hash in upper case as CometBFT prints
   * it.
   */
  @Override
  public String toString() {
    return ref.number() + ":" + ref.hash().toHex().substring(2).toUpperCase(Locale.ROOT);
  }
}
