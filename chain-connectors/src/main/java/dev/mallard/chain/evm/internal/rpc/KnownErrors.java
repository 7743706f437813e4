package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.contracts.CosmosStaking;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Migrator;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.QbftHeaderStake;
import dev.mallard.contracts.SharedKeys;
import dev.mallard.contracts.SonicStake;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.StakeTrial;
import dev.mallard.contracts.TokenBridge;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.web3j.abi.CustomErrorEncoder;
import org.web3j.abi.TypeReference;
import org.web3j.abi.datatypes.CustomError;
import org.web3j.abi.datatypes.generated.Uint256;

/**
 * Maps the contracts' custom errors to explanatory sentences. This is a separate class so that the
 * large generated wrappers are loaded only on the first revert.
 */
public final class KnownErrors {
  /** The selector of {@code Error(string)}, with which Solidity's {@code require} reverts. */
  public static final String ERROR_STRING_SELECTOR = "08c379a0";

  /** Solidity's built-in {@code Panic(uint256)}, which no generated wrapper declares. */
  private static final CustomError PANIC =
      new CustomError("Panic", List.of(TypeReference.create(Uint256.class)));

  private static final Map<String, Known> BY_SELECTOR = new HashMap<>();

  /**
   * A contract's custom error, with the sentence that explains it to users. In the sentence, {@code
   * {0}} stands for the first argument, and {@code {0 time}} for that argument formatted as a time.
   * {@code {0 native}} formats wei as native tokens.
   */
  public record Known(CustomError error, String sentence) {}

  static {
    inbox();
    outbox();
    tokens();
    validators();
    stakeAdapters();
    applications();
    RouteErrors.addAll();
    namedOnly();
    add(PANIC, "the contract reverted with Solidity panic code {0}");
  }

  private KnownErrors() {}

  /** Returns the error with the given selector, which is eight lower-case hex digits. */
  public static Optional<Known> find(String selector) {
    return Optional.ofNullable(BY_SELECTOR.get(selector));
  }

  private static void inbox() {
    add(Inbox.ALREADYDELIVERED_ERROR);
    add(Inbox.GAP_ERROR);
    add(Inbox.WRONGEPOCH_ERROR);
    add(Inbox.WRONGSEQUENCE_ERROR);
    add(Inbox.NOTENOUGHSTAKE_ERROR);
    add(Inbox.INSUFFICIENTGAS_ERROR);
    add(
        Inbox.ONLYPLAINACCOUNT_ERROR,
        "only an externally owned account without code may make this call (OnlyPlainAccount)");
    add(Inbox.NOENTRIES_ERROR);
    add(Inbox.UNKNOWNSOURCE_ERROR);
    add(Inbox.SIGNERSBEYONDTABLE_ERROR);
    add(Inbox.WRONGSIGNATURECOUNT_ERROR);
    add(Inbox.WRONGSIGNER_ERROR);
    add(Inbox.TABLENOTSTORED_ERROR);
    add(
        Inbox.TABLEENDED_ERROR,
        "the validator set expired at {0 time}, so its certificates are refused, and retries and"
            + " claims wait until it is replaced; the administrator renews it with `mallard council"
            + " propose Inbox.renewTable CHAIN`, unless `mallard audit` finds a forgery");
    add(
        Inbox.TABLESTILLCOUNTS_ERROR,
        "the registered validator set is trusted until {0 time} and cannot be replaced before"
            + " then");
    add(
        Inbox.UNSOUNDTABLE_ERROR,
        "the validator set is malformed, or does not follow the registered set");
    add(Inbox.WRONGENTRYHASHES_ERROR);
    add(
        Inbox.ISPAUSED_ERROR,
        "the bridge is paused, or the token route or gas pool is: try again later");
    add(Inbox.NOTPAUSED_ERROR, "there is no pause to extend");
    add(
        Inbox.PAUSEDTOORECENTLY_ERROR,
        "the last pause was too recent: the next may begin at {0 time}");
    add(Inbox.ONLYGUARDIAN_ERROR, "{0} is not the guardian");
    add(
        Inbox.CANNOTBECALLED_ERROR,
        "{0} can't be called: it has no code, or it is a contract of the bridge");
    add(
        Inbox.ANSWERTOOLONG_ERROR,
        "the return data has {0} bytes, and the limit is {1}: request less data");
    add(Inbox.DEADLINEPASSED_ERROR, "its deadline was {0 time}");
    add(
        Inbox.NOTKEPT_ERROR,
        "this message is not stored for a retry: it was executed, or its sender did not request"
            + " retries");
    add(
        Inbox.NOREASONGIVEN_ERROR,
        "the contract gave no reason: it ran out of gas, or it has no such function");
    add(Inbox.ONLYADMIN_ERROR, "{0} is not the administrator");
    add(Inbox.SOURCEEXISTS_ERROR, "the Inbox already has a validator set of chain {0}");
    add(
        Inbox.PAUSEISBOUNDED_ERROR,
        "this pause cannot be extended: only the TokenBridge's payouts can be paused for longer");
    add(
        Inbox.WRONGANCHOR_ERROR,
        "the Inbox cannot be rewound to entry {0} in bundle {1}: it must have accepted that entry,"
            + " and each bundle has at least one entry");
    add(
        Inbox.UNWINDING_ERROR,
        "the Inbox is being rewound to entry {0}: any account can finish that with Inbox.unwind");
    add(Inbox.ENTRYISVOID_ERROR, "this entry is void: the Inbox was rewound after a forgery");
    add(Inbox.PAYOUTCANCELLED_ERROR, "the destination's administrator cancelled the payout");
    add(
        Inbox.INSIDEDELIVERY_ERROR,
        "governance cannot execute inside a delivery: send it in a transaction of its own");
    add(
        Inbox.UNKNOWNSYSTEMENTRY_ERROR,
        "the Inbox skipped a system entry that its version does not know; no message or transfer is"
            + " affected");
  }

