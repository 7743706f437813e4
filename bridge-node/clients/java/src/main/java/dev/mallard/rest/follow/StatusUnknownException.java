package dev.mallard.rest.follow;

import dev.mallard.rest.ApiException;
import dev.mallard.rest.model.Unknown;

/** No node knows a message's status, and waiting does not help. The message may have arrived. */
public final class StatusUnknownException extends ApiException {
  private static final long serialVersionUID = 1;

  private final Unknown.ReasonEnum reason;

  StatusUnknownException(String id, Unknown unknown) {
    super(
        "the status of message "
            + id
            + " is unknown: "
            + unknown.getDetail()
            + "; ask another node, or the chains with `mallard message`");
    this.reason = unknown.getReason();
  }

  /** Returns why the status is unknown. */
  public Unknown.ReasonEnum reason() {
    return reason;
  }
}
