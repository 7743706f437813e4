package dev.mallard.operations.evm.price;

import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.family.model.price.FeedAnswer;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.crypto.Hash;

/** Reads a contract with the functions of Chainlink's {@code AggregatorV3Interface}. */
public final class PriceFeed {
  private static final int WORD_BYTES = 32;

  /**
   * The position of the price among the words that {@code latestRoundData} returns. They begin with
   * the round's id, the price, the round's start and the time of the update.
   */
  private static final int ANSWER_WORD = 1;

  private static final int UPDATED_AT_WORD = 3;
  private static final int ROUND_WORDS = 5;

  private PriceFeed() {}

  public static FeedAnswer read(ChainClient chain, BridgeAddress feed) throws IOException {
    Bytes round = call(chain, feed, "latestRoundData()", ROUND_WORDS);
    BigInteger decimals = word(call(chain, feed, "decimals()", 1), 0).toUnsignedBigInteger();
    if (decimals.bitLength() > Byte.SIZE) {
      throw notAFeed(feed);
    }
    return new FeedAnswer(
        new BigDecimal(new BigInteger(word(round, ANSWER_WORD).toArray()), decimals.intValue()),
        ChainTime.instant(word(round, UPDATED_AT_WORD).toUnsignedBigInteger()));
  }

  private static Bytes call(ChainClient chain, BridgeAddress feed, String signature, int words)
      throws IOException {
    String selector = Hash.sha3String(signature).substring(0, 10);
    Bytes result = Bytes.fromHexString(chain.call(feed.toHex(), selector));
    if (result.size() < words * WORD_BYTES) {
      throw notAFeed(feed);
    }
    return result;
  }

  private static Bytes word(Bytes data, int index) {
    return data.slice(index * WORD_BYTES, WORD_BYTES);
  }

  private static IOException notAFeed(BridgeAddress feed) {
    return new IOException(feed.toHex() + " is not a price feed: check the address");
  }
}
