package dev.mallard.chain.evm;

import dev.mallard.chain.evm.internal.contracts.OutboxReader;
import dev.mallard.chain.evm.internal.contracts.View;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.web3j.protocol.Web3j;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.Response;
import org.web3j.protocol.core.methods.request.Transaction;
import org.web3j.protocol.core.methods.response.EthGetCode;
import org.web3j.utils.Numeric;

/**
 * The version of a deployment's contracts, as its Outbox reports it.
 *
 * @param major increases when nodes must sign or submit something different
 * @param minor increases with backward-compatible additions
 */
public record ContractsVersion(long major, long minor) {
  /** The version assigned to an Outbox that has no {@code VERSION()} function. */
  public static final ContractsVersion UNVERSIONED = new ContractsVersion(1, 0);

  /** The version that this release deploys. */
  public static final ContractsVersion CURRENT = new ContractsVersion(2, 2);

  private static final List<String> WEAKNESSES_OF_1 =
      List.of(
          "the administrator can take locked tokens without notice, and destroy delayed payouts",
          "an owner who bonds over 2/3 of the stake can become the administrator within a day",
          "a forgery in the first epoch cannot be slashed, and any forgery ends the stream",
          "deposits are accepted after the remote validator set has expired",
          "a bridge key that also serves another deployment can be slashed for true statements");

  private static final List<String> WEAKNESSES_OF_2_0 =
      List.of(
          "where the price is near zero, the administrator can block exits during a notice, and"
              + " then take locked tokens",
          "a forged transfer is refunded, which mints wrapped tokens despite the other chain's rate"
              + " limit and pause",
          "an announced replacement never lapses, and the other chain takes deposits meanwhile",
          "an owner can pass the stake cap and admission with rotated keys, or use up the cap"
              + " without new stake",
          "forgers can execute the council's replacement inside their own delivery, and stay"
              + " trusted",
          "delivering a large message can earn a validator less than not delivering it",
          "the gateway of release 0.2.0 sends towards an expired validator set, with no refund");

  private static final List<String> WEAKNESSES_BEFORE_2_2 =
      List.of(
          "forgers can bypass a rate limit by depositing each payout again",
          "a forgery can cause one transfer to be refunded twice",
          "one large payout delays all later ones under its rate limit, by up to 7 days",
          "deposits are accepted after this chain's own validator set has expired on the other"
              + " chain");

  /**
   * A weakness of versions 2.0 and 2.1, in which recovery from a forgery includes a notice period
   * during which payouts must not be paused. It is not listed for version 1, which has no such
   * recovery, so its payouts can stay paused.
   */
  private static final String STORED_FORGERY_WEAKNESS =
      "forgers can store failed transfers and claims, and have them paid after a pause has ended";

  /**
   * A weakness of versions 2.0 and 2.1. It does not apply to version 1, which has no stake floor:
   * no minimum total stake with which an epoch can start.
   */
  private static final String FLOOR_WEAKNESS =
      "stake that stays for one epoch raises the stake floor permanently, so its departure can stop"
          + " the bridge";

  /**
   * Reads the version of an Outbox through a web3j client. Returns {@link #UNVERSIONED} if the
   * bytecode has no {@code VERSION()} function. A failed call would not show that the function is
   * missing, because an endpoint's own failure can look like a revert.
   *
   * @throws IOException if the chain node does not respond, or the contract reports no valid
   *     version
   */
  public static ContractsVersion read(Web3j web3j, String outbox) throws IOException {
    EthGetCode code = web3j.ethGetCode(outbox, DefaultBlockParameterName.LATEST).send();
    if (!OutboxReader.hasVersion(resultOf(code))) {
      return UNVERSIONED;
    }
    View<ContractsVersion> version = new OutboxReader(BridgeAddress.fromHex(outbox)).version();
    Transaction call = Transaction.createEthCallTransaction(null, outbox, version.data());
    String response = resultOf(web3j.ethCall(call, DefaultBlockParameterName.LATEST).send());
    if (!response.matches("0x(0{60}\\p{XDigit}{4}){2}")) {
      throw new IOException("the contract at " + outbox + " reports no valid version");
    }
    return version.decode(Numeric.hexStringToByteArray(response));
  }

  private static String resultOf(Response<String> response) throws IOException {
    if (response.hasError() || response.getResult() == null) {
      throw new IOException("the chain node did not return the contracts' version");
    }
    return response.getResult();
  }

  /** Returns whether contracts of this version have the feature. */
  public boolean has(ContractsFeature feature) {
    return isAtLeast(feature.sinceMajor(), feature.sinceMinor());
  }

  /**
   * Returns whether this version is older than {@link #CURRENT}. One deployment cannot combine such
   * contracts with current ones.
   */
  public boolean isOutdated() {
    return isOlderThan(CURRENT);
  }

  /** Returns whether this version precedes the other. */
  public boolean isOlderThan(ContractsVersion other) {
    return !isAtLeast(other.major, other.minor);
  }

  private boolean isAtLeast(long otherMajor, long otherMinor) {
    return major > otherMajor || (major == otherMajor && minor >= otherMinor);
  }

  /**
   * Returns whether token holders get a notice period before a validator set is replaced. Version 1
   * gives none. See also {@link #weaknesses}.
   */
  public boolean protectsHolders() {
    return major >= 2;
  }

  /**
   * Returns the known security weaknesses of this version, one sentence each, for display to token
   * holders and operators.
   */
  public List<String> weaknesses() {
    if (isAtLeast(2, 2)) {
      return List.of();
    }
    List<String> weaknesses = new ArrayList<>();
    if (!isAtLeast(2, 1)) {
      weaknesses.addAll(protectsHolders() ? WEAKNESSES_OF_2_0 : WEAKNESSES_OF_1);
    }
    weaknesses.addAll(WEAKNESSES_BEFORE_2_2);
    if (protectsHolders()) {
      weaknesses.add(STORED_FORGERY_WEAKNESS);
    }
    if (has(ContractsFeature.STAKE_LIMITS)) {
      weaknesses.add(FLOOR_WEAKNESS);
    }
    return List.copyOf(weaknesses);
  }

  /**
   * Returns why this release must not use contracts of this version, with the remedy, or empty if
   * it supports them.
   */
  public Optional<String> problem() {
    return major <= CURRENT.major
        ? Optional.empty()
        : Optional.of(
            "upgrade Mallard: a newer version deployed these contracts (version "
                + this
                + "), and this program supports up to "
                + CURRENT.major
                + ".x");
  }

  @Override
  public String toString() {
    return major + "." + minor;
  }
}
