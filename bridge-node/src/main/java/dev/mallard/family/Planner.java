package dev.mallard.family;

import dev.mallard.stake.RsmId;
import java.io.IOException;

/** Plans the transactions of one key on one {@link Deployment}, and sends nothing. */
public interface Planner {
  /** Returns the deployment on which the plans run. */
  Deployment deployment();

  default RsmId id() {
    return deployment().id();
  }

  /** Returns the account in the chain's notation. */
  String account();

  /** Returns whether the account may configure the deployment. */
  boolean isAdmin() throws IOException;

  OutboxPlanner outbox();

  InboxPlanner inbox();

  RegistryPlanner registry();

  TokenPlanner tokenBridge();
}
