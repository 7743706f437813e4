package dev.mallard.operations.evm.client;

import static dev.mallard.operations.family.chain.ChainNames.chainLabel;

import dev.mallard.operations.family.model.Refusal;
import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.Hash32;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.tuweni.bytes.Bytes;
import org.apache.tuweni.bytes.Bytes32;
import org.web3j.crypto.Hash;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.methods.response.Log;

/** Reads a Safe, and the calls that it has executed. */
public record SafeContract(ChainClient chain, String address) {
  private static final int WORD = 32;
  private static final String PARAMETERS =
      "(address,uint256,bytes,uint8,uint256,uint256,uint256,address,address,";

  /**
   * The offset of the last parameter of {@code execTransaction} and {@code getTransactionHash}. All
   * their earlier parameters are the same.
   */
  private static final int LAST_PARAMETER = 9 * WORD;

  private static final Hash32 SUCCESS = topic("ExecutionSuccess");
  private static final Hash32 FAILURE = topic("ExecutionFailure");
  private static final Bytes EXECUTE = selector("execTransaction" + PARAMETERS + "bytes)");
  private static final Bytes HASH = selector("getTransactionHash" + PARAMETERS + "uint256)");
  private static final Bytes MULTI_SEND = selector("multiSend(bytes)");

  /** A call that a Safe makes. */
  record Call(Bytes to, BigInteger value, Bytes data) {}

  /** A Safe transaction that has succeeded, with the Safe's own hash of it and its event log. */
  record Execution(String safeHash, Log log) {}

  /** A Safe's owners, and how many of them must sign. */
  public record Owners(int threshold, List<BridgeAddress> accounts) {}

  /** Returns the owners that the contract reports, or empty if it is no Safe. */
  public Optional<Owners> ownersAt(long block) throws IOException {
    Bytes threshold;
    Bytes array;
    try {
      threshold = view(selector("getThreshold()"), block);
      array = view(selector("getOwners()"), block);
    } catch (RefusedException otherContract) {
      return Optional.empty();
    }
    // An array's offset and length precede its elements.
    int count = array.size() / WORD - 2;
    BigInteger needed = threshold.toUnsignedBigInteger();
    if (threshold.size() != WORD
        || needed.signum() == 0
        || needed.compareTo(BigInteger.valueOf(count)) > 0
        || !array.slice(WORD, WORD).toUnsignedBigInteger().equals(BigInteger.valueOf(count))) {
      return Optional.empty();
    }
    List<BridgeAddress> accounts =
        IntStream.range(0, count)
            .mapToObj(
                i -> array.slice((i + 2) * WORD, WORD).slice(WORD - BridgeAddress.ADDRESS_BYTES))
            .map(bytes -> BridgeAddress.fromHex(bytes.toHexString()))
            .toList();
    return Optional.of(new Owners(needed.intValueExact(), accounts));
  }

  /** Returns the number of transactions that the Safe has executed, and fails if it is no Safe. */
  BigInteger nonceAt(long block) throws IOException {
    if (ownersAt(block).isPresent()) {
      return view(selector("nonce()"), block).toUnsignedBigInteger();
    }
    throw new Refusal(
        address
            + " is not a Safe on "
            + chainLabel(chain.chainId())
            + ": check --account. An externally owned account signs with --wallet, --signer or --key");
  }

  /** Returns the executions in the given blocks that include a call, oldest first. */
  List<Execution> executionsOf(Call call, long firstBlock, long lastBlock) throws IOException {
    List<Log> all =
        chain
            .blocks()
            .logs(List.of(BridgeAddress.fromHex(address)), List.of(List.of(SUCCESS, FAILURE)))
            .all(firstBlock, lastBlock);
    List<Log> successes =
        all.stream().filter(log -> log.getTopics().getFirst().equals(SUCCESS.toHex())).toList();
    BigInteger next = nonceAt(lastBlock);
    List<Execution> found = new ArrayList<>();
    for (Log log : successes) {
      // Safe 1.3 does not index the hash.
      String hash =
          log.getTopics().size() > 1
              ? log.getTopics().get(1)
              : log.getData().substring(0, 2 + 2 * WORD);
      Execution execution = new Execution(hash, log);
      BigInteger nonce = next.subtract(BigInteger.valueOf(all.size() - all.indexOf(log)));
      if (includes(execution, nonce, call, lastBlock)) {
        found.add(execution);
      }
    }
    return found;
  }

