package dev.mallard.evm.client;

import static dev.mallard.chain.evm.ContractsFeature.OPENING;
import static dev.mallard.evm.client.ContractViews.ask;
import static dev.mallard.evm.client.ContractViews.askAddress;
import static dev.mallard.evm.client.ContractViews.askIfImplemented;
import static dev.mallard.evm.client.ContractViews.isSame;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.chain.evm.EvmNode;
import dev.mallard.chain.evm.RegistryReader;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.contracts.BridgedToken;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.registry.Registry;
import java.io.IOException;
import java.math.BigInteger;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import org.web3j.abi.datatypes.Event;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.tx.Contract;

/**
 * The contracts of a chain file with a client of their chain, to read their views and logs and to
 * encode calls. Closing it closes the client.
 */
public sealed class DeployedChain implements AutoCloseable permits ChainEnd, PinnedChain {
  private final ChainFile file;
  private final ChainClient chain;
  private final DefaultBlockParameter viewBlock;
  private final Outbox outbox;
  private final Inbox inbox;
  private final StakeRegistry registry;
  private final TokenBridge bridge;

  /** Views read the newest block. */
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

  /** With a client of its own; see {@link ChainClient#connect(ChainFile)}. */
  public static DeployedChain connect(ChainFile file) throws IOException {
    return new DeployedChain(file, ChainClient.connect(file));
  }

  /** The Outbox that a StakeRegistry belongs to. */
  public static BridgeAddress outboxOf(BridgeAddress registry, ChainClient chain)
      throws IOException {
    return askAddress(chain.load(StakeRegistry::load, registry.toHex()).outbox());
  }

  /** Where the contracts are. */
  public ChainFile file() {
    return file;
  }

  /** The client. */
  public ChainClient chain() {
    return chain;
  }

  /** The chain's id. */
  public RsmId id() {
    return file.id();
  }

  /** The same as contracts take it. */
  public BigInteger number() {
    return file.number();
  }

  /** Its Outbox. */
  public Outbox outbox() {
    return outbox;
  }

  /** Its Inbox. */
  public Inbox inbox() {
    return inbox;
  }

  /** Its StakeRegistry. */
  public StakeRegistry registry() {
    return registry;
  }

  /** Its TokenBridge. */
  public TokenBridge bridge() {
    return bridge;
  }

  /** Any ERC-20 token: the wrapped token's wrapper has all their functions. */
  public BridgedToken token(BridgeAddress address) {
    return load(BridgedToken::load, address);
  }

  private <T extends Contract> T load(ChainClient.WrapperLoader<T> wrapper, BridgeAddress address) {
    T contract = chain.load(wrapper, address.toHex());
    contract.setDefaultBlockParameter(viewBlock);
    return contract;
  }

  /**
   * The Outbox, the Inbox and, unless the file names none, the TokenBridge, by name. All inherit
   * the functions of the administrator and the guardian, so one wrapper serves them.
   */
  public SequencedMap<String, TokenBridge> guarded() {
    SequencedMap<String, TokenBridge> guarded = new LinkedHashMap<>();
    guarded.put("Outbox", load(TokenBridge::load, file.outbox()));
    guarded.put("Inbox", load(TokenBridge::load, file.inbox()));
    if (!file.bridge().equals(BridgeAddress.ZERO)) {
      guarded.put("TokenBridge", bridge);
    }
    return guarded;
  }

  /** The administrators of those contracts. */
  public Set<String> admins() throws IOException {
    Set<String> admins = new LinkedHashSet<>();
    for (TokenBridge contract : guarded().values()) {
      admins.add(ask(contract.admin()));
    }
    return admins;
  }

  /** An administrator, if it is a council of this chain's validators. */
  public Optional<Council> council(String admin) throws IOException {
    Council council = load(Council::load, BridgeAddress.fromHex(admin));
    return askIfImplemented(council.registry())
        .filter(named -> isSame(named, file.registry().toHex()))
        .map(named -> council);
  }

