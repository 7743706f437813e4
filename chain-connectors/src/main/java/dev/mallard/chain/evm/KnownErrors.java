package dev.mallard.chain.evm;

import dev.mallard.contracts.CosmosStaking;
import dev.mallard.contracts.Council;
import dev.mallard.contracts.Gateway;
import dev.mallard.contracts.Inbox;
import dev.mallard.contracts.Migrator;
import dev.mallard.contracts.Outbox;
import dev.mallard.contracts.SharedKeys;
import dev.mallard.contracts.StakeRegistry;
import dev.mallard.contracts.TokenBridge;
import java.util.HashMap;
import java.util.List;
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
final class KnownErrors {
  /** Solidity's built-in {@code Panic(uint256)}, which no generated wrapper declares. */
  private static final CustomError PANIC =
      new CustomError("Panic", List.of(TypeReference.create(Uint256.class)));

  private static final Map<String, Known> BY_SELECTOR = new HashMap<>();

  /**
   * An error with its sentence. In the sentence, {@code {0}} stands for the first argument, and
   * {@code {0 time}} for that argument formatted as a time.
   */
  record Known(CustomError error, String sentence) {}

  static {
    inbox();
    outbox();
    tokens();
    validators();
    applications();
    add(PANIC, "the contract ran into error {0} of its language");
  }

  private KnownErrors() {}

  /** Returns the error with the given selector, which is eight lower-case hex digits. */
  static Optional<Known> find(String selector) {
    return Optional.ofNullable(BY_SELECTOR.get(selector));
  }

