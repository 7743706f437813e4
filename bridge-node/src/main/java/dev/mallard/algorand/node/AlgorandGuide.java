package dev.mallard.algorand.node;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.algorand.node.MessageTerms.Recipient;
import dev.mallard.algorand.port.AlgorandDeployment;
import dev.mallard.chain.MessageId;
import dev.mallard.chain.Printable;
import dev.mallard.chain.algorand.AlgorandNotation;
import dev.mallard.chain.algorand.internal.algod.AlgodException;
import dev.mallard.chain.algorand.internal.app.ShortAddresses;
import dev.mallard.chain.algorand.internal.codec.Address;
import dev.mallard.family.Deployment;
import dev.mallard.family.model.Access;
import dev.mallard.family.node.FamilyGuide;
import dev.mallard.family.node.ReadLimit;
import dev.mallard.family.quote.TransferTerms;
import dev.mallard.guide.BridgeDirectory;
import dev.mallard.guide.MessageDetails;
import dev.mallard.guide.Quote;
import dev.mallard.guide.QuoteRequest;
import dev.mallard.guide.StreamWarning;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.io.UncheckedIOException;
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
  private final List<AssetDirectory> directories;
  private final ReadLimit transactionReads = new ReadLimit(TRANSACTION_READS_MAX);

  AlgorandGuide(List<AlgorandChainFile> files) {
    this.files = List.copyOf(files);
    this.algods = files.stream().map(ChainAccess::new).toList();
    this.directories =
        files.stream().map(file -> new AssetDirectory(file, access(file.id()))).toList();
  }

  @Override
  public List<RsmId> chains() {
    return files.stream().map(AlgorandChainFile::id).toList();
  }

  @Override
  public BridgeDirectory deployment() {
    boolean isComplete = true;
    for (AssetDirectory directory : directories) {
      isComplete &= directory.refresh();
    }
    return new BridgeDirectory(
        directories.stream().map(AssetDirectory::describe).toList(),
        directories.stream().flatMap(directory -> directory.tokens().stream()).toList(),
        isComplete,
        Map.of());
  }

  @Override
  public Deployment escrowView(RsmId chain) {
    try {
      return AlgorandDeployment.open(access(chain).file(), Access.THIRD_PARTIES);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public Quote quote(QuoteRequest request) throws IOException {
    return quoteTo(this, request);
  }

  @Override
  public TransferTerms transferTerms(RsmId chain) {
    return new AlgorandTransferTerms(files.get(chains().indexOf(chain)).family(), access(chain));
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
  public List<URI> browserRpcs() {
    return files.stream().map(AlgorandChainFile::publicRpc).toList();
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
    if (chain.apps().contains(id)) {
      return Recipient.PART_OF_BRIDGE;
    }
    try {
      var _ = chain.algod().application(id);
      return Recipient.APPLICATION;
    } catch (AlgodException.NotFound absent) {
      return Recipient.NO_APPLICATION;
    }
  }
}
