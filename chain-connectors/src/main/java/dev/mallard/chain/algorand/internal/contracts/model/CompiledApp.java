package dev.mallard.chain.algorand.internal.contracts.model;

import dev.mallard.chain.algorand.internal.algod.Application;
import dev.mallard.chain.algorand.internal.transactions.Programs;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.tuweni.bytes.Bytes;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The bytecode and the error messages of an application, from its ARC-56 file. */
public final class CompiledApp {
  public static final CompiledApp OUTBOX = load("Outbox");
  public static final CompiledApp INBOX = load("Inbox");
  public static final CompiledApp REGISTRY = load("StakeRegistry");
  public static final CompiledApp TOKEN_BRIDGE = load("TokenBridge");

  private final String name;
  private final Programs programs;
  private final Map<Integer, String> errors = new HashMap<>();

  private CompiledApp(String name, JsonNode description) {
    JsonNode schema = description.at("/state/schema/global");
    this.name = name;
    this.programs =
        new Programs(
            base64(description.at("/byteCode/approval")),
            base64(description.at("/byteCode/clear")),
            schema.path("ints").asInt(),
            schema.path("bytes").asInt());
    for (JsonNode error : description.at("/sourceInfo/approval/sourceInfo")) {
      error.path("pc").forEach(pc -> errors.put(pc.asInt(), error.path("errorMessage").asString()));
    }
  }

  /** Loads an application that is shipped with the contracts. */
  public static CompiledApp load(String name) {
    return new CompiledApp(name, resource(name + ".arc56.json"));
  }

  /** Loads an application as an earlier release shipped it. */
  static CompiledApp released(String version, String name) {
    return new CompiledApp(name, resource("algorand-" + version, name + ".arc56.json"));
  }

  public String name() {
    return name;
  }

  public Programs programs() {
    return programs;
  }

  /**
   * Returns whether a deployed application has always had exactly these programs. An earlier
   * program could have written any state, or rekeyed the application's account.
   */
  public boolean matches(Application deployed) {
    return deployed.version() == 0
        && deployed.approvalProgram().equals(programs.approval())
        && deployed.clearStateProgram().equals(programs.clearState());
  }

  /** Returns the error message of the assertion at a program counter of the approval program. */
  public Optional<String> errorAt(int pc) {
    return Optional.ofNullable(errors.get(pc));
  }

  /** Returns a program, or a part of one, from {@code logic-signatures.json}. */
  public static Bytes logicSignature(String name) {
    return base64(resource("logic-signatures.json").path(name));
  }

  public static JsonNode resource(String file) {
    return resource("algorand", file);
  }

  public static JsonNode resource(String folder, String file) {
    try (InputStream content =
        CompiledApp.class.getResourceAsStream("/dev/mallard/contracts/" + folder + "/" + file)) {
      if (content == null) {
        throw new IllegalStateException("the class path lacks the compiled program " + file);
      }
      return JsonMapper.shared().readTree(content);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Bytes base64(JsonNode text) {
    return Bytes.fromBase64String(text.asString());
  }
}
