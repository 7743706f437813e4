package dev.mallard.evm.admin;

import static dev.mallard.chain.evm.ContractsFeature.OPENING;
import static dev.mallard.evm.client.ContractViews.ask;

import dev.mallard.certify.SigningDomain;
import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.config.Amounts;
import dev.mallard.evm.client.ChainEnd;
import dev.mallard.evm.client.ChainFile;
import dev.mallard.evm.client.ChainText;
import dev.mallard.evm.client.ChainTime;
import dev.mallard.evm.client.DeployedChain;
import dev.mallard.evm.client.NativeToken;
import dev.mallard.evm.client.RemoteSet;
import dev.mallard.evm.client.Step;
import dev.mallard.evm.client.TokenMetadata;
import dev.mallard.evm.client.TransactionPlan;
import dev.mallard.evm.deploy.ChainCapacity;
import dev.mallard.evm.deploy.ConnectionComparison;
import dev.mallard.evm.deploy.DeploymentCheck;
import dev.mallard.evm.price.MessageGas;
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
 *   <li>once both Inboxes trust the correct set, set the price and bind the bridge and the tokens.
 * </ol>
 *
 * <p>Version 1 contracts open a stream by registering a set. If both chains have them, one chain
 * must register a provisional set, and replaces it if an epoch ends before the other chain follows.
 */
public final class ChainConnection {
  /** The gas limit of the example message whose fee the plan shows. */
  private static final long USUAL_GAS = 100_000;

  /** The number of bits in which the Outbox stores the price of a unit of gas. */
  private static final int PRICE_BITS = 56;

  private static final MathContext SHOWN = new MathContext(2);

  private final ChainEnd here;
  private final BigInteger remote;
  private final List<AdminChange> rateLimits;

  /**
   * Creates a connection that sets no rate limits.
   *
   * @param here the chain that registers the other chain
   */
  public ChainConnection(ChainEnd here, RsmId other) {
    this(here, other, List.of());
  }

  /**
   * Creates a connection that also sets rate limits.
   *
   * @param rateLimits the calls on the local chain that end the last stage
   */
  public ChainConnection(ChainEnd here, RsmId other, List<AdminChange> rateLimits) {
    this.rateLimits = List.copyOf(rateLimits);
    this.here = here;
    this.remote = BigInteger.valueOf(other.value());
  }

  /** Returns whether the local chain has registered the remote chain and bound its TokenBridge. */
  public boolean isMade() throws IOException {
    return isKnown() && isBound();
  }

  private boolean isKnown() throws IOException {
    return ChainCapacity.isConnected(here, remote);
  }

  private boolean isBound() throws IOException {
    return !here.peer(remote).equals(BridgeAddress.ZERO);
  }

  /**
   * Returns the steps of the first incomplete stage; none if all stages are complete or the remote
   * chain must act first. Call it for both chains alternately. The local chain's first epoch must
   * have begun.
   *
   * @param weiPerGas the price, in local wei, that a message pays for a unit of gas on either chain
   * @throws IOException if the chain files disagree with the chains
   */
  public TransactionPlan work(ChainEnd there, BigInteger weiPerGas) throws IOException {
    TransactionPlan next = opening(there);
    if (next.steps().isEmpty()) {
      next = here.plan(registering(there));
    }
    if (next.steps().isEmpty() && RemoteSet.areRight(here, there)) {
      next = binding(there, weiPerGas);
    }
    return next;
  }

  /**
   * Returns the remaining steps of the first stage, which does not need the remote chain's first
   * epoch.
   */
  public TransactionPlan opening(ChainEnd there) throws IOException {
    ConnectionComparison.requireNoError(ConnectionComparison.compare(here, there));
    List<Step> steps = new ArrayList<>();
    Optional<ChainCapacity.Choice> limits = ChainCapacity.choose(here, there.chain());
    limits
        .filter(choice -> !choice.isRecorded())
        .ifPresent(choice -> steps.add(lowering(choice.fitting())));
    steps.addAll(opening(namedOutbox(here, there), there.file().inbox(), note(limits)));
    return here.plan(steps).open();
  }

  private static String note(Optional<ChainCapacity.Choice> limits) {
    return limits
        .map(choice -> ", and fix bundles to it at " + choice.fitting().gasMax() + " gas")
        .orElse("");
  }

  /**
   * Returns the remote Outbox address to open the stream with. Both chains must sign the same kind
   * of digest, so it is zero unless the remote chain uses, or can use, the version 2 digest.
   */
  static BridgeAddress namedOutbox(DeployedChain here, DeployedChain there) throws IOException {
    BigInteger own = here.number();
    boolean usesVersion2 =
        there.firstEpoch(own).signum() == 0
            ? there.version().has(OPENING)
            : !there.outboxAt(own).equals(BridgeAddress.ZERO);
    return usesVersion2 ? there.file().outbox() : BridgeAddress.ZERO;
  }

