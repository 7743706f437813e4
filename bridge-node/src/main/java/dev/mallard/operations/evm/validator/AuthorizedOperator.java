package dev.mallard.operations.evm.validator;

import static dev.mallard.operations.evm.client.ContractViews.isSame;
import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.chain.evm.internal.contracts.StakeAdapterReader;
import dev.mallard.chain.evm.internal.contracts.StakeRegistryReader;
import dev.mallard.chain.evm.internal.transactions.EncodedCall;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.ContractViews;
import dev.mallard.operations.evm.client.EvmCall;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.stake.StakeModule;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.validator.Authorization;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A chain validator's account in a stake adapter, controlled by an owner that the validator has
 * authorized.
 *
 * @param planSetup the step that submits the authorization, unless it is in force already
 */
public record AuthorizedOperator(
    Wallet wallet,
    StakeAdapterReader adapter,
    BridgeAddress validator,
    BridgeAddress address,
    List<Step> planSetup)
    implements Operator {
  private static final long AUTHORIZATION_GAS = 300_000;

  public AuthorizedOperator {
    planSetup = List.copyOf(planSetup);
  }

  /**
   * Returns the operator as which a wallet manages a bridge key. That is the wallet itself, unless
   * the registry's stake module has validator accounts. Then the validator is the one in the
   * authorization, or else the one that has registered the key, or else the wallet itself.
   *
   * @throws IOException if the wallet may not act for that validator
   */
  public static Operator resolve(
      BridgeAddress registryAddress,
      Wallet wallet,
      BridgeAddress key,
      Optional<Authorization> authorization)
      throws IOException {
    ChainClient chain = wallet.chain();
    ContractViews views = ContractViews.latest(chain);
    StakeRegistryReader registry = new StakeRegistryReader(registryAddress);
    Optional<StakeModule> module = StakeModule.of(views, registry);
    if (module.isEmpty() || !module.get().hasValidatorAccounts()) {
      if (authorization.isPresent()) {
        throw new IOException(
            chainLabel(chain.chainId())
                + " takes no authorizations, because each owner or operator registers itself: omit"
                + " --authorization");
      }
      return new Direct(wallet);
    }
    StakeAdapterReader adapter = new StakeAdapterReader(module.get().address());
    BridgeAddress validator;
    List<Step> setup;
    if (authorization.isPresent()) {
      requireMatch(authorization.get(), registryAddress, wallet);
      validator = authorization.get().validator();
      setup = planAuthorization(adapter, wallet, authorization.get());
    } else {
      BridgeAddress registrant = views.read(registry.ownerOf(key));
      if (registrant.equals(StakeRegistryReader.NOBODY)) {
        return new Direct(wallet); // Registration explains that the key is tombstoned.
      }
      validator =
          registrant.equals(BridgeAddress.ZERO)
              ? BridgeAddress.fromHex(wallet.address())
              : views.read(adapter.validatorOf(registrant));
      if (registrant.equals(BridgeAddress.ZERO)
          && views.read(adapter.weightOf(validator)).signum() == 0) {
        throw new IOException(
            module
                .get()
                .exclusionOf(validator)
                .orElse(
                    "account "
                        + wallet.address()
                        + " is not a validator of "
                        + chainLabel(chain.chainId())
                        + ", and has not registered this bridge key. To join for a validator, run `mallard"
                        + " validator authorize` where its key is, and give the file with --authorization"));
      }
      setup = planWithoutFile(adapter, wallet, validator);
    }
    return new AuthorizedOperator(
        wallet, adapter, validator, views.read(adapter.accountOf(validator)), setup);
  }

  private static void requireMatch(
      Authorization authorization, BridgeAddress registry, Wallet wallet) throws IOException {
    if (authorization.chain().value() != wallet.chain().chainId()
        || !authorization.registry().equals(registry)) {
      throw new IOException(
          "the authorization is for the registry "
              + authorization.registry().toHex()
              + " of "
              + chainLabel(authorization.chain())
              + ", not "
              + registry.toHex()
              + " of "
              + chainLabel(wallet.chain().chainId())
              + ": make one with this node's chain file");
    }
    if (!isSame(authorization.owner().toHex(), wallet.address())) {
      throw new IOException(
          "the authorization names the owner "
              + authorization.owner().toHex()
              + ": give that account's key with --key, or use --export");
    }
  }

  private static List<Step> planAuthorization(
      StakeAdapterReader adapter, Wallet wallet, Authorization authorization) throws IOException {
    BigInteger issuedAt = BigInteger.valueOf(authorization.issuedAt());
    var inForce =
        ContractViews.latest(wallet.chain())
            .read(adapter.authorizations(authorization.validator()));
    boolean isNewer = issuedAt.compareTo(inForce.issuedAt()) > 0;
    if (inForce.owner().equals(wallet.account())
        && (!isNewer || authorization.signature().isEmpty())) {
      return List.of();
    }
    if (!isNewer) {
      Instant inForceDate = ChainTime.instant(inForce.issuedAt());
      throw new IOException(
          "validator "
              + authorization.validator().toHex()
              + " has since authorized the owner "
              + inForce.owner().toHex()
              + ". That authorization is dated "
              + inForceDate
              + ", and this one is dated "
              + ChainTime.instant(issuedAt.max(BigInteger.ZERO))
              + ". Use that account, or make a new authorization, which must be dated later than "
              + inForceDate
              + "; `mallard validator authorize` takes the date from its machine's clock");
    }
    byte[] signature =
        authorization
            .signature()
            .orElseThrow(() ->
                new IOException(
                    "the authorization is not signed: give the validator's signature with"
                        + " --signature"))
            .compact()
            .toArray();
    return List.of(authorize(adapter, wallet, authorization.validator(), issuedAt, signature));
  }

  /**
   * Plans the authorization when the user gave no authorization file. A wallet that is not the
   * owner yet can then authorize itself, but only if it is the validator's own account.
   */
  private static List<Step> planWithoutFile(
      StakeAdapterReader adapter, Wallet wallet, BridgeAddress validator) throws IOException {
    var inForce = ContractViews.latest(wallet.chain()).read(adapter.authorizations(validator));
    if (inForce.owner().equals(wallet.account())) {
      return List.of();
    }
    if (!isSame(validator.toHex(), wallet.address())) {
      throw new IOException(
          "validator "
              + validator.toHex()
              + " has authorized the owner "
              + inForce.owner().toHex()
              + ": give that account's key with --key, or first submit a new authorization with"
              + " `mallard validator join --authorization FILE` (rotate-key has that option too)");
    }
    BigInteger issuedAt =
        ChainTime.newest(wallet.chain()).max(inForce.issuedAt().add(BigInteger.ONE));
    return List.of(authorize(adapter, wallet, validator, issuedAt, new byte[0]));
  }

  private static Step authorize(
      StakeAdapterReader adapter,
      Wallet wallet,
      BridgeAddress validator,
      BigInteger issuedAt,
      byte[] signature) {
    Step.Check isInForce =
        () -> {
          var inForce =
              ContractViews.latest(wallet.chain()).read(adapter.authorizations(validator));
          return inForce.owner().equals(wallet.account())
              && inForce.issuedAt().compareTo(issuedAt) >= 0;
        };
    return new Step(
        "become the owner of the bridge membership of validator " + validator.toHex(),
        AUTHORIZATION_GAS,
        isInForce,
        wallet
            .transaction(
                EncodedCall.toAdapter(
                    adapter.contract(),
                    contract ->
                        contract.authorize(
                            validator.toHex(), wallet.address(), issuedAt, signature)))
            .unlessPreempted(isInForce));
  }

  /**
   * Returns the validator's own weight, because its account in the adapter has no stake before the
   * first authorization.
   */
  @Override
  public Optional<BigInteger> stakeIn(StakeModule module) throws IOException {
    return ContractViews.latest(wallet.chain()).readIfImplemented(adapter.weightOf(validator));
  }

  @Override
  public EvmCall transaction(EncodedCall call, BigInteger value) {
    byte[] data = call.bytes().toArray();
    return wallet
        .transaction(
            EncodedCall.toAdapter(
                adapter.contract(), contract -> contract.execute(validator.toHex(), data)),
            value)
        .costing(Step.Cost.UNKNOWN)
        .endingBatch();
  }
}
