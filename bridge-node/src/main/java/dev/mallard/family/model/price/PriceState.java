package dev.mallard.family.model.price;

/** Whether an Outbox charges for messages to a chain. */
public enum PriceState {
  UNSET,
  FREE,
  CHARGED;

  public boolean isSet() {
    return this != UNSET;
  }
}
