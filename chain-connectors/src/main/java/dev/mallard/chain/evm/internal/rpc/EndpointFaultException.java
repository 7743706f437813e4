package dev.mallard.chain.evm.internal.rpc;

import dev.mallard.chain.BlockRef;
import dev.mallard.chain.EndpointStatus;
import dev.mallard.chain.FailureKind;
import dev.mallard.chain.OutboxRead;
import dev.mallard.chain.http.HttpStatusException;
import java.io.IOException;

/**
 * Signals that one endpoint gave no usable response, although another endpoint may. {@link RpcPool}
 * catches it and fails over; if no endpoint succeeds, the pool's callers get a {@code
 * ChainUnavailableException} that names all endpoints.
 */
public sealed class EndpointFaultException extends IOException {
  public EndpointFaultException(String message) {
    super(message);
  }

  public EndpointFaultException(String message, Throwable cause) {
    super(message, cause);
  }

  /** Returns whether a retry at the same endpoint is likely to succeed shortly. */
  boolean isTransient() {
    return this instanceof BlockUnknown || this instanceof Behind || this instanceof Suspect;
  }

  /**
   * Returns whether this fault alone proves that the endpoint is faulty, regardless of the request.
   */
  boolean isConclusive() {
    return this instanceof Unreachable || this instanceof WrongChain || this instanceof Forked;
  }

  /** Returns the health state that an endpoint is given once this fault is confirmed. */
  EndpointStatus.State state() {
    return switch (this) {
      case WrongChain _ -> EndpointStatus.State.WRONG_CHAIN;
      case Forked _ -> EndpointStatus.State.FORKED;
      case Suspect _ -> EndpointStatus.State.INCONSISTENT;
      case Behind _ -> EndpointStatus.State.BEHIND;
      default -> EndpointStatus.State.FAILING;
    };
  }

  /**
   * The endpoint's responses are well-formed but inconsistent, for example because logs are missing
   * or a block does not link to its parent.
   */
  public static final class Suspect extends EndpointFaultException {
    public Suspect(String message) {
      super(message);
    }
  }

  /** The endpoint does not know a block. Another endpoint may know it, and this one may shortly. */
  public static final class BlockUnknown extends EndpointFaultException {
    public BlockUnknown(String message) {
      super(message);
    }
  }

  /** The endpoint has pruned the logs or blocks that were requested. */
  public static final class Pruned extends EndpointFaultException {
    Pruned(String message) {
      super(message);
    }
  }

  /** The endpoint responded, but refused the request as a whole. */
  public static final class Refused extends EndpointFaultException {
    Refused(String message) {
      super(message);
    }

    Refused(String message, HttpStatusException status) {
      super(message, status);
    }
  }

  /**
   * The endpoint's state shows that a step of the bridge's set-up, such as deploying a contract, is
   * missing. The step may have been done, and the endpoint may only be lagging.
   */
  public static final class NotSetUp extends EndpointFaultException {
    private final FailureKind kind;

    public NotSetUp(FailureKind kind, String message) {
      super(message);
      this.kind = kind;
    }

    FailureKind kind() {
      return kind;
    }
  }

  /** The endpoint's newest or finalized block is older than one that this node has seen. */
  public static final class Behind extends EndpointFaultException {
    public Behind(String message) {
      super(message);
    }
  }

  /** No response arrived. */
  static final class Unreachable extends EndpointFaultException {
    Unreachable(String message, Throwable cause) {
      super(message, cause);
    }
  }

  /** The endpoint reports a chain id other than the configured one. */
  static final class WrongChain extends EndpointFaultException {
    WrongChain(String message) {
      super(message);
    }
  }

  /**
   * A log query or its response exceeded the endpoint's limit or this node's response size limit.
   */
  public static final class LimitExceeded extends EndpointFaultException {
    LimitExceeded(String message) {
      super(message);
    }
  }

  /**
   * The endpoint reports that a finalized block was replaced, and has confirmed that in a second
   * request.
   */
  public static final class Forked extends EndpointFaultException {
    private final transient OutboxRead.FinalityBroken fork;

    public Forked(BlockRef expected, BlockRef found) {
      super("finalized block " + expected + " was replaced by " + found);
      this.fork = new OutboxRead.FinalityBroken(expected, found);
    }

    public OutboxRead.FinalityBroken fork() {
      return fork;
    }
  }
}
