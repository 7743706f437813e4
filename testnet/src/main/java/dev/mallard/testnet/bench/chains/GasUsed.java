package dev.mallard.testnet.bench.chains;

import dev.mallard.testnet.demo.workload.ChainUser;
import java.io.IOException;
import java.util.List;
import org.web3j.protocol.core.DefaultBlockParameterNumber;
import org.web3j.protocol.core.methods.response.TransactionReceipt;

/**
 * The gas of all transactions in some blocks.
 *
 * @param source the gas of the user's transactions
 * @param destination the gas of all others: the bridge's deliveries, including failed ones and
 *     those of receipts
 */
record GasUsed(long source, long destination) {
  static final GasUsed NONE = new GasUsed(0, 0);

  /** Adds up the blocks of each user's chain that follow the given block. */
  static GasUsed after(List<ChainUser> users, List<Long> blocks) throws IOException {
    GasUsed sum = NONE;
    for (int side = 0; side < users.size(); side++) {
      ChainUser user = users.get(side);
      for (long block = user.chain().latestBlock(); block > blocks.get(side); block--) {
        var response =
            user.chain().web3j().ethGetBlockReceipts(new DefaultBlockParameterNumber(block)).send();
        for (TransactionReceipt receipt :
            response
                .getBlockReceipts()
                .orElseThrow(() -> new IOException("a chain did not return a block's receipts"))) {
          sum = sum.plus(receipt, user.wallet().address());
        }
      }
    }
    return sum;
  }

  GasUsed plus(TransactionReceipt receipt, String user) {
    long gas = receipt.getGasUsed().longValueExact();
    return user.equalsIgnoreCase(receipt.getFrom())
        ? new GasUsed(source + gas, destination)
        : new GasUsed(source, destination + gas);
  }
}
