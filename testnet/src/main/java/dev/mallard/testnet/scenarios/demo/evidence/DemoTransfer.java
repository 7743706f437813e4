package dev.mallard.testnet.scenarios.demo.evidence;

import dev.mallard.stake.StreamId;
import java.math.BigInteger;

/**
 * A transfer that the demo has sent.
 *
 * @param stream the stream that carries the transfer
 * @param index the index of the transfer's entry in the stream
 * @param transaction the hash of the sending transaction, as {@code 0x…}
 * @param sentMillis the wall-clock time of submission to the source chain
 * @param deadlineSeconds the latest block time of delivery, in Unix seconds; 0 for none
 */
public record DemoTransfer(
    StreamId stream,
    long index,
    String transaction,
    Asset asset,
    BigInteger amount,
    Purpose purpose,
    Phase phase,
    long sentMillis,
    long deadlineSeconds) {

  /** The asset that a transfer carries, classified by its origin chain. */
  public enum Asset {
    /** The source chain's native token, which arrives wrapped. */
    NATIVE("coin"),
    /** The source chain's ERC-20 token, which arrives wrapped. */
    TOKEN("token"),
    /** The wrapped form of the destination chain's native token, which is unwrapped on arrival. */
    WRAPPED_NATIVE("coin home"),
    /** The wrapped form of the destination chain's ERC-20 token, which is unwrapped on arrival. */
    WRAPPED_TOKEN("token home");

    private final String label;

    Asset(String label) {
      this.label = label;
    }

    /** Returns the asset's name in reports. */
    public String label() {
      return label;
    }
  }

  /** The case that a transfer demonstrates, which determines its expected outcome. */
  public enum Purpose {
    /** The transfer should be executed. */
    SUCCEED,
    /** The transfer goes to a recipient that reverts, and should be refunded. */
    REVERT,
    /** The transfer has a short deadline, and should be refunded unless it arrives in time. */
    EXPIRE;

    /**
     * Returns the state in which the transfer should end.
     *
     * @param isLate whether the transfer arrived after its deadline
     */
    public TransferState expected(boolean isLate) {
      return this == REVERT || (this == EXPIRE && isLate)
          ? TransferState.REFUNDED
          : TransferState.EXECUTED;
    }
  }

  /** The phase of the demo script in which a transfer is sent. */
  public enum Phase {
    /** No fault has been injected yet. */
    FAULT_FREE,
    /** A node of each chain is down or catching up. */
    NODES_DOWN,
    /** One chain is halted, and a node of another chain is partitioned from its peers. */
    CHAIN_HALTED,
    /** The validator sets of two chains are changing. */
    VALIDATORS_CHANGE,
    /** All nodes have recovered and caught up. */
    RECOVERED
  }

  /** Returns the transfer's message id, in the format of the REST API. */
  public String id() {
    return stream + "-" + index;
  }
}
