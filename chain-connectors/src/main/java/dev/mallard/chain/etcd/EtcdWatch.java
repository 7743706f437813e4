package dev.mallard.chain.etcd;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.WireFormat;
import dev.mallard.chain.generated.etcd.Event;
import dev.mallard.chain.generated.etcd.WatchResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A stream of key changes, in the order in which etcd made them. One etcd response can hold any
 * number of changes, so they are parsed one at a time. Not thread-safe; an interrupt ends a blocked
 * call.
 */
public final class EtcdWatch implements AutoCloseable {
  private final GrpcStream responses;
  private final CodedInputStream in;

  /** The value to pass to {@link CodedInputStream#popLimit} at the end of a response. */
  private int outerLimit;

  private @Nullable KeyValue next;
  private @Nullable EtcdException cancellation;

  EtcdWatch(GrpcStream responses) {
    this.responses = responses;
    this.in = CodedInputStream.newInstance(responses);
    this.outerLimit = Integer.MAX_VALUE;
  }

  /**
   * Waits for the next change, and returns it without consuming it.
   *
   * @throws EtcdException if etcd has compacted the change or cancelled the watch
   */
  public KeyValue peek() throws IOException {
    while (next == null) {
      if (isWithinResponse()) {
        readField();
      } else if (cancellation != null) {
        throw cancellation;
      } else {
        beginResponse();
      }
    }
    return next;
  }

  /** Waits for the next change, and consumes it. */
  public KeyValue take() throws IOException {
    KeyValue change = peek();
    next = null;
    return change;
  }

  /**
   * Returns whether another change of the given revision follows. The revision must be that of the
   * change taken last.
   */
  public boolean hasMoreOf(long revision) throws IOException {
    while (next == null && isWithinResponse()) {
      readField();
    }
    return next != null && next.revision() == revision;
  }

  private boolean isWithinResponse() {
    return in.getBytesUntilLimit() > 0;
  }

  private void beginResponse() throws IOException {
    in.popLimit(outerLimit);
    in.resetSizeCounter();
    in.readRawByte(); // Skip the compression flag: the client never requests compression.
    outerLimit = in.pushLimit(Integer.reverseBytes(in.readRawLittleEndian32()));
  }

  /**
   * Reads one field of a response. If the field says that the watch was cancelled, the exception is
   * stored and thrown later, because a later field may give the reason.
   */
  private void readField() throws IOException {
    int tag = in.readTag();
    switch (WireFormat.getTagFieldNumber(tag)) {
      case WatchResponse.EVENTS_FIELD_NUMBER -> next = readEvent();
      case WatchResponse.CANCELED_FIELD_NUMBER ->
          cancellation = in.readBool() ? new EtcdException("etcd cancelled the watch") : null;
      case WatchResponse.COMPACT_REVISION_FIELD_NUMBER -> {
        in.skipField(tag);
        cancellation = EtcdException.compacted();
      }
      case WatchResponse.CANCEL_REASON_FIELD_NUMBER ->
          cancellation =
              new EtcdException(
                  "etcd cancelled the watch: " + new String(readBounded(), StandardCharsets.UTF_8));
      default -> in.skipField(tag);
    }
  }

  private KeyValue readEvent() throws IOException {
    CodedInputStream event = UnsafeByteOperations.unsafeWrap(readBounded()).newCodedInput();
    event.enableAliasing(true);
    return KeyValue.read(Event.parseFrom(event).getKv());
  }

  private byte[] readBounded() throws IOException {
    int length = in.readRawVarint32();
    if (length > GrpcConnection.RESPONSE_BYTES_MAX) {
      throw new EtcdException(EtcdException.TOO_LONG);
    }
    return in.readRawBytes(length);
  }

  @Override
  public void close() {
    responses.close();
  }
}
