package dev.mallard.operations.evm.admin;

import static dev.mallard.chain.evm.ContractsFeature.NOTICE;
import static dev.mallard.chain.evm.ContractsFeature.OPENING;
import static dev.mallard.operations.evm.client.ContractViews.isSame;

import dev.mallard.chain.BundleLimits;
import dev.mallard.chain.ledger.NamedTable;
import dev.mallard.operations.evm.admin.CouncilCall.Invocation;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.ChainTime;
import dev.mallard.operations.evm.client.DeployedChain;
import dev.mallard.operations.evm.client.OpenedChain;
import dev.mallard.operations.evm.client.RemoteSet;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.evm.deploy.ChainCapacity;
import dev.mallard.operations.evm.recovery.Divergence;
import dev.mallard.operations.evm.recovery.FalseCertificates;
import dev.mallard.operations.family.Chains;
import dev.mallard.operations.family.Deployment;
import dev.mallard.operations.family.chain.ChainDescriptor;
import dev.mallard.operations.family.model.IoFunction;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.operations.family.model.Step;
import dev.mallard.operations.family.model.Work;
import dev.mallard.operations.family.model.stream.Opening;
import dev.mallard.operations.family.model.stream.StandingProof;
import dev.mallard.operations.family.model.token.TokenMetadata;
import dev.mallard.operations.family.model.trust.ReplacementNotice;
import dev.mallard.operations.flow.connect.Comparison;
import dev.mallard.operations.flow.connect.ReplacementCheck;
import dev.mallard.operations.flow.connect.SetVerdict;
import dev.mallard.operations.flow.register.OriginToken;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;
import org.web3j.utils.Numeric;

/**
 * Fills in those arguments of an administrator's contract call that come from a remote chain, such
 * as its validator set, and verifies the call against that chain. Council proposers, approvers and
 * an administrator with a single key all go through the same checks.
 */
public final class AdminCalls {
  private static final String OPEN = "Outbox.open";
  private static final String ADD_SOURCE = "Inbox.addSource";
  private static final String REANCHOR = "Inbox.reanchor";
  private static final String BIND_PEER = "TokenBridge.bindPeer";
  private static final String REGISTER_WRAPPED = "TokenBridge.registerWrapped";
  private static final long CALL_GAS = 1_500_000;

  private final DeployedChain local;
  private final Chains chains;
  private final IoFunction<String, ChainDescriptor> files;
  private final Consumer<String> warnings;
  private final IoFunction<Deployment, List<StandingProof>> proofs;
  private final boolean acceptsUnchecked;

  /**
   * Creates an instance for calls on the given chain.
   *
   * @param files returns the chain file of a chain that a call names, or throws
   * @param warnings receives warnings about calls that are allowed but unusual
   */
  public AdminCalls(
      DeployedChain local,
      Chains chains,
      IoFunction<String, ChainDescriptor> files,
      Consumer<String> warnings) {
    this(local, chains, files, warnings, _ -> List.of(), /* acceptsUnchecked= */ false);
  }

  private AdminCalls(
      DeployedChain local,
      Chains chains,
      IoFunction<String, ChainDescriptor> files,
      Consumer<String> warnings,
      IoFunction<Deployment, List<StandingProof>> proofs,
      boolean acceptsUnchecked) {
    this.acceptsUnchecked = acceptsUnchecked;
    this.proofs = proofs;
    this.warnings = warnings;
    this.local = local;
    this.chains = chains;
    this.files = files;
  }

  /**
   * Returns a copy whose checks also use the proofs of forgery that watchers have stored, because
   * the chains may have lost the evidence.
   *
   * @param standing returns the watchers' unresolved proofs of forgery in the stream from a chain
   * @param acceptsUnchecked whether to replace a validator set even if the stream cannot be
   *     compared with its source; see {@link ReplacementCheck}
   */
  public AdminCalls withProofs(
      IoFunction<Deployment, List<StandingProof>> standing, boolean acceptsUnchecked) {
    return new AdminCalls(local, chains, files, warnings, standing, acceptsUnchecked);
  }

  /**
   * Returns a call's ABI-encoded data, after filling in the arguments that come from the remote
   * chain and verifying the call against both chains.
   *
   * @param arguments the user's arguments, which {@link CouncilCall#check} has accepted
   * @throws IOException if the deployed contracts version rejects the call, or a check fails
   */
  public String encode(CouncilCall call, List<String> arguments, boolean isByCouncil)
      throws IOException {
    requireAllowed(local, call, isByCouncil);
    String data =
        namesRemote(call)
            ? encodeWithRemoteData(call, arguments)
            : call.encode(arguments, new byte[0]);
    verify(
        CouncilCall.read(call.contract(), Numeric.hexStringToByteArray(data))
            .orElse(new Invocation(call, arguments, "0x")),
        "this call",
        isByCouncil);
    return data;
  }

