package dev.mallard.evm.transfer;

import dev.mallard.chain.MessageId;
import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.ExpiringCache;
import dev.mallard.evm.client.NativeToken;
import dev.mallard.evm.message.MessageReceipts;
import dev.mallard.evm.port.EvmDeployment;
import dev.mallard.family.Deployment;
import dev.mallard.family.node.FamilyGuide;
import dev.mallard.family.quote.TransferTerms;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.guide.BridgeDirectory;
import dev.mallard.guide.MessageDetails;
import dev.mallard.guide.Quote;
import dev.mallard.guide.QuoteRequest;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;

/**
 * The {@code BridgeGuide} for EVM chains. It reads the contracts through the RPC endpoints in the
 * chain files.
 */
public final class QuoteService implements FamilyGuide {
  private static final Duration NAME_TTL = Duration.ofMinutes(10);
  private static final int NAMES_MAX = 4_096;

  /**
   * How long a request for the token list waits for the background scans of the chains' logs.
   * Tokens that are found later appear in a later response.
   */
  private static final Duration SCAN_TIMEOUT = Duration.ofSeconds(4);

  private static final ContractErrors ERRORS = new ContractErrors();

  private final List<DeployedChain> chains;
  private final MessageReceipts receipts;
  private final List<TokenScan> scans;
  private final ExpiringCache<BridgeDirectory.ChainAddress, TokenMetadata> names =
      new ExpiringCache<>(NAME_TTL, NAMES_MAX, System::nanoTime);
  private final Map<String, String> abis =
      Map.of(
          "outbox",
          abiOf(Outbox.class),
          "inbox",
          abiOf(Inbox.class),
          "bridge",
          abiOf(TokenBridge.class));
  private final List<EvmTransferTerms> terms;

  private QuoteService(List<DeployedChain> chains) {
    this.chains = chains;
    this.terms = chains.stream().map(EvmTransferTerms::new).toList();
    this.scans = chains.stream().map(chain -> new TokenScan(chain.file())).toList();
    this.receipts = new MessageReceipts(this::chain);
  }

  /** Creates the service without sending a request. */
  public static QuoteService open(List<ChainFile> files) {
    return new QuoteService(files.stream().map(QuoteService::open).toList());
  }

  private static DeployedChain open(ChainFile file) {
    return new DeployedChain(file, ChainClient.openForThirdParties(file.id().value(), file.rpc()));
  }

  private static String abiOf(Class<?> contract) {
    String name = contract.getSimpleName() + ".abi";
    try (InputStream in = contract.getResourceAsStream(name)) {
      if (in == null) {
        throw new IllegalStateException("the build lacks " + name);
      }
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new IllegalStateException("the jar with " + name + " cannot be read", e);
    }
  }

  @Override
  public List<RsmId> chains() {
    return chains.stream().map(DeployedChain::id).toList();
  }

  @Override
  public BridgeDirectory deployment() {
    long end = System.nanoTime() + SCAN_TIMEOUT.toNanos();
    for (TokenScan started : scans.stream().filter(TokenScan::start).toList()) {
      started.await(Duration.ofNanos(end - System.nanoTime()));
    }
    boolean isScanned = scans.stream().allMatch(TokenScan::isComplete);
    TokenList tokens = new TokenList(chains, names);
    List<BridgeDirectory.Token> listed = new ArrayList<>();
    for (int i = 0; i < chains.size(); i++) {
      listed.addAll(tokens.read(chains.get(i), scans.get(i).tokens()));
    }
    return new BridgeDirectory(
        chains.stream().map(chain -> describe(chain.file(), listed)).toList(),
        listed,
        isScanned && tokens.isComplete(),
        abis);
  }

  @Override
  public BridgeDirectory complete(BridgeDirectory all) {
    TokenList reader = new TokenList(chains, names);
    List<BridgeDirectory.Token> tokens = reader.complete(all.tokens());
    return new BridgeDirectory(
        all.chains().stream()
            .map(listed ->
                chains().contains(listed.id())
                    ? describe(chain(listed.id()).file(), tokens)
                    : listed)
            .toList(),
        tokens,
        all.isComplete() && reader.isComplete(),
        all.abis());
  }

  @Override
  public Deployment escrowView(RsmId id) {
    return new EvmDeployment(chain(id));
  }

  /**
   * Returns a chain's description for dapps. The native token's name comes from the chain file or,
   * failing that, from its wrapped token. If neither has one, a placeholder is used.
   */
  public static BridgeDirectory.Chain describe(ChainFile file, List<BridgeDirectory.Token> tokens) {
    BridgeDirectory.ChainAddress place =
        new BridgeDirectory.ChainAddress(file.id(), BridgeAddress.ZERO);
    TokenMetadata currency = NativeToken.declared(file);
    for (BridgeDirectory.Token token : tokens) {
      if (token.home().equals(place)) {
        currency =
            currency.or(new TokenMetadata(token.name(), token.symbol(), currency.decimals()));
      }
    }
    currency = currency.or(NativeToken.orPlaceholder(file));
    return new BridgeDirectory.Chain(
        file.id(),
        file.name(),
        file.publicRpc().toString(),
        file.outbox(),
        file.inbox(),
        file.registry(),
        file.bridge(),
        new BridgeDirectory.Currency(
            currency.symbol(), currency.name(), currency.decimals().orElseThrow()),
        file.listing().explorer().map(URI::toString),
        file.gateway(),
        file.family(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  @Override
  public Optional<MessageDetails> readSending(MessageId id, Hash32 sentIn) throws IOException {
    return receipts.sending(id, sentIn);
  }

  @Override
  public MessageDetails readDelivery(
      MessageId id, MessageDetails sent, Optional<Hash32> deliveredIn) throws IOException {
    return receipts.delivery(id, sent, deliveredIn);
  }

  @Override
  public Quote quoteSending(QuoteRequest.OfMessage message) throws IOException {
    DeployedChain source = chain(message.from());
    return MessageQuote.sending(message, source)
        .withWarnings(MessageQuote.trust(message.stream(), source).stream().toList());
  }

  @Override
  public List<Quote.Warning> checkDelivery(QuoteRequest.OfMessage message) throws IOException {
    DeployedChain destination = chain(message.to());
    List<Quote.Warning> warnings = new ArrayList<>(MessageQuote.delivery(message, destination));
    MessageQuote.trust(message.stream(), destination).ifPresent(warnings::add);
    return warnings;
  }

  @Override
  public Revert explain(Bytes data) {
    return new Revert(ERRORS.nameOf(data.toArrayUnsafe()), ERRORS.explain(data.toArrayUnsafe()));
  }

  @Override
  public Quote quote(QuoteRequest request) throws IOException {
    return request instanceof QuoteRequest.OfMessage message
        ? MessageQuote.read(message, chain(message.from()), chain(message.to()))
        : quoteTo(this, request);
  }

  @Override
  public TransferTerms transferTerms(RsmId chain) {
    return terms.get(chains().indexOf(chain));
  }

  private DeployedChain chain(RsmId id) {
    return chains.stream().filter(chain -> chain.id().equals(id)).findAny().orElseThrow();
  }

  @Override
  public void close() {
    scans.forEach(TokenScan::close);
    chains.forEach(DeployedChain::close);
  }
}
