package dev.mallard.evm.token;

import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.contracts.TokenBridge;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.ContractState;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.Erc20Metadata;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.token.LocalToken;
import dev.mallard.family.token.RateLimit;
import dev.mallard.family.token.TokenId;
import dev.mallard.family.token.TokenMetadata;
import dev.mallard.family.token.TokenView;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.web3j.protocol.core.methods.response.Log;

/** Reads an EVM chain's TokenBridge. Closing the view closes the chain's client. */
public record EvmTokenView(DeployedChain chain) implements TokenView {
  public static EvmTokenView open(ChainDescriptor file) throws IOException {
    return new EvmTokenView(DeployedChain.connect((ChainFile) file));
  }

  @Override
  public ChainFile file() {
    return chain.file();
  }

  @Override
  public BridgeAddress bridge() {
    return file().bridge();
  }

  @Override
  public Optional<BridgeAddress> peer(RsmId remote) throws IOException {
    return Optional.of(chain.peer(number(remote))).filter(peer -> !peer.equals(BridgeAddress.ZERO));
  }

  @Override
  public List<BridgeAddress> originals() throws IOException {
    Set<BridgeAddress> tokens = new LinkedHashSet<>(List.of(BridgeAddress.ZERO));
    tokens.addAll(file().tokens());
    for (Log log : chain.events(chain.bridge(), TokenBridge.HOMEREGISTERED_EVENT).all()) {
      tokens.add(BridgeAddress.fromHex(TokenBridge.getHomeRegisteredEventFromLog(log).token));
    }
    return List.copyOf(tokens);
  }

  @Override
  public TokenMetadata metadata(BridgeAddress token) throws IOException {
    return Erc20Metadata.read(chain, token);
  }

  @Override
  public void requireToken(BridgeAddress token) throws IOException {
    if (!chain.chain().hasCode(token.toHex())) {
      throw new IOException(label(token) + " has no contract code");
    }
    var balanceOf = chain.token(token).balanceOf(bridge().toHex());
    if (Erc20Metadata.callRaw(chain.chain(), token, balanceOf).size() < Hash32.HASH_BYTES) {
      throw new IOException(
          label(token) + " is not an ERC-20 token: it does not implement balanceOf");
    }
  }

  @Override
  public TokenId originOf(BridgeAddress token) throws IOException {
    var home = ContractState.homeOf(chain.bridge(), token.toHex());
    if (home.chain().longValue() <= 0) {
      throw new IOException(label(token) + " names an invalid origin chain: " + home.chain());
    }
    return new TokenId(new RsmId(home.chain().longValue()), BridgeAddress.fromHex(home.token()));
  }

  @Override
  public Optional<LocalToken> find(TokenId token) throws IOException {
    Optional<BridgeAddress> address = chain.wrapped(number(token.chain()), token.address());
    if (token.chain().equals(id()) && isHome(token.address())) {
      address = Optional.of(token.address());
    }
    return address.isEmpty()
        ? Optional.empty()
        : Optional.of(new LocalToken(token, address.get(), metadata(address.get()), 0));
  }

  /** One registration serves all remote chains. */
  @Override
  public boolean isRegistered(BridgeAddress token, RsmId remote) throws IOException {
    return isHome(token);
  }

  private boolean isHome(BridgeAddress token) throws IOException {
    return callView(chain.bridge().isHome(token.toHex()));
  }

  @Override
  public BigInteger escrow(BridgeAddress token, RsmId remote) throws IOException {
    return callView(chain.bridge().escrowed(token.toHex(), number(remote)));
  }

  @Override
  public Optional<RateLimit> limit(BridgeAddress token, RsmId from) throws IOException {
    return chain.limit(token, number(from));
  }

  /** ERC-20 has no standard way to show an issuer's powers. */
  @Override
  public List<String> issuerWarnings(BridgeAddress token) {
    return List.of();
  }

  @Override
  public TokenMetadata shorten(TokenMetadata original) {
    return original;
  }

  @Override
  public Optional<BridgeAddress> parse(String text) {
    return Optional.empty();
  }

  @Override
  public String write(BridgeAddress token) {
    return token.toHex();
  }

  @Override
  public String label(BridgeAddress token) {
    return ChainText.token(file(), token);
  }

  private static BigInteger number(RsmId chain) {
    return BigInteger.valueOf(chain.value());
  }

  @Override
  public void close() {
    chain.close();
  }
}