  private static void outbox() {
    add(Outbox.ONLYINBOX_ERROR, "{0} is not the bridge's Inbox: no other account may call this");
    add(Outbox.UNKNOWNDESTINATION_ERROR, "the bridge is not connected to chain {0}");
    add(Outbox.FEETOOLOW_ERROR, "the fee of {0 native} is too low: it must be at least {1 native}");
    add(Outbox.FLAGSNOTALLOWED_ERROR, "the flags {0} are unknown or cannot be combined");
    add(Outbox.PAYLOADTOOLONG_ERROR, "the message has {0} bytes, and {1} are allowed");
    add(
        Outbox.TOOMANYENTRIES_ERROR,
        "too many cancellations, claims or announcements were sent to that chain: the limit is one"
            + " every 10 s");
    add(
        Outbox.BACKLOGTOOLARGE_ERROR,
        "the backlog of messages to that chain is too large: try again later");
    add(
        Outbox.BUNDLELIMITSFIXED_ERROR,
        "chain {0} is already connected, so the bundle limits of its stream are fixed");
    add(Outbox.BUNDLELIMITOUTSIDE_ERROR, "the bundle limit {0} is not between 1 and {1}");
    add(
        Outbox.NOPRICE_ERROR,
        "messages to chain {0} have no price yet: ask the administrator to set one");
    add(Outbox.GASLIMITOUTSIDE_ERROR, "the gas limit {0} is not between {1} and {2}");
    add(
        Outbox.DEADLINEOUTSIDE_ERROR,
        "the deadline {0} is not between {1} and {2}: specify a future Unix time, in seconds");
    add(
        Outbox.PAYMENTFAILED_ERROR,
        "{0} does not accept the payment: it rejects native tokens, or the token blocks the"
            + " transfer; or a route's reserve lacks the amount, as `mallard route status` would show");
    add(
        Outbox.CHANGEREFUSED_ERROR,
        "{0} does not accept the refund of the excess fee: pay the exact fee");
    add(Outbox.NOTHINGDUE_ERROR, "no fees are due to {0}");
    add(Outbox.ONLYBRIDGE_ERROR, "{0} is not the TokenBridge that is registered in the Outbox");
    add(
        Outbox.BRIDGENOTALLOWED_ERROR,
        "the Outbox cannot register {0} as its TokenBridge: it must be a contract, and can be set"
            + " only once, before any chain is connected");
    add(
        Outbox.CANNOTOPEN_ERROR,
        "chain {0} cannot be opened: it is connected already, it is this chain, or its Inbox is"
            + " missing");
    add(Outbox.NOTCONNECTED_ERROR, "chain {0} is not connected");
    add(Outbox.NOTICEISFIXED_ERROR, "the notice period cannot change once a chain is connected");
    add(
        Outbox.ALREADYANNOUNCED_ERROR,
        "a replacement of the validator set of chain {0} is already announced");
    add(
        Outbox.NOTANNOUNCED_ERROR,
        "no replacement of the validator set of chain {0} is announced: propose"
            + " Outbox.announceReplacement first");
    add(Outbox.NOTICERUNS_ERROR, "the notice period of the replacement runs until {0 time}");
    add(
        Outbox.NOTICELAPSED_ERROR,
        "the announcement lapsed at {0 time}: a replacement needs Outbox.announceReplacement and a"
            + " new notice period");
    add(
        Outbox.NOSUCHCLAIM_ERROR,
        "no such claim is open: it was settled, or its cancellation has not arrived");
    add(
        Outbox.NOTPROVEN_ERROR,
        "entry {0} is not proven: the StakeRegistry has not recorded its accumulator, or it was"
            + " never sent");
  }

