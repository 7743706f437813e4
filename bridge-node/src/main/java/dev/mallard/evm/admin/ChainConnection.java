package dev.mallard.evm.admin;

import static dev.mallard.chain.evm.ContractsFeature.OPENING;
import static dev.mallard.evm.client.ContractViews.callView;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.config.input.Amounts;
import dev.mallard.evm.chainfile.ChainFile;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.NativeToken;
import dev.mallard.evm.client.RemoteSet;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TokenMetadata;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.client.WritableChain;
import dev.mallard.evm.deploy.ChainCapacity;
import dev.mallard.evm.deploy.ConnectionComparison;
import dev.mallard.evm.deploy.DeploymentCheck;
import dev.mallard.evm.price.MessageGas;
import dev.mallard.keys.SigningDomain;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import dev.mallard.stake.StakeTable;
import java.io.IOException;
import java.math.BigInteger;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Plans the transactions by which a chain's administrator registers a remote chain. There are three
 * stages. None can be undone, so each waits until the remote chain's state confirms that it is
 * safe:
 *
 * <ol>
 *   <li>open the stream, which fixes its first epoch;
 *   <li>once the remote stream is open in a finalized block, register the validator set of its
 *       first epoch;
 *   <li>once both Inboxes trust the correct set, set the message price, and register the remote
 *       TokenBridge and the tokens.
 * </ol>
 *
 * <p>Version 1 contracts have no separate first stage: registering the remote validator set also
 * opens the stream. If both chains run version 1, the chain that goes first registers the remote
 * chain's current set, and must replace it if that epoch ends before the remote stream opens.
 */
public final class ChainConnection {
  /** The gas limit of an example message, whose fee is shown to the user when the price is set. */
  private static final long EXAMPLE_GAS = 100_000;

  /** The number of bits in which the Outbox stores the price of a unit of gas. */
  private static final int PRICE_BITS = 56;

  private static final MathContext FEE_DIGITS = new MathContext(2);

  private final WritableChain local;
  private final BigInteger remoteId;
  private final List<AdminChange> rateLimits;

  /**
   * Creates a connection that sets no rate limits.
   *
   * @param local the chain that registers the other chain
   */
  public ChainConnection(WritableChain local, RsmId other) {
    this(local, other, List.of());
  }

  /**
   * Creates a connection that sets token rate limits as its final steps.
   *
   * @param rateLimits the calls that set the rate limits on the local chain
   */
  public ChainConnection(WritableChain local, RsmId other, List<AdminChange> rateLimits) {
    this.rateLimits = List.copyOf(rateLimits);
    this.local = local;
    this.remoteId = BigInteger.valueOf(other.value());
  }

  /**
   * Returns whether the local chain has registered both the remote chain's validator set and its
   * TokenBridge.
   */
  public boolean isConnected() throws IOException {
    return isRegistered() && isBound();
  }

  private boolean isRegistered() throws IOException {
    return ChainCapacity.isConnected(local, remoteId);
  }

  private boolean isBound() throws IOException {
    return !local.peer(remoteId).equals(BridgeAddress.ZERO);
  }

  /**
   * Returns the steps that the local administrator can take next to connect the remote chain:
   * opening the stream, registering the remote validator set, or setting up the message price and
   * tokens. The plan is empty if all of that is done, or if the next stage must wait: for the
   * remote administrator, for finality, or for both Inboxes to hold a valid set. Call this for the
   * two chains alternately. The local chain's first epoch must have begun.
   *
   * @param weiPerGas the price, in local wei, that a message pays for a unit of gas on either chain
   * @throws IOException if the chain files disagree with the chains
   */
  public TransactionPlan plan(WritableChain remote, BigInteger weiPerGas) throws IOException {
    TransactionPlan next = planOpening(remote);
    if (next.steps().isEmpty()) {
      next = local.plan(planRegistration(remote));
    }
    if (next.steps().isEmpty() && RemoteSet.areBothValid(local, remote)) {
      next = planBinding(remote, weiPerGas);
    }
    return next;
  }

