package dev.mallard.testnet.sim.trace.view;

import dev.mallard.stake.Stake;
import dev.mallard.testnet.sim.Simulation;
import dev.mallard.testnet.sim.plan.Misbehaviour;
import java.util.Locale;
import java.util.Set;

/**
 * Draws the background of a diagram: the title, a row for each replica and chain, and the time
 * axis. It also marks the time at which the faults end, and any violated guarantee.
 */
final class Frame extends Layer {
  private static final long[] AXIS_STEPS_MILLIS = {100, 200, 500, 1_000, 2_000, 5_000, 10_000};
  private static final double AXIS_STEP_PIXELS_MIN = 70;
  private static final double TITLE_CHARACTER = 11;
  private static final int STAKE_CHARACTERS_MAX = 6;

  Frame(Simulation.Result result, Scale scale, Svg svg) {
    super(result, scale, svg);
  }

  void title() {
    svg.rect(0, 0, scale.width(), height(), "fill=\"#ffffff\"");
    String title = "Mallard simulator, seed " + plan.seed();
    svg.text(20, 34, "class=\"title\"", title);
    svg.text(20, 54, "class=\"sub\"", summary());
    boolean isViolated = result.violation().isPresent();
    String verdict =
        result
            .violation()
            .map(found -> "violated: " + found.clause())
            .orElse("all guarantees held");
    double width = 30 + 7.2 * verdict.length();
    String colours = isViolated ? "#fee2e2" : "#dcfce7";
    double left = 40 + TITLE_CHARACTER * title.length();
    svg.rect(left, 17, width, 24, "rx=\"12\" fill=\"" + colours + "\"");
    String attributes =
        "style=\"font-size:12.5px;font-weight:600;fill:"
            + (isViolated ? "#b91c1c" : "#15803d")
            + "\"";
    svg.text(left + width / 2, 33, attributes + " text-anchor=\"middle\"", verdict);
  }

  private String summary() {
    return String.format(
        Locale.ROOT,
        "%d and %d replicas, %d bundles, %s s of virtual time; network %d to %d ms, %d ‰ lost, %d ‰"
            + " duplicated%s",
        plan.table(0).size(),
        plan.table(1).size(),
        result.bundles(),
        Names.time(result.endMillis()),
        plan.net().delayMillis(),
        plan.net().delayMillis() + plan.net().jitterMillis(),
        plan.net().lossPermille(),
        plan.net().duplicatePermille(),
        plan.net().isReordering() ? ", reordered" : "");
  }

  // --- rows of replicas and chains ---

  void lanes() {
    for (int node = 0; node < plan.nodes(); node++) {
      replicaLane(node);
    }
    for (int side = 0; side < 2; side++) {
      double y = scale.chainY(side);
      double height = scale.chainHeight();
      String attributes = "fill=\"#f1f5f9\" rx=\"4\"";
      svg.rect(8, y - height / 2 + 1, scale.right() - 8, height - 2, attributes);
      svg.line(Scale.LEFT, y, scale.right(), y, "stroke=\"#cbd5e1\"");
      svg.text(20, y + 4, "class=\"lane\"", side == 0 ? "chain a" : "chain b");
      svg.text(76, y + 4, "class=\"stake\"", "final blocks");
    }
  }

  private void replicaLane(int node) {
    double y = scale.y(node);
    double height = scale.laneHeight();
    Set<Misbehaviour> misbehaviours = plan.byzantine().getOrDefault(node, Set.of());
    String background =
        !misbehaviours.isEmpty() ? "#fdf2f8" : plan.indexOf(node) % 2 == 0 ? "#fafbfd" : "#ffffff";
    svg.rect(8, y - height / 2, scale.right() - 8, height, "fill=\"" + background + "\"");
    svg.line(Scale.LEFT, y, scale.right(), y, "stroke=\"#e2e8f0\"");
    svg.open(misbehaviours.isEmpty() ? "" : "Byzantine: " + misbehaviours);
    svg.text(20, y + 4, "class=\"lane\"", plan.nameOf(node));
    svg.text(46, y + 4, "class=\"stake\"", "stake " + stake(node));
    if (!misbehaviours.isEmpty()) {
      svg.rect(116, y - 7, 25, 14, "rx=\"7\" fill=\"#be185d\"");
      svg.text(128.5, y + 3.4, "class=\"tag\" style=\"fill:#fff\" text-anchor=\"middle\"", "Byz");
    }
    svg.close();
  }

  private String stake(int node) {
    Stake stake = plan.table(plan.sideOf(node)).stakeOf(plan.indexOf(node));
    String units = stake.units().toString();
    return units.length() <= STAKE_CHARACTERS_MAX
        ? units
        : units.charAt(0) + "." + units.charAt(1) + "e" + (units.length() - 1);
  }

  // --- time ---

  void axis() {
    long step = AXIS_STEPS_MILLIS[AXIS_STEPS_MILLIS.length - 1];
    for (long candidate : AXIS_STEPS_MILLIS) {
      if (candidate * scale.pixelsPerSecond() / 1_000 >= AXIS_STEP_PIXELS_MIN) {
        step = candidate;
        break;
      }
    }
    long first = (window.fromMillis() + step - 1) / step * step;
    for (long at = first; at <= window.toMillis(); at += step) {
      double x = scale.x(at);
      svg.line(x, Scale.TOP - 4, x, scale.bottom(), "stroke=\"#eef2f7\"");
      String label =
          step < 1_000 ? String.format(Locale.ROOT, "%.1f s", at / 1_000.0) : at / 1_000 + " s";
      svg.text(x, Scale.TOP - 10, "class=\"axis\" text-anchor=\"middle\"", label);
    }
  }

  void milestones() {
    if (window.contains(plan.healAtMillis()) && plan.healAtMillis() <= result.endMillis()) {
      milestone(plan.healAtMillis(), "#16a34a", plan.isFaultless() ? "probes" : "faults over", 4);
    }
    if (result.violation().isPresent() && window.contains(result.endMillis())) {
      milestone(result.endMillis(), "#dc2626", "violation", -4);
    }
  }

  private void milestone(long at, String colour, String label, double shift) {
    double x = scale.x(at);
    String stroke = "stroke=\"" + colour + "\" stroke-width=\"1.4\" stroke-dasharray=\"5 4\"";
    svg.line(x, Scale.TOP - 4, x, scale.bottom() + 6, stroke);
    String anchor = shift > 0 ? "start" : "end";
    String attributes =
        "class=\"tag\" style=\"fill:" + colour + "\" text-anchor=\"" + anchor + "\"";
    svg.text(x + shift, scale.bottom() + 12, attributes, label);
  }

  /** Draws the error message at the bottom of the diagram if the run violated a guarantee. */
  void footer() {
    result
        .violation()
        .ifPresent(found -> {
          String text = String.valueOf(found.getMessage());
          int lengthMax = (int) (scale.width() / 6.6);
          svg.text(
              20,
              scale.bottom() + 34,
              "class=\"sub\" style=\"fill:#b91c1c\"",
              text.length() > lengthMax ? text.substring(0, lengthMax) + "…" : text);
        });
  }

  double height() {
    return scale.bottom() + (result.violation().isPresent() ? 50 : 26);
  }
}
