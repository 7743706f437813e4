package dev.mallard.operations.family.model.role;

/** A role that a chain's administrator assigns. */
public enum Role {
  ADMIN("administrator"),
  GUARDIAN("guardian");

  /** The permanent effect of a change of the administrator. */
  public static final String HAND_OVER =
      "the present administrator gives up its role, and cannot take it back";

  private final String title;

  Role(String title) {
    this.title = title;
  }

  public String title() {
    return title;
  }
}
