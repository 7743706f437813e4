package dev.mallard.algorand.validator;

import dev.mallard.algorand.client.AlgorandChain;
import dev.mallard.algorand.client.AlgorandChainFile;
import dev.mallard.config.NodeConfig;
import dev.mallard.family.chain.ChainDescriptor;
import dev.mallard.family.validator.Earnings;
import dev.mallard.family.validator.FeeLedger;
import dev.mallard.family.validator.ValidatorRegistry;
import dev.mallard.family.validator.Validators;
import dev.mallard.keys.BridgeKey;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** The Algorand operations for joining, leaving and listing the validator set. */
public final class AlgorandValidators implements Validators {
  static final String NO_KEY_ROTATION =
      "Algorand's registry cannot move a bond to another key. Run `mallard validator join` with"
          + " the new key's node.toml and a new bond. Once that node validates, or at once if the old"
          + " key has leaked, run `mallard validator leave` with the old node.toml; withdraw the old"
          + " bond after unbonding";
  static final String NO_AUTHORIZATIONS =
      "Algorand's registry takes no authorizations, because only bonded ALGO counts: the owner"
          + " joins with `mallard validator join --bond ALGO --key OWNER.json`";

  @Override
  public Optional<String> whyUnsupported(Validators.Feature feature) {
    return Optional.of(
        switch (feature) {
          case KEY_ROTATION -> NO_KEY_ROTATION;
          case AUTHORIZATIONS -> NO_AUTHORIZATIONS;
          case KEY_REUSE_SEARCH ->
              "on Algorand there is no search to skip: omit the option, and use the key on no"
                  + " other Algorand network";
          case FEE_HISTORY ->
              "Algorand keeps no fees by epoch. A share by stake that is unclaimed when the epoch"
                  + " ends passes to the next validator set; fees for deliveries stay, and are"
                  + " shown until they are claimed";
        });
  }

  @Override
  public ValidatorRegistry open(NodeConfig.Chain chain) throws IOException {
    return new AlgorandRegistry(AlgorandChain.connect(chain));
  }

  @Override
  public ValidatorRegistry open(ChainDescriptor chain) throws IOException {
    return new AlgorandRegistry(AlgorandChain.connect((AlgorandChainFile) chain));
  }

  @Override
  public String authorization(
      ChainDescriptor chain,
      BridgeAddress validator,
      BridgeAddress owner,
      Optional<BridgeKey> signer)
      throws IOException {
    throw new IOException(NO_AUTHORIZATIONS);
  }

  @Override
  public FeeLedger openFees(
      RsmId chain, BridgeAddress inbox, URI rpc, Optional<ChainDescriptor> file)
      throws IOException {
    if (file.isEmpty()) {
      throw new IOException(
          "its genesis hash is not configured: give the chain's file with --chain");
    }
    return new OutboxFees(AlgorandChain.connect(((AlgorandChainFile) file.get()).withRpc(rpc)));
  }

  private record OutboxFees(AlgorandChain chain) implements FeeLedger {
    @Override
    public List<RsmId> earners() throws IOException {
      return chain.reader().globals().destinations();
    }

    @Override
    public Earnings earnings(RsmId validatorChain, BridgeAddress key) {
      return new AlgorandEarnings(chain, validatorChain, key);
    }

    @Override
    public void close() {}
  }
}
