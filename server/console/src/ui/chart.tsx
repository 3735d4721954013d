import { useEffect, useRef } from "preact/hooks";
import { default as uPlot } from "uplot";
import { clockWithSeconds, compact, number } from "../model/format.ts";

interface Series {
  label: string;
  values: (number | null)[];
}

const HEIGHT = 150;
const SPAN_MIN_SECONDS = 30;
const FONT = "11px system-ui, sans-serif";

const color = (variable: string) => () => getComputedStyle(document.documentElement).getPropertyValue(variable);

/**
 * A live line chart of up to three series. A null value is a gap.
 * `times` are in milliseconds since the epoch.
 */
export function Chart({
  title,
  unit,
  times,
  series,
}: {
  title: string;
  unit: string;
  times: number[];
  series: Series[];
}) {
  const host = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | undefined>(undefined);
  useEffect(() => {
    const element = host.current as HTMLElement;
    const created = (plot.current = new uPlot(
      optionsFor(series, element.clientWidth),
      [[], ...series.map(() => [])],
      element,
    ));
    const resizing = new ResizeObserver(() => created.setSize({ width: element.clientWidth, height: HEIGHT }));
    resizing.observe(element);
    return () => {
      resizing.disconnect();
      created.destroy();
    };
  }, []);
  useEffect(() => plot.current?.setData([times.map((time) => time / 1000), ...series.map(({ values }) => values)]));

  const latest = ({ values }: Series) => {
    const value = values.at(-1) ?? null;
    return value === null ? "–" : number(value);
  };
  return (
    <figure class="card chart">
      <figcaption>
        <h2 class="minor">
          {title} <span class="muted">{unit}</span>
        </h2>
        <div class="legend">
          {series.map((each, index) => (
            <span class={`series-${index + 1}`}>
              <b>{latest(each)}</b> {each.label}
            </span>
          ))}
        </div>
      </figcaption>
      <div ref={host} class="plot" />
    </figure>
  );
}

function optionsFor(series: Series[], width: number): uPlot.Options {
  const axis = { stroke: color("--plot-text"), font: FONT, ticks: { show: false } };
  return {
    width,
    height: HEIGHT,
    padding: [8, 24, 0, 0],
    legend: { show: false },
    cursor: { show: false },
    scales: {
      x: { range: (_, first, last) => [Math.min(first, last - SPAN_MIN_SECONDS), last] },
      y: { range: (_, __, max) => [0, Math.max(1, (max ?? 0) * 1.15)] },
    },
    axes: [
      {
        ...axis,
        size: 24,
        space: 90,
        grid: { show: false },
        values: (_, ticks) => ticks.map((tick) => clockWithSeconds(tick * 1000)),
      },
      { ...axis, size: 40, grid: { stroke: color("--plot-grid"), width: 1 }, values: (_, ticks) => ticks.map(compact) },
    ],
    series: [
      {},
      ...series.map((_, index) => ({ stroke: color(`--series-${index + 1}`), width: 2, points: { show: false } })),
    ],
  };
}
