package dev.mallard.node.api;

import dev.mallard.chain.MessageId;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.evm.transfer.TokenList;
import dev.mallard.operations.family.chain.ChainListing;
import dev.mallard.operations.family.model.Finding;
import dev.mallard.operations.family.model.guide.BridgeDirectory;
import dev.mallard.operations.family.model.guide.BridgeGuide;
import dev.mallard.operations.family.model.guide.EscrowCover;
import dev.mallard.operations.family.model.guide.MessageDetails;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.QuoteCode;
import dev.mallard.operations.family.model.guide.QuoteRequest;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.flow.guide.ChainGuide;
import dev.mallard.operations.flow.guide.TokenDirectory;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StreamId;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.apache.tuweni.bytes.Bytes;

/**
 * A fake source of quotes and deployment data for two chains, each with a native token. It records
 * the requests that it receives, and can simulate slow or unreachable chains.
 */
public final class FakeGuide implements BridgeGuide {
  static final BridgeAddress CONTRACT =
      BridgeAddress.fromHex("0x00000000000000000000000000000000000000c1");

  private static final BridgeGuide EVM = ChainGuide.open(List.of());

  private static final ChainListing LISTED =
      new ChainListing(
          Optional.empty(),
          Optional.of("Lake"),
          Optional.of("DUCK"),
          Optional.of("Duck Coin"),
          Optional.of(URI.create("https://scan.example")));

  private final List<QuoteRequest> quoteRequests = new ArrayList<>();
  private final List<RsmId> chains =
      new CopyOnWriteArrayList<>(List.of(FakeNodeView.LOCAL, FakeNodeView.REMOTE));
  private int deployments;
  private boolean isUnreachable;
  private final List<Finding> warnings =
      new CopyOnWriteArrayList<>(List.of(QuoteCode.LIMIT.warning("It waits.", "Send less.")));
  private final CountDownLatch quoteLatch = new CountDownLatch(1);
  private volatile boolean isSlow;
  private volatile boolean isDeposit;
  private volatile long overdueSeconds;

  synchronized List<QuoteRequest> quoteRequests() {
    return List.copyOf(quoteRequests);
  }

  synchronized int deployments() {
    return deployments;
  }

  /**
   * Makes each request for a fee quote whose source is the local chain wait until {@link
   * #releaseQuotes} is called.
   */
  void blockLocalQuotes() {
    isSlow = true;
  }

  void releaseQuotes() {
    quoteLatch.countDown();
  }

  synchronized void becomeUnreachable() {
    isUnreachable = true;
  }

  /** Returns the chain file of one of the two fake chains. */
  public static ChainFile chain(RsmId id) {
    return new ChainFile(
            id,
            URI.create("http://127.0.0.1:8545"),
            CONTRACT,
            CONTRACT,
            CONTRACT,
            CONTRACT,
            1,
            List.of())
        .with(id.equals(FakeNodeView.REMOTE) ? LISTED : ChainListing.NONE);
  }

  @Override
  public List<RsmId> chains() {
    return List.copyOf(chains);
  }

  /** Adds a chain. Call it before the server starts. */
  void addChain(RsmId id) {
    chains.add(id);
  }

  @Override
  public Optional<MessageDetails> details(MessageId id, Hash32 sentIn, Optional<Hash32> deliveredIn)
      throws IOException {
    return FakeDetails.read(id);
  }

  @Override
  public Revert explain(Bytes data) {
    return EVM.explain(data);
  }

  @Override
  public synchronized BridgeDirectory deployment() {
    deployments++;
    BridgeDirectory.ChainAddress origin =
        new BridgeDirectory.ChainAddress(FakeNodeView.LOCAL, BridgeAddress.ZERO);
    BridgeDirectory.ChainAddress wrapped =
        new BridgeDirectory.ChainAddress(FakeNodeView.REMOTE, CONTRACT);
    List<BridgeDirectory.Token> tokens =
        List.of(
            new BridgeDirectory.Token(
                "C1", "Coin of chain 1", 18, origin, List.of(origin, wrapped)));
    return new BridgeDirectory(
        chains().stream()
            .map(id -> TokenDirectory.named(TokenList.describe(chain(id)), tokens))
            .toList(),
        tokens,
        !isUnreachable,
        Map.of("outbox", "[]", "inbox", "[]", "bridge", "[{\"type\":\"error\"}]"));
  }

  @Override
  public EscrowCover.Overview escrow() {
    EscrowCover cover =
        new EscrowCover(
            FakeNodeView.LOCAL,
            FakeNodeView.REMOTE,
            List.of(new EscrowCover.Holding(BridgeAddress.ZERO, "C1", 18, BigInteger.TEN)),
            EscrowCover.Basis.BONDS,
            Optional.of(BigInteger.TWO),
            Optional.of(
                new EscrowCover.Comparison(
                    new BigDecimal("0.1"),
                    EscrowCover.RateSource.MESSAGE_PRICES,
                    BigInteger.ONE,
                    true)));
    return new EscrowCover.Overview(List.of(cover), true);
  }

  @Override
  public Quote quote(QuoteRequest request) throws IOException {
    recordRequest(request);
    if (isSlow && request.from().equals(FakeNodeView.LOCAL)) {
      try {
        quoteLatch.await();
      } catch (InterruptedException stopped) {
        throw new IOException(stopped);
      }
    }
    return new Quote(
        Optional.of(new Quote.Price(BigInteger.valueOf(7), BigInteger.valueOf(1_014))),
        Optional.of(CONTRACT),
        Optional.of(BigInteger.TEN),
        Optional.empty(),
        Optional.of(BigInteger.ZERO),
        600,
        warnings,
        transferOf(request),
        Optional.empty(),
        Optional.empty(),
        isDeposit);
  }

  /**
   * Returns fixed transfer details, with rounded amounts and a contract call, if the recipient's
   * account is longer than an EVM address. Returns empty for all other requests.
   */
  private static Optional<Quote.Transfer> transferOf(QuoteRequest request) {
    return request instanceof TransferRequest transfer
            && transfer
                .recipient()
                .filter(account -> account.bytes().size() > BridgeAddress.ADDRESS_BYTES)
                .isPresent()
        ? Optional.of(
            new Quote.Transfer(
                BigInteger.TEN,
                BigInteger.TWO,
                Optional.of(BigInteger.ONE),
                Optional.of("77"),
                Optional.of(new Quote.Call(CONTRACT, 20_000, "0x01"))))
        : Optional.empty();
  }

  private synchronized void recordRequest(QuoteRequest request) throws IOException {
    if (isUnreachable) {
      throw new IOException("http://secret:8545 is away");
    }
    quoteRequests.add(request);
  }

  @Override
  public void close() {}

  void quoteDeposits() {
    isDeposit = true;
  }

  void addWarning(Finding warning) {
    warnings.add(warning);
  }

  void setOverdueSeconds(long seconds) {
    overdueSeconds = seconds;
  }

  @Override
  public long overdueSeconds(StreamId stream) {
    return overdueSeconds;
  }
}
