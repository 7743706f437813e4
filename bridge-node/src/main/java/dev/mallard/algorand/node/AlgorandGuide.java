package dev.mallard.algorand.node;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.algorand.node.MessageTerms.Recipient;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.Printable;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.app.ShortAddresses;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.chain.spi.Notation;
import dev.mallard.family.node.FamilyGuide;
import dev.mallard.family.node.ReadLimit;
import dev.mallard.guide.BridgeDirectory;
import dev.mallard.guide.EscrowCover;
import dev.mallard.guide.MessageDetails;
import dev.mallard.guide.Quote;
import dev.mallard.guide.QuoteRequest;
import dev.mallard.guide.StreamWarning;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The guide to Algorand networks. It reads the applications through the algods in the chain files.
 */
final class AlgorandGuide implements FamilyGuide {
  /** An algod searches up to 1,000 blocks for a transaction. */
  private static final int TRANSACTION_READS_MAX = 2;

  private final List<AlgorandChainFile> files;
  private final List<ChainAccess> algods;
  private final ReadLimit transactionReads = new ReadLimit(TRANSACTION_READS_MAX);

  AlgorandGuide(List<AlgorandChainFile> files) {
    this.files = List.copyOf(files);
    this.algods = files.stream().map(ChainAccess::new).toList();
  }

  @Override
  public List<RsmId> chains() {
    return files.stream().map(AlgorandChainFile::id).toList();
  }

  @Override
  public BridgeDirectory deployment() {
    return new BridgeDirectory(
        files.stream().map(AlgorandGuide::describe).toList(), List.of(), true, Map.of());
  }

  /** The applications hold no tokens in escrow. */
  @Override
  public EscrowCover.Overview escrow() {
    return new EscrowCover.Overview(List.of(), true);
  }

  @Override
  public Quote quote(QuoteRequest request) throws IOException {
    return quoteTo(this, request);
  }

  @Override
  public Quote quoteSending(QuoteRequest.OfMessage message) throws IOException {
    ChainAccess source = access(message.from());
    Optional<ConnectionState> state = source.connection(message.to());
    if (state.isEmpty()) {
      return Quote.refused(new StreamWarning(message.stream()).notConnected());
    }
    // An application that sends passes on the payment of its user, who is unknown.
    Optional<Address> payer =
        message
            .accountText()
            .filter(text -> new AlgorandNotation().parseContract(text).isEmpty())
            .map(Address::parse);
    Optional<BigInteger> spendable =
        payer.isEmpty()
            ? Optional.empty()
            : Optional.of(
                BigInteger.valueOf(source.chain().algod().account(payer.get()).spendable()));
    return new MessageTerms(message, state.get()).sending(spendable);
  }

  @Override
  public List<Quote.Warning> checkDelivery(QuoteRequest.OfMessage message) throws IOException {
    ChainAccess destination = access(message.to());
    Optional<ConnectionState> state = destination.connection(message.from());
    if (state.isEmpty()) {
      return List.of(new StreamWarning(message.stream()).notConnected());
    }
    Recipient recipient =
        message.recipient().isEmpty()
            ? Recipient.UNKNOWN
            : recipient(destination.chain(), message.recipient().get());
    return new MessageTerms(message, state.get()).delivery(recipient);
  }

  @Override
  public Optional<MessageDetails> readSending(MessageId id, Hash32 sentIn) throws IOException {
    AlgorandChain source = access(id.stream().source()).chain();
    return transactionReads.run(() -> new MessageTransactions(source, id).sending(sentIn));
  }

  @Override
  public MessageDetails readDelivery(
      MessageId id, MessageDetails sent, Optional<Hash32> deliveredIn) throws IOException {
    AlgorandChain destination = access(id.stream().destination()).chain();
    return transactionReads.run(
        () -> new MessageTransactions(destination, id).delivery(sent, deliveredIn));
  }

  /** An application gives its reason as plain text. */
  @Override
  public Revert explain(Bytes data) {
    return new Revert(
        "Error", "it says: " + Printable.of(new String(data.toArray(), StandardCharsets.US_ASCII)));
  }

  @Override
  public void close() {}

  private ChainAccess access(RsmId chain) {
    return algods.get(chains().indexOf(chain));
  }

  private static Recipient recipient(AlgorandChain chain, BridgeAddress address)
      throws IOException {
    long id = ShortAddresses.applicationId(address).orElse(0);
    if (id <= 0) {
      return Recipient.NO_APPLICATION;
    }
    if (chain.apps().program(id).isPresent()) {
      return Recipient.PART_OF_BRIDGE;
    }
    try {
      var _ = chain.algod().application(id);
      return Recipient.APPLICATION;
    } catch (AlgodException.NotFound absent) {
      return Recipient.NO_APPLICATION;
    }
  }

  private static BridgeDirectory.Chain describe(AlgorandChainFile file) {
    Notation notation = new AlgorandNotation();
    return new BridgeDirectory.Chain(
        file.id(),
        file.name(),
        file.publicRpc().toString(),
        file.outbox(),
        file.inbox(),
        file.registry(),
        BridgeAddress.ZERO,
        new BridgeDirectory.Currency(
            file.listing().nativeSymbol().orElse(AlgorandChain.ALGO.label()),
            file.listing().nativeName().orElse("Algo"),
            AlgorandChain.ALGO.decimals()),
        file.listing().explorer().map(URI::toString),
        Optional.empty(),
        file.family(),
        Optional.of(
            new BridgeDirectory.Contracts(
                notation.address(file.outbox()),
                notation.address(file.inbox()),
                notation.address(file.registry()))));
  }
}