  private List<Step> opening(BridgeAddress outbox, BridgeAddress inbox, String limitsNote)
      throws IOException {
    if (!here.version().has(OPENING)) {
      return List.of();
    }
    return List.of(
        new Step(
            ("open the stream to chain " + remote + " with its Inbox " + inbox.toHex())
                + (outbox.equals(BridgeAddress.ZERO) ? "" : " and its Outbox " + outbox.toHex())
                + limitsNote,
            220_000,
            () -> here.firstEpoch(remote).signum() > 0,
            here.transaction(
                here.outbox(), here.outbox().open(remote, outbox.toHex(), inbox.toHex()))));
  }

  /**
   * Returns whether the next stage is only waiting for the opening of the remote stream to be
   * finalized.
   */
  public boolean waitsForFinality(ChainEnd there) throws IOException {
    RemoteSet set = RemoteSet.read(there, here);
    return set.isToBeRegistered()
        && set.firstEpoch().signum() > 0
        && !there.isOpenInFinalBlock(here.number());
  }

  private List<Step> registering(ChainEnd there) throws IOException {
    RemoteSet set = RemoteSet.read(there, here);
    if (!set.isToBeRegistered()) {
      return List.of();
    }
    boolean isVersion1 = !here.version().has(OPENING);
    BigInteger epoch = set.firstEpoch();
    if (epoch.signum() == 0 && isVersion1 && !there.version().has(OPENING)) {
      epoch = there.finalEpoch();
    } else if (!there.isOpenInFinalBlock(here.number())) {
      return List.of();
    }
    NamedTable validators =
        RemoteSet.of(there, epoch)
            .orElseThrow(
                () -> new IOException("the registry of chain " + remote + " names no sound set"));
    String note =
        set.state() == RemoteSet.State.STALE
            ? " in place of those of epoch " + set.epoch() + ": the stream begins in epoch " + epoch
            : isVersion1 ? note(ChainCapacity.choose(here, there.chain())) : "";
    BigInteger before = set.epoch();
    return List.of(
        registering(
            validators, note, () -> !ask(here.inbox().stream(remote)).component3().equals(before)));
  }

  private Step registering(NamedTable validators, String note, Step.Check isDone) {
    int size = validators.table().size();
    return new Step(
        "register " + validators(size) + " of chain " + remote + note,
        200_000 + 9_000L * size,
        isDone,
        here.transaction(
            here.inbox(), here.inbox().addSource(remote, validators.toUpdate().toArray())));
  }

  /**
   * Describes the remaining steps of the last stage, for a preview. Both chains' first epochs must
   * be finalized.
   */
  public List<String> lastSteps(ChainEnd there, BigInteger weiPerGas) throws IOException {
    return binding(there, weiPerGas).steps().stream().map(Step::what).toList();
  }

  private TransactionPlan binding(ChainEnd there, BigInteger weiPerGas) throws IOException {
    List<Step> steps = new ArrayList<>();
    steps.add(price(there.finalRegistry().table(), weiPerGas));
    steps.add(
        new Step(
            "bind the TokenBridge "
                + there.file().bridge().toHex()
                + " of "
                + ChainText.label(there.file()),
            60_000,
            this::isBound,
            here.transaction(
                here.bridge(), here.bridge().bindPeer(remote, there.file().bridge().toHex()))));
    steps.add(leaving(BridgeAddress.ZERO));
    here.file().tokens().forEach(token -> steps.add(leaving(token)));
    steps.addAll(arriving(there));
    for (AdminChange limit : rateLimits) {
      steps.addAll(limit.work().steps());
    }
    return here.plan(steps).open();
  }

  /**
   * Returns all steps that connect a ledger (a chain without contracts), including completed ones.
   * A ledger has no tokens and cannot be queried, so the validator set from its file is trusted.
   */
  public TransactionPlan work(NamedTable there, BigInteger weiPerGas) throws IOException {
    RsmId ledger = there.table().rsm();
    ConnectionComparison.requireNoError(DeploymentCheck.run(here));
    ChainCapacity.requireConnectable(here, ledger, there.table().size());
    if (!isKnown() && ChainTime.now(here.chain()).longValueExact() > there.endSeconds()) {
      throw new IOException(
          "the validator set in the file of chain "
              + remote
              + " has expired: have `mallard ledger describe` write the file again");
    }
    List<Step> steps =
        new ArrayList<>(opening(BridgeAddress.ZERO, SigningDomain.ofLedger(ledger).inbox(), ""));
    steps.add(registering(there, "", this::isKnown));
    steps.add(price(there.table(), weiPerGas));
    return here.plan(steps);
  }

