package dev.mallard.testnet.sim.plan;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.mallard.c3b.base.C3bParameters;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Stake;
import dev.mallard.stake.StakeTable;
import dev.mallard.testnet.sim.chain.ChainProfile;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * A plan as JSON, for a file that keeps a failing case: what {@link SimPlan} holds, in its words.
 * Nodes are numbered through from 0, those of the first chain first.
 */
public final class PlanFile {
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
          .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .changeDefaultVisibility(
              visibility -> visibility.withIsGetterVisibility(JsonAutoDetect.Visibility.NONE))
          .addMixIn(Fault.class, ByName.class)
          .build();

  /** The start of a chain's profile, a flat object, that does not name its block production. */
  private static final Pattern NO_PRODUCTION =
      Pattern.compile("\"blocks\"\\s*:\\s*\\{(?=\\s*\")(?![^}]*\"production\")");

  private static final Pattern START = Pattern.compile("^\\s*\\{(?=\\s*\")");

  /** The kind of a fault is the name of its record. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "fault")
  private interface ByName {}

  private record Chain(List<BigInteger> stakes, BigInteger u, BigInteger r, ChainProfile blocks) {}

  private record Content(
      long seed,
      List<Chain> chains,
      C3bParameters c3b,
      int takeoverBlocks,
      int retentionBundles,
      NetPlan net,
      MachinePlan machine,
      TrafficPlan traffic,
      List<Fault> faults,
      Map<Integer, Set<Misbehaviour>> liars,
      long healAtMillis,
      WirePlan wire) {}

  private PlanFile() {}

  /** Writes a plan; reading the text gives the same plan. */
  public static String write(SimPlan plan) {
    Map<Integer, Set<Misbehaviour>> liars = new TreeMap<>();
    plan.byzantine().forEach((node, acts) -> liars.put(node, new TreeSet<>(acts)));
    Content content =
        new Content(
            plan.seed(),
            plan.sides().stream().map(PlanFile::chain).toList(),
            plan.c3b(),
            plan.takeoverBlocks(),
            plan.retentionBundles(),
            plan.net(),
            plan.machine(),
            plan.traffic(),
            plan.faults(),
            liars,
            plan.healAtMillis(),
            plan.wire());
    DefaultPrettyPrinter lines =
        new DefaultPrettyPrinter().withObjectIndenter(new Lines(1)).withArrayIndenter(new Lines(2));
    return JSON.writer().with(lines).writeValueAsString(content) + "\n";
  }

  /** A new line for each of the outer things, so that a subject fits on one. */
  private record Lines(int depthMax) implements DefaultPrettyPrinter.Indenter {
    @Override
    public void writeIndentation(JsonGenerator json, int level) {
      json.writeRaw(level > depthMax ? " " : "\n" + "  ".repeat(level));
    }

    @Override
    public boolean isInline() {
      return false;
    }
  }

  private static Chain chain(SimPlan.Side side) {
    StakeTable table = side.table();
    return new Chain(
        table.stakes().stream().map(Stake::units).toList(),
        table.faultModel().u().units(),
        table.faultModel().r().units(),
        side.chain());
  }

  /**
   * Reads a plan.
   *
   * @throws PlanException saying where, and what is wrong
   */
  public static SimPlan read(String text) throws PlanException {
    try {
      Content content = JSON.readValue(withDefaults(text), Content.class);
      SimPlan plan =
          new SimPlan(
              content.seed(),
              IntStream.range(0, content.chains().size())
                  .mapToObj(side -> side(side, content.chains().get(side)))
                  .toList(),
              content.c3b(),
              content.takeoverBlocks(),
              content.retentionBundles(),
              content.net(),
              content.machine(),
              content.traffic(),
              content.faults(),
              content.liars(),
              content.healAtMillis(),
              content.wire());
      String objection = PlanRules.objection(plan);
      if (!objection.isEmpty()) {
        throw new PlanException(objection);
      }
      return plan;
    } catch (JacksonException wrong) {
      String where = wrong.getLocation() == null ? "" : "line " + wrong.getLocation().getLineNr();
      throw new PlanException(where + ": " + wrong.getOriginalMessage());
    } catch (IllegalArgumentException unsound) {
      throw new PlanException(String.valueOf(unsound.getMessage()));
    }
  }

  /** Adds what a file may omit. It edits the text, so that errors keep their line numbers. */
  private static String withDefaults(String text) {
    String whole = NO_PRODUCTION.matcher(text).replaceAll("$0\"production\": \"REGULAR\", ");
    return whole.contains("\"wire\"")
        ? whole
        : START
            .matcher(whole)
            .replaceFirst("$0\"wire\": " + JSON.writeValueAsString(WirePlan.CURRENT) + ", ");
  }

  private static SimPlan.Side side(int side, Chain chain) {
    FaultModel model = new FaultModel(new Stake(chain.u()), new Stake(chain.r()));
    List<Stake> stakes = chain.stakes().stream().map(Stake::new).toList();
    return new SimPlan.Side(SimPlan.table(side + 1L, stakes, model), chain.blocks());
  }
}
