package dev.mallard.keys;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.crypto.digests.SHA512tDigest;
import org.web3j.crypto.MnemonicUtils;

/**
 * Decodes the words with which Algorand's wallets back up their keys: the 25 of one account, or the
 * 24 of an {@link Arc52Wallet}, which are a BIP-39 phrase. Both use the English word list of
 * BIP-39. Error messages never quote a word.
 */
public final class AlgorandMnemonic {
  private static final int WORDS = 25;
  private static final int HD_WORDS = 24;
  private static final int WORD_BITS = 11;
  private static final int SEED_BYTES = 32;
  private static final List<String> WORD_LIST = MnemonicUtils.getWords();
  private static final Set<Integer> SHORT_BIP39_LENGTHS = Set.of(12, 15, 18, 21);

  /**
   * Matches the text around a mnemonic that is ignored: comments, and the labels and addresses that
   * goal, algokey and .env files add.
   */
  private static final Pattern DECORATION =
      Pattern.compile("(?m)^#.*|^[A-Za-z][\\w ]*[:=]|\\b[A-Z2-7]{58}\\b");

  private static final Pattern WORD = Pattern.compile("\\p{L}+");
  private static final Pattern ARGUMENT_SEPARATOR = Pattern.compile("[\\s\\p{Z}\\d.,;)='\"]+");

  /**
   * A text resembles a recovery phrase if it has this many consecutive words from the BIP-39 word
   * list, apart from a few typos.
   */
  private static final int RESEMBLING_WORDS = 12;

  private static final int TYPOS_MAX = 2;

  private AlgorandMnemonic() {}

  /**
   * Returns the single key of a 25-word mnemonic, or the keys that a 24-word phrase derives. Case,
   * numbering, punctuation and line breaks do not matter.
   *
   * @throws IllegalArgumentException if the text is not a valid mnemonic; the message gives the
   *     cause
   */
  public static Stream<Ed25519Key> keys(String text) {
    List<String> words = words(text);
    if (words.size() != WORDS && words.size() != HD_WORDS) {
      throw new IllegalArgumentException(
          ("it has " + words.size() + (words.size() == 1 ? " word" : " words") + ", not 25 or 24")
              + (SHORT_BIP39_LENGTHS.contains(words.size())
                  ? ". If none is missing, it is a shorter BIP-39 phrase, which cannot be imported"
                  : ""));
    }
    for (int word = 0; word < words.size(); word++) {
      if (!WORD_LIST.contains(words.get(word))) {
        throw new IllegalArgumentException(
            "word " + (word + 1) + " is not in the word list: check its spelling");
      }
    }
    if (words.size() == WORDS) {
      return Stream.of(decodeSeed(words));
    }
    if (!isHdPhrase(words)) {
      throw new IllegalArgumentException(
          "its 24 words fail the checksum of a BIP-39 phrase: check the words and their order, and"
              + " whether one of 25 is missing");
    }
    return Arc52Wallet.keys(MnemonicUtils.generateSeed(String.join(" ", words), ""));
  }

  /**
   * Returns whether the text may be an incomplete mnemonic. Even a valid 24-word phrase may be: the
   * first 24 of 25 words pass the BIP-39 checksum once in 256 times. That is possible only if the
   * 24th word is among the list's first eight, because it then holds just the seed's last three
   * bits.
   */
  public static boolean mayContinue(String text) {
    List<String> words = words(text);
    return isHdPhrase(words)
        ? WORD_LIST.indexOf(words.getLast()) < (1 << (SEED_BYTES * Byte.SIZE % WORD_BITS))
        : words.size() < WORDS;
  }

  private static boolean isHdPhrase(List<String> words) {
    return words.size() == HD_WORDS && MnemonicUtils.validateMnemonic(String.join(" ", words));
  }

  /**
   * Decodes a 25-word mnemonic. Each word is 11 bits: the first 24 hold the seed in little-endian
   * order, and the last is a checksum.
   */
  private static Ed25519Key decodeSeed(List<String> words) {
    BitSet bits = new BitSet();
    for (int word = 0; word < WORDS; word++) {
      int value = WORD_LIST.indexOf(words.get(word));
      for (int bit = 0; bit < WORD_BITS; bit++) {
        bits.set(word * WORD_BITS + bit, ((value >> bit) & 1) != 0);
      }
    }
    byte[] seed = Arrays.copyOf(bits.toByteArray(), SEED_BYTES);
    int checksumStart = (WORDS - 1) * WORD_BITS;
    boolean isPaddingZero = bits.get(SEED_BYTES * Byte.SIZE, checksumStart).isEmpty();
    if (!isPaddingZero
        || !bits.get(checksumStart, checksumStart + WORD_BITS).equals(checksum(seed))) {
      throw new IllegalArgumentException("its checksum is wrong: check the words and their order");
    }
    return new Ed25519Key(seed);
  }

  /** Returns the number of words that {@link #keys} finds in a text. */
  public static int countWords(String text) {
    return words(text).size();
  }

  /** Returns whether a text seems to contain a recovery phrase, so that it must not be printed. */
  public static boolean appearsIn(String text) {
    List<Boolean> isListed =
        ARGUMENT_SEPARATOR
            .splitAsStream(text.toLowerCase(Locale.ROOT))
            .map(WORD_LIST::contains)
            .toList();
    return IntStream.rangeClosed(RESEMBLING_WORDS, isListed.size())
        .mapToObj(end -> isListed.subList(end - RESEMBLING_WORDS, end))
        .anyMatch(window -> Collections.frequency(window, false) <= TYPOS_MAX);
  }

  /**
   * Splits a text into lower-case words. Unicode normalization first undoes ligatures, which a text
   * copied from a printed backup may have.
   */
  private static List<String> words(String text) {
    String plain =
        DECORATION.matcher(Normalizer.normalize(text, Normalizer.Form.NFKC)).replaceAll(" ");
    return WORD.matcher(plain.toLowerCase(Locale.ROOT)).results().map(MatchResult::group).toList();
  }

  private static BitSet checksum(byte[] seed) {
    SHA512tDigest digest = new SHA512tDigest(256);
    byte[] hash = new byte[digest.getDigestSize()];
    digest.update(seed, 0, seed.length);
    digest.doFinal(hash, 0);
    return BitSet.valueOf(hash).get(0, WORD_BITS);
  }
}
