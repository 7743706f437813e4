package dev.mallard.operations.evm.client;

import dev.mallard.chain.evm.ContractErrors;
import dev.mallard.operations.family.chain.Currency;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.web3j.protocol.core.Response;

/** Decodes the contract error in an RPC node's error response. */
public final class Reverts {
  private static final Pattern REVERT_DATA = Pattern.compile("0x((?:[0-9a-f]{2}){4,})");
  private static final ContractErrors ERRORS = new ContractErrors();

  private Reverts() {}

  /**
   * Returns whether an error response means that the contract reverted, rather than that the node
   * failed, for example from overload.
   */
  public static boolean isRevert(Response<?> response) {
    return revertData(response).isPresent()
        || ContractErrors.isExecutionFailure(String.valueOf(response.getError().getMessage()));
  }

  /** Explains the error, or returns the node's message if there is no revert data. */
  public static String reason(Response<?> response, Currency currency) {
    return revertData(response)
        .map(data -> ERRORS.explain(data, currency.label()))
        .orElse(response.getError().getMessage());
  }

  /** Returns the error's name, or the node's message if there is no revert data. */
  static String errorName(Response<?> response) {
    return revertData(response).map(ERRORS::nameOf).orElse(response.getError().getMessage());
  }

  public static Optional<byte[]> revertData(Response<?> response) {
    Matcher data = REVERT_DATA.matcher(String.valueOf(response.getError().getData()));
    return data.find() ? Optional.of(HexFormat.of().parseHex(data.group(1))) : Optional.empty();
  }
}
