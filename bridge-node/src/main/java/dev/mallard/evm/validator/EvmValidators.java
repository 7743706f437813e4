package dev.mallard.evm.validator;

import dev.mallard.chain.evm.ChainProfile;
import dev.mallard.config.NodeConfig;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainClient;
import dev.mallard.evm.client.NativeToken;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.validator.Earnings;
import dev.mallard.family.validator.FeeLedger;
import dev.mallard.family.validator.ValidatorRegistry;
import dev.mallard.family.validator.Validators;
import dev.mallard.keys.BridgeKey;
import dev.mallard.provider.EvmChain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The EVM operations for joining, leaving and listing the validator set. */
public final class EvmValidators implements Validators {
  @Override
  public Optional<String> whyUnsupported(Validators.Feature feature) {
    return Optional.empty();
  }

  @Override
  public ValidatorRegistry open(NodeConfig.Chain chain) throws IOException {
    return open(chain, List.of());
  }

  @Override
  public ValidatorRegistry open(NodeConfig.Chain chain, List<ChainDescriptor> files)
      throws IOException {
    EvmChain contracts = EvmChain.require(chain);
    ChainClient client =
        ChainClient.connect(
            contracts.rpcUrls().getFirst(), contracts.profile(), contracts.outbox());
    ChainFile.find(ChainFile.among(files), chain.id())
        .map(NativeToken::currency)
        .ifPresent(client::setCurrency);
    return new EvmRegistry(client, contracts.registry());
  }

  @Override
  public ValidatorRegistry open(ChainDescriptor chain) throws IOException {
    ChainClient client = ChainClient.connect(chain.rpc(), profile(chain));
    client.setCurrency(NativeToken.currency((ChainFile) chain));
    return new EvmRegistry(client, chain.registry());
  }

  @Override
  public String authorization(
      ChainDescriptor chain,
      BridgeAddress validator,
      BridgeAddress owner,
      Optional<BridgeKey> signer) {
    Authorization unsigned =
        new Authorization(
            chain.id(),
            chain.registry(),
            validator,
            owner,
            Instant.now().getEpochSecond(),
            Optional.empty());
    return signer.map(unsigned::signedBy).orElse(unsigned).toJson();
  }

  @Override
  public FeeLedger openFees(
      RsmId chain, BridgeAddress inbox, URI rpc, Optional<ChainDescriptor> file)
      throws IOException {
    ChainClient client =
        ChainClient.connect(rpc, file.map(EvmValidators::profile).orElse(ChainProfile.NONE));
    if (client.chainId() != chain.value()) {
      client.close();
      throw new IOException("its RPC serves chain " + client.chainId() + ": check the address");
    }
    file.ifPresent(known -> client.setCurrency(NativeToken.currency((ChainFile) known)));
    return new OutboxFees(client, inbox);
  }

  private static ChainProfile profile(ChainDescriptor chain) {
    return ((ChainFile) chain).profile();
  }

  private record OutboxFees(ChainClient client, BridgeAddress inbox) implements FeeLedger {
    @Override
    public List<RsmId> earners() throws IOException {
      return FeeAccount.earners(client, inbox);
    }

    @Override
    public Earnings earnings(RsmId validatorChain, BridgeAddress key) throws IOException {
      return new FeeAccount(client, inbox, validatorChain, key);
    }

    @Override
    public void close() {
      client.close();
    }
  }
}
