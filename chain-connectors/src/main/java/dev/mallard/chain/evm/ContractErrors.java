package dev.mallard.chain.evm;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.math.BigInteger;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What calls of the bridge's contracts revert with, by selector: a name for operators, a sentence
 * for those who sent a message.
 */
public final class ContractErrors {
  static final String ALREADY_DELIVERED = "AlreadyDelivered";
  static final String GAP = "Gap";
  static final String WRONG_EPOCH = "WrongEpoch";
  static final String NO_LIE = "NoLie";
  static final String NOTHING_TO_SLASH = "NothingToSlash";

  /** What only more gas mends. */
  static final Set<String> LACKS_GAS = Set.of("InsufficientGas", "TableNotStored");

  /**
   * Signature and sentence; {@code {0}} stands for the first argument, {@code {0 time}} for it as a
   * moment. Errors without a sentence are met by nodes only.
   */
  private static final String TABLE =
      """
      AlreadyDelivered(uint64)
      Gap(uint64,uint64)
      WrongEpoch(uint64,uint64)
      WrongSequence(uint64,uint64)
      NotEnoughStake(uint256,uint256)
      InsufficientGas(uint64,uint256,uint256)
      Reentered()
      OnlyPlainAccount(address)
      NoEntries()
      UnknownSource(uint64)
      SignersBeyondTable(uint256,uint256)
      WrongSignatureCount(uint256,uint256)
      WrongSigner()
      TableNotStored()
      TableEnded(uint256) the validator set that signed this certificate expired at {0 time}; renew it with `mallard council propose Inbox.renewTable CHAIN`
      TableStillCounts(uint256) the registered validator set is trusted until {0 time} and cannot be replaced before then
      UnsoundTable() these are no newer validators than those that are known
      OnlyInbox(address) {0} is not the bridge's Inbox: no other account may call this
      NoLie(uint64,uint64)
      NothingToSlash()
      WrongEntryHashes()
      IsPaused() the bridge is paused: try again later; a pause ends by itself
      UnknownPeer(uint64) the bridge does not go to chain {0}
      UnknownDestination(uint64) the bridge does not go to chain {0}
      UnknownToken(address) the bridge does not know the token {0}: check its address, or ask the administrator to register it on both chains
      NotBetweenHomeAndHere(uint64,uint64) this token can only go home, to chain {0}
      NothingSent() the amount is 0
      ValueTooLow(uint256,uint256,uint256) the value of {0} wei does not cover the amount of {1} and the fee of {2}
      FeeTooLow(uint256,uint256) the fee of {0} wei is too low: {1} are needed
      FlagsNotAllowed(uint8) the flags {0} don't go together, or there are no such flags
      PayloadTooLong(uint256,uint256) the message has {0} bytes, and {1} are allowed
      BacklogTooLarge(uint256,uint256) too much waits for that chain: try again later
      BundleLimitsFixed(uint64) chain {0} is already connected, so the bundle limits of its stream are fixed
      BundleLimitOutside(uint256,uint256) the bundle limit {0} is not between 1 and {1}
      NotPaused(uint64) there is no pause to prolong
      PausedTooRecently(uint256) the last pause was too recent: the next may begin at {0 time}
      OnlyGuardian(address) {0} is not the guardian
      OnlyValidators(address) {0} does not validate now: give a validator's bridge key
      UnknownProposal(uint256) there is no proposal {0}
      AlreadyMade(uint256) proposal {0} is done already
      TooFewAgree(uint256,uint256) too few agree
      NotReady(uint256) it waits until {0 time}
      NotReady(uint256,uint256) the rate limit holds it until {1 time}
      OnlyRecipient(address) only its recipient may name another account, and {0} is not
      TooLate(uint256) it was open until {0 time}: propose it again
      NoPrice(uint64) messages to chain {0} have no price yet: ask the administrator to set one
      GasLimitOutside(uint256,uint256,uint256) the gas of {0} is not between {1} and {2}
      DeadlineOutside(uint256,uint256,uint256) the deadline {0} is not between {1} and {2}: name a time to come, in seconds since 1970
      RecipientNotAllowed(address) what {0} gets is lost: it is a token, a contract of the bridge, or address zero; name an account
      CallNotTaken(address) {0} takes no calls with tokens: it has no code or no onTokenReceived, doesn't answer with its selector, or got too little gas
      PaymentFailed(address) {0} does not take the payment: it takes no native tokens, or the token blocks it
      ChangeRefused(address) {0} does not take back what is over: pay the exact fee
      RefundToMissing(address) {0} is a contract: it must name who gets refunds (refundTo)
      CallCannotWait() it would have to wait for a rate limit or a pause, and a call can't: send it later, or without the call
      CannotBeCalled(address) {0} can't be called: there is no contract, or it is the bridge itself
      AnswerTooLong(uint256,uint256) the answer has {0} bytes, and {1} can come back: ask for less
      DeadlinePassed(uint256) its deadline was {0 time}
      NotKept(bytes32) nothing is kept here that is this message: it was executed, or its sender did not want it kept
      NoPeer(uint64) the contract has no peer on chain {0}: name one
      NotFromPeer(uint64,address) the recipient does not know {1} on chain {0}: name it there as a peer
      NothingUnderWay(uint64,uint64) the contract waits for no outcome of a message {1} to chain {0}
      NoReasonGiven() the recipient gave no reason: its gas was too little, or it has no such function
      SafeERC20FailedOperation(address) the token {0} refuses the transfer
      ERC20InsufficientBalance(address,uint256,uint256) {0} has {1} of the token, and {2} are needed
      ERC20InsufficientAllowance(address,uint256,uint256) the bridge may take {1} of the token, and {2} are needed: approve them
      OthersRegistered(uint256,uint256) validators have come or gone meanwhile: now there are {0}, with {1} wei together; look at them and try again
      RegistrationIsClosed(uint256) the first epoch is about to begin: try again once it has begun, or after {0 time}
      BondTooLow(uint256,uint256) a stake of {0} wei is too low: {1} are needed
      AlreadyRegistered(address) {0} has been registered already: only the account that did it can bond more, or give it another key
      CoinsNotTaken(uint256) no tokens are bonded here: delegate them in the chain's staking module
      NoAnswer(address) the chain's staking module does not say what is bonded for {0}
      Barred(address) {0} has signed what this chain never sent: its stake does not count any more
      OnlyOwner(address,address) {1} has not registered {0}: give the key of the account that did
      NotListed(address) {0} has left, or was replaced by another key
      WrongKeyProof(address) {0} has not signed that this account registers it
      Asleep(address) the node of {0} has not said that it runs: start it, and try again
      BondNotFree(uint256) the bond is held until {0 time}
      UnknownEpoch(uint64) the first epoch has not begun
      EpochTooYoung(uint256) the epoch is too young before {0 time}
      NothingChanged(uint256) too little has changed to end it before {0 time}
      NotEnoughAwake(uint256,uint256) too few nodes say that they run: those with a stake of {0} wei do, and {1} are needed
      BondTooFast(uint256,uint256) a bond of {0} wei is more than the {1} that may be added now: bond less, and the rest later
      NotAdmitted(address) {0} is not admitted as a validator: ask the administrator
      BelowStakeFloor(uint256,uint256) the next validator set would have {0} wei of stake, and {1} are needed: more validators must bond
      NothingDue(address) no fees are due to {0}
      RoleStays() the council cannot give its role away
      OnlyAdmin(address) {0} is not the administrator
      OnlyBridge(address) {0} is not the TokenBridge that the Outbox names
      BridgeNotAllowed(address) the Outbox cannot name {0} as its TokenBridge: it names one contract, once, before any chain is connected
      CannotOpen(uint64) chain {0} cannot be opened: it is connected already, it is this chain, or its Inbox is missing
      SourceExists(uint64) the Inbox already has a validator set of chain {0}
      NotConnected(uint64) chain {0} is not connected
      PauseIsBounded() this pause cannot be prolonged: only the TokenBridge's payouts can be held for longer
      NoticeIsFixed() the notice period cannot change once a chain is connected
      AlreadyAnnounced(uint64) a replacement of the validator set of chain {0} is already announced
      NotAnnounced(uint64) no replacement of the validator set of chain {0} is announced: propose Outbox.announceReplacement first
      NoticeRuns(uint256) the notice of the replacement runs until {0 time}
      RemoteSetExpired(uint64,uint256) the validator set of chain {0} expired at {1 time}, so nothing could come back: deposits are closed
      ReplacementPending(uint64) the administrator has announced a replacement of the validator set of chain {0}: deposits are closed
      WrongAnchor(uint64,uint64) the Inbox cannot go back to entry {0} in bundle {1}: it must have accepted that entry, and each bundle has one
      Unwinding(uint64) the Inbox is being rewound to entry {0}: any account can finish that with Inbox.unwind
      EntryIsVoid(bytes32) this entry is void: the Inbox was rewound after a forgery
      PayoutVoid(uint256) payout {0} is void: its entry was rewound, a rewind is not finished, or it repeats a refund
      PayoutCancelled() the destination's administrator cancelled the payout
      NotDelayed(uint256) no payout {0} is waiting
      NoSuchClaim(bytes32) no such claim is open: it was settled, or its cancellation has not arrived
      NotProven(uint64) entry {0} is not proven: the StakeRegistry has not noted its accumulator, or it was never sent
      OnlyOldBridge(address) {0} is not the TokenBridge that this contract migrates from
      FeeNotCovered(uint256,uint256) {0} wei are available for a fee of {1}
      NotLinked(uint64) the gateway is not linked with chain {0}: see `mallard gateway status`
      AlreadyLinked(uint64) the gateway's link with chain {0} is permanent
      IsSealed() the gateway is sealed: it takes no more links
      InvalidRecipient(bytes) the recipient is no canonical ERC-7930 address of an account on an EVM chain
      UnsupportedAttribute(bytes4) the gateway supports no attribute but minGasLimit(uint256)
      InvalidAttribute(bytes) an attribute is malformed
      ValueNotSupported() the gateway carries no native tokens: pay from credit, or afterwards
      NotUnpaid(bytes32) no such message waits for its fee: it is paid already
      NotFailed(bytes32) the gateway stores no such failed message: it has been executed
      MessageNotAccepted(address) {0} did not return the selector of receiveMessage
      NoCredit(address,address) {0} has no credit for {1}
      TooLittleGas(uint256,uint256) the call has {0} gas, and {1} are needed
      Panic(uint256) the contract ran into error {0} of its language
      """;

