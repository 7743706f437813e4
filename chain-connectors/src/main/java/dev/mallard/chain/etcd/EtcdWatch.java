package dev.mallard.chain.etcd;

import dev.mallard.chain.proto.ProtoMessage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Changes of keys in the order in which they were made. For one thread; an interrupt ends its
 * waiting.
 */
public final class EtcdWatch implements AutoCloseable {
  private final GrpcChannel.Answers answers;
  private final Deque<KeyValue> changes = new ArrayDeque<>();

  EtcdWatch(GrpcChannel.Answers answers) {
    this.answers = answers;
  }

  /**
   * Waits for the next change, and leaves it there.
   *
   * @throws EtcdException if etcd has compacted it, or ends the watch
   */
  public KeyValue peek() throws IOException {
    while (changes.isEmpty()) {
      ProtoMessage answer = answers.nextPart();
      if (answer.flag(4)) {
        throw answer.number(5) > 0
            ? EtcdException.compacted()
            : new EtcdException("it has ended a watch: " + answer.text(6));
      }

      answer
          .messages(11, EtcdClient.REPEATED_MAX)
          .forEach(event -> changes.add(KeyValue.read(event.message(2))));
    }
    return changes.getFirst();
  }

  /** The same, and takes it. */
  public KeyValue take() throws IOException {
    peek();
    return changes.removeFirst();
  }

  /** Whether the revision of the change that was taken last has another one. */
  public boolean hasMoreOf(long revision) throws IOException {
    return (answers.isWithin() || !changes.isEmpty()) && peek().revision() == revision;
  }

  @Override
  public void close() {
    answers.close();
  }
}
