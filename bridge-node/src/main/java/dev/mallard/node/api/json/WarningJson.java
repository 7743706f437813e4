package dev.mallard.node.api.json;

import dev.mallard.operations.family.model.Finding;

/**
 * A quote's finding, as the OpenAPI schema {@code Warning} defines it.
 *
 * @param isFatal whether it refuses the message or transfer
 * @param isAcceptable whether the sender can override that refusal by naming its code
 */
public record WarningJson(
    String code, String text, String remedy, boolean isFatal, boolean isAcceptable) {
  public static WarningJson of(Finding found) {
    return new WarningJson(
        found.code(), found.detail(), found.remedy(), found.fails(), found.canBeAccepted());
  }
}
