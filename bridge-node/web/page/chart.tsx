import type { JSX } from 'preact';

interface ChartProps {
  title: string;
  unit: string;
  /** The chart's main finding, which is also its text alternative. */
  summary: string;
  mark: 'bar' | 'dot';
  /** One value for each interval; undefined where nothing was measured. */
  values: (number | undefined)[];
  start: number;
  intervalMillis: number;
}

/** Returns a round axis maximum whose half is a whole number. */
function axisMaximum(largest: number): number {
  const magnitude = 10 ** Math.floor(Math.log10(Math.max(1, largest)));
  return magnitude * ([2, 4, 6, 8].find((factor) => factor * magnitude >= largest) ?? 10);
}

/** Plots a time series. Coordinates are percentages, so that labels keep their size at every width. */
export function Chart({ title, unit, summary, mark, values, start, intervalMillis }: ChartProps): JSX.Element {
  const maximum = axisMaximum(Math.max(...values.map((value) => value ?? 0)));
  const x = (slots: number) => `${(100 * slots) / values.length}%`;
  const height = (value: number) => `${(100 * value) / maximum}%`;
  const y = (value: number) => height(maximum - value);
  const timeStyle = intervalMillis < 60_000 ? 'medium' : 'short';
  const ticks = [...new Set([0, values.length >> 1, values.length])];
  return (
    <figure class="chart">
      <figcaption>
        <b>{title}</b> <span class="soft">{unit}</span>
      </figcaption>
      <svg role="img" aria-label={`${title}, ${unit}. ${summary}`}>
        {[0, maximum / 2, maximum].map((value) => (
          <g key={value}>
            <line x2="100%" y1={y(value)} y2={y(value)} />
            <text x="-8" y={y(value)} dy="0.35em" text-anchor="end">
              {value.toLocaleString('en', { notation: 'compact' })}
            </text>
          </g>
        ))}
        {ticks.map((slot) => (
          <text key={slot} x={x(slot)} y="100%" dy="1.5em" text-anchor={slot === values.length ? 'end' : 'middle'}>
            {new Date(start + slot * intervalMillis).toLocaleTimeString('en-GB', { timeStyle })}
          </text>
        ))}
        {values.map((value, slot) => {
          if (value === undefined) return null;
          if (mark === 'dot') return <circle key={slot} cx={x(slot + 0.5)} cy={y(value)} r="3.5" />;
          return <rect key={slot} x={x(slot + 0.15)} y={y(value)} width={x(0.7)} height={height(value)} rx="2" />;
        })}
      </svg>
      <p class="soft">{summary}</p>
    </figure>
  );
}
