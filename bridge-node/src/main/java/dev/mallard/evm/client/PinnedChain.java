package dev.mallard.evm.client;

import dev.mallard.chain.evm.ContractsVersion;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.Optional;
import org.web3j.protocol.core.DefaultBlockParameter;
import org.web3j.protocol.core.DefaultBlockParameterName;
import org.web3j.protocol.core.RemoteFunctionCall;
import org.web3j.protocol.core.methods.response.EthBlock;
import org.web3j.tx.Contract;

/** A deployment at one block: every view of {@link #contracts} is answered from that block. */
public record PinnedChain(
    ChainFile file,
    ChainClient chain,
    ContractsVersion version,
    ContractViews contracts,
    long block,
    String hash,
    Instant time) {
  /** The last second of the year 9999: a forged validator set may name any expiry. */
  private static final BigInteger SECONDS_MAX = BigInteger.valueOf(253_402_300_799L);

  /** At the chain's newest block. */
  public static PinnedChain newest(ChainFile file, ChainClient chain, ContractsVersion version)
      throws IOException {
    EthBlock.Block head = header(chain, DefaultBlockParameterName.LATEST);
    PinnedChain pinned =
        new PinnedChain(
            file,
            chain,
            version,
            ContractViews.of(file, chain),
            head.getNumber().longValueExact(),
            head.getHash(),
            instant(head.getTimestamp()));
    pinned.pin(pinned.contracts.outbox());
    pinned.pin(pinned.contracts.inbox());
    pinned.pin(pinned.contracts.registry());
    pinned.pin(pinned.contracts.bridge());
    return pinned;
  }

  /** The same deployment at the chain's newest block. */
  public PinnedChain advance() throws IOException {
    return newest(file, chain, version);
  }

  /** Whether the block has not been lost in a reorg. */
  public boolean isCanonical() throws IOException {
    return header(chain, parameter()).getHash().equals(hash);
  }

  private static EthBlock.Block header(ChainClient chain, DefaultBlockParameter which)
      throws IOException {
    EthBlock answer = chain.web3j().ethGetBlockByNumber(which, false).send();
    if (answer.hasError() || answer.getBlock() == null) {
      throw new IOException(
          "chain " + chain.chainId() + " did not return block " + which.getValue());
    }
    return answer.getBlock();
  }

  /** Makes another contract answer from this block. */
  public void pin(Contract contract) {
    contract.setDefaultBlockParameter(parameter());
  }

  /** The block, as JSON-RPC takes it. */
  public DefaultBlockParameter parameter() {
    return DefaultBlockParameter.valueOf(BigInteger.valueOf(block));
  }

  /** Of the chain. */
  public RsmId id() {
    return file.id();
  }

  /** Its id as contracts take it. */
  public BigInteger number() {
    return file.number();
  }

  /** Seconds that a contract reports, cut to what a calendar shows. */
  public static Instant instant(BigInteger seconds) {
    return Instant.ofEpochSecond(seconds.min(SECONDS_MAX).longValueExact());
  }

  /**
   * A view of a contract that need not implement it; empty if it reverts or returns something else.
   *
   * @throws IOException if the chain does not answer
   */
  public static <T> Optional<T> askIfImplemented(RemoteFunctionCall<T> view) throws IOException {
    try {
      return Optional.of(ContractViews.ask(view));
    } catch (RefusedException reverted) {
      return Optional.empty();
    } catch (IOException failed) {
      if (failed.getCause() instanceof RuntimeException) { // web3j could not decode the result
        return Optional.empty();
      }
      throw failed;
    }
  }
}