  /** {@code Error(string)}, what {@code require} reverts with. */
  private static final String TEXT = "08c379a0";

  private static final int SELECTOR_BYTES = 4;
  private static final int WORD_BYTES = 32;
  private static final int ADDRESS_BYTES = 20;
  private static final int TEXT_BYTES_MAX = 200;

  private final Map<String, Known> known = new TreeMap<>();

  private record Known(String name, List<String> types, String sentence) {
    static Known of(String signature, String sentence) {
      int open = signature.indexOf('(');
      String types = signature.substring(open + 1, signature.length() - 1);
      return new Known(signature.substring(0, open), List.of(types.split(",")), sentence);
    }

    String say(byte[] data) {
      String said = sentence.isEmpty() ? name : sentence;
      for (int i = 0; i < types.size(); i++) {
        int from = SELECTOR_BYTES + i * WORD_BYTES;
        String argument =
            data.length < from + WORD_BYTES ? "?" : argument(types.get(i), data, from);
        said = said.replace("{" + i + "}", argument).replace("{" + i + " time}", time(argument));
      }
      return said;
    }

    /** Of seconds; the largest numbers stand for never. */
    private static String time(String seconds) {
      return seconds.matches("[0-9]{1,11}")
          ? Instant.ofEpochSecond(Long.parseLong(seconds)).toString()
          : "a time that is not known yet";
    }