  private static boolean namesRemote(CouncilCall call) {
    return call.hasValidatorSet() || call.name().equals(OPEN);
  }

  private String encodeWithRemoteData(CouncilCall call, List<String> arguments) throws IOException {
    Deployment remote = open(arguments.getFirst());
    if (call.name().equals(OPEN)) {
      return call.encode(
          call.needsCompletion(arguments) ? openArguments(remote) : arguments, new byte[0]);
    }
    BigInteger first = call.name().equals(ADD_SOURCE) ? firstEpoch(remote) : BigInteger.ZERO;
    BigInteger epoch =
        first.signum() > 0
            ? first
            : BigInteger.valueOf(remote.registry().finalSet().epoch().number());
    byte[] table =
        remote
            .registry()
            .validatorSet(epoch)
            .orElseThrow(() ->
                new IOException(remote.file().label() + " has no validator set of epoch " + epoch))
            .toUpdate()
            .toArray();
    return call.encode(
        call.needsCompletion(arguments)
            ? reanchorArguments(Divergence.read(rewindable(remote), local))
            : arguments,
        table);
  }

  private Deployment ports() throws IOException {
    return chains.openUnchecked(local.file());
  }

  private Deployment open(String id) throws IOException {
    return chains.openUnchecked(files.apply(id));
  }

  private BigInteger firstEpoch(Deployment remote) throws IOException {
    return remote.outbox().opening(local.id()).map(Opening::firstEpoch).orElse(BigInteger.ZERO);
  }

  /**
   * Returns the remote chain, which must be an EVM chain: rewinding the Inbox after a forgery needs
   * the stream's whole history, which is read from EVM logs.
   */
  private static DeployedChain rewindable(Deployment remote) throws IOException {
    if (remote instanceof OpenedChain evm) {
      return evm.chain();
    }
    throw onlyEvm(REANCHOR, remote.file());
  }

  private static IOException onlyEvm(String call, ChainDescriptor remote) {
    return new IOException(
        (call + " supports only EVM chains, and " + remote.label())
            + (" is of the family \"" + remote.family() + "\""));
  }

  private static BigInteger number(Deployment chain) {
    return BigInteger.valueOf(chain.id().value());
  }

  private List<String> openArguments(Deployment remote) throws IOException {
    BridgeAddress outbox = ChainConnection.remoteOutboxForOpening(local, remote);
    return List.of(remote.id().toString(), outbox.toHex(), remote.file().inbox().toHex());
  }

  /**
   * Returns the arguments with which {@code Inbox.reanchor} rewinds the Inbox to its last genuine
   * delivery. The validator set is not among them.
   */
  public static List<String> reanchorArguments(Divergence divergence) {
    Divergence.RewindTarget anchor = divergence.rewindTarget();
    return List.of(
        divergence.source().id().toString(),
        Long.toString(anchor.count()),
        Long.toString(anchor.sequence()));
  }

  /**
   * Throws if a call's arguments contradict the state of the local or remote chain.
   *
   * @param subject the name of the call in error messages
   */
  void verify(Invocation invocation, String subject, boolean isByCouncil) throws IOException {
    CouncilCall call = invocation.call();
    if (call.name().equals("Outbox.setBridge")
        && !isSame(invocation.arguments().getFirst(), local.file().bridge().toHex())) {
      throw new IOException(
          subject + " names a TokenBridge that differs from the one in the chain file");
    }
    if (call.name().equals(BIND_PEER) || call.name().equals(REGISTER_WRAPPED)) {
      verifyBinding(invocation, subject);
    }
    if (call.name().equals(CouncilCall.CANCEL_RANGE)) {
      Cancellation.read(local, invocation)
          .orElseThrow()
          .verifyRange(subject, isByCouncil, warnings);
    }
    if (!namesRemote(call)) {
      return;
    }
    Deployment remote = open(invocation.arguments().getFirst());
    if (call.name().equals(OPEN)) {
      requireSame(invocation, openArguments(remote), subject);
      Comparison.requireNoError(Comparison.compare(ports(), remote));
    } else {
      requireGenuineSet(invocation, remote, subject);
    }
    if (call.name().equals(ADD_SOURCE)) {
      requireFirstSet(invocation, remote, subject);
    } else if (call.hasValidatorSet() && local.version().has(NOTICE)) {
      verifyReplacement(invocation, remote, subject);
    }
    if (call.name().equals(ADD_SOURCE) || call.name().equals(OPEN)) {
      checkBundleLimits(remote);
    }
  }