  private static void tokens() {
    add(
        TokenBridge.REENTERED_ERROR,
        "the bridge cannot send or release tokens during another deposit: call it afterwards");
    add(TokenBridge.UNKNOWNPEER_ERROR, "the bridge is not connected to chain {0}");
    add(
        TokenBridge.UNKNOWNTOKEN_ERROR,
        "the bridge does not know the token {0}: check its address, or ask the administrator to"
            + " register it on both chains");
    add(
        TokenBridge.NOTBETWEENHOMEANDHERE_ERROR,
        "this token can only be sent to its origin chain {0}");
    add(TokenBridge.NOTHINGSENT_ERROR, "the amount is 0");
    add(
        TokenBridge.VALUETOOLOW_ERROR,
        "the value of {0 native} does not cover the amount of {1 native} and the fee of {2 native}");
    add(TokenBridge.NOTREADY_ERROR, "the rate limit delays the payout until {1 time}");
    add(
        TokenBridge.ONLYRECIPIENT_ERROR,
        "only the recipient may redirect the payout to another account, and {0} is not the"
            + " recipient");
    add(
        TokenBridge.RECIPIENTNOTALLOWED_ERROR,
        "{0} may not receive tokens: it is a token, a contract of the bridge, or the zero address");
    add(
        TokenBridge.CALLNOTTAKEN_ERROR,
        "{0} does not accept transfers with a call: it has no code or no onTokenReceived, did not"
            + " return that function's selector, or ran out of gas");
    add(
        TokenBridge.REFUNDTOMISSING_ERROR,
        "{0} is a contract: it must specify a refund address (refundTo)");
    add(
        TokenBridge.CALLCANNOTWAIT_ERROR,
        "a rate limit or a pause applies, and a transfer with a call cannot be delayed: send it"
            + " later, or without the call");
    add(
        TokenBridge.NOTFROMPEER_ERROR,
        "the recipient does not trust the sender {1} on chain {0}: register the sender as a peer in"
            + " the recipient contract");
    add(TokenBridge.SAFEERC20FAILEDOPERATION_ERROR, "the token {0} refuses the transfer");
    add(
        TokenBridge.ERC20INSUFFICIENTBALANCE_ERROR,
        "{0} has {1} smallest units of the token, and {2} smallest units are needed");
    add(
        TokenBridge.ERC20INSUFFICIENTALLOWANCE_ERROR,
        "the bridge's allowance is {1} smallest units of the token, and {2} smallest units are needed: approve that amount");
    add(
        TokenBridge.REMOTESETEXPIRED_ERROR,
        "the validator set of chain {0} expired at {1 time}, so no refund or reply could be"
            + " delivered: deposits are closed, and a gateway message needs allowExpiredSet()");
    add(
        TokenBridge.OWNSETEXPIRED_ERROR,
        "the last validator set of this chain that chain {0} has confirmed expired at {1 time}:"
            + " until it confirms a later one, deposits are closed, and a gateway message needs"
            + " allowExpiredSet()");
    add(
        TokenBridge.REPLACEMENTPENDING_ERROR,
        "a replacement of a validator set is announced here or on chain {0}: deposits are closed");
    add(
        TokenBridge.PAYOUTVOID_ERROR,
        "payout {0} is void: its entry was rewound, a rewind is not finished, it repeats a"
            + " refund, or it was cancelled");
    add(
        TokenBridge.ALREADYANSWERED_ERROR,
        "a forged copy of this transfer has failed as entry {0}, so the other chain would skip it:"
            + " change the amount");
    add(TokenBridge.NOTDELAYED_ERROR, "there is no delayed payout {0}");
    add(TokenBridge.TOOLITTLEGAS_ERROR, "the call has {0} gas, and {1} are needed");
    add(
        Migrator.ONLYOLDBRIDGE_ERROR,
        "{0} is not the TokenBridge that this contract migrates from");
    add(
        Migrator.FEENOTCOVERED_ERROR,
        "the available amount of {0 native} does not cover the fee of {1 native}");
  }

