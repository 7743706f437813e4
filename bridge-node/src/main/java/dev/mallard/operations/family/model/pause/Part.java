package dev.mallard.operations.family.model.pause;

/** The contracts that can be paused, on a family that pauses them separately. */
public enum Part {
  TOKEN_BRIDGE("TokenBridge", "transfers to it are refused, and payouts from it wait"),
  INBOX("Inbox", "no message from it is delivered or retried"),
  OUTBOX("Outbox", "no message to it is accepted");

  private final String contract;
  private final String effect;

  Part(String contract, String effect) {
    this.contract = contract;
    this.effect = effect;
  }

  /** Returns the contract's name. */
  @Override
  public String toString() {
    return contract;
  }

  /** Describes what a pause does to the traffic with a chain. */
  public String effect() {
    return effect;
  }
}