  /** An account's balance of a token; address zero is the native token. */
  public BigInteger balance(BridgeAddress token, BridgeAddress account) throws IOException {
    return token.equals(BridgeAddress.ZERO)
        ? chain.balance(account.toHex(), viewBlock)
        : ask(token(token).balanceOf(account.toHex()));
  }

  /** The wrapped token that this chain has for a token of another one. */
  public Optional<BridgeAddress> wrapped(BigInteger origin, BridgeAddress token)
      throws IOException {
    return Optional.of(askAddress(bridge.bridged(origin, token.toHex())))
        .filter(address -> !address.equals(BridgeAddress.ZERO));
  }

  /** Whether a token of this chain is the wrapped form of another chain's token. */
  public boolean isWrappedFrom(ChainFile origin, BridgeAddress token) throws IOException {
    return ask(bridge.homeOf(token.toHex())).component1().equals(origin.number());
  }

  /** How many entries the Outbox has sent to a chain. */
  public long sentTo(DeployedChain destination) throws IOException {
    return ask(outbox.stream(destination.number())).component1().longValueExact();
  }

  /** How many entries the Inbox has accepted from a chain. */
  public long acceptedFrom(DeployedChain source) throws IOException {
    return ask(inbox.stream(source.number())).component1().longValueExact();
  }

  /** The version of its contracts. */
  public ContractsVersion version() throws IOException {
    return ContractsVersion.read(chain.web3j(), file.outbox().toHex());
  }

  /** The epoch in which the stream to a chain begins; zero while that stream is not open. */
  public BigInteger firstEpoch(BigInteger remote) throws IOException {
    return ask(outbox.firstEpoch(remote));
  }

  /** The set that certifies the start of the stream to a chain; empty while it is not open. */
  public Optional<NamedTable> firstSet(RsmId remote) throws IOException {
    return RemoteSet.of(this, firstEpoch(BigInteger.valueOf(remote.value())));
  }

  /** Whether a final block has that epoch, so that no reorganisation can change it. */
  public boolean isOpenInFinalBlock(BigInteger remote) throws IOException {
    var head = new EvmNode(file.rpc(), chain.profile()).block("finalized");
    if (head.isEmpty() || head.get().ref().number() < file.deploymentBlock()) {
      return false;
    }
    var block = DefaultBlockParameter.valueOf(BigInteger.valueOf(head.get().ref().number()));
    return new DeployedChain(file, chain, block).firstEpoch(remote).signum() > 0;
  }

  /** The remote Outbox that attestations name; zero if they have the digest of version 1. */
  public BridgeAddress outboxAt(BigInteger remote) throws IOException {
    return version().has(OPENING) ? askAddress(outbox.outboxAt(remote)) : BridgeAddress.ZERO;
  }

  /** The remote TokenBridge that is bound; zero if none is. */
  public BridgeAddress peer(BigInteger remote) throws IOException {
    return askAddress(bridge.peers(remote));
  }

  /** Whether its Inbox accepts entries from another chain. */
  public boolean receivesFrom(DeployedChain source) throws IOException {
    return ask(inbox.tableEnd(source.number())).signum() != 0;
  }

  /** The present epoch in the last final block. */
  public Registry finalRegistry() throws IOException {
    return new RegistryReader(file.id(), file.registry(), List.of(file.rpc()), chain.profile())
        .read();
  }

  /** Its number. */
  public BigInteger finalEpoch() throws IOException {
    return BigInteger.valueOf(finalRegistry().table().epoch().number());
  }

  /** A contract's logs of one event since the deployment, by their first indexed arguments. */
  public EventQuery events(Contract contract, Event event, BigInteger... topics) {
    return chain
        .events(contract.getContractAddress(), event, List.of(topics))
        .since(file.deploymentBlock());
  }

  /** Whether a contract has been deployed. */
  public boolean has(Contract contract) throws IOException {
    return chain.hasCode(contract.getContractAddress());
  }

  /** An epoch's validator set, as other chains register it. */
  public byte[] tableUpdate(BigInteger epoch) throws IOException {
    return ask(registry.tableUpdate(epoch));
  }

  @Override
  public void close() {
    chain.close();
  }
}