  private static void validators() {
    add(StakeRegistry.NOLIE_ERROR);
    add(StakeRegistry.NOTHINGTOSLASH_ERROR);
    add(
        StakeRegistry.OTHERSREGISTERED_ERROR,
        "the registered validators have changed: there are now {0}, with a total stake of {1 native};"
            + " review them and try again");
    add(
        StakeRegistry.REGISTRATIONISCLOSED_ERROR,
        "the first epoch is about to begin: try again once it has begun, or after {0 time}");
    add(
        StakeRegistry.BONDTOOLOW_ERROR,
        "a stake of {0 native} is too low: it must be at least {1 native}");
    add(
        StakeRegistry.ALREADYREGISTERED_ERROR,
        "{0} is already registered: only its owner account can add stake or rotate the key");
    add(
        StakeRegistry.COINSNOTTAKEN_ERROR,
        "no tokens are bonded here: delegate them in the chain's staking module");
    add(
        StakeRegistry.BARRED_ERROR,
        "{0} is tombstoned for attesting to entries that this chain never sent: its stake no longer"
            + " counts");
    add(
        StakeRegistry.ONLYOWNER_ERROR,
        "{1} is not the owner of {0}: use the key of the account that registered it");
    add(StakeRegistry.NOTLISTED_ERROR, "{0} has left, or was replaced by another key");
    add(
        StakeRegistry.WRONGKEYPROOF_ERROR,
        "the key proof is invalid: {0} has not signed its registration by this account");
    add(
        StakeRegistry.ASLEEP_ERROR,
        "the node of {0} has sent no recent heartbeat: start it, and try again");
    add(StakeRegistry.BONDNOTFREE_ERROR, "the bond is locked until {0 time}");
    add(StakeRegistry.UNKNOWNEPOCH_ERROR, "the first epoch has not begun");
    add(StakeRegistry.NOSTAKE_ERROR, "the next validator set would be empty");
    add(StakeRegistry.EPOCHTOOYOUNG_ERROR, "the epoch reaches its minimum age only at {0 time}");
    add(
        StakeRegistry.NOTHINGCHANGED_ERROR,
        "the validator set has changed too little to end the epoch before {0 time}");
    add(
        StakeRegistry.NOTENOUGHAWAKE_ERROR,
        "the next validator set has {0 native} of stake with a heartbeat, and needs {1 native}: nodes"
            + " are offline, or too much stake is leaving");
    add(
        StakeRegistry.BONDTOOFAST_ERROR,
        "a bond of {0 native} is more than the {1 native} that may be added now: bond less, and the rest"
            + " later; a bond that returns to the set must wait until all of it fits");
    add(
        StakeRegistry.NOTADMITTED_ERROR,
        "{0} is not admitted as a validator: ask the administrator");
    add(
        StakeRegistry.BELOWSTAKEFLOOR_ERROR,
        "the next validator set would have {0 native} of stake, and needs {1 native}: more validators"
            + " must bond");
    add(
        CosmosStaking.NOANSWER_ERROR,
        "the chain's staking module did not return the bonded stake of {0}");
    add(
        Council.ONLYVALIDATORS_ERROR,
        "{0} is not in the current validator set: use the bridge key of a validator that has not left or been slashed");
    add(Council.UNKNOWNPROPOSAL_ERROR, "there is no proposal {0}");
    add(Council.ALREADYMADE_ERROR, "proposal {0} has already been executed");
    add(Council.TOOFEWAGREE_ERROR, "too little stake has approved the proposal");
    add(Council.NOTREADY_ERROR, "the proposal cannot be executed before {0 time}");
    add(Council.TOOLATE_ERROR, "the proposal expired at {0 time}: propose it again");
    add(Council.ROLESTAYS_ERROR, "the council cannot give its role away");
  }

