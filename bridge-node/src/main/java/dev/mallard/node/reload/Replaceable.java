package dev.mallard.node.reload;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * An object that can be replaced while other threads use it. They hold a view, which passes each
 * call to the present object. A replaced object is closed once its last call has ended.
 * Thread-safe.
 */
public final class Replaceable<T> {
  private final Consumer<T> closer;
  private final List<Class<?>> partTypes;
  private volatile Generation<T> present;

  /** Gets a part of the object, such as a connector's submitter. */
  @FunctionalInterface
  public interface Part<T, P> {
    P of(T whole) throws IOException;
  }

  /** An object, and the number of its calls in progress, plus one until it is replaced. */
  private record Generation<T>(T object, AtomicInteger users) {}

  /**
   * Starts with the first object.
   *
   * @param partTypes the interfaces whose instances belong to one object. If a call returns one,
   *     perhaps in an {@code Optional}, the caller gets a view that repeats the call after a
   *     replacement
   */
  public Replaceable(T first, Consumer<T> closer, List<Class<?>> partTypes) {
    this.closer = closer;
    this.partTypes = List.copyOf(partTypes);
    this.present = new Generation<>(first, new AtomicInteger(1));
  }

  /** Returns the present object itself, which a replacement may close at any time. */
  public T present() {
    return present.object();
  }

  /** Returns a view of the object. */
  public T view(Class<T> type) {
    Generation<T> now = present;
    return proxy(type, new View(whole -> whole, now, now.object()));
  }

  /** Returns a view of a part, which is obtained now and once from each later object. */
  public <P> P view(Class<P> type, Part<T, P> part) throws IOException {
    Generation<T> now = present;
    return proxy(type, new View(part, now, part.of(now.object())));
  }

  /** Passes all later calls to another object. */
  public synchronized void replace(T next) {
    Generation<T> before = present;
    present = new Generation<>(next, new AtomicInteger(1));
    release(before);
  }

  private Generation<T> acquire() {
    while (true) {
      Generation<T> now = present;
      if (now.users().getAndUpdate(users -> users == 0 ? 0 : users + 1) > 0) {
        return now;
      }
    }
  }

  private void release(Generation<T> generation) {
    if (generation.users().decrementAndGet() == 0) {
      closer.accept(generation.object());
    }
  }

  private static <P> P proxy(Class<P> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static Object call(Object target, Method method, Object @Nullable [] arguments)
      throws IOException {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException failed) {
      switch (failed.getCause()) {
        case IOException checked -> throw checked;
        case RuntimeException unchecked -> throw unchecked;
        case Error error -> throw error;
        case null, default -> throw new IllegalStateException(failed);
      }
    } catch (IllegalAccessException notPublic) {
      throw new IllegalStateException(notPublic);
    }
  }

  private final class View implements InvocationHandler {
    private final Part<T, ?> part;
    private Generation<T> generation;
    private Object target;

    View(Part<T, ?> part, Generation<T> generation, Object target) {
      this.part = part;
      this.generation = generation;
      this.target = target;
    }

    @Override
    public Object invoke(Object proxy, Method method, Object @Nullable [] arguments)
        throws IOException {
      if (method.getDeclaringClass() == Object.class) {
        return call(this, method, method.getParameterCount() == 0 ? null : handlerOf(arguments));
      }
      Generation<T> used = acquire();
      try {
        Object callee = targetIn(used);
        Object result = call(callee, method, arguments);
        Object value = result instanceof Optional<?> some && some.isPresent() ? some.get() : result;
        for (Class<?> type : partTypes) {
          if (type.isInstance(value)) {
            // A part may return its own successor, which a new object's part then replaces.
            Part<T, ?> again =
                type == method.getDeclaringClass()
                    ? part
                    : whole -> unwrapped(call(part.of(whole), method, arguments));
            Object view = proxy(type, new View(again, used, value));
            return result instanceof Optional ? Optional.of(view) : view;
          }
        }
        return result;
      } finally {
        release(used);
      }
    }

    /** Makes a view equal only itself. */
    private static Object[] handlerOf(Object @Nullable [] arguments) {
      Object other = arguments == null ? null : arguments[0];
      boolean isProxy = other != null && Proxy.isProxyClass(other.getClass());
      return new Object[] {isProxy ? Proxy.getInvocationHandler(other) : other};
    }

    private static Object unwrapped(Object result) {
      return result instanceof Optional<?> some ? some.orElseThrow() : result;
    }

    @SuppressWarnings("ReferenceEquality") // Two generations may hold equal objects.
    private synchronized Object targetIn(Generation<T> used) throws IOException {
      if (generation != used) {
        Object next = part.of(used.object());
        if (used != present) {
          return next;
        }
        generation = used;
        target = next;
      }
      return target;
    }
  }
}
