package dev.mallard.operations.evm.port;

import static dev.mallard.operations.evm.port.EvmDeployment.number;

import dev.mallard.chain.evm.internal.contracts.Erc20Reader;
import dev.mallard.chain.evm.internal.contracts.TokenBridgeReader;
import dev.mallard.chain.model.Payout;
import dev.mallard.chain.model.RateLimit;
import dev.mallard.chain.model.TokenId;
import dev.mallard.contracts.TokenBridge;
import dev.mallard.operations.evm.admin.EvmFirstLimit;
import dev.mallard.operations.evm.admin.RebasingTokens;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.Erc20Metadata;
import dev.mallard.operations.evm.transfer.DelayedPayouts;
import dev.mallard.operations.evm.transfer.EvmTransferTerms;
import dev.mallard.operations.evm.transfer.TokenList;
import dev.mallard.operations.evm.transfer.TokenSender;
import dev.mallard.operations.family.TokenBridgePort;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.claim.LoggedEntry;
import dev.mallard.operations.family.model.claim.TransferEntry;
import dev.mallard.operations.family.model.guide.Quote;
import dev.mallard.operations.family.model.guide.TransferRequest;
import dev.mallard.operations.family.model.token.LocalToken;
import dev.mallard.operations.family.model.token.TokenInspection;
import dev.mallard.operations.family.model.token.TokenListing;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.token.TokenSupply;
import dev.mallard.operations.family.model.transfer.Inbound;
import dev.mallard.operations.family.model.transfer.Outbound;
import dev.mallard.operations.family.model.transfer.TransferPlan;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.web3j.protocol.core.methods.response.Log;

