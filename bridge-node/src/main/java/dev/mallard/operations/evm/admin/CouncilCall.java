package dev.mallard.operations.evm.admin;

import static dev.mallard.operations.evm.client.ContractViews.isNonZero;
import static dev.mallard.operations.evm.client.ContractViews.isSame;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.config.input.Eip55;
import dev.mallard.operations.evm.chainfile.ChainFile;
import dev.mallard.operations.family.model.pause.Part;
import dev.mallard.stake.RsmId;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.web3j.abi.FunctionEncoder;
import org.web3j.abi.FunctionReturnDecoder;
import org.web3j.abi.TypeReference;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.Bool;
import org.web3j.abi.datatypes.DynamicBytes;
import org.web3j.abi.datatypes.Type;
import org.web3j.abi.datatypes.Uint;
import org.web3j.abi.datatypes.Utf8String;
import org.web3j.crypto.Hash;
import org.web3j.utils.Numeric;

/**
 * A contract function that a chain's council can call, with its command-line syntax, as in {@code
 * Inbox.renewTable 1002}. This class checks only that the arguments fit their types; the contracts
 * validate the values.
 *
 * @param contract one of {@code Outbox}, {@code Inbox}, {@code TokenBridge}, {@code StakeRegistry}
 * @param parameters the type and name of each parameter, as in {@code uint64 chain}
 * @param meaning the help text that describes the call's effect
 */
