import java.io.IOException;
import java.lang.reflect.Array;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectWriter;

/**
 * Lists the fields of every kind of JSON document that the project writes. It finds each call that
 * makes Jackson serialize a value, and traces that value back to its Java type. It then names the
 * document by matching its fields against {@code json-documents.txt}. Renaming one of the project's
 * classes or methods therefore does not change the result.
 */
final class JsonDocuments {
  private static final Path TABLE = Path.of("config/interfaces/json-documents.txt");
  private static final String INTERNAL = "internal";
  private static final String UNTYPED = "untyped";

  private final Program program;

  /** Maps each document's set of JSON paths to its Java type, which error messages show. */
  private final Map<Set<String>, String> documents = new LinkedHashMap<>();

  private JsonDocuments(Program program) {
    this.program = program;
  }

  /** Returns one line for each field of each JSON document that is not marked as internal. Fails if a document matches no line of {@code json-documents.txt}, if a line matches several documents, or if a command with {@code --json} has no document.
  *
  * @param commandFacts the lines of {@code cli.txt}, which list the commands and their options */
  static Set<String> facts(Program program, List<String> commandFacts) throws IOException {
    JsonDocuments found = new JsonDocuments(program);
    for (Value.Member member : program.usedMembers()) {
      if (isJacksonWrite(member)) {
        for (Value.Call call : program.callsOf(member)) {
          ObjectMapper mapper = mapperOf(call.arguments().getFirst());
          found.addDocuments(call, mapper, call.arguments().getLast());
        }
      }
    }
    return found.name(commandFacts);
  }

  private static boolean isJacksonWrite(Value.Member member) {
    if (!member.name().matches("writeValue(As\\w+)?|valueToTree")) {
      return false;
    }
    Class<?> owner = Program.load(member.owner());
    return owner == ObjectWriter.class || ObjectMapper.class.isAssignableFrom(owner);
  }

  private static ObjectMapper mapperOf(Value receiver) {
    return receiver instanceof Value.Call call
            && Program.typeOf(call).hasRawClass(ObjectWriter.class)
        ? mapperOf(call.arguments().getFirst())
        : (ObjectMapper) evaluate(receiver);
  }

  /**
   * Evaluates a symbolic expression by reflection, to obtain the Jackson mapper that the analysed
   * code uses. The expression is typically a static field or a chain of builder calls.
   */
  private static Object evaluate(Value value) {
    try {
      return switch (value) {
        case Value.FieldRead read -> Program.field(read.field()).get(null);
        case Value.Instance made -> Program.load(made.type()).getConstructor().newInstance();
        case Value.NewArray array ->
            array.elements().values().stream()
                .map(JsonDocuments::evaluate)
                .toArray(length ->
                    (Object[])
                        Array.newInstance(Program.load(array.type().componentType()), length));
        case Value.Cast cast -> evaluate(cast.value());
        case Value.Call call ->
            Program.invoke(call, call.arguments().stream().map(JsonDocuments::evaluate).toList());
        default -> throw new IllegalStateException("Keep this mapper in a static field: " + value);
      };
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Keep this mapper in a static field: " + value, e);
    }
  }

  private void addDocuments(Value.Call write, ObjectMapper mapper, Value value) {
    JsonFields fields = new JsonFields(program, mapper);
    JavaType type = Program.typeOf(value);
    if (value instanceof Value.Call map && map.isCallOf(Map.class, "of")) {
      for (int i = 0; i < map.arguments().size(); i += 2) {
        if (!(map.arguments().get(i) instanceof Value.Constant(String key))) {
          throw new IllegalStateException(map.caller() + " writes a JSON key that is not a constant.");
        }
        fields.addField("." + key, Program.typeOf(map.arguments().get(i + 1)));
      }
    } else if (JsonFields.isUntyped(type)) {
      List<Value> origins = program.originsOf(value);
      if (origins.isEmpty()) {
        addUntyped(write);
      }
      origins.forEach(origin -> addDocuments(write, mapper, origin));
    } else if (type.isContainerType() && type.getContentType().isJavaLangObject()) {
      addUntyped(write);
    } else {
      fields.addValue("", type);
    }
    if (!fields.paths.isEmpty()) {
      documents.put(fields.paths, type.toCanonical());
    }
  }

  /**
   * Records that a method serializes a value of unknown type, whose fields cannot be listed. Each
   * such method counts as a separate document, so each needs its own line in {@code
   * json-documents.txt}.
   */
  private void addUntyped(Value.Call write) {
    String writer = write.caller().toString();
    documents.put(Set.of(UNTYPED, writer), "a value of unknown type in " + writer);
  }

  private Set<String> name(List<String> commandFacts) throws IOException {
    Set<String> facts = new TreeSet<>();
    Set<String> commands = new HashSet<>();
    Map<Set<String>, String> unnamed = new LinkedHashMap<>(documents);
    List<String> errors = new ArrayList<>();
    for (String line : Files.readAllLines(TABLE)) {
      if (line.isBlank() || line.startsWith("#")) {
        continue;
      }
      String[] columns = line.split(": +", 2);
      List<String> marks = List.of(columns[1].split(" +"));
      var matches = documents.keySet().stream().filter(paths -> matches(paths, marks)).toList();
      if (matches.size() > 1) {
        errors.add("'" + line + "' matches " + matches.stream().map(documents::get).toList());
      }
      for (Set<String> paths : matches) {
        unnamed.remove(paths);
        for (String name : columns[0].split(", ")) {
          commands.add(name.replaceFirst(" \\(.*", ""));
          if (!name.equals(INTERNAL)) {
            paths.forEach(path -> facts.add(name + ": " + path));
          }
        }
      }
    }
    unnamed.forEach((paths, type) -> errors.add("no line matches " + type + ", with " + paths));
    for (String fact : commandFacts) {
      String command = fact.replaceFirst(" --json( VALUE)?$", "");
      if (!command.equals(fact) && !commands.contains(command)) {
        errors.add("no document was found for '" + command + " --json'");
      }
    }
    if (!errors.isEmpty()) {
      throw new IllegalStateException(
          "Restore the renamed field, or add the new document to %s:%n%s"
              .formatted(TABLE, String.join("\n", errors)));
    }
    return facts;
  }

  private static boolean matches(Set<String> paths, List<String> marks) {
    return marks.stream()
        .allMatch(mark -> mark.startsWith("!") != paths.contains(mark.replaceFirst("^!", "")));
  }
}
