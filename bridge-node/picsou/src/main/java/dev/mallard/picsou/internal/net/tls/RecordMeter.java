package dev.mallard.picsou.internal.net.tls;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Counts the TLS records that arrive on a socket. Decrypted data no longer shows record boundaries,
 * so the count is the difference between the encrypted and the decrypted size, divided by the fixed
 * overhead of a record. Installed before the TLS handler, and confined to the event loop.
 */
public final class RecordMeter extends ChannelInboundHandlerAdapter {
  /** The overhead of a TLS 1.3 record: header, content type and authentication tag. */
  private static final int RECORD_OVERHEAD_BYTES = 5 + 1 + 16;

  private long overheadBytes;
  private long counted;

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    if (message instanceof ByteBuf encrypted) {
      overheadBytes += encrypted.readableBytes();
    }
    context.fireChannelRead(message);
  }

  /**
   * Returns an estimate of the TLS records that arrived since the last call. The bytes of an
   * incomplete record are mistaken for record overhead, so a result may be too high; later calls
   * make up for it by returning less.
   *
   * @param contentBytes the number of bytes decrypted since the last call
   */
  public int countNewRecords(int contentBytes) {
    overheadBytes -= contentBytes;
    long newRecords = Math.max(0, overheadBytes / RECORD_OVERHEAD_BYTES - counted);
    counted += newRecords;
    return (int) newRecords;
  }
}
