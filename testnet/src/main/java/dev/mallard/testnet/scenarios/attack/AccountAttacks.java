package dev.mallard.testnet.scenarios.attack;

import static dev.mallard.testnet.harness.Wrappers.callView;

import dev.mallard.chain.evm.EvmNode;
import dev.mallard.contracts.Outbox;
import dev.mallard.operations.evm.client.ChainClient;
import dev.mallard.operations.evm.client.Wallet;
import dev.mallard.testnet.harness.state.NetworkState;
import dev.mallard.testnet.scenarios.attack.Attack.Attacker;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.net.URI;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.methods.response.EthBlock;
import org.web3j.tx.gas.DefaultGasProvider;

/**
 * Attacks that need only a funded account on a chain. A stream is delivered in order, so a flood of
 * messages delays all later ones. The attacker pays for each message, and the flooding attacks
 * report the cost.
 */
final class AccountAttacks {
  /**
   * The index of the funded test account that sends the message floods. The lowest indexes belong
   * to the administrator and to honest users.
   */
  private static final int SPAMMER = 7;

  private static final int COPIER = 8;

  /**
   * A block gas limit so high that the logs of one full block exceed the size limit of an RPC
   * response.
   */
  private static final long LARGE_BLOCK_GAS = 120_000_000;

  private static final long DEFAULT_BLOCK_GAS = 30_000_000;
  private static final long TRANSACTION_GAS = 15_000_000;
  private static final int COPY_GAS = 12_000_000;
  private static final long RECIPIENT_GAS = 50_000;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  private AccountAttacks() {}

  static List<Attack> all() {
    return List.of(
        new Attack(
            "full-blocks",
            Attacker.ACCOUNT,
            "fills blocks with 1000 messages of 8 KB",
            context -> fillBlocks(context, 8, new Burst(125, 8192))),
        new Attack(
            "spam",
            Attacker.ACCOUNT,
            "sends 2000 empty messages",
            attackContext -> fillBlocks(attackContext, 8, new Burst(250, 0))),
        new Attack(
            "copied-deliveries",
            Attacker.ACCOUNT,
            "front-runs pending deliveries with copies of them",
            AccountAttacks::frontRunDeliveries));
  }

  /** The number and the payload size of the messages that one transaction sends. */
  private record Burst(int messages, int payloadBytes) {}

  /** Floods take turns, because they share an account and the chain's block gas limit. */
  private static synchronized void fillBlocks(AttackContext context, int transactions, Burst burst)
      throws IOException {
    if (context.isOver()) {
      throw new IOException("another flood took all the time: raise --seconds");
    }
    NetworkState.Side side = context.network().state().sides().getFirst();
    BigInteger destination =
        BigInteger.valueOf(context.network().state().others(side).getFirst().chainId());
    EvmNode node = new EvmNode(URI.create(side.rpcUrl()));
    try (ChainClient chain = ChainClient.open(side.chainId(), side.rpcUrl())) {
      Outbox outbox =
          Outbox.load(
              side.contracts().orElseThrow().outbox(),
              chain.web3j(),
              chain.reader(),
              new DefaultGasProvider());
      Wallet wallet = Wallet.open(chain, SPAMMER);
      BigInteger before = chain.balance(wallet.address());
      setBlockGas(node, LARGE_BLOCK_GAS);
      int sent = 0;
      try {
        String last;
        do {
          last = send(chain, wallet, outbox, destination, burst);
          sent++;
        } while (sent < transactions && !context.isOver());
        chain.awaitReceipt(last);
      } finally {
        setBlockGas(node, DEFAULT_BLOCK_GAS);
      }
      context.report(
          sent * burst.messages()
              + " messages cost "
              + tokens(before.subtract(chain.balance(wallet.address())))
              + " native tokens");
    }
  }

  private static void setBlockGas(EvmNode node, long gas) throws IOException {
    node.order("evm_setBlockGasLimit", "0x" + Long.toHexString(gas));
  }

  private static String tokens(BigInteger wei) {
    return new BigDecimal(wei, 18).setScale(3, RoundingMode.UP).toPlainString();
  }

  private static String send(
      ChainClient chain, Wallet wallet, Outbox outbox, BigInteger destination, Burst burst)
      throws IOException {
    BigInteger fee =
        callView(
            outbox.quote(
                destination,
                BigInteger.valueOf(RECIPIENT_GAS),
                BigInteger.ZERO,
                BigInteger.valueOf(burst.payloadBytes())));
    String message =
        outbox
            .send(
                destination,
                outbox.getContractAddress(),
                BigInteger.valueOf(RECIPIENT_GAS),
                BigInteger.ZERO,
                BigInteger.ZERO,
                new byte[burst.payloadBytes()],
                fee)
            .encodeFunctionCall();
    BigInteger value = fee.multiply(BigInteger.valueOf(burst.messages()));
    String code = RepeatedCall.code(outbox.getContractAddress(), fee, message, burst.messages());
    return chain.send(wallet, "", value, code, TRANSACTION_GAS);
  }

  /** Resubmits each pending delivery from the attacker's account, in an attempt to front-run it. */
  private static void frontRunDeliveries(AttackContext context) throws IOException {
    for (NetworkState.Side side : context.network().state().sides()) {
      ChainClient chain = ChainClient.open(side.chainId(), side.rpcUrl());
      context.track(chain::close);
      Wallet wallet = Wallet.open(chain, COPIER);
      Set<String> copied = new HashSet<>();
      String inbox = side.contracts().orElseThrow().inbox();
      context.repeat(
          1,
          POLL_INTERVAL,
          number -> {
            EthBlock pending =
                chain.web3j().ethGetBlockByNumber(DefaultBlockParameterName.PENDING, true).send();
            for (EthBlock.TransactionResult<?> result : pending.getBlock().getTransactions()) {
              if (result.get() instanceof EthBlock.TransactionObject delivery
                  && inbox.equalsIgnoreCase(delivery.getTo())
                  && copied.add(delivery.getInput())) {
                chain.send(wallet, inbox, BigInteger.ZERO, delivery.getInput(), COPY_GAS);
              }
            }
          });
    }
  }

  /**
   * Builds contract creation code that makes one call many times and deploys no runtime code. A
   * single transaction can thus send as many messages as its gas pays for.
   */
  static final class RepeatedCall {
    /**
     * The length to which the generated EVM loop is padded. The data for the repeated call is
     * appended at this offset.
     */
    private static final int CODE_BYTES = 72;

    private static final String ZEROS = "(00)*$";

    private RepeatedCall() {}

    /**
     * Returns the creation code, in hex.
     *
     * @param data the call data, as {@code 0x…}; trailing zeros are omitted from the code, because
     *     memory is zero-initialized
     */
    static String code(String to, BigInteger value, String data, int times) {
      String content = data.substring(2);
      String trimmedData = content.replaceFirst(ZEROS, "");
      String code =
          String.format(
              Locale.ROOT,
              "61%04x61%04x5f39" // Copy the call data, without its trailing zeros, to memory.
                  + "61%04x" // Push the loop counter.
                  + "5b5f5f62%06x5f6b%024x73%s5af150" // Start of the loop: CALL the address.
                  + "600190038060%02x57" // Decrement the counter and loop until zero.
                  + "00",
              trimmedData.length() / 2,
              CODE_BYTES,
              times,
              content.length() / 2,
              value,
              to.substring(2),
              11);
      return "0x" + code + "00".repeat(CODE_BYTES - code.length() / 2) + trimmedData;
    }
  }
}