  private static void stakeAdapters() {
    add(
        SonicStake.WRONGAUTHORIZATION_ERROR,
        "the authorization is not signed by validator {0} for this chain, registry and owner");
    add(
        SonicStake.AUTHORIZATIONSUPERSEDED_ERROR,
        "an authorization issued at {0 time} is in force, and only a later one replaces it");
    add(
        SonicStake.AUTHORIZATIONFROMFUTURE_ERROR,
        "the authorization is dated {0 time}, over a day after the chain's newest block: check the"
            + " clock of the machine that signed it");
    add(
        SonicStake.NOTAUTHORIZED_ERROR,
        "validator {0} has not authorized {1} as its owner: see `mallard validator authorize`");
    add(
        SonicStake.UNKNOWNLAYOUT_ERROR,
        "the SFC contract describes validator {0} in a format that the adapter does not know");
    add(QbftHeaderStake.TOOFEWHEADERS_ERROR, "{0} headers were given, and {1} are needed");
    add(
        QbftHeaderStake.NOTARECENTHEADER_ERROR,
        "the header is not that of block {0}, or that block is not among the last 256");
    add(QbftHeaderStake.HEADERSNOTCONSECUTIVE_ERROR, "block {0} does not follow the header before");
    add(QbftHeaderStake.PROPOSERREPEATED_ERROR, "{0} has proposed more than one of the headers");
    add(QbftHeaderStake.LISTSDIFFER_ERROR, "block {0} lists other validators than the last header");
    add(QbftHeaderStake.UNUSABLELIST_ERROR, "block {0} lists no validator, or one twice");
    add(QbftHeaderStake.NEWERLISTRECORDED_ERROR, "the list of block {0} is already recorded");
    add(QbftHeaderStake.MALFORMEDHEADER_ERROR, "a header is not an RLP-encoded QBFT header");
    add(StakeTrial.MODULESILENT_ERROR, "it does not return one number within {0} gas");
  }

