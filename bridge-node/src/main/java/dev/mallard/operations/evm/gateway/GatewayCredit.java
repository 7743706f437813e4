package dev.mallard.operations.evm.gateway;

import dev.mallard.operations.evm.client.WritableChain;
import dev.mallard.operations.family.model.Plan;
import dev.mallard.stake.BridgeAddress;
import java.io.IOException;
import java.math.BigInteger;

/** One account's prepaid fees for one application's messages through a gateway. */
public record GatewayCredit(GatewayContract gateway, WritableChain end, BridgeAddress app) {
  public static GatewayCredit open(WritableChain end, BridgeAddress app) throws IOException {
    return new GatewayCredit(GatewayContract.open(end), end, app);
  }

  public Plan planDeposit(BigInteger wei) throws IOException {
    return gateway.planDeposit(end.wallet(), app, wei);
  }

  public Plan planWithdrawal() throws IOException {
    return gateway.planWithdrawal(end.wallet(), app);
  }

  /** Reads the credit, and returns a sentence about it. */
  public String describe() throws IOException {
    BigInteger left = gateway.credit(BridgeAddress.fromHex(end.wallet().address()), app);
    return "The credit is now " + end.currency().balance(left) + ".";
  }
}
