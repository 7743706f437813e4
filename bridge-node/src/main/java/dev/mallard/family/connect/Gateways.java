package dev.mallard.family.connect;

import java.io.IOException;

/** The gateways for applications on the two chains of a connection. */
public interface Gateways {
  /** Links the gateways, and returns false if the user declined. */
  boolean afterConnect() throws IOException;

  /** Creates this account's missing links, without reporting the gateways' state. */
  Dialog.Result link() throws IOException;

  /**
   * After {@link #link}, returns whether a link is missing that the other chain's administrator can
   * create.
   */
  boolean awaitsOtherAdministrator() throws IOException;

  /** Shows what {@link #afterConnect} would do once the chains are connected. */
  void preview() throws IOException;
}
