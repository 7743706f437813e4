package dev.mallard.chain.evm.internal.contracts;

import dev.mallard.chain.OutboxEntry;
import dev.mallard.chain.evm.internal.abi.BridgeAbi;
import dev.mallard.chain.evm.internal.rpc.AbiReader;
import dev.mallard.chain.evm.internal.rpc.EndpointFaultException;
import dev.mallard.chain.evm.internal.rpc.LogRecord;
import dev.mallard.stake.Hash32;
import dev.mallard.stake.RsmId;
import java.io.IOException;
import org.apache.tuweni.bytes.Bytes;
import org.web3j.protocol.core.methods.response.Log;

/**
 * A decoded {@code Sent} event of the Outbox.
 *
 * @param acc the accumulator after the entry, as the event reports it; not yet verified
 */
public record SentLog(LogRecord log, OutboxEntry entry, Hash32 acc) {
  /** Decodes a {@code Sent} log in web3j's form, as commands read it. */
  public static SentLog decode(Log log) throws IOException {
    LogRecord record = LogRecord.of(log);
    if (record.topics().indexOf(BridgeAbi.SENT) != 0) {
      throw new IOException("not a Sent log");
    }
    return read(record);
  }

  /** Returns the chain to which the entry is sent. */
  public RsmId destination() throws IOException {
    return new RsmId(log.topic(1).number(0));
  }

  public static SentLog read(LogRecord log) throws EndpointFaultException {
    AbiReader data = log.data();
    OutboxEntry entry =
        new OutboxEntry(
            log.entryIndex(),
            Bytes.wrap(log.topic(3).address(0).toBytes()),
            Bytes.wrap(data.address(0).toBytes()),
            data.number(1, Integer.SIZE),
            (int) data.number(2, Byte.SIZE),
            data.number(3, Long.SIZE),
            data.unsigned(4, 96),
            Bytes.wrap(data.dynamicBytes(5)));
    return new SentLog(log, entry, data.hash(6));
  }
}