  private static void namedOnly() {
    add(Gateway.ONLYGATEWAY_ERROR);
    add(Inbox.EPOCHENDS_ERROR);
    add(Migrator.FAILEDCALL_ERROR);
    add(Outbox.ONLYREGISTRY_ERROR);
    add(Outbox.PRICEOUTSIDE_ERROR);
    add(Outbox.PRICESETTOORECENTLY_ERROR);
    add(Outbox.TOOMANYDESTINATIONS_ERROR);
    add(Outbox.WRITERSALREADYSET_ERROR);
    add(StakeRegistry.ALREADYACTIVE_ERROR);
    add(StakeRegistry.BADLIMITS_ERROR);
    add(StakeRegistry.CLOSEDTOORECENTLY_ERROR);
    add(StakeRegistry.ENDPOINTTOOLONG_ERROR);
    add(StakeRegistry.NOTHINGLOST_ERROR);
    add(StakeRegistry.STAKETOOLARGE_ERROR);
    add(StakeRegistry.TOOMANYVALIDATORS_ERROR);
    add(TokenBridge.BADPEER_ERROR);
    add(TokenBridge.CREATE2EMPTYBYTECODE_ERROR);
    add(TokenBridge.ESCROWEXCEEDED_ERROR);
    add(TokenBridge.FAILEDDEPLOYMENT_ERROR);
    add(TokenBridge.INSUFFICIENTBALANCE_ERROR);
    add(TokenBridge.LIMITNEVERDRAINS_ERROR);
    add(TokenBridge.MALFORMEDTRANSFER_ERROR);
    add(TokenBridge.NAMETOOLONG_ERROR);
    add(TokenBridge.TOKENEXISTS_ERROR);
  }

  private static void applications() {
    add(
        Gateway.NOTLINKED_ERROR,
        "the contract is not linked with chain {0}: see `mallard gateway status` or `mallard route status`");
    add(Gateway.ALREADYLINKED_ERROR, "the gateway's link with chain {0} is permanent");
    add(Gateway.ISSEALED_ERROR, "the gateway is sealed: no further chains can be linked");
    add(
        Gateway.INVALIDRECIPIENT_ERROR,
        "the recipient is not a canonical ERC-7930 address of an account on an EVM chain");
    add(
        Gateway.UNSUPPORTEDATTRIBUTE_ERROR,
        "the gateway supports only the attributes minGasLimit(uint256) and, unless release 0.2.0"
            + " deployed it, allowExpiredSet()");
    add(Gateway.INVALIDATTRIBUTE_ERROR, "an attribute is malformed");
    add(
        Gateway.VALUENOTSUPPORTED_ERROR,
        "the gateway does not transfer native tokens: pay the fee from prepaid credit, or after"
            + " sending");
    add(Gateway.NOTUNPAID_ERROR, "there is no such unpaid message: its fee has already been paid");
    add(Gateway.NOTFAILED_ERROR, "the gateway stores no such failed message: it has been executed");
    add(Gateway.MESSAGENOTACCEPTED_ERROR, "{0} did not return the selector of receiveMessage");
    add(Gateway.NOCREDIT_ERROR, "{0} has no prepaid credit for the application {1}");
    add(
        SharedKeys.NOPEER_ERROR,
        "the contract has no peer on chain {0}: register one with _setPeer");
    add(SharedKeys.NOTHINGUNDERWAY_ERROR, "the contract has no pending message {1} to chain {0}");
  }

  /** Registers an error that has no explanatory sentence. Its name is shown instead. */
  static void add(CustomError error) {
    add(error, error.getName());
  }

  static void add(CustomError error, String sentence) {
    BY_SELECTOR.put(CustomErrorEncoder.encode(error).substring(2, 10), new Known(error, sentence));
  }

  /**
   * Returns the name of the error in revert data for use in a message. An unknown error is
   * described by its selector, and data without a selector as "no reason given".
   *
   * @param data revert data in hex; may be empty or malformed
   */
  static String describe(String data) {
    int end = "0x".length() + ERROR_STRING_SELECTOR.length();
    if (data.length() < end) {
      return "no reason given";
    }
    String selector = data.substring(2, end).toLowerCase(Locale.ROOT);
    return name(selector).orElse("unknown error 0x" + selector);
  }

  /**
   * Returns the name of the error with the given selector, or empty if it is unknown. The selector
   * is eight lower-case hex digits, without {@code 0x}.
   */
  public static Optional<String> name(String selector) {
    return ERROR_STRING_SELECTOR.equals(selector)
        ? Optional.of("Error")
        : find(selector).map(known -> known.error().getName());
  }
}
