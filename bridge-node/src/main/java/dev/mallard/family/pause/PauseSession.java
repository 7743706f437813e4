package dev.mallard.family.pause;

import dev.mallard.family.chain.Plan;
import java.io.IOException;
import java.util.List;

/** One account's connection to a chain's pause switches. It collects their changes in one plan. */
public interface PauseSession extends AutoCloseable {
  /** Returns the switches that stop the given parts, for each connected chain. */
  List<PauseSwitch> switches(List<Part> parts) throws IOException;

  /** Returns the steps that this session's switches have added. */
  Plan plan();

  @Override
  void close();
}