  /**
   * Returns the remaining steps that set the bundle limits and open the stream to the remote chain.
   * They can run before the remote chain's first epoch has begun.
   */
  public TransactionPlan planOpening(WritableChain remote) throws IOException {
    ConnectionComparison.requireNoError(ConnectionComparison.compare(local, remote));
    List<Step> steps = new ArrayList<>();
    Optional<ChainCapacity.Choice> limits = ChainCapacity.chooseLimits(local, remote.chain());
    limits
        .filter(choice -> !choice.fitsAsRecorded())
        .ifPresent(choice -> steps.add(planBundleLimits(choice.fitting())));
    steps.addAll(
        planOpening(
            remoteOutboxForOpening(local, remote), remote.file().inbox(), describeLimits(limits)));
    return local.plan(steps).remaining();
  }

  private static String describeLimits(Optional<ChainCapacity.Choice> limits) {
    return limits
        .map(choice ->
            ", and permanently limit bundles to that chain to "
                + choice.fitting().gasMax()
                + " gas")
        .orElse("");
  }

  /**
   * Returns the remote Outbox address to pass to {@code Outbox.open}. A non-zero address selects
   * the version 2 format of attestations, and both chains must use the same format. The result is
   * therefore zero if the remote contracts are version 1, or have already opened their stream with
   * the version 1 format.
   */
  static BridgeAddress remoteOutboxForOpening(DeployedChain local, DeployedChain remote)
      throws IOException {
    BigInteger own = local.number();
    boolean usesVersion2 =
        remote.firstEpoch(own).signum() == 0
            ? remote.version().has(OPENING)
            : !remote.outboxAt(own).equals(BridgeAddress.ZERO);
    return usesVersion2 ? remote.file().outbox() : BridgeAddress.ZERO;
  }

  private List<Step> planOpening(BridgeAddress outbox, BridgeAddress inbox, String limitsNote)
      throws IOException {
    if (!local.version().has(OPENING)) {
      return List.of();
    }
    return List.of(
        new Step(
            ("open the stream to chain " + remoteId + " with its Inbox " + inbox.toHex())
                + (outbox.equals(BridgeAddress.ZERO) ? "" : " and its Outbox " + outbox.toHex())
                + limitsNote,
            220_000,
            () -> local.firstEpoch(remoteId).signum() > 0,
            local.transaction(
                local.outbox(), local.outbox().open(remoteId, outbox.toHex(), inbox.toHex()))));
  }

  /**
   * Returns whether the remote validator set cannot be registered yet because the block in which
   * the remote chain opened its stream is not finalized.
   */
  public boolean waitsForFinality(WritableChain remote) throws IOException {
    RemoteSet set = RemoteSet.read(remote, local);
    return set.needsRegistration()
        && set.firstEpoch().signum() > 0
        && !remote.isOpenInFinalBlock(local.number());
  }

  private List<Step> planRegistration(WritableChain remote) throws IOException {
    RemoteSet set = RemoteSet.read(remote, local);
    if (!set.needsRegistration()) {
      return List.of();
    }
    boolean isVersion1 = !local.version().has(OPENING);
    BigInteger epoch = set.firstEpoch();
    if (epoch.signum() == 0 && isVersion1 && !remote.version().has(OPENING)) {
      epoch = remote.finalEpoch();
    } else if (!remote.isOpenInFinalBlock(local.number())) {
      return List.of();
    }
    NamedTable validators =
        RemoteSet.of(remote, epoch)
            .orElseThrow(() ->
                new IOException(
                    "the registry of chain " + remoteId + " has no valid validator set"));
    String note =
        set.state() == RemoteSet.State.STALE
            ? ", replacing the validator set of epoch "
                + set.epoch()
                + ": the stream begins in epoch "
                + epoch
            : isVersion1 ? describeLimits(ChainCapacity.chooseLimits(local, remote.chain())) : "";
    BigInteger before = set.epoch();
    return List.of(
        planRegistration(
            validators,
            note,
            () -> !callView(local.inbox().stream(remoteId)).component3().equals(before)));
  }