  /**
   * Verifies a call that registers a remote TokenBridge or a wrapped token; neither can be
   * corrected later.
   */
  private void verifyBinding(Invocation invocation, String subject) throws IOException {
    ChainDescriptor descriptor = files.apply(invocation.arguments().getFirst());
    if (invocation.call().name().equals(REGISTER_WRAPPED)) {
      requireOriginal(invocation, chains.open(descriptor), subject);
      return;
    }
    Deployment remote = chains.openUnchecked(descriptor);
    requireSame(
        invocation,
        List.of(remote.id().toString(), remote.tokenBridge().address().toHex()),
        subject);
    Comparison.requireNoError(Comparison.compare(ports(), remote));
    if (!SetVerdict.areBothValid(ports(), remote)) {
      throw new IOException(
          subject
              + " would allow deposits before both Inboxes trust the other chain's validator"
              + " set: `mallard audit` shows what is missing");
    }
  }

  private void requireOriginal(Invocation invocation, Deployment remote, String subject)
      throws IOException {
    List<String> arguments = invocation.arguments();
    OriginToken token = OriginToken.read(remote, BridgeAddress.fromHex(arguments.get(1)));
    token.warnings().forEach(warnings);
    token
        .verifyAllowingRename(
            new TokenMetadata(
                arguments.get(2),
                arguments.get(3),
                OptionalInt.of(Integer.parseInt(arguments.getLast()))),
            subject)
        .ifPresent(warnings);
  }

  private static void requireSame(Invocation invocation, List<String> computed, String subject)
      throws IOException {
    Invocation expected = new Invocation(invocation.call(), computed, invocation.table());
    if (!expected.data().equals(invocation.data())) {
      throw new IOException(
          subject
              + " is `"
              + invocation.text()
              + "`, but the on-chain state requires `"
              + expected.text()
              + "`");
    }
  }

  /**
   * Throws unless the call names a validator set from the remote registry. The set of a past epoch
   * also passes, because the remote epoch may end while the council votes.
   */
  private static void requireGenuineSet(Invocation invocation, Deployment remote, String subject)
      throws IOException {
    if (remote
        .registry()
        .validatorSet(invocation.epoch())
        .filter(set -> set.toUpdate().toHexString().equals(invocation.table()))
        .isEmpty()) {
      throw new IOException(
          subject
              + " names a validator set that does not belong to "
              + remote.file().label()
              + ": its proposer could forge that chain's messages. Do not approve it");
    }
  }

  /**
   * Throws unless the streams in both directions are open, and the call carries the validator set
   * of the epoch in which the incoming stream begins. The Inbox accepts a first set only once, so
   * the opening of that stream must be finalized. Checks nothing if the local contracts are version
   * 1.
   */
  private void requireFirstSet(Invocation invocation, Deployment remote, String subject)
      throws IOException {
    if (!local.version().has(OPENING)) {
      return;
    }
    if (local.firstEpoch(number(remote)).signum() == 0) {
      throw new IOException("first execute `" + OPEN + " " + remote.id() + "` on this chain");
    }
    BigInteger first = firstEpoch(remote);
    if (!remote.outbox().isOpenInFinalBlock(local.id())) {
      String opening = (remote.outbox().hasOpening() ? OPEN : ADD_SOURCE) + " " + local.id();
      throw new IOException(
          "first execute `"
              + (remote instanceof OpenedChain ? opening : "mallard connect")
              + "` on "
              + remote.file().label()
              + ", and wait until that is final");
    }
    if (!first.equals(invocation.epoch())) {
      throw new IOException(
          subject
              + " names epoch "
              + invocation.epoch()
              + ", but the stream from "
              + remote.file().label()
              + " begins in epoch "
              + first);
    }
  }

  private void verifyReplacement(Invocation invocation, Deployment remote, String subject)
      throws IOException {
    ReplacementNotice notice = ports().inbox().trust(remote.id()).notice();
    if (notice.isLapsed()) {
      throw new IOException(
          notice.describeLapse(local.id(), remote.id())
              + ": start the notice again with Outbox.announceReplacement");
    }
    if (remote instanceof OpenedChain || invocation.call().name().equals(REANCHOR)) {
      verifyAgainstHistory(invocation, remote, subject);
    } else {
      var _ =
          new ReplacementCheck(ports(), remote, acceptsUnchecked)
              .verify(invocation.epoch(), proofs.apply(remote));
    }
  }

  private void verifyAgainstHistory(Invocation invocation, Deployment remote, String subject)
      throws IOException {
    Divergence divergence = Divergence.read(rewindable(remote), local);
    List<StandingProof> standing = proofs.apply(remote);
    if (invocation.call().name().equals(REANCHOR)) {
      if (!divergence.hasDiverged()
          && standing.isEmpty()
          && !SetVerdict.isForged(remote, ports())) {
        throw new IOException(
            "the Inbox agrees with "
                + remote.file().label()
                + ", so there is nothing to rewind: Inbox.renewTable replaces only the set."
                + " If a watcher has a proof of a forgery, name its data folder with --evidence");
      }
      requireSame(invocation, reanchorArguments(divergence), subject);
    } else if (divergence.hasDiverged()) {
      throw new IOException(
          "the Inbox has diverged from "
              + remote.file().label()
              + ", which a new set alone does not repair: use Inbox.reanchor");
    }
    requireTrustworthy(
        invocation, divergence.source(), FalseCertificates.read(divergence, standing), subject);
  }