/** Reads the TokenBridge of an EVM chain. */
record EvmTokenBridge(DeployedChain chain, EvmTransferTerms terms, TokenList tokens)
    implements TokenBridgePort {
  /**
   * The customary burn address. A donor who covers a shortfall of the escrow deposits tokens with
   * this recipient, so that the wrapped tokens are never redeemed.
   */
  private static final BridgeAddress DEAD =
      BridgeAddress.fromHex("0x000000000000000000000000000000000000dead");

  @Override
  public BridgeAddress address() {
    return chain.file().bridge();
  }

  @Override
  public Optional<BridgeAddress> peer(RsmId remote) throws IOException {
    return Optional.of(chain.peer(number(remote))).filter(peer -> !peer.equals(BridgeAddress.ZERO));
  }

  @Override
  public long arrivalGas(RsmId destination) throws IOException {
    return chain.read(chain.bridgeReader().arrivalGas(number(destination)));
  }

  @Override
  public List<BridgeAddress> originals() throws IOException {
    Set<BridgeAddress> tokens = new LinkedHashSet<>(List.of(BridgeAddress.ZERO));
    tokens.addAll(chain.file().tokens());
    for (Log log : chain.events(chain.file().bridge(), TokenBridge.HOMEREGISTERED_EVENT).all()) {
      tokens.add(TokenBridgeReader.HOME_REGISTERED.decode(log));
    }
    return List.copyOf(tokens);
  }

  @Override
  public TokenMetadata metadata(BridgeAddress token) throws IOException {
    return Erc20Metadata.read(chain, token);
  }

  /**
   * Checks that an address is an ERC-20 token, and reads its supply. It reports no powers of the
   * issuer, because ERC-20 has no standard way to show them.
   */
  @Override
  public TokenInspection inspect(BridgeAddress token) throws IOException {
    if (token.equals(BridgeAddress.ZERO)) {
      return TokenInspection.NATIVE;
    }
    if (!chain.chain().hasCode(token.toHex())) {
      return new TokenInspection(Optional.empty(), Optional.of("has no contract code"));
    }
    ContractViews views = ContractViews.latest(chain.chain());
    Erc20Reader reader = new Erc20Reader(token);
    TokenSupply supply =
        views
            .readIfImplemented(reader.totalSupply())
            .map(total -> new TokenSupply(total, Optional.empty()))
            .orElse(TokenSupply.UNKNOWN);
    Optional<String> defect =
        views.readIfImplemented(reader.balanceOf(address())).isPresent()
            ? Optional.empty()
            : Optional.of("is not an ERC-20 token: it does not implement balanceOf");
    return new TokenInspection(Optional.of(supply), defect);
  }

  @Override
  public Optional<String> escrowObjection(BridgeAddress token) throws IOException {
    return RebasingTokens.objection(chain.chain(), token);
  }

  @Override
  public TokenId originOf(BridgeAddress token) throws IOException {
    return chain
        .read(chain.bridgeReader().homeOf(token))
        .orElseThrow(() ->
            new IOException(
                "token "
                    + token.toHex()
                    + " of "
                    + chain.file().label()
                    + " names an invalid origin chain"));
  }

  @Override
  public Optional<LocalToken> find(TokenId token) throws IOException {
    Optional<BridgeAddress> address = addressOf(token);
    return address.isEmpty()
        ? Optional.empty()
        : Optional.of(new LocalToken(token, address.get(), metadata(address.get()), 0));
  }

  @Override
  public Optional<LocalToken> findForPayout(TokenId token) throws IOException {
    return addressOf(token)
        .map(address -> new LocalToken(token, address, TokenMetadata.UNKNOWN, 0));
  }

  private Optional<BridgeAddress> addressOf(TokenId token) throws IOException {
    Optional<BridgeAddress> wrapped = chain.wrapped(number(token.chain()), token.address());
    boolean isOriginal =
        token.chain().equals(chain.id())
            && chain.read(chain.bridgeReader().isHome(token.address()));
    return isOriginal ? Optional.of(token.address()) : wrapped;
  }

  /**
   * Returns whether the token is registered for deposits. One registration serves all remote
   * chains, and only a registered token can have tokens in escrow.
   */
  @Override
  public boolean acceptsDeposits(BridgeAddress token, RsmId remote) throws IOException {
    return chain.read(chain.bridgeReader().isHome(token));
  }

  @Override
  public BigInteger escrowed(BridgeAddress token, RsmId remote) throws IOException {
    return chain.read(chain.bridgeReader().escrowed(token, number(remote)));
  }

  /**
   * Returns how much less of a token the TokenBridge holds than it owes. A payout between reading
   * the debt and the balance would look like a shortfall, so the debt is then read again.
   */
  @Override
  public BigInteger shortfall(BridgeAddress token) throws IOException {
    BigInteger owed = owed(token);
    BigInteger held = chain.balance(token, address());
    return owed.compareTo(held) <= 0
        ? BigInteger.ZERO
        : owed(token).subtract(held).max(BigInteger.ZERO);
  }

  @Override
  public BigInteger abandoned(BridgeAddress wrapped) throws IOException {
    return chain.balance(wrapped, DEAD);
  }

  private BigInteger owed(BridgeAddress token) throws IOException {
    // The delayed payouts are read before the escrow, so that a payout which is delayed between the
    // reads is not counted twice.
    BigInteger owed = new DelayedPayouts(chain).recentAmount(token);
    for (BigInteger remote : chain.connectedChains(chain.outboxReader())) {
      owed = owed.add(chain.read(chain.bridgeReader().escrowed(token, remote)));
    }
    return owed;
  }

  @Override
  public Optional<RateLimit> limit(BridgeAddress token, RsmId from) throws IOException {
    return chain.limit(token, number(from));
  }

  @Override
  public boolean wasLimitSet(TokenId token, RsmId from) throws IOException {
    return new EvmFirstLimit(chain, token, number(from)).wasEverSet();
  }

  @Override
  public Optional<Outbound> quoteSending(TransferRequest request, int accountBytes)
      throws IOException {
    return terms.outbound(request, accountBytes);
  }

  @Override
  public Optional<Inbound> quoteArrival(TransferRequest request, Outbound sent) throws IOException {
    return terms.inbound(request, sent);
  }

  @Override
  public TransferPlan planTransfer(
      TransferRequest request, ChainDescriptor destination, Quote.Price price) throws IOException {
    return new TokenSender(chain).plan(request, destination);
  }

  @Override
  public TokenListing listTokens() {
    return tokens.originals();
  }

  @Override
  public TokenListing listForms(Map<TokenId, TokenMetadata> wanted) {
    return tokens.forms(wanted);
  }

  @Override
  public Optional<TransferEntry> transferIn(LoggedEntry entry) {
    return TransferEntry.in(entry, address());
  }

  @Override
  public List<Payout> payoutsOf(Payout.Selection selection) throws IOException {
    return new DelayedPayouts(chain).waiting(selection);
  }

  @Override
  public Optional<String> releaseObstacle(Payout payout) throws IOException {
    return new DelayedPayouts(chain, payout.route()).obstacle(payout);
  }
}
