package dev.mallard.operations.evm.client;

import static dev.mallard.chain.evm.ContractsFeature.OPENING;

import dev.mallard.chain.BlockHead;
import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.Printable;
import dev.mallard.chain.TypedData;
import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.chain.evm.internal.contracts.CouncilReader;
import dev.mallard.chain.evm.internal.contracts.Erc20Reader;
import dev.mallard.chain.evm.internal.contracts.GuardedReader;
import dev.mallard.chain.evm.internal.contracts.InboxReader;
import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.PayoutEvent;
import dev.mallard.chain.evm.internal.contracts.PayoutReader;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.chain.model.InboxStream;
import dev.mallard.chain.model.RateLimit;
import dev.mallard.chain.model.ValidatorSet;
import dev.mallard.config.input.Amounts;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.message.Lookup;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.LongStream;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.tx.Contract;

/**
 * Mallard's contracts on one chain, as a chain file names them, with a client for that chain. It
 * reads their views and logs and encodes calls. Closing it closes the client.
 */
public sealed class DeployedChain implements ContractViews, AutoCloseable
    permits WritableChain, PinnedChain {
  /** The length at which a token's revert reason is cut, because a token can return any text. */
  private static final int REASON_CHARS_MAX = 200;

  private final ChainFile file;
  private final ChainClient chain;
  private final DefaultBlockParameter viewBlock;
  private final Outbox outbox;
  private final Inbox inbox;
  private final StakeRegistry registry;
  private final TokenBridge bridge;

  /** Creates an instance whose views read the newest block. */
  public DeployedChain(ChainFile file, ChainClient chain) {
    this(file, chain, DefaultBlockParameterName.LATEST);
  }

  DeployedChain(ChainFile file, ChainClient chain, DefaultBlockParameter viewBlock) {
    this.file = file;
    this.chain = chain;
    this.viewBlock = viewBlock;
    this.outbox = load(Outbox::load, file.outbox());
    this.inbox = load(Inbox::load, file.inbox());
    this.registry = load(StakeRegistry::load, file.registry());
    this.bridge = load(TokenBridge::load, file.bridge());
  }

  /** Returns the address of the Outbox that a StakeRegistry belongs to. */
  public static BridgeAddress outboxOf(BridgeAddress registry, ChainClient chain)
      throws IOException {
    return ContractViews.latest(chain).read(new StakeRegistryReader(registry).outbox());
  }

  public ChainFile file() {
    return file;
  }

  @Override
  public String rpcLabel() {
    return "the RPC of " + file.label() + " at " + chain.node().name();
  }

  @Override
  public ChainClient chain() {
    return chain;
  }

  @Override
  public DefaultBlockParameter viewBlock() {
    return viewBlock;
  }

  /** Returns the unit of the native token, with its symbol if that is known. */
  public Currency currency() {
    return file.currency();
  }

  public RsmId id() {
    return file.id();
  }

  /** Returns the chain id as a {@code BigInteger}, as contract wrappers take it. */
  public BigInteger number() {
    return file.number();
  }

  /**
   * Returns the Outbox's generated wrapper, which only test networks use. Other code reads through
   * {@link #outboxReader} and builds an {@link EncodedCall}.
   */
  public Outbox outbox() {
    return outbox;
  }

  public Inbox inbox() {
    return inbox;
  }

  public StakeRegistry registry() {
    return registry;
  }

  public TokenBridge bridge() {
    return bridge;
  }

  public OutboxReader outboxReader() {
    return new OutboxReader(file.outbox());
  }

  public InboxReader inboxReader() {
    return new InboxReader(file.inbox());
  }

  public StakeRegistryReader registryReader() {
    return new StakeRegistryReader(file.registry());
  }

  public TokenBridgeReader bridgeReader() {
    return new TokenBridgeReader(file.bridge());
  }

  public EncodedCall outboxCall(EncodedCall.Selection<Outbox> function) {
    return EncodedCall.toOutbox(file.outbox(), function);
  }

  public EncodedCall inboxCall(EncodedCall.Selection<Inbox> function) {
    return EncodedCall.toInbox(file.inbox(), function);
  }

  public EncodedCall registryCall(EncodedCall.Selection<StakeRegistry> function) {
    return EncodedCall.toRegistry(file.registry(), function);
  }

  public EncodedCall bridgeCall(EncodedCall.Selection<TokenBridge> function) {
    return EncodedCall.toBridge(file.bridge(), function);
  }

  /** Returns the reader of the TokenBridge's payouts. */
  public PayoutReader payouts() {
    return PayoutReader.ofBridge(id(), file.bridge());
  }

  /**
   * Returns a web3j contract wrapper for any ERC-20 token. {@code BridgedToken} serves as its type
   * because it has all ERC-20 functions.
   */
  public BridgedToken token(BridgeAddress address) {
    return load(BridgedToken::load, address);
  }

  /** Returns a contract's wrapper, whose views read the same block as those of the bridge. */
  public final <T extends Contract> T load(
      ChainClient.WrapperLoader<T> wrapper, BridgeAddress address) {
    T contract = chain.load(wrapper, address.toHex());
    contract.setDefaultBlockParameter(viewBlock);
    return contract;
  }

  /** Returns the Outbox, the Inbox and, if the file names one, the TokenBridge, by name. */
  public SequencedMap<String, GuardedReader> guardedReaders() {
    SequencedMap<String, GuardedReader> guarded = new LinkedHashMap<>();
    guarded.put("Outbox", outboxReader());
    guarded.put("Inbox", inboxReader());
    if (!file.bridge().equals(BridgeAddress.ZERO)) {
      guarded.put("TokenBridge", bridgeReader());
    }
    return guarded;
  }

  /** Returns whether tokens can have crossed the connection with a remote chain. */
  public boolean carriesTokens(BigInteger remote) throws IOException {
    return !file.bridge().equals(BridgeAddress.ZERO) && !isMessagesOnly(remote);
  }

  /** Returns the distinct administrators of the Outbox, the Inbox and the TokenBridge. */
  public Set<String> admins() throws IOException {
    Set<String> admins = new LinkedHashSet<>();
    for (GuardedReader contract : guardedReaders().values()) {
      admins.add(read(contract.admin()).toHex());
    }
    return admins;
  }

  /**
   * Returns the Council at an administrator's address, or empty if it is not a council of this
   * chain's validators.
   */
  public Optional<CouncilReader> council(String admin) throws IOException {
    BridgeAddress address = BridgeAddress.fromHex(admin);
    return isCouncilOf(this, file.registry(), address)
        ? Optional.of(new CouncilReader(address))
        : Optional.empty();
  }

  /** Returns whether the administrator of a StakeRegistry is the council of its validators. */
  public static boolean hasCouncil(BridgeAddress registry, ChainClient chain) throws IOException {
    ContractViews views = ContractViews.latest(chain);
    return isCouncilOf(
        views, registry, views.read(new OutboxReader(outboxOf(registry, chain)).admin()));
  }

  private static boolean isCouncilOf(
      ContractViews views, BridgeAddress registry, BridgeAddress admin) throws IOException {
    return views
        .readIfImplemented(new CouncilReader(admin).registry())
        .equals(Optional.of(registry));
  }

  /** Returns an account's balance of a token; address zero is the native token. */
  public BigInteger balance(BridgeAddress token, BridgeAddress account) throws IOException {
    return token.equals(BridgeAddress.ZERO)
        ? chain.balance(account.toHex(), viewBlock)
        : read(new Erc20Reader(token).balanceOf(account));
  }

  /** Returns the decimals of a token; address zero is the native token. */
  public int decimals(BridgeAddress token) throws IOException {
    return token.equals(BridgeAddress.ZERO)
        ? Amounts.NATIVE_DECIMALS
        : read(new Erc20Reader(token).decimals())
            .orElseThrow(
                () -> new IOException("token " + token.toHex() + " reports no valid decimals"));
  }

  /**
   * Like {@link #balance}, but returns the reason instead of throwing if the token's {@code
   * balanceOf} reverts or returns no number.
   *
   * @throws IOException if the RPC request fails
   */
  public Lookup<BigInteger> reportedBalance(BridgeAddress token, BridgeAddress account)
      throws IOException {
    try {
      return new Lookup.Found<>(balance(token, account));
    } catch (RefusedException reverted) {
      String reason =
          Printable.cut(Printable.of(String.valueOf(reverted.getMessage())), REASON_CHARS_MAX);
      return new Lookup.Unavailable<>("the token's balanceOf reverts (" + reason + ")");
    } catch (UndecodableException malformed) {
      return new Lookup.Unavailable<>("the token's balanceOf returns no number");
    }
  }

  /**
   * Returns this chain's wrapped token for a token of another chain, or empty if none is
   * registered.
   */
  public Optional<BridgeAddress> wrapped(BigInteger origin, BridgeAddress token)
      throws IOException {
    return Optional.of(read(bridgeReader().bridged(origin, token)))
        .filter(address -> !address.equals(BridgeAddress.ZERO));
  }

  /** Returns the rate limit on a token's payouts for transfers from a chain, if there is one. */
  public Optional<RateLimit> limit(BridgeAddress token, BigInteger from) throws IOException {
    return Optional.of(read(bridgeReader().limitOf(token, from)))
        .filter(set -> set.capacity().signum() != 0);
  }

  /** Returns the number of entries that the Inbox has accepted from a chain. */
  public long acceptedFrom(DeployedChain source) throws IOException {
    return inboxStream(source.id()).accepted().count();
  }

  /**
   * Returns the time, in epoch seconds, until which the Inbox stores an entry for a retry after a
   * failed execution; zero if the Inbox does not store it.
   */
  public BigInteger keptUntil(RsmId source, OutboxEntry entry) throws IOException {
    return read(inboxReader().kept(InboxReader.keyOf(source, entry)));
  }

  /** Returns the version of the deployed contracts. */
  public ContractsVersion version() throws IOException {
    CheckedVersion checked = chain.checkedVersion();
    return checked.holdsFor(file.outbox()) ? checked.version() : chain.versionOf(file.outbox());
  }

  /**
   * Returns the epoch in which the stream to a chain begins, or zero while that stream is not open.
   */
  public BigInteger firstEpoch(BigInteger remote) throws IOException {
    return read(outboxReader().firstEpoch(remote));
  }

  /**
   * Returns the validator set that certifies the start of the stream to a chain, or empty while
   * that stream is not open.
   */
  public Optional<NamedTable> firstSet(RsmId remote) throws IOException {
    return RemoteSet.of(this, firstEpoch(BigInteger.valueOf(remote.value())));
  }

  public final Optional<BlockHead> finalizedHead() throws IOException {
    return new EvmNode(file.rpc(), chain.profile()).block("finalized");
  }

  /**
   * Returns whether the stream to a chain is open in a finalized block, so that no reorg can change
   * its first epoch.
   */
  public boolean isOpenInFinalBlock(BigInteger remote) throws IOException {
    var head = finalizedHead();
    if (head.isEmpty() || head.get().ref().number() < file.deploymentBlock()) {
      return false;
    }
    var block = DefaultBlockParameter.valueOf(BigInteger.valueOf(head.get().ref().number()));
    return new DeployedChain(file, chain, block).firstEpoch(remote).signum() > 0;
  }

  /**
   * Returns the address of a remote chain's Outbox, as recorded when the stream to that chain was
   * opened. Attestations from that chain include this address. It is zero if the stream is not
   * open, or if it uses version 1 attestations, which include no Outbox address.
   */
  public BridgeAddress outboxAt(BigInteger remote) throws IOException {
    try {
      return read(outboxReader().outboxAt(remote));
    } catch (IOException failed) {
      // Old contracts lack this view. The version is checked only after a failure, because reading
      // it downloads the Outbox's code.
      if (version().has(OPENING)) {
        throw failed;
      }
      return BridgeAddress.ZERO;
    }
  }

  /**
   * Returns the address of a remote chain's TokenBridge as registered in the local TokenBridge, or
   * zero if none is registered.
   */
  public BridgeAddress peer(BigInteger remote) throws IOException {
    return read(bridgeReader().peers(remote));
  }

  /**
   * Returns whether no token can have crossed to or from a remote chain, because the TokenBridge
   * has no peer there. Returns false if that is unknown, so that holders miss no warning.
   */
  public boolean isMessagesOnly(BigInteger remote) {
    try {
      return !file.bridge().equals(BridgeAddress.ZERO) && peer(remote).equals(BridgeAddress.ZERO);
    } catch (IOException unknown) {
      return false;
    }
  }

  /** Returns whether the Inbox has registered a validator set for the given chain. */
  public boolean receivesFrom(DeployedChain source) throws IOException {
    return receivesFrom(source.id());
  }

  /** Returns whether the Inbox has registered a validator set for the chain with this id. */
  public boolean receivesFrom(RsmId source) throws IOException {
    return inboxStream(source).isConnected();
  }

  /** Returns how far the Inbox has accepted the stream from a chain. */
  public InboxStream inboxStream(RsmId source) throws IOException {
    return read(inboxReader().stream(BigInteger.valueOf(source.value())));
  }

  /**
   * Returns when the Inbox stops trusting a chain's validator set, or empty if it has none. The
   * contract returns zero both for an unknown chain and for a set whose expiry is zero, so that
   * case needs a second read.
   */
  public Optional<Instant> trustedUntil(RsmId source) throws IOException {
    BigInteger end = read(inboxReader().tableEnd(BigInteger.valueOf(source.value())));
    return end.signum() != 0 || receivesFrom(source)
        ? Optional.of(ChainTime.instant(end))
        : Optional.empty();
  }

  /**
   * Reads the current epoch and its validator set from the StakeRegistry at the newest finalized
   * block.
   */
  public Registry finalRegistry() throws IOException {
    return new RegistryReader(file.id(), file.registry(), List.of(file.rpc()), chain.profile())
        .read();
  }

  /** Returns the members of the current validator set; none before the first epoch. */
  public List<ValidatorSet.Member> validators() throws IOException {
    BigInteger epoch = read(registryReader().epoch());
    return epoch.signum() == 0 ? List.of() : read(registryReader().table(epoch)).members();
  }

  /** Returns the current epoch's number as of the newest finalized block. */
  public BigInteger finalEpoch() throws IOException {
    return BigInteger.valueOf(finalRegistry().table().epoch().number());
  }

  /**
   * Returns a query for a contract's logs of one event since the deployment, filtered by their
   * leading indexed arguments.
   */
  public EventQuery events(BridgeAddress contract, Event event, BigInteger... topics) {
    return chain.events(contract.toHex(), event, List.of(topics)).since(file.deploymentBlock());
  }

  /**
   * Returns a query for the logs of some kinds of payout events since the deployment, filtered by
   * their leading indexed arguments.
   */
  public EventQuery events(PayoutReader payouts, List<PayoutEvent.Kind> kinds, long... topics) {
    List<List<Hash32>> filter = new ArrayList<>();
    filter.add(kinds.stream().map(PayoutEvent.Kind::topic).toList());
    LongStream.of(topics).forEach(topic -> filter.add(List.of(Hash32.of(TypedData.word(topic)))));
    return new EventQuery(
        chain, chain.blocks().logs(List.of(payouts.contract()), filter), file.deploymentBlock());
  }

  /** Returns whether the contract has been deployed. */
  public boolean isDeployed(BridgeAddress contract) throws IOException {
    return chain.hasCode(contract.toHex());
  }

  /** Returns an epoch's validator set, in the encoding with which other chains register it. */
  public byte[] tableUpdate(BigInteger epoch) throws IOException {
    return read(registryReader().tableUpdate(epoch)).toArray();
  }

  @Override
  public void close() {
    chain.close();
  }
}
