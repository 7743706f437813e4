import java.lang.classfile.ClassModel;
import java.lang.classfile.Signature;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.constant.ClassDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.type.TypeBindings;
import tools.jackson.databind.type.TypeFactory;

/** A data-flow index of compiled classes. It traces values through calls and fields, so that the interface snapshots do not depend on class or method names. */
final class Program {
  static final TypeFactory TYPES = TypeFactory.createDefaultInstance();

  private final Map<ClassDesc, ClassModel> classes = new HashMap<>();
  private final Map<Value.Member, List<ClassModel>> users = new LinkedHashMap<>();
  private final Map<ClassModel, List<MethodFlow>> flows = new HashMap<>();

  Program(List<ClassModel> models) {
    for (ClassModel model : models) {
      classes.put(model.thisClass().asSymbol(), model);
      for (var entry : model.constantPool()) {
        if (entry instanceof MemberRefEntry member) {
          users.computeIfAbsent(MethodFlow.member(member), _ -> new ArrayList<>()).add(model);
        }
      }
    }
  }

  /** Every method and field that the classes use, those of libraries included. */
  Set<Value.Member> usedMembers() {
    return users.keySet();
  }

  Stream<MethodFlow> methodsOf(ClassModel model) {
    return flows
        .computeIfAbsent(
            model,
            _ ->
                model.methods().stream()
                    .filter(method -> method.code().isPresent())
                    .map(method -> new MethodFlow(model.thisClass().asSymbol(), method))
                    .toList())
        .stream();
  }

  /** Returns the analysed body of a method; empty for an abstract method or one outside the indexed classes. */
  Stream<MethodFlow> bodyOf(Value.Member method) {
    return Stream.ofNullable(classes.get(method.owner()))
        .flatMap(this::methodsOf)
        .filter(flow -> flow.method.equals(method));
  }

  List<Value.Call> callsOf(Value.Member method) {
    return methodsNear(method)
        .flatMap(flow -> flow.calls.stream())
        .filter(call -> call.target().equals(method))
        .toList();
  }

  private Stream<MethodFlow> methodsNear(Value.Member member) {
    return users.getOrDefault(member, List.of()).stream().flatMap(this::methodsOf);
  }

  /**
   * Traces a value one step back in the data flow: for example, from a parameter to the arguments
   * that callers pass, or from a field read to the values written to that field. Returns an empty
   * list if the origins are unknown.
   */
  List<Value> originsOf(Value value) {
    return switch (value) {
      case Value.Either(Value first, Value second) -> List.of(first, second);
      case Value.Generic generic -> List.of(generic.value());
      case Value.Parameter(Value.Member method, int index, _) ->
          callsOf(method).stream().map(call -> call.arguments().get(index)).toList();
      case Value.FieldRead(Value.Member field) ->
          methodsNear(field)
              .flatMap(flow -> flow.writes.stream())
              .filter(write -> write.field().equals(field))
              .map(MethodFlow.Write::value)
              .toList();
      case Value.Call call when call.target().owner().packageName().equals("java.util.function") ->
          bodiesOf(call.arguments().getFirst());
      case Value.Call call -> bodyOf(call.target()).flatMap(flow -> flow.results.stream()).toList();
      default -> List.of();
    };
  }

  private List<Value> bodiesOf(Value function) {
    if (function instanceof Value.Lambda lambda) {
      return List.of(lambda.body());
    }
    List<Value> origins = originsOf(function);
    return origins.isEmpty()
        ? List.of(Value.UNKNOWN)
        : origins.stream().flatMap(origin -> bodiesOf(origin).stream()).toList();
  }

  /** The declared type of a value, or {@code Object} if it is not known. */
  static JavaType typeOf(Value value) {
    return switch (value) {
      case Value.Instance(ClassDesc type) -> TYPES.constructType(load(type));
      case Value.Parameter parameter -> TYPES.constructType(load(parameter.type()));
      case Value.Cast cast -> TYPES.constructType(load(cast.type()));
      case Value.NewArray array -> TYPES.constructType(load(array.type()));
      case Value.Generic generic -> typeOf(generic.type());
      case Value.FieldRead read -> TYPES.constructType(field(read.field()).getGenericType());
      case Value.Element(Value array) when typeOf(array).isArrayType() ->
          typeOf(array).getContentType();
      case Value.Call call when call.target().name().equals("<init>") ->
          TYPES.constructType(load(call.target().owner()));
      case Value.Call call
          when call.isCallOf(Stream.class, "map")
              && call.arguments().getLast() instanceof Value.Lambda lambda ->
          TYPES.constructParametricType(Stream.class, typeOf(lambda.body()));
      case Value.Call call -> {
        Method method = method(call.target());
        JavaType owner =
            call.isStatic()
                ? null
                : typeOf(call.arguments().getFirst()).findSuperType(method.getDeclaringClass());
        TypeBindings bindings = owner == null ? TypeBindings.emptyBindings() : owner.getBindings();
        yield TYPES.resolveMemberType(method.getGenericReturnType(), bindings);
      }
      default -> TYPES.constructType(Object.class);
    };
  }

  private static JavaType typeOf(Signature signature) {
    if (!(signature instanceof Signature.ClassTypeSig type)) {
      return TYPES.constructType(Object.class);
    }
    JavaType[] arguments =
        type.typeArgs().stream()
            .map(argument ->
                argument instanceof Signature.TypeArg.Bounded bounded
                    ? typeOf(bounded.boundType())
                    : TYPES.constructType(Object.class))
            .toArray(JavaType[]::new);
    return TYPES.constructParametricType(load(type.classDesc()), arguments);
  }

  static Class<?> load(ClassDesc type) {
    return methodType("()" + type.descriptorString()).returnType();
  }

  static Field field(Value.Member member) {
    Field field =
        ancestry(load(member.owner()))
            .flatMap(type -> Stream.of(type.getDeclaredFields()))
            .filter(each -> each.getName().equals(member.name()))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("Cannot find " + member));
    field.trySetAccessible();
    return field;
  }

  private static Stream<Class<?>> ancestry(Class<?> type) {
    return Stream.<Class<?>>iterate(
        type, Objects::nonNull, each -> each.isInterface() ? Object.class : each.getSuperclass());
  }

  static Method method(Value.Member member) {
    Class<?> owner = load(member.owner());
    MethodType type = methodType(member.descriptor());
    Method method =
        Stream.concat(
                ancestry(owner).map(Class::getDeclaredMethods).flatMap(Stream::of),
                Stream.of(owner.getMethods()))
            .filter(each -> each.getName().equals(member.name()))
            .filter(each ->
                type.equals(MethodType.methodType(each.getReturnType(), each.getParameterTypes())))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("Cannot find " + member));
    method.trySetAccessible();
    return method;
  }

  /**
   * Invokes the call's target by reflection. Unless the method is static, the first of {@code
   * arguments} is the receiver.
   */
  static Object invoke(Value.Call call, List<Object> arguments) {
    int first = call.isStatic() ? 0 : 1;
    try {
      return method(call.target())
          .invoke(
              call.isStatic() ? null : arguments.getFirst(),
              arguments.subList(first, arguments.size()).toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot call " + call.target(), e);
    }
  }

  private static MethodType methodType(String descriptor) {
    return MethodType.fromMethodDescriptorString(descriptor, Program.class.getClassLoader());
  }
}
