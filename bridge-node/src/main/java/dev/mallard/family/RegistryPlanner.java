package dev.mallard.family;

import dev.mallard.family.chain.Plan;
import dev.mallard.family.connect.Candidates;
import java.io.IOException;

/** Plans one key's calls of the StakeRegistry, and sends nothing. */
public interface RegistryPlanner {
  /** Plans the first epoch, unless it has begun. The plan fails if the candidates have changed. */
  Plan beginFirstEpoch(Candidates reviewed) throws IOException;
}
