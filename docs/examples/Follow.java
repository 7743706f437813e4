import dev.mallard.rest.ApiClient;
import dev.mallard.rest.ApiException;
import dev.mallard.rest.MessagesApi;
import dev.mallard.rest.model.Message;

/**
 * Prints a message's states until it is final, as follow.mjs does. The arguments are a node's URL
 * and a message ID. It needs mallard-client and its dependencies on the class path.
 */
public final class Follow {
  public static void main(String[] args) throws ApiException {
    ApiClient node = new ApiClient();
    node.updateBaseUri(args[0]);
    MessagesApi messages = new MessagesApi(node);
    Message message = messages.message(args[1], "unknown");
    while (!message.getIsFinal()) {
      System.out.println(message.getState());
      // This is a long poll: the node responds as soon as the message leaves the given state.
      message = messages.message(args[1], message.getState().getValue());
    }
    System.out.println(message.getOutcome());
  }
}
