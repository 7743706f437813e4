package dev.mallard.chain.evm.internal.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the classification of error messages from geth, bor, subnet-evm, reth, Besu, Nethermind and
 * Erigon.
 */
final class SendVerdictTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ACCEPTED     | already known
          ACCEPTED     | Known transaction
          ACCEPTED     | AlreadyKnown
          NONCE_USED   | nonce too low: next nonce 5, tx nonce 4
          NONCE_USED   | OldNonce
          OUTBID       | Replacement transaction underpriced
          OUTBID       | ReplacementNotAllowed
          UNDERPRICED  | transaction gas price below minimum: gas tip cap 1, minimum needed 25000000000
          UNDERPRICED  | transaction underpriced: address 0x1 have gas fee cap (1) < pool minimum fee cap (2)
          UNDERPRICED  | Gas price below configured minimum gas price
          UNDERPRICED  | Gas price below current base fee
          UNDERPRICED  | FeeTooLowToCompete
          CANNOT_PAY   | insufficient funds for gas * price + value
          CANNOT_PAY   | Upfront cost exceeds account balance
          OVER_FEE_CAP | tx fee (4.80 ether) exceeds the configured cap (1.00 ether)
          OVER_FEE_CAP | Transaction fee cap exceeded
          TOO_LARGE    | Transaction gas limit exceeds block gas limit
          TOO_LARGE    | Transaction gas limit cap exceeded
          TOO_LARGE    | gas limit reached
          TOO_LARGE    | oversized data: transaction size 140000, limit 131072
          TOO_LARGE    | transaction too large
          WRONG_TYPE   | transaction type not supported: type 2 rejected, pool not yet in London
          GAS_TOO_LOW  | intrinsic gas too low: gas 21000, minimum needed 21400
          GAS_TOO_LOW  | insufficient gas for floor data gas cost: gas 21400, minimum needed 22000
          GAS_TOO_LOW  | Intrinsic gas exceeds gas limit
          WRONG_TYPE   | Invalid transaction type
          ACCEPTED     | ALREADY_EXISTS: already known
          ACCEPTED     | INTERNAL_ERROR: existing tx with same hash
          ACCEPTED     | INTERNAL_ERROR: existing txn with same hash
          NONCE_USED   | STALE: nonce too low
          NONCE_USED   | INTERNAL_ERROR: mined
          OUTBID       | INTERNAL_ERROR: could not replace existing tx
          OUTBID       | INTERNAL_ERROR: replaced by transaction with higher tip
          OUTBID       | FEE_TOO_LOW: replacement transaction underpriced
          UNDERPRICED  | FEE_TOO_LOW: underpriced
          UNDERPRICED  | FEE_TOO_LOW: fee too low
          CANNOT_PAY   | INTERNAL_ERROR: insufficient funds
          TOO_LARGE    | INTERNAL_ERROR: gas limit is too high
          TOO_LARGE    | INVALID: RLPTooLong
          TOO_LARGE    | INVALID: initcode too large
          TOO_LARGE    | max initcode size exceeded: code size 50000, limit 49152
          WRONG_TYPE   | INVALID: fork supporting this transaction type is not activated yet
          UNKNOWN      | INTERNAL_ERROR: pending sub-pool is full
          UNKNOWN      | INTERNAL_ERROR: spammer
          UNKNOWN      | the sender could not be determined
          UNKNOWN      | unknown transaction
          UNKNOWN      | txpool is full
          UNKNOWN      | Sender account not authorized to send transactions
          """)
  void isClassified(SendVerdict verdict, String message) {
    assertEquals(verdict, SendVerdict.of(new RpcResponse.Failure(-32000, message, "")));
  }
}
