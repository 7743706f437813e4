package dev.mallard.operations.family.model.route;

import java.util.List;

/** How a route takes and pays its token on one chain, in the order of {@code RouteCustody.Mode}. */
public enum RouteMode {
  LOCK("lock"),
  ERC7802("erc7802"),
  XERC20("xerc20"),
  FIAT_TOKEN("fiat-token"),
  RESERVE("reserve");

  private final String word;

  RouteMode(String word) {
    this.word = word;
  }

  /** Returns the mode's name in commands and JSON. */
  public String word() {
    return word;
  }

  /** Returns the value by which the contract knows this mode. */
  public int code() {
    return List.of(values()).indexOf(this);
  }
}
