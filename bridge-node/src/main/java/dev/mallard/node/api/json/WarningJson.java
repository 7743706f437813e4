package dev.mallard.node.api.json;

import dev.mallard.operations.family.model.Finding;

/**
 * A warning in a fee quote, as the OpenAPI schema {@code Warning} defines it.
 *
 * @param isFatal whether the problem is a reason to refuse the message or transfer
 * @param isAcceptable whether the sender can override that refusal by naming the warning's code
 */
public record WarningJson(
    String code, String text, String remedy, boolean isFatal, boolean isAcceptable) {
  public static WarningJson of(Finding found) {
    return new WarningJson(
        found.code(), found.detail(), found.remedy(), found.fails(), found.canBeAccepted());
  }
}