public record CouncilCall(
    String contract, String function, List<String> parameters, String meaning) {
  public static final String ANNOUNCE_REPLACEMENT = "Outbox.announceReplacement";
  public static final String WITHDRAW_REPLACEMENT = "Outbox.withdrawReplacement";
  public static final String RENEW_TABLE = "Inbox.renewTable";
  public static final String HOLD = "TokenBridge.prolongPause";
  public static final String CANCEL = "TokenBridge.cancel";
  static final String CANCEL_RANGE = "TokenBridge.cancelRange";

  /** The length of a function selector in hex: {@code 0x} and four bytes. */
  private static final int SELECTOR_CHARS = 10;

  /**
   * The parameter that holds a remote validator set. It is read from the remote chain, and never
   * typed by the user.
   */
  private static final String TABLE = "bytes table";

  private static final List<CouncilCall> ALL =
      """
      Inbox.addSource uint64 chain, bytes table : accepts messages from that chain, certified by its validator set
      Inbox.prolongPause uint64 chain : extends the pause of deliveries from that chain by another pause period
      Inbox.reanchor uint64 chain, bytes table, uint64 count, uint64 sequence : after a forgery and the notice, registers that chain's current validator set and rewinds to the last genuine delivery
      Inbox.renewTable uint64 chain, bytes table : registers that chain's current validator set, after the notice (version 1: once the registered set has expired)
      Inbox.setAdmin address account : transfers the Inbox to another administrator, irreversibly
      Inbox.setGuardian address account : sets the account that may pause the Inbox temporarily
      Inbox.setPaused uint64 chain, bool paused : as guardian, stops or resumes deliveries from that chain
      Outbox.announceReplacement uint64 chain : starts the notice after which that chain's validator set may be replaced; deposits to it stop, and from version 2.1 also those from it
      Outbox.open uint64 chain, address outbox, address inbox : opens the stream to that chain and records its contracts, irreversibly; call it before Inbox.addSource
      Outbox.prolongPause uint64 chain : extends the pause of sending to that chain by another pause period
      Outbox.setAdmin address account : transfers the Outbox to another administrator, irreversibly
      Outbox.setBridge address bridge : sets the TokenBridge that may hold and cancel payouts, irreversibly
      Outbox.setBundleLimits uint64 chain, uint64 gas, uint32 entries, uint32 payloadBytes : limits each bundle to that chain, so that it fits one transaction there; only before Outbox.open and Inbox.addSource
      Outbox.setGuardian address account : sets the account that may pause the Outbox temporarily
      Outbox.setPaused uint64 chain, bool paused : as guardian, stops or resumes sending to that chain
      Outbox.setPrice uint64 chain, uint56 weiPerGas, uint32 messageGas : sets the fee of a message to that chain to WEIPERGAS times the sum of its gas limit and MESSAGEGAS
      Outbox.withdrawReplacement uint64 chain : ends the notice without a replacement; from version 2.1, any account may call it once the announcement has lapsed
      StakeRegistry.admit address owner, bool admitted : grants or revokes an account's permission to bond stake, where admission is required
      TokenBridge.bindPeer uint64 chain, address bridge : connects that chain's TokenBridge, irreversibly
      TokenBridge.cancel uint256 payment : cancels a delayed payout, because it was forged
      TokenBridge.cancelRange uint64 chain, uint256 first, uint256 last : cancels the delayed payouts from that chain with the numbers FIRST to LAST
      TokenBridge.prolongPause uint64 chain : extends the running pause of payouts from that chain until 7 days after the call
      TokenBridge.registerHome address token : allows deposits of a token that originates on this chain
      TokenBridge.registerWrapped uint64 chain, address token, string name, string symbol, uint8 decimals : creates the wrapped token for a token of that chain, irreversibly; `mallard token add` reads the values for you
      TokenBridge.setAdmin address account : transfers the TokenBridge to another administrator, irreversibly
      TokenBridge.setArrivalGas uint64 chain, uint32 gasLimit : sets the gas limit of each transfer to that chain, 150000 to 600000; the sender pays for it
      TokenBridge.setGuardian address account : sets the account that may pause the TokenBridge temporarily
      TokenBridge.setLimit address token, uint64 chain, uint128 capacity, uint128 perSecond : sets the rate limit for a token, or `native`, from that chain to CAPACITY at once, refilled by PERSECOND each second, in its smallest units; 0 0 is no limit
      TokenBridge.setPaused uint64 chain, bool paused : as guardian, holds or resumes payouts from that chain
      """
          .lines()
          .map(CouncilCall::parse)
          .toList();

  private static final Set<String> SINCE_VERSION_2 =
      Set.of(
          "Inbox.reanchor",
          ANNOUNCE_REPLACEMENT,
          "Outbox.open",
          "Outbox.setBridge",
          WITHDRAW_REPLACEMENT,
          "StakeRegistry.admit",
          CANCEL_RANGE);

  /**
   * The calls for which the user may give only the remote chain's id. Their other arguments are
   * then read from the local and the remote chain.
   */
  private static final Set<String> DERIVABLE = Set.of("Inbox.reanchor", "Outbox.open");

  public CouncilCall {
    parameters = List.copyOf(parameters);
  }

  private static CouncilCall parse(String line) {
    int dot = line.indexOf('.');
    int space = line.indexOf(' ');
    int meaning = line.indexOf(" : ");
    return new CouncilCall(
        line.substring(0, dot),
        line.substring(dot + 1, space),
        Arrays.asList(line.substring(space + 1, meaning).split(", ")),
        line.substring(meaning + 3));
  }

  /**
   * Returns all calls that the CLI supports, including those that some contracts versions reject
   * (see {@link #refusal}).
   */
  public static List<CouncilCall> all() {
    return ALL;
  }

  /** Finds a call by its name, such as {@code Inbox.renewTable}, ignoring case. */
  public static Optional<CouncilCall> named(String name) {
    return ALL.stream().filter(call -> call.name().equalsIgnoreCase(name)).findFirst();
  }

  /** Returns the call's name as {@code Contract.function}. */
  public String name() {
    return contract + "." + function;
  }

  /** Returns the call's command-line syntax: its name and the arguments that the user supplies. */
  public String usage() {
    List<String> names =
        userParameters().stream()
            .map(parameter ->
                parameter.substring(parameter.indexOf(' ') + 1).toUpperCase(Locale.ROOT))
            .toList();
    return DERIVABLE.contains(name())
        ? name() + " CHAIN [" + String.join(" ", names.subList(1, names.size())) + "]"
        : name() + " " + String.join(" ", names);
  }

  /**
   * Returns the reason why the given contracts version rejects this call, or empty if it accepts
   * it.
   *
   * @param isByCouncil whether the caller is a council rather than a single key
   */
  public Optional<String> refusal(ContractsVersion version, boolean isByCouncil) {
    if (!version.protectsHolders()) {
      return SINCE_VERSION_2.contains(name())
          ? Optional.of(name() + " needs contracts version 2, and these are version " + version)
          : Optional.empty();
    }
    if (function.equals("setAdmin") && isByCouncil) {
      return Optional.of("the council cannot give its role away in contracts version 2");
    }
    if (function.equals("prolongPause") && !contract.equals("TokenBridge")) {
      return Optional.of(
          "no role can prolong a pause of the "
              + contract
              + " in contracts version 2: hold payouts with TokenBridge.prolongPause");
    }
    return Optional.empty();
  }

  /** Returns the addresses of the four contracts in a chain file, by contract name. */
  private static Map<String, String> contracts(ChainFile file) {
    return Map.of(
        "Outbox", file.outbox().toHex(),
        "Inbox", file.inbox().toHex(),
        "TokenBridge", file.bridge().toHex(),
        "StakeRegistry", file.registry().toHex());
  }

  /** Returns the address of this call's contract on the given chain. */
  String target(ChainFile file) {
    return address(file, contract);
  }

  static String address(ChainFile file, String contract) {
    return Objects.requireNonNull(contracts(file).get(contract));
  }

  /**
   * Returns the name of the chain file's contract at an address, or the address itself if it is
   * none of them.
   */
  public static String nameOf(ChainFile file, String target) {
    return contracts(file).entrySet().stream()
        .filter(entry -> isNonZero(target) && isSame(entry.getValue(), target))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(target);
  }

  /**
   * Returns whether the call carries a remote validator set. If so, its first argument is the
   * remote chain's id.
   */
  public boolean hasValidatorSet() {
    return parameters.contains(TABLE);
  }

  /**
   * Returns whether the user gave only the chain id, so that the other arguments must be read from
   * the chains.
   */
  boolean needsCompletion(List<String> arguments) {
    return DERIVABLE.contains(name()) && arguments.size() == 1;
  }

  /**
   * Checks the syntax of the user's arguments, without contacting a chain.
   *
   * @throws IllegalArgumentException if an argument does not fit its type, or the number of
   *     arguments does not match {@link #usage}
   */
  public void check(List<String> arguments) {
    if (needsCompletion(arguments)) {
      var _ = value(parameters.getFirst(), arguments.getFirst());
    } else {
      String _ = encode(arguments, new byte[0]);
    }
  }

  /**
   * Returns the position of the chain among the arguments that users give, or -1 if it has none.
   */
  public int chainPosition() {
    return userParameters().indexOf("uint64 chain");
  }

  /** Returns whether no later call by the same administrator can undo this one. */
  boolean isPermanent() {
    return switch (function) {
      case "addSource",
          "bindPeer",
          "cancel",
          "cancelRange",
          "open",
          "registerHome",
          "registerWrapped",
          "setAdmin",
          "setBridge" ->
          true;
      default -> false;
    };
  }

  private List<String> userParameters() {
    return parameters.stream().filter(parameter -> !parameter.equals(TABLE)).toList();
  }

  /**
   * Returns the ABI-encoded call data, in hex.
   *
   * @param arguments the arguments in command-line syntax
   * @param table the remote validator set as its StakeRegistry encodes it; empty if the call has
   *     none
   * @throws IllegalArgumentException naming the invalid argument, or giving the call's syntax if
   *     the number of arguments is wrong
   */
  @SuppressWarnings("rawtypes") // web3j's encoder takes raw types.
  public String encode(List<String> arguments, byte[] table) {
    if (arguments.size() != userParameters().size()) {
      throw new IllegalArgumentException("write it as: " + usage());
    }
    List<Type> values = new ArrayList<>();
    int next = 0;
    for (String parameter : parameters) {
      values.add(
          parameter.equals(TABLE)
              ? new DynamicBytes(table)
              : value(parameter, arguments.get(next++)));
    }
    return FunctionEncoder.encode(selector(), values);
  }

  @SuppressWarnings("rawtypes") // web3j's API uses the raw Type.
  private static Type value(String parameter, String argument) {
    String type = type(parameter);
    String name = parameter.substring(type.length() + 1);
    return switch (type) {
      case "string" -> new Utf8String(argument);
      case "bool" -> {
        if (!argument.matches("true|false")) {
          throw new IllegalArgumentException(name + " '" + argument + "' is not true or false");
        }
        yield new Bool(argument.equals("true"));
      }
      case "address" -> {
        if (name.equals("token") && argument.matches("native|0x0{40}")) {
          yield Address.DEFAULT;
        }
        try {
          yield new Address(Eip55.parse(argument).toHex());
        } catch (IllegalArgumentException wrong) {
          throw new IllegalArgumentException(
              name + " '" + argument + "' is not an address: " + wrong.getMessage(), wrong);
        }
      }
      default -> {
        int bits = Integer.parseInt(type.substring("uint".length()));
        if (!argument.matches("[0-9]{1,78}") || new BigInteger(argument).bitLength() > bits) {
          throw new IllegalArgumentException(
              name + " '" + argument + "' is not an unsigned integer of " + bits + " bits");
        }
        yield new Uint(new BigInteger(argument));
      }
    };
  }

  private static String type(String parameter) {
    return parameter.substring(0, parameter.indexOf(' '));
  }

  private String selector() {
    String types =
        parameters.stream().map(CouncilCall::type).collect(Collectors.joining(",", "(", ")"));
    return Hash.sha3String(function + types).substring(0, SELECTOR_CHARS);
  }

  /** Formats call data in command-line syntax, or as hex if {@link #read} cannot decode it. */
  public static String describe(String contract, byte[] data) {
    return read(contract, data)
        .map(Invocation::text)
        .orElseGet(() -> contract + " " + Numeric.toHexString(data));
  }

  /**
   * A call together with its arguments.
   *
   * @param arguments the arguments in command-line syntax
   * @param table the remote validator set that the call carries, in hex; {@code 0x} if it has none
   */
  public record Invocation(CouncilCall call, List<String> arguments, String table) {
    public Invocation {
      arguments = List.copyOf(arguments);
    }

    /** Returns whether the call sets the price of messages to the chain. */
    public boolean setsPriceTo(RsmId destination) {
      return call.name().equals("Outbox.setPrice")
          && arguments.getFirst().equals(destination.toString());
    }

    /** Returns the epoch of the validator set that the call carries, or 0 if it carries none. */
    BigInteger epoch() {
      byte[] head = Arrays.copyOf(Numeric.hexStringToByteArray(table), 1 + Long.BYTES);
      return new BigInteger(1, Arrays.copyOfRange(head, 1, head.length));
    }

    /** Returns the ABI-encoded call data, in hex. */
    String data() {
      return call.encode(arguments, Numeric.hexStringToByteArray(table));
    }

    String text() {
      String all =
          arguments.stream().map(Invocation::quoteIfAmbiguous).collect(Collectors.joining(" "));
      // The arguments are untrusted and get printed to terminals, so control characters are masked.
      return (call.name() + " " + all).replaceAll("\\p{C}", "?");
    }

    /**
     * Quotes an argument that could be misread because it is empty or contains spaces or quotes.
     */
    private static String quoteIfAmbiguous(String argument) {
      return argument.matches("[^\\p{Z}\"]+")
          ? argument
          : '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
  }

  /**
   * Decodes the call data of a proposal. Returns empty if the function is unknown, or if the
   * encoding differs from that of {@link #encode}: the contract might then read other values than
   * users are shown.
   */
  public static Optional<Invocation> read(String contract, byte[] data) {
    return bySelector(contract, data).flatMap(call -> call.read(Numeric.toHexString(data)));
  }

  /** Returns the call whose selector the call data starts with, without checking the arguments. */
  static Optional<CouncilCall> bySelector(String contract, byte[] data) {
    String hex = Numeric.toHexString(data);
    return ALL.stream()
        .filter(call -> call.contract.equals(contract) && hex.startsWith(call.selector()))
        .findFirst();
  }

  private Optional<Invocation> read(String data) {
    try {
      Invocation invocation = decode(data.substring(SELECTOR_CHARS));
      return invocation.data().equals(data) ? Optional.of(invocation) : Optional.empty();
    } catch (RuntimeException malformed) { // web3j throws no specific exception.
      return Optional.empty();
    }
  }

  @SuppressWarnings({"rawtypes", "unchecked"}) // web3j's decoder takes raw types.
  private Invocation decode(String encoded) {
    List<TypeReference<Type>> types = new ArrayList<>();
    for (String parameter : parameters) {
      try {
        types.add(TypeReference.makeTypeReference(type(parameter)));
      } catch (ClassNotFoundException unknown) {
        throw new IllegalStateException("an unknown type in " + name(), unknown);
      }
    }
    List<Type> values = FunctionReturnDecoder.decode(encoded, types);
    List<String> arguments = new ArrayList<>();
    String table = "0x";
    for (int i = 0; i < values.size(); i++) {
      Object value = values.get(i).getValue();
      if (value instanceof byte[] bytes) {
        table = Numeric.toHexString(bytes);
      } else {
        arguments.add(value.toString());
      }
    }
    return new Invocation(this, arguments, table);
  }

  /** Returns the contract that this call pauses or resumes; the list is empty for the registry. */
  public List<Part> parts() {
    return Stream.of(Part.values()).filter(part -> part.toString().equals(contract())).toList();
  }
}