  private static void inbox() {
    add(Inbox.ALREADYDELIVERED_ERROR);
    add(Inbox.GAP_ERROR);
    add(Inbox.WRONGEPOCH_ERROR);
    add(Inbox.WRONGSEQUENCE_ERROR);
    add(Inbox.NOTENOUGHSTAKE_ERROR);
    add(Inbox.INSUFFICIENTGAS_ERROR);
    add(Inbox.ONLYPLAINACCOUNT_ERROR);
    add(Inbox.NOENTRIES_ERROR);
    add(Inbox.UNKNOWNSOURCE_ERROR);
    add(Inbox.SIGNERSBEYONDTABLE_ERROR);
    add(Inbox.WRONGSIGNATURECOUNT_ERROR);
    add(Inbox.WRONGSIGNER_ERROR);
    add(Inbox.TABLENOTSTORED_ERROR);
    add(
        Inbox.TABLEENDED_ERROR,
        "the validator set that signed this certificate expired at {0 time}; renew it with `mallard council propose Inbox.renewTable CHAIN`");
    add(
        Inbox.TABLESTILLCOUNTS_ERROR,
        "the registered validator set is trusted until {0 time} and cannot be replaced before then");
    add(Inbox.UNSOUNDTABLE_ERROR, "these are no newer validators than those that are known");
    add(Inbox.WRONGENTRYHASHES_ERROR);
    add(Inbox.ISPAUSED_ERROR, "the bridge is paused: try again later; a pause ends by itself");
    add(Inbox.NOTPAUSED_ERROR, "there is no pause to prolong");
    add(
        Inbox.PAUSEDTOORECENTLY_ERROR,
        "the last pause was too recent: the next may begin at {0 time}");
    add(Inbox.ONLYGUARDIAN_ERROR, "{0} is not the guardian");
    add(
        Inbox.CANNOTBECALLED_ERROR,
        "{0} can't be called: there is no contract, or it is the bridge itself");
    add(Inbox.ANSWERTOOLONG_ERROR, "the answer has {0} bytes, and {1} can come back: ask for less");
    add(Inbox.DEADLINEPASSED_ERROR, "its deadline was {0 time}");
    add(
        Inbox.NOTKEPT_ERROR,
        "nothing is kept here that is this message: it was executed, or its sender did not want it kept");
    add(
        Inbox.NOREASONGIVEN_ERROR,
        "the recipient gave no reason: its gas was too little, or it has no such function");
    add(Inbox.ONLYADMIN_ERROR, "{0} is not the administrator");
    add(Inbox.SOURCEEXISTS_ERROR, "the Inbox already has a validator set of chain {0}");
    add(
        Inbox.PAUSEISBOUNDED_ERROR,
        "this pause cannot be prolonged: only the TokenBridge's payouts can be held for longer");
    add(
        Inbox.WRONGANCHOR_ERROR,
        "the Inbox cannot go back to entry {0} in bundle {1}: it must have accepted that entry, and each bundle has one");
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
        "the Inbox skipped a system entry that its version does not know; no message or transfer is affected");
  }

  private static void outbox() {
    add(Outbox.ONLYINBOX_ERROR, "{0} is not the bridge's Inbox: no other account may call this");
    add(Outbox.UNKNOWNDESTINATION_ERROR, "the bridge does not go to chain {0}");
    add(Outbox.FEETOOLOW_ERROR, "the fee of {0} wei is too low: {1} are needed");
    add(
        Outbox.FLAGSNOTALLOWED_ERROR,
        "the flags {0} don't go together, or there are no such flags");
    add(Outbox.PAYLOADTOOLONG_ERROR, "the message has {0} bytes, and {1} are allowed");
    add(
        Outbox.TOOMANYENTRIES_ERROR,
        "too many cancellations, claims or announcements have left for that chain: one fits every 10 s");
    add(Outbox.BACKLOGTOOLARGE_ERROR, "too much waits for that chain: try again later");
    add(
        Outbox.BUNDLELIMITSFIXED_ERROR,
        "chain {0} is already connected, so the bundle limits of its stream are fixed");
    add(Outbox.BUNDLELIMITOUTSIDE_ERROR, "the bundle limit {0} is not between 1 and {1}");
    add(
        Outbox.NOPRICE_ERROR,
        "messages to chain {0} have no price yet: ask the administrator to set one");
    add(Outbox.GASLIMITOUTSIDE_ERROR, "the gas of {0} is not between {1} and {2}");
    add(
        Outbox.DEADLINEOUTSIDE_ERROR,
        "the deadline {0} is not between {1} and {2}: name a time to come, in seconds since 1970");
    add(
        Outbox.PAYMENTFAILED_ERROR,
        "{0} does not take the payment: it takes no native tokens, or the token blocks it");
    add(Outbox.CHANGEREFUSED_ERROR, "{0} does not take back what is over: pay the exact fee");
    add(Outbox.NOTHINGDUE_ERROR, "no fees are due to {0}");
    add(Outbox.ONLYBRIDGE_ERROR, "{0} is not the TokenBridge that the Outbox names");
    add(
        Outbox.BRIDGENOTALLOWED_ERROR,
        "the Outbox cannot name {0} as its TokenBridge: it names one contract, once, before any chain is connected");
    add(
        Outbox.CANNOTOPEN_ERROR,
        "chain {0} cannot be opened: it is connected already, it is this chain, or its Inbox is missing");
    add(Outbox.NOTCONNECTED_ERROR, "chain {0} is not connected");
    add(Outbox.NOTICEISFIXED_ERROR, "the notice period cannot change once a chain is connected");
    add(
        Outbox.ALREADYANNOUNCED_ERROR,
        "a replacement of the validator set of chain {0} is already announced");
    add(
        Outbox.NOTANNOUNCED_ERROR,
        "no replacement of the validator set of chain {0} is announced: propose Outbox.announceReplacement first");
    add(Outbox.NOTICERUNS_ERROR, "the notice of the replacement runs until {0 time}");
    add(
        Outbox.NOTICELAPSED_ERROR,
        "the announcement lapsed at {0 time}: a replacement needs Outbox.announceReplacement and its notice again");
    add(
        Outbox.NOSUCHCLAIM_ERROR,
        "no such claim is open: it was settled, or its cancellation has not arrived");
    add(
        Outbox.NOTPROVEN_ERROR,
        "entry {0} is not proven: the StakeRegistry has not noted its accumulator, or it was never sent");
  }

  private static void tokens() {
    add(TokenBridge.REENTERED_ERROR);
    add(TokenBridge.UNKNOWNPEER_ERROR, "the bridge does not go to chain {0}");
    add(
        TokenBridge.UNKNOWNTOKEN_ERROR,
        "the bridge does not know the token {0}: check its address, or ask the administrator to register it on both chains");
    add(TokenBridge.NOTBETWEENHOMEANDHERE_ERROR, "this token can only go home, to chain {0}");
    add(TokenBridge.NOTHINGSENT_ERROR, "the amount is 0");
    add(
        TokenBridge.VALUETOOLOW_ERROR,
        "the value of {0} wei does not cover the amount of {1} and the fee of {2}");
    add(TokenBridge.NOTREADY_ERROR, "the rate limit holds it until {1 time}");
    add(
        TokenBridge.ONLYRECIPIENT_ERROR,
        "only its recipient may name another account, and {0} is not");
    add(
        TokenBridge.RECIPIENTNOTALLOWED_ERROR,
        "what {0} gets is lost: it is a token, a contract of the bridge, or address zero; name an account");
    add(
        TokenBridge.CALLNOTTAKEN_ERROR,
        "{0} takes no calls with tokens: it has no code or no onTokenReceived, doesn't answer with its selector, or got too little gas");
    add(
        TokenBridge.REFUNDTOMISSING_ERROR,
        "{0} is a contract: it must name who gets refunds (refundTo)");
    add(
        TokenBridge.CALLCANNOTWAIT_ERROR,
        "it would have to wait for a rate limit or a pause, and a call can't: send it later, or without the call");
    add(
        TokenBridge.NOTFROMPEER_ERROR,
        "the recipient does not know {1} on chain {0}: name it there as a peer");
    add(TokenBridge.SAFEERC20FAILEDOPERATION_ERROR, "the token {0} refuses the transfer");
    add(TokenBridge.ERC20INSUFFICIENTBALANCE_ERROR, "{0} has {1} of the token, and {2} are needed");
    add(
        TokenBridge.ERC20INSUFFICIENTALLOWANCE_ERROR,
        "the bridge may take {1} of the token, and {2} are needed: approve them");
    add(
        TokenBridge.REMOTESETEXPIRED_ERROR,
        "the validator set of chain {0} expired at {1 time}, so nothing could come back: deposits are closed, and a gateway message needs allowExpiredSet()");
    add(
        TokenBridge.REPLACEMENTPENDING_ERROR,
        "a replacement of a validator set is announced here or on chain {0}: deposits are closed");
    add(
        TokenBridge.PAYOUTVOID_ERROR,
        "payout {0} is void: its entry was rewound, a rewind is not finished, or it repeats a refund");
    add(
        TokenBridge.ALREADYANSWERED_ERROR,
        "a forged copy of this transfer has failed as entry {0}, so the other chain would skip it: change the amount");
    add(TokenBridge.NOTDELAYED_ERROR, "no payout {0} is waiting");
    add(TokenBridge.TOOLITTLEGAS_ERROR, "the call has {0} gas, and {1} are needed");
    add(
        Migrator.ONLYOLDBRIDGE_ERROR,
        "{0} is not the TokenBridge that this contract migrates from");
    add(Migrator.FEENOTCOVERED_ERROR, "{0} wei are available for a fee of {1}");
  }

  private static void validators() {
    add(StakeRegistry.NOLIE_ERROR);
    add(StakeRegistry.NOTHINGTOSLASH_ERROR);
    add(
        StakeRegistry.OTHERSREGISTERED_ERROR,
        "validators have come or gone meanwhile: now there are {0}, with {1} wei together; look at them and try again");
    add(
        StakeRegistry.REGISTRATIONISCLOSED_ERROR,
        "the first epoch is about to begin: try again once it has begun, or after {0 time}");
    add(StakeRegistry.BONDTOOLOW_ERROR, "a stake of {0} wei is too low: {1} are needed");
    add(
        StakeRegistry.ALREADYREGISTERED_ERROR,
        "{0} has been registered already: only the account that did it can bond more, or give it another key");
    add(
        StakeRegistry.COINSNOTTAKEN_ERROR,
        "no tokens are bonded here: delegate them in the chain's staking module");
    add(
        StakeRegistry.BARRED_ERROR,
        "{0} has signed what this chain never sent: its stake does not count any more");
    add(
        StakeRegistry.ONLYOWNER_ERROR,
        "{1} has not registered {0}: give the key of the account that did");
    add(StakeRegistry.NOTLISTED_ERROR, "{0} has left, or was replaced by another key");
    add(StakeRegistry.WRONGKEYPROOF_ERROR, "{0} has not signed that this account registers it");
    add(
        StakeRegistry.ASLEEP_ERROR,
        "the node of {0} has not said that it runs: start it, and try again");
    add(StakeRegistry.BONDNOTFREE_ERROR, "the bond is held until {0 time}");
    add(StakeRegistry.UNKNOWNEPOCH_ERROR, "the first epoch has not begun");
    add(StakeRegistry.EPOCHTOOYOUNG_ERROR, "the epoch is too young before {0 time}");
    add(StakeRegistry.NOTHINGCHANGED_ERROR, "too little has changed to end it before {0 time}");
    add(
        StakeRegistry.NOTENOUGHAWAKE_ERROR,
        "the next validator set has {0} wei of stake with a heartbeat, and {1} are needed: nodes are offline, or too much stake is leaving");
    add(
        StakeRegistry.BONDTOOFAST_ERROR,
        "a bond of {0} wei is more than the {1} that may be added now: bond less, and the rest later; a bond that returns to the set must wait until all of it fits");
    add(
        StakeRegistry.NOTADMITTED_ERROR,
        "{0} is not admitted as a validator: ask the administrator");
    add(
        StakeRegistry.BELOWSTAKEFLOOR_ERROR,
        "the next validator set would have {0} wei of stake, and {1} are needed: more validators must bond");
    add(
        CosmosStaking.NOANSWER_ERROR,
        "the chain's staking module does not say what is bonded for {0}");
    add(Council.ONLYVALIDATORS_ERROR, "{0} does not validate now: give a validator's bridge key");
    add(Council.UNKNOWNPROPOSAL_ERROR, "there is no proposal {0}");
    add(Council.ALREADYMADE_ERROR, "proposal {0} is done already");
    add(Council.TOOFEWAGREE_ERROR, "too few agree");
    add(Council.NOTREADY_ERROR, "it waits until {0 time}");
    add(Council.TOOLATE_ERROR, "it was open until {0 time}: propose it again");
    add(Council.ROLESTAYS_ERROR, "the council cannot give its role away");
  }

  private static void applications() {
    add(
        Gateway.NOTLINKED_ERROR,
        "the gateway is not linked with chain {0}: see `mallard gateway status`");
    add(Gateway.ALREADYLINKED_ERROR, "the gateway's link with chain {0} is permanent");
    add(Gateway.ISSEALED_ERROR, "the gateway is sealed: it takes no more links");
    add(
        Gateway.INVALIDRECIPIENT_ERROR,
        "the recipient is no canonical ERC-7930 address of an account on an EVM chain");
    add(
        Gateway.UNSUPPORTEDATTRIBUTE_ERROR,
        "the gateway supports only the attributes minGasLimit(uint256) and, unless release 0.2.0 deployed it, allowExpiredSet()");
    add(Gateway.INVALIDATTRIBUTE_ERROR, "an attribute is malformed");
    add(
        Gateway.VALUENOTSUPPORTED_ERROR,
        "the gateway carries no native tokens: pay from credit, or afterwards");
    add(Gateway.NOTUNPAID_ERROR, "no such message waits for its fee: it is paid already");
    add(Gateway.NOTFAILED_ERROR, "the gateway stores no such failed message: it has been executed");
    add(Gateway.MESSAGENOTACCEPTED_ERROR, "{0} did not return the selector of receiveMessage");
    add(Gateway.NOCREDIT_ERROR, "{0} has no credit for {1}");
    add(SharedKeys.NOPEER_ERROR, "the contract has no peer on chain {0}: name one");
    add(
        SharedKeys.NOTHINGUNDERWAY_ERROR,
        "the contract waits for no outcome of a message {1} to chain {0}");
  }

  /** Registers an error that only nodes encounter, with its name in place of a sentence. */
  private static void add(CustomError error) {
    add(error, error.getName());
  }

  private static void add(CustomError error, String sentence) {
    BY_SELECTOR.put(CustomErrorEncoder.encode(error).substring(2, 10), new Known(error, sentence));
  }
}
