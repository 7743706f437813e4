package dev.mallard.family.validator;

import dev.mallard.stake.BridgeAddress;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import java.util.List;

/** A connection to a chain whose Outbox holds fees for the validators of other chains. */
public interface FeeLedger extends AutoCloseable {
  /** Returns the chains whose validators can earn fees here. */
  List<RsmId> earners() throws IOException;

  /** Returns the fees of a key that validates {@code validatorChain}. */
  Earnings earnings(RsmId validatorChain, BridgeAddress key) throws IOException;

  @Override
  void close();
}