  /**
   * Throws if the validator set in the call has expired, or if its validators that have signed a
   * forgery or been slashed hold more stake than the fault model tolerates.
   */
  private void requireTrustworthy(
      Invocation invocation, DeployedChain remote, FalseCertificates certificates, String subject)
      throws IOException {
    String set = subject + " names the validator set of epoch " + invocation.epoch();
    long end = RemoteSet.of(remote, invocation.epoch()).map(NamedTable::endSeconds).orElse(0L);
    if (BigInteger.valueOf(end).compareTo(ChainTime.now(local.chain())) < 0) {
      throw new IOException(
          set
              + ", which has expired: "
              + remote.file().label()
              + " must finalize a later epoch first");
    }
    if (certificates.exceedsFaultBound(invocation.epoch())) {
      throw new IOException(
          set
              + ", of which a third or more signed a forgery: "
              + remote.file().label()
              + " must finalize an epoch with new validators first");
    }
  }

  /**
   * Throws if the local chain's bundle limits are too high for a transaction on the remote chain,
   * or if the remote chain cannot choose limits that fit a local transaction ([OUT-3]).
   */
  private void checkBundleLimits(Deployment remote) throws IOException {
    if (remote.inbox().trustedSet(local.id()).isEmpty()) {
      // Receipts travel from the remote chain.
      var _ = ports().inbox().fit(remote.outbox().limitsTo(local.id()));
    }
    Optional<ChainCapacity.Choice> choice = ChainCapacity.chooseLimits(local, remote);
    if (choice.isPresent() && !choice.get().fitsAsRecorded()) {
      BundleLimits limits = choice.get().fitting();
      throw new IOException(
          String.format(
              Locale.ROOT,
              "bundles would not fit a transaction on chain %1$s: first propose and execute"
                  + " `Outbox.setBundleLimits %1$s %2$d %3$d %4$d`",
              remote.id(),
              limits.gasMax(),
              limits.entriesMax(),
              limits.payloadBytesMax()));
    }
  }

  /**
   * Returns a plan that makes the call directly, from an account that holds the required role.
   *
   * @throws IOException if the call would revert
   */
  public Plan planCall(Wallet caller, CouncilCall call, String data) throws IOException {
    return planCall(local, caller, call, data);
  }

  /** Plans a call that needs no other chain, and fails if it would revert. */
  public static Plan planCall(DeployedChain local, Wallet caller, CouncilCall call, String data)
      throws IOException {
    ChainClient chain = local.chain();
    String target = call.target(local.file());
    String text = CouncilCall.describe(call.contract(), Numeric.hexStringToByteArray(data));
    Optional<String> refusal = chain.revertReason(caller.address(), target, data);
    if (refusal.isPresent()) {
      throw new IOException(text + " would fail: " + refusal.get());
    }
    String label = "call " + target + " " + data;
    Work send = caller.call(target, BigInteger.ZERO, data).via(chain).endingBatch();
    // The same call from an interrupted run counts as done only if it is the account's latest
    // transaction, because a later transaction may have undone it.
    Step.Check isMade =
        () ->
            caller
                .history()
                .executed(label)
                .filter(made -> made.signed().slot() + 1 == caller.nonce().longValue())
                .isPresent();
    CallNotes notes =
        CallNotes.readForPlan(local, call.contract(), Numeric.hexStringToByteArray(data));
    return caller.plan(
        List.of(
            new Step(
                    "call " + text + notes.amounts(),
                    CALL_GAS,
                    isMade,
                    send,
                    notes.permanentEffects())
                .labelled(label)));
  }

  /**
   * Plans the call that announces the replacement of a remote chain's validator set, or that
   * withdraws the announcement. Neither call needs data from the remote chain.
   */
  public static Plan planNotice(WritableChain local, String name, RsmId remote) throws IOException {
    CouncilCall call = CouncilCall.named(name).orElseThrow();
    requireAllowed(local, call, /* isByCouncil= */ false);
    return planCall(
        local, local.wallet(), call, call.encode(List.of(remote.toString()), new byte[0]));
  }

  private static void requireAllowed(DeployedChain local, CouncilCall call, boolean isByCouncil)
      throws IOException {
    Optional<String> refusal = call.refusal(local.version(), isByCouncil);
    if (refusal.isPresent()) {
      throw new IOException(refusal.get());
    }
  }
}