  private Step planRegistration(NamedTable validators, String note, Step.Check isDone) {
    int size = validators.table().size();
    return new Step(
        "register " + describeValidators(size) + " of chain " + remoteId + note,
        200_000 + 9_000L * size,
        isDone,
        local.transaction(
            local.inbox(), local.inbox().addSource(remoteId, validators.toUpdate().toArray())));
  }

  /**
   * Describes, for a preview, the remaining steps that follow the registration of the validator
   * sets: setting the message price, and registering the remote TokenBridge, the tokens and their
   * rate limits. Both chains' first epochs must be finalized.
   */
  public List<String> describeFinalSteps(WritableChain remote, BigInteger weiPerGas)
      throws IOException {
    return planBinding(remote, weiPerGas).steps().stream().map(Step::description).toList();
  }

  private TransactionPlan planBinding(WritableChain remote, BigInteger weiPerGas)
      throws IOException {
    List<Step> steps = new ArrayList<>();
    steps.add(planPrice(remote.finalRegistry().table(), weiPerGas));
    steps.add(
        new Step(
            "bind the TokenBridge "
                + remote.file().bridge().toHex()
                + " of "
                + ChainText.label(remote.file()),
            60_000,
            this::isBound,
            local.transaction(
                local.bridge(),
                local.bridge().bindPeer(remoteId, remote.file().bridge().toHex()))));
    steps.add(planDeposits(BridgeAddress.ZERO));
    local.file().tokens().forEach(token -> steps.add(planDeposits(token)));
    steps.addAll(planWrapping(remote));
    for (AdminChange limit : rateLimits) {
      steps.addAll(limit.plan().steps());
    }
    return local.plan(steps).remaining();
  }

  /**
   * Returns all steps that connect the local chain to a ledger, including completed steps. A ledger
   * has no tokens to register. It cannot be queried, so its validator set {@code remote} is
   * accepted without verification.
   */
  public TransactionPlan plan(NamedTable remote, BigInteger weiPerGas) throws IOException {
    RsmId ledger = remote.table().rsm();
    ConnectionComparison.requireNoError(DeploymentCheck.run(local));
    ChainCapacity.requireConnectable(local, ledger, remote.table().size());
    if (!isRegistered() && ChainTime.now(local.chain()).longValueExact() > remote.endSeconds()) {
      throw new IOException(
          "the validator set in the file of chain "
              + remoteId
              + " has expired: have `mallard ledger describe` write the file again");
    }
    List<Step> steps =
        new ArrayList<>(
            planOpening(BridgeAddress.ZERO, SigningDomain.ofLedger(ledger).inbox(), ""));
    steps.add(planRegistration(remote, "", this::isRegistered));
    steps.add(planPrice(remote.table(), weiPerGas));
    return local.plan(steps);
  }

  /**
   * Returns the step that lowers the bundle limits. It must run before the stream is opened,
   * because the limits cannot change afterwards.
   */
  private Step planBundleLimits(BundleLimits limits) {
    BigInteger gas = BigInteger.valueOf(limits.gasMax());
    return new Step(
        "limit bundles to chain "
            + remoteId
            + " to "
            + gas
            + " gas, "
            + limits.entriesMax()
            + " entries and "
            + limits.payloadBytesMax()
            + " payload bytes (every validator of this chain must run a node version that supports"
            + " bundle limits)",
        60_000,
        () -> ChainCapacity.recordedLimits(local, remoteId).equals(limits),
        local.transaction(
            local.outbox(),
            local
                .outbox()
                .setBundleLimits(
                    remoteId,
                    gas,
                    BigInteger.valueOf(limits.entriesMax()),
                    BigInteger.valueOf(limits.payloadBytesMax()))));
  }

  static String describeValidators(int count) {
    return count == 1 ? "the only validator" : "the " + count + " validators";
  }