    private static String argument(String type, byte[] data, int from) {
      return "address".equals(type)
          ? "0x"
              + HexFormat.of().formatHex(data, from + WORD_BYTES - ADDRESS_BYTES, from + WORD_BYTES)
          : new BigInteger(1, data, from, WORD_BYTES).toString();
    }
  }

  /** Knows all of them. */
  public ContractErrors() {
    TABLE
        .lines()
        .forEach(line -> {
          String[] parts = line.split(" ", 2);
          known.put(
              BridgeAbi.selector(parts[0]).substring(2),
              Known.of(parts[0], parts.length == 2 ? parts[1] : ""));
        });
  }

  /**
   * The error's name, or its selector if no contract of ours has it.
   *
   * @param data revert data as hex, possibly empty or not hex at all
   */
  String nameOf(String data) {
    int end = 2 + 2 * SELECTOR_BYTES;
    if (data.length() < end) {
      return "no reason given";
    }
    String selector = data.substring(2, end).toLowerCase(java.util.Locale.ROOT);
    Known error = known.get(selector);
    if (error != null) {
      return error.name();
    }
    return TEXT.equals(selector) ? "Error" : "unknown error 0x" + selector;
  }

  /**
   * What programs tell failures apart by: the error's name, or its selector if no contract of ours
   * has it.
   */
  public String nameOf(byte[] data) {
    if (data.length < SELECTOR_BYTES) {
      return "NoReasonGiven";
    }
    String selector = HexFormat.of().formatHex(data, 0, SELECTOR_BYTES);
    Known error = known.get(selector);
    return error != null ? error.name() : TEXT.equals(selector) ? "Error" : "0x" + selector;
  }

  /**
   * Why a call was refused, as a sentence.
   *
   * @param data what it reverted with; strangers choose it, and its end may be cut off
   */
  public String explain(byte[] data) {
    if (data.length < SELECTOR_BYTES) {
      return "no reason was given";
    }
    String selector = HexFormat.of().formatHex(data, 0, SELECTOR_BYTES);
    Known error = known.get(selector);
    if (error != null) {
      return error.say(data);
    }
    return TEXT.equals(selector)
        ? "it says: " + text(data)
        : "the recipient refused it with an error of its own, 0x" + selector;
  }

  /** The text of {@code Error(string)}: printable letters only, because it ends in terminals. */
  private static String text(byte[] data) {
    int from = SELECTOR_BYTES + 2 * WORD_BYTES;
    if (data.length < from) {
      return "?";
    }
    int length =
        new BigInteger(1, data, from - WORD_BYTES, WORD_BYTES)
            .min(BigInteger.valueOf(Math.min(TEXT_BYTES_MAX, data.length - from)))
            .intValue();
    String text = new String(Arrays.copyOfRange(data, from, from + length), US_ASCII);
    return text.replaceAll("[^ -~]", "?");
  }
}
