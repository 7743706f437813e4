package dev.mallard.testnet.sim.plan;

import com.fasterxml.jackson.annotation.JsonAutoDetect;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import dev.mallard.stake.FaultModel;
import dev.mallard.stake.Stake;
import dev.mallard.testnet.sim.chain.ChainProfile;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.util.StdConverter;

/**
 * Reads and writes a {@link SimPlan} as JSON, so that a failing case can be kept in a file. Nodes
 * are numbered consecutively from 0, starting with the first chain.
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
          .changeDefaultNullHandling(nulls -> nulls.withContentNulls(Nulls.FAIL))
          .addMixIn(SimPlan.class, PlanFields.class)
          .addMixIn(Fault.class, ByName.class)
          .build();

  /**
   * Matches the start of a {@code "blocks"} JSON object that has no {@code "production"} property.
   * The object describes a chain's block production, and must not contain nested objects.
   */
  private static final Pattern NO_PRODUCTION =
      Pattern.compile("\"blocks\"\\s*:\\s*\\{(?=\\s*\")(?![^}]*\"production\")");

  private static final Pattern START = Pattern.compile("^\\s*\\{(?=\\s*\")");

  /** A Jackson mix-in that identifies a fault's type by the simple name of its record. */
  @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "fault")
  private interface ByName {}

  private record Chain(List<BigInteger> stakes, BigInteger u, BigInteger r, ChainProfile blocks) {
    SimPlan.Side side(long rsm) {
      FaultModel model = new FaultModel(new Stake(u), new Stake(r));
      List<Stake> units = stakes.stream().map(Stake::new).toList();
      return new SimPlan.Side(SimPlan.newTable(rsm, units, _ -> model), blocks);
    }
  }

  /**
   * A Jackson mix-in for the properties whose name or form in the file differs from {@link
   * SimPlan}.
   */
  private interface PlanFields {
    @JsonProperty("chains")
    @JsonSerialize(contentConverter = ToChain.class)
    @JsonDeserialize(converter = ToSides.class)
    List<SimPlan.Side> sides();

    @JsonProperty("liars")
    Map<Integer, Set<Misbehaviour>> byzantine();
  }

  private static final class ToChain extends StdConverter<SimPlan.Side, Chain> {
    @Override
    public Chain convert(SimPlan.Side side) {
      FaultModel model = side.table().faultModel();
      List<BigInteger> stakes = side.table().stakes().stream().map(Stake::units).toList();
      return new Chain(stakes, model.u().units(), model.r().units(), side.chain());
    }
  }

  private static final class ToSides extends StdConverter<List<Chain>, List<SimPlan.Side>> {
    @Override
    public List<SimPlan.Side> convert(List<Chain> chains) {
      return IntStream.range(0, chains.size()).mapToObj(i -> chains.get(i).side(i + 1L)).toList();
    }
  }

  private PlanFile() {}

  /** Returns the plan as JSON, from which {@code read} restores an equal plan. */
  public static String write(SimPlan plan) {
    DefaultPrettyPrinter lines =
        new DefaultPrettyPrinter()
            .withObjectIndenter(new ShallowIndenter(1))
            .withArrayIndenter(new ShallowIndenter(2));
    return JSON.writer().with(lines).writeValueAsString(plan) + "\n";
  }

  /**
   * Breaks lines only up to a nesting depth, so that each deeper object or array stays on one line.
   */
  private record ShallowIndenter(int depthMax) implements DefaultPrettyPrinter.Indenter {
    @Override
    public void writeIndentation(JsonGenerator json, int level) {
      json.writeRaw(level > depthMax ? " " : "\n" + "  ".repeat(level));
    }

    @Override
    public boolean isInline() {
      return false;
    }
  }

  /**
   * Parses and validates a plan.
   *
   * @throws PlanException if the text is malformed or the plan is invalid
   */
  public static SimPlan read(String text) throws PlanException {
    try {
      SimPlan plan = JSON.readValue(withDefaults(text), SimPlan.class);
      String error = PlanRules.validationError(plan);
      if (!error.isEmpty()) {
        throw new PlanException(error);
      }
      return plan;
    } catch (JacksonException malformed) {
      String where =
          malformed.getLocation() == null
              ? ""
              : "line " + malformed.getLocation().getLineNr() + ": ";
      throw new PlanException(where + malformed.getOriginalMessage());
    } catch (IllegalArgumentException invalid) {
      throw new PlanException(String.valueOf(invalid.getMessage()));
    }
  }

  /**
   * Inserts defaults for the optional properties. It edits the text instead of a parsed tree, so
   * that errors keep their line numbers.
   */
  private static String withDefaults(String text) {
    String completed = NO_PRODUCTION.matcher(text).replaceAll("$0\"production\": \"REGULAR\", ");
    return completed.contains("\"wire\"")
        ? completed
        : START
            .matcher(completed)
            .replaceFirst("$0\"wire\": " + JSON.writeValueAsString(WirePlan.CURRENT) + ", ");
  }
}
