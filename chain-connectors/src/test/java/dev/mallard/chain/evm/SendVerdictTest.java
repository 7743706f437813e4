package dev.mallard.chain.evm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The words of geth, bor, subnet-evm, reth, Besu and Nethermind. */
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
          WRONG_TYPE   | Invalid transaction type
          UNKNOWN      | unknown transaction
          UNKNOWN      | txpool is full
          UNKNOWN      | Sender account not authorized to send transactions
          """)
  void isClassified(SendVerdict verdict, String message) {
    assertEquals(verdict, SendVerdict.of(new RpcAnswer.Failure(-32000, message, "")));
  }
}