  /**
   * Returns the step that lowers the bundle limits. It must precede the opening of the stream,
   * which fixes them.
   */
  private Step lowering(BundleLimits limits) {
    BigInteger gas = BigInteger.valueOf(limits.gasMax());
    return new Step(
        "limit bundles to chain "
            + remote
            + " to "
            + gas
            + " gas, "
            + limits.entriesMax()
            + " entries and "
            + limits.payloadBytesMax()
            + " payload bytes (every validator here needs a node that reads bundle limits)",
        60_000,
        () -> ChainCapacity.recorded(here, remote).equals(limits),
        here.transaction(
            here.outbox(),
            here.outbox()
                .setBundleLimits(
                    remote,
                    gas,
                    BigInteger.valueOf(limits.entriesMax()),
                    BigInteger.valueOf(limits.payloadBytesMax()))));
  }

  static String validators(int count) {
    return count == 1 ? "the only validator" : "the " + count + " validators";
  }

  /**
   * Returns the step that sets the message price. Its description shows an example fee, because the
   * price can later change only slowly.
   */
  private Step price(StakeTable there, BigInteger weiPerGas) throws IOException {
    long signers =
        MessageGas.signersMax(here.finalRegistry().table()) + MessageGas.signersMax(there);
    BigInteger messageGas = ask(here.outbox().messageGasFor(BigInteger.valueOf(signers)));
    String fee =
        Amounts.ofWei(messageGas.add(BigInteger.valueOf(USUAL_GAS)).multiply(weiPerGas), SHOWN);
    if (weiPerGas.bitLength() > PRICE_BITS) {
      throw new IOException(
          "a message to chain "
              + remote
              + " would cost "
              + fee
              + " native tokens, more than the Outbox can ask: look at --coin-value and --wei-per-gas");
    }
    return new Step(
        "set the price of messages to chain "
            + remote
            + ": "
            + (fee + " " + ChainText.nativeUnit(here.file()))
            + (" for one with " + USUAL_GAS + " of gas (" + weiPerGas + " wei per gas, and ")
            + (messageGas + " gas on top of each message's own)"),
        80_000,
        () -> ask(here.outbox().priceBounds(remote)).component1().signum() > 0,
        here.transaction(here.outbox(), here.outbox().setPrice(remote, weiPerGas, messageGas)));
  }

  private Step leaving(BridgeAddress token) {
    return new Step(
        "allow deposits of " + ChainText.token(here.file(), token),
        TokenSetup.CALL_GAS,
        () -> ask(here.bridge().isHome(token.toHex())),
        here.transaction(here.bridge(), here.bridge().registerHome(token.toHex())));
  }

  /**
   * Checks that the remote chain's tokens can be wrapped, without sending a transaction.
   *
   * @return a warning if the remote native token is about to get a placeholder name
   * @throws IOException if a token cannot be wrapped with the metadata that it reports
   */
  public Optional<String> checkTokens(ChainEnd there) throws IOException {
    List<Step> _ = arriving(there);
    ChainFile file = there.file();
    if (isWrapped(BridgeAddress.ZERO) || NativeToken.declared(file).missing().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        ("the file of chain " + remote + " has no native-symbol, so its native token will")
            + (" permanently be called " + NativeToken.orPlaceholder(file).symbol())
            + (" on chain " + here.id())
            + ". To name it, stop here and add native-symbol and native-name to that file");
  }

  /** Returns the steps that create the wrapped tokens which do not exist yet. */
  private List<Step> arriving(ChainEnd there) throws IOException {
    List<Step> steps = new ArrayList<>();
    if (!isWrapped(BridgeAddress.ZERO)) {
      steps.add(
          arriving(
              OriginToken.read(there, BridgeAddress.ZERO),
              NativeToken.orPlaceholder(there.file())));
    }
    for (BridgeAddress address : there.file().tokens().stream().distinct().toList()) {
      if (!isWrapped(address)) {
        OriginToken token = OriginToken.read(there, address);
        List<String> missing = token.reported().missing();
        if (!missing.isEmpty()) {
          throw new IOException(
              (token.label() + " reports no " + String.join(" or ", missing))
                  + ": remove it from the chain file's tokens, connect, and then give the values"
                  + " to `mallard token add`");
        }
        steps.add(arriving(token, token.reported()));
      }
    }
    return steps;
  }

  private boolean isWrapped(BridgeAddress token) throws IOException {
    return here.wrapped(remote, token).isPresent();
  }

  private Step arriving(OriginToken token, TokenMetadata metadata) {
    return new Step(
        token.wrapping(metadata),
        TokenSetup.WRAP_GAS,
        () -> isWrapped(token.address()),
        here.transaction(here.bridge(), token.registration(here.bridge(), metadata)));
  }
}
