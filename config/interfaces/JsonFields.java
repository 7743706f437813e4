import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.constant.ClassDesc;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.introspect.AnnotatedField;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.jsonFormatVisitors.JsonFormatVisitorWrapper;
import tools.jackson.databind.jsontype.TypeSerializer;
import tools.jackson.databind.ser.AnyGetterWriter;
import tools.jackson.databind.ser.PropertyWriter;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.util.Converter;

/**
 * Collects the JSON paths that a Jackson mapper can write for a Java type: {@code .nodes[].name}
 * for a field, {@code .state=executed} for an enum value, and {@code .*} for any key of a map. The
 * names come from the mapper's own serializers, so they reflect annotations, mix-ins and getters.
 */
final class JsonFields {
  final Set<String> paths = new TreeSet<>();

  private final Program program;
  private final ObjectMapper mapper;
  private final SerializationContext context;
  private final Set<JavaType> enclosing = new HashSet<>();

  JsonFields(Program program, ObjectMapper mapper) {
    this.program = program;
    this.mapper = mapper;
    var visitor = new JsonFormatVisitorWrapper.Base();
    mapper.acceptJsonFormatVisitor(String.class, visitor);
    this.context = visitor.getContext();
  }

  void addField(String path, JavaType type) {
    paths.add(path);
    addValue(path, type);
  }

  void addValue(String path, JavaType type) {
    if (!enclosing.add(type)) {
      return; // The type contains itself, so stop the recursion.
    }
    Class<?> raw = type.getRawClass();
    if (raw.isEnum()) {
      for (Object constant : raw.getEnumConstants()) {
        paths.add(path + "=" + mapper.readTree(mapper.writeValueAsString(constant)).asString());
      }
    } else if (type.isReferenceType()) {
      addValue(path, type.getContentType());
    } else if (type.isMapLikeType()) {
      addKeys(path, type.getKeyType().getRawClass());
      addValue(path + ".*", type.getContentType());
    } else if (type.isContainerType()) {
      addValue(path + "[]", type.getContentType());
    } else if (raw.isSealed() && raw.isInterface()) {
      addCases(path, type);
    } else if (isUntyped(type) || (type.isAbstract() && isOurs(raw))) {
      throw new IllegalStateException(
          "Cannot list the JSON fields at '"
              + path
              + "': "
              + raw
              + " is not a record or sealed type.");
    } else if (context.findValueSerializer(type) instanceof BeanSerializerBase bean) {
      bean.properties().forEachRemaining(property -> addProperty(path, property));
    }
    enclosing.remove(type);
  }

  private void addKeys(String path, Class<?> keys) {
    for (Object key : keys.isEnum() ? keys.getEnumConstants() : new Object[0]) {
      String map = mapper.writeValueAsString(Map.of(key, 0));
      mapper.readTree(map).propertyNames().forEach(name -> paths.add(path + "." + name));
    }
  }

  /** Adds the fields of each subtype of a sealed interface. If Jackson writes a type tag, the paths include it, as in {@code .faults[](Crash).node}. */
  private void addCases(String path, JavaType type) {
    TypeSerializer tags = context.findTypeSerializer(type);
    for (Class<?> each : type.getRawClass().getPermittedSubclasses()) {
      String casePath = path;
      if (tags != null && !each.isInterface()) {
        if (tags.getTypeInclusion() != JsonTypeInfo.As.PROPERTY) {
          throw new IllegalStateException("Cannot list the JSON fields of " + type);
        }
        String tag = tags.getTypeIdResolver().idFromValueAndType(context, null, each);
        paths.add(path + "." + tags.getPropertyName() + "=" + tag);
        casePath += "(" + tag + ")";
      }
      addValue(casePath, mapper.constructType(each));
    }
  }

  private void addProperty(String path, PropertyWriter property) {
    JavaType type = writtenType(property);
    if (isUntyped(type)) {
      typesOf(valueOf(property)).forEach(each -> addProperty(path, property, each));
    } else {
      addProperty(path, property, type);
    }
  }

  /**
   * Returns the types that a value can have. A value declared as {@code Object} or {@code Record}
   * is traced back through the code to find more specific types.
   */
  private Stream<JavaType> typesOf(Value value) {
    if (value instanceof Value.Constant) {
      return Stream.empty(); // Null and other constants have no fields.
    }
    JavaType type = Program.typeOf(value);
    List<Value> origins = isUntyped(type) ? program.originsOf(value) : List.of();
    return origins.isEmpty() ? Stream.of(type) : origins.stream().flatMap(this::typesOf);
  }

  private void addProperty(String path, PropertyWriter property, JavaType type) {
    JsonUnwrapped unwrapped = property.getAnnotation(JsonUnwrapped.class);
    if (property instanceof AnyGetterWriter) {
      addValue(path, type);
    } else if (unwrapped != null && unwrapped.enabled()) {
      if (!(unwrapped.prefix() + unwrapped.suffix()).isEmpty()) {
        throw new IllegalStateException("Cannot list the JSON fields of " + property);
      }
      addValue(path, type);
    } else {
      String field = path + "." + property.getName();
      addField(field, type);
      if (type.hasRawClass(String.class)
          || type.containedTypeOrUnknown(0).hasRawClass(String.class)) {
        String strings = type.isContainerType() ? field + "[]" : field;
        EnumWords.of(program, valueOf(property)).forEach(word -> paths.add(strings + "=" + word));
      }
    }
  }

  /**
   * Describes a Jackson property as a {@link Value} that can be traced through the bytecode: a call
   * of its accessor, or a read of its field.
   */
  private static Value valueOf(PropertyWriter property) {
    AnnotatedMember member = property.getMember();
    ClassDesc owner = member.getDeclaringClass().describeConstable().orElseThrow();
    String type = member.getRawType().descriptorString();
    if (member instanceof AnnotatedField) {
      return new Value.FieldRead(new Value.Member(owner, member.getName(), type));
    }
    var accessor = new Value.Member(owner, member.getName(), "()" + type);
    return new Value.Call(accessor, accessor, List.of(new Value.Instance(owner)));
  }

  private JavaType writtenType(PropertyWriter property) {
    JsonSerialize how = property.getAnnotation(JsonSerialize.class);
    if (how != null && how.converter() != Converter.None.class) {
      return outputOf(how.converter());
    }
    if (how != null && how.contentConverter() != Converter.None.class) {
      return property.getType().withContentType(outputOf(how.contentConverter()));
    }
    return property.getType();
  }

  private JavaType outputOf(Class<?> converter) {
    return mapper.constructType(converter).findTypeParameters(Converter.class)[1];
  }

  static boolean isUntyped(JavaType type) {
    return type.isJavaLangObject() || type.hasRawClass(Record.class);
  }

  private static boolean isOurs(Class<?> type) {
    return type.getName().startsWith("dev.mallard.");
  }
}
