package dev.mallard.chain.evm.internal.rpc;

import static dev.mallard.chain.evm.internal.rpc.KnownErrors.add;

import dev.mallard.contracts.GasPool;
import dev.mallard.contracts.RouteToken;
import dev.mallard.contracts.TokenRoute;
import java.util.List;
import java.util.Locale;
import org.web3j.abi.TypeReference;
import org.web3j.abi.datatypes.Address;
import org.web3j.abi.datatypes.CustomError;
import org.web3j.abi.datatypes.generated.Bytes32;
import org.web3j.abi.datatypes.generated.Uint256;

/**
 * Registers with {@link KnownErrors} the explanations of the custom errors that token routes, gas
 * pools and third-party token contracts revert with.
 */
final class RouteErrors {
  private RouteErrors() {}

  static void addAll() {
    routeSetup();
    routeSuccession();
    routeTransfers();
    gasPools();
    tokens();
  }

  /** The errors of OpenZeppelin's contracts, of xERC20, and of common ERC-7802 tokens. */
  private static void tokens() {
    TypeReference<?> address = TypeReference.create(Address.class);
    TypeReference<?> amount = TypeReference.create(Uint256.class);
    add(
        error("AccessControlUnauthorizedAccount", address, TypeReference.create(Bytes32.class)),
        "{0} lacks the role {1} in the contract that it calls");
    add(error("AccessManagedUnauthorized", address), "{0} is not authorized to make this call");
    add(
        error("OwnableUnauthorizedAccount", address),
        "{0} does not own the contract that it calls");
    add(error("Unauthorized"), "the caller is not authorized to make this call");
    add(error("EnforcedPause"), "the token, or another contract that is called, is paused");
    add(
        error("ERC20ExceededCap", amount, amount),
        "the token's supply would be {0} smallest units, above its cap of {1}");
    for (String role : List.of("Approver", "Receiver", "Sender", "Spender")) {
      add(
          error("ERC20Invalid" + role, address),
          "the token does not accept {0} as the " + role.toLowerCase(Locale.ROOT));
    }
    add(
        error("IXERC20_NotHighEnoughLimits"),
        "the amount exceeds what the xERC20 token currently lets the caller mint or burn");
    add(error("IXERC20_LimitsTooHigh"), "the xERC20 token does not accept such high limits");
    add(error("IXERC20_NotFactory"), "only the xERC20 token's factory may make this call");
  }

  private static CustomError error(String name, TypeReference<?>... parameters) {
    return new CustomError(name, List.of(parameters));
  }

  private static void routeSetup() {
    add(TokenRoute.ONLYISSUER_ERROR, "{0} is not the route's issuer");
    add(TokenRoute.ONLYVERIFIER_ERROR, "{0} is not the route's verifier");
    add(TokenRoute.ISSUERMISSING_ERROR, "a route must have an issuer");
    add(TokenRoute.UNSUPPORTEDBRIDGE_ERROR, "a route needs a complete deployment of contracts 2");
    add(
        TokenRoute.BADTOKEN_ERROR,
        "the token {0} does not fit the route's mode, or has over 36 decimals");
    add(TokenRoute.SECONDLOCK_ERROR, "chain {0} cannot lock the token, because another chain does");
    add(
        TokenRoute.NORESERVE_ERROR,
        "the route has no reserve on this chain, and takes no payments");
    add(
        TokenRoute.LINKISPERMANENT_ERROR,
        "the route's link with chain {0} has carried a transfer, and is permanent");
    add(TokenRoute.ONLYROUTE_ERROR, "only the route may make this call, and not {0}");
    add(TokenRoute.SAFECASTOVERFLOWEDUINTDOWNCAST_ERROR, "the amount {1} does not fit in {0} bits");
    add(RouteToken.ECDSAINVALIDSIGNATURE_ERROR, "the permit's signature is invalid");
    add(RouteToken.ECDSAINVALIDSIGNATURES_ERROR, "the permit's signature is not canonical");
    add(RouteToken.ECDSAINVALIDSIGNATURELENGTH_ERROR, "the permit's signature has {0} bytes");
    add(RouteToken.ERC2612EXPIREDSIGNATURE_ERROR, "the permit expired at {0 time}");
    add(RouteToken.ERC2612INVALIDSIGNER_ERROR, "the permit is signed by {0}, and not by {1}");
  }

  private static void routeSuccession() {
    add(TokenRoute.HASSUCCESSOR_ERROR, "the route has handed its token to its successor {0}");
    add(TokenRoute.AWAITSHANDOVER_ERROR, "the route does not have its predecessor's token yet");
    add(TokenRoute.BADPREDECESSOR_ERROR, "{0} cannot hand a token to this route");
    add(
        TokenRoute.BADSUCCESSOR_ERROR,
        "{0} was not deployed as this route's successor, or has another issuer");
    add(TokenRoute.LINKISOPEN_ERROR, "the route's link with chain {0} is still open");
  }

  private static void routeTransfers() {
    add(TokenRoute.LINKISCLOSED_ERROR, "the route's link with chain {0} is closed");
    add(
        TokenRoute.ABOVEREFUNDLIMIT_ERROR,
        "this chain could refund only {1} of the {0} smallest units, so it does not take them");
    add(
        TokenRoute.NOTCANCELLABLE_ERROR,
        "until {1 time}, only its recipient can cancel payout {0}");
    add(
        TokenRoute.NOTBACKED_ERROR,
        "only {1 native} have arrived through the route, so {0 native} cannot leave");
    add(
        TokenRoute.INEXACTTRANSFER_ERROR,
        "the token charges a fee on transfers, which a route does not support");
    add(TokenRoute.NOTCONFIRMED_ERROR, "payout {0} waits until the route's verifier confirms it");
    add(TokenRoute.STILLWAITING_ERROR, "the transfer's payout {0} still waits");
    add(TokenRoute.ISREFUND_ERROR, "payout {0} is a refund, which waits until it can be paid");
    add(
        TokenRoute.ABOVELIMIT_ERROR,
        "the route's rate limit for chain {0} cannot pay this amount within seven days");
    add(TokenRoute.NOTDELIVERED_ERROR, "message {0} has not arrived yet");
    add(TokenRoute.ALREADYPAID_ERROR, "the transfer has been paid");
    add(
        TokenRoute.ALREADYREJECTED_ERROR,
        "the transfer has been rejected, and can only be refunded");
    add(
        TokenRoute.NOTREFUNDABLE_ERROR,
        "the route has refunded this transfer already, or has never sent it");
  }

  private static void gasPools() {
    add(GasPool.ONLYSPONSOR_ERROR, "{0} is not the gas pool's sponsor");
    add(GasPool.SPONSORMISSING_ERROR, "a gas pool must have a sponsor");
    add(
        GasPool.BADCAPS_ERROR,
        "the cap of {0 native} for a purchase exceeds the daily cap of {1 native}");
    add(GasPool.NOOFFER_ERROR, "the gas pool has no current rate for chain {0}");
    add(
        GasPool.PRICEABOVE_ERROR,
        "the price has risen to {0 native}, above the accepted {1 native}");
    add(
        GasPool.ABOVEPURCHASECAP_ERROR,
        "{0 native} exceeds the gas pool's cap of {1 native} for a purchase");
    add(
        GasPool.ABOVEDAILYCAP_ERROR,
        "{0 native} exceeds the {1 native} that the gas pool may still pay today");
    add(GasPool.POOLTOOSMALL_ERROR, "the gas pool has only {1 native}, and needs {0 native}");
  }
}
