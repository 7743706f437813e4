import dev.mallard.rest.ApiException;
import dev.mallard.rest.follow.MessageFollower;
import dev.mallard.rest.model.Message;
import java.util.List;

/**
 * Prints a message's states until it is final, as follow.mjs does. The arguments are the URLs of one
 * or more nodes, and a message ID. It needs mallard-client and its dependencies on the class path.
 */
public final class Follow {
  public static void main(String[] args) throws ApiException, InterruptedException {
    int last = args.length - 1;
    MessageFollower nodes = MessageFollower.of(List.of(args).subList(0, last));
    Message message = nodes.outcome(args[last], change -> System.out.println(change.getState()));
    System.out.println(message.getOutcome() + ", status " + message.getStatus());
  }
}