  /**
   * Returns whether a Safe transaction included the call. The whole input is searched, because a
   * relayer wraps the Safe's call in its own. Any executor can append fake arguments to an input,
   * so arguments count only if they hash to the logged Safe transaction hash.
   */
  private boolean includes(Execution execution, BigInteger nonce, Call call, long block)
      throws IOException {
    Bytes input =
        chain
            .transaction(execution.log().getTransactionHash())
            .map(sent -> Bytes.fromHexString(sent.call().data()))
            .orElse(Bytes.EMPTY);
    for (int at = 0; at + EXECUTE.size() + LAST_PARAMETER + WORD <= input.size(); at++) {
      Bytes arguments = input.slice(at + EXECUTE.size());
      if (input.slice(at, EXECUTE.size()).equals(EXECUTE) && calls(arguments).contains(call)) {
        Bytes request =
            Bytes.concatenate(
                HASH,
                arguments.slice(0, LAST_PARAMETER),
                Bytes32.leftPad(Bytes.wrap(nonce.toByteArray())),
                arguments.slice(LAST_PARAMETER + WORD));
        try {
          if (view(request, block).toHexString().equalsIgnoreCase(execution.safeHash())) {
            return true;
          }
        } catch (RefusedException malformed) {
          // The Safe cannot decode these arguments, so they are not the ones that it executed.
        }
      }
    }
    return false;
  }

  /** Decodes the arguments of execTransaction: one call, or a delegate call of MultiSend. */
  private static List<Call> calls(Bytes arguments) {
    int addressBytes = BridgeAddress.ADDRESS_BYTES;
    try {
      Bytes data = sized(arguments, word(arguments, 2 * WORD).intValueExact());
      if (word(arguments, 3 * WORD).signum() == 0) {
        return List.of(
            new Call(
                arguments.slice(WORD - addressBytes, addressBytes), word(arguments, WORD), data));
      }
      if (!data.slice(0, MULTI_SEND.size()).equals(MULTI_SEND)) {
        return List.of();
      }
      Bytes packed =
          sized(data.slice(MULTI_SEND.size()), word(data, MULTI_SEND.size()).intValueExact());
      List<Call> calls = new ArrayList<>();
      int at = 0;
      while (at < packed.size()) {
        int valueAt = at + 1 + addressBytes;
        Call call =
            new Call(
                packed.slice(at + 1, addressBytes),
                word(packed, valueAt),
                sized(packed, valueAt + WORD));
        if (packed.get(at) == 0) {
          calls.add(call);
        }
        at = valueAt + 2 * WORD + call.data().size();
      }
      return List.copyOf(calls);
    } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException malformed) {
      return List.of();
    }
  }

  private static BigInteger word(Bytes bytes, int at) {
    return bytes.slice(at, WORD).toUnsignedBigInteger();
  }

  /** Reads a length-prefixed byte string, whose 32-byte length is at offset {@code at}. */
  private static Bytes sized(Bytes bytes, int at) {
    int size = word(bytes, at).intValueExact();
    return size == 0 ? Bytes.EMPTY : bytes.slice(at + WORD, size);
  }

  private static Hash32 topic(String event) {
    return Hash32.fromHex(Hash.sha3String(event + "(bytes32,uint256)"));
  }

  private Bytes view(Bytes data, long block) throws IOException {
    return Bytes.fromHexString(
        chain
            .reader()
            .sendCall(
                address,
                data.toHexString(),
                DefaultBlockParameter.valueOf(BigInteger.valueOf(block))));
  }

  private static Bytes selector(String signature) {
    return Bytes.fromHexString(Hash.sha3String(signature)).slice(0, 4);
  }
}