  /**
   * Returns the step that sets the message price. Its description shows an example fee so that the
   * user can spot a wrong price, which the Outbox later allows to be changed only gradually.
   */
  private Step planPrice(StakeTable remote, BigInteger weiPerGas) throws IOException {
    long signers =
        MessageGas.signersMax(local.finalRegistry().table()) + MessageGas.signersMax(remote);
    BigInteger messageGas = callView(local.outbox().messageGasFor(BigInteger.valueOf(signers)));
    String fee =
        Amounts.ofWei(
            messageGas.add(BigInteger.valueOf(EXAMPLE_GAS)).multiply(weiPerGas), FEE_DIGITS);
    if (weiPerGas.bitLength() > PRICE_BITS) {
      throw new IOException(
          "a message to chain "
              + remoteId
              + " would cost "
              + fee
              + " native tokens, more than the Outbox can charge: check --coin-value and"
              + " --wei-per-gas");
    }
    return new Step(
        "set the price of messages to chain "
            + remoteId
            + ": "
            + (fee + " " + ChainText.nativeUnit(local.file()))
            + (" per message with a gas limit of "
                + EXAMPLE_GAS
                + " ("
                + weiPerGas
                + " wei per gas, and ")
            + (messageGas + " gas of overhead per message)"),
        80_000,
        () -> callView(local.outbox().priceBounds(remoteId)).component1().signum() > 0,
        local.transaction(
            local.outbox(), local.outbox().setPrice(remoteId, weiPerGas, messageGas)));
  }

  private Step planDeposits(BridgeAddress token) {
    return new Step(
        "allow deposits of " + ChainText.token(local.file(), token),
        TokenSetup.CALL_GAS,
        () -> callView(local.bridge().isHome(token.toHex())),
        local.transaction(local.bridge(), local.bridge().registerHome(token.toHex())));
  }

  /**
   * Checks that the remote chain's tokens can be wrapped, without sending a transaction.
   *
   * @return a warning if the remote native token is about to get a placeholder name
   * @throws IOException if a token cannot be wrapped with the metadata that it reports
   */
  public Optional<String> checkTokens(WritableChain remote) throws IOException {
    List<Step> _ = planWrapping(remote);
    ChainFile file = remote.file();
    if (isWrapped(BridgeAddress.ZERO) || NativeToken.declared(file).missing().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        ("the file of chain " + remoteId + " has no native-symbol, so its native token will")
            + (" permanently be called " + NativeToken.orPlaceholder(file).symbol())
            + (" on chain " + local.id())
            + ". To name it, stop here and add native-symbol and native-name to that file");
  }

  /** Returns the steps that create the wrapped tokens which do not exist yet. */
  private List<Step> planWrapping(WritableChain remote) throws IOException {
    List<Step> steps = new ArrayList<>();
    if (!isWrapped(BridgeAddress.ZERO)) {
      steps.add(
          planWrapping(
              OriginToken.read(remote, BridgeAddress.ZERO),
              NativeToken.orPlaceholder(remote.file())));
    }
    for (BridgeAddress address : remote.file().tokens().stream().distinct().toList()) {
      if (!isWrapped(address)) {
        OriginToken token = OriginToken.read(remote, address);
        List<String> missing = token.reported().missing();
        if (!missing.isEmpty()) {
          throw new IOException(
              (token.label() + " reports no " + String.join(" or ", missing))
                  + ": remove it from the chain file's tokens, connect, and then give the values"
                  + " to `mallard token add`");
        }
        steps.add(planWrapping(token, token.reported()));
      }
    }
    return steps;
  }

  private boolean isWrapped(BridgeAddress token) throws IOException {
    return local.wrapped(remoteId, token).isPresent();
  }

  private Step planWrapping(OriginToken token, TokenMetadata metadata) {
    return new Step(
        token.describeWrapping(metadata),
        TokenSetup.WRAP_GAS,
        () -> isWrapped(token.address()),
        local.transaction(local.bridge(), token.registration(local.bridge(), metadata)));
  }
}
