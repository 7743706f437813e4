package dev.mallard.operations.family;

import dev.mallard.operations.family.chain.Currency;
import dev.mallard.operations.family.model.token.TokenRules;
import dev.mallard.operations.family.model.traits.FamilyTraits;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Implements the interfaces through which commands reach a chain (ports) with plain objects. A fake
 * thus needs only the methods that its tests call.
 */
public final class FakePorts {
  private static final Map<Class<?>, Method[]> METHODS = new ConcurrentHashMap<>();

  private FakePorts() {}

  /** Runs before each call that could send a request to a chain. */
  public interface Hook {
    void run() throws IOException;
  }

  /**
   * Returns a port that passes each call to the first fake with a public method of that signature.
   * The same fakes serve the ports that it returns.
   */
  public static <T> T of(Class<T> port, Hook onRequest, Object... fakes) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("equals")) {
            return Proxy.isProxyClass(arguments[0].getClass())
                && Proxy.getInvocationHandler(proxy)
                    .equals(Proxy.getInvocationHandler(arguments[0]));
          }
          if (method.getExceptionTypes().length > 0) {
            onRequest.run();
          }
          Class<?> result = method.getReturnType();
          if (result.isInterface() && result.getPackage().equals(Deployment.class.getPackage())) {
            return of(result, onRequest, fakes);
          }
          return call(proxy, method, arguments, fakes);
        };
    return port.cast(Proxy.newProxyInstance(port.getClassLoader(), new Class<?>[] {port}, handler));
  }

  private static Object call(Object proxy, Method method, Object[] arguments, Object[] fakes)
      throws Throwable {
    for (Object fake : fakes) {
      for (Method own : METHODS.computeIfAbsent(fake.getClass(), Class::getMethods)) {
        if (own.getName().equals(method.getName())
            && method.getReturnType().isAssignableFrom(own.getReturnType())
            && Arrays.equals(own.getParameterTypes(), method.getParameterTypes())) {
          try {
            own.setAccessible(true);
            return own.invoke(fake, arguments);
          } catch (InvocationTargetException thrown) {
            throw thrown.getTargetException();
          }
        }
      }
    }
    if (method.isDefault()) {
      return InvocationHandler.invokeDefault(proxy, method, arguments);
    }
    throw new UnsupportedOperationException("no fake has " + method);
  }

  /** Returns the default family's traits, with another currency and other token rules. */
  public static FamilyTraits family(Currency currency, TokenRules tokens) {
    FamilyTraits usual = Families.all().getFirst().traits();
    return new FamilyTraits(
        "fake",
        usual.notation(),
        usual.accountBytes(),
        currency,
        tokens,
        usual.priceRules(),
        usual.blockRules(),
        usual.deferredExecution(),
        usual.texts(),
        usual.remedies());
  }
}
