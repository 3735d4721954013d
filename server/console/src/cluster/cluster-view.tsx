import { describe } from "@peerlink/ui/errors.ts";
import { useStore } from "@peerlink/ui/hooks.ts";
import { Loading } from "@peerlink/ui/states.tsx";
import { clockWithSeconds } from "../model/format.ts";
import { type ClusterMonitor, healthOf, type Sample } from "../model/monitor.ts";
import type { Operator } from "../model/operator.ts";
import { Chart } from "../ui/chart.tsx";
import { Failure, Reconnecting } from "../ui/states.tsx";
import { Diagram } from "./diagram.tsx";

export function ClusterView({ operator, monitor }: { operator: Operator; monitor: ClusterMonitor }) {
  const { cluster, routers, leader, samples, changes, error } = useStore(monitor);
  if (!routers) return error ? <Failure error={error} /> : <Loading />;

  const health = healthOf(monitor);
  const times = samples.map(({ time }) => time);
  const series = (label: string, key: keyof Sample) => ({
    label,
    values: samples.map((sample) => sample[key]),
  });
  const throughput = [series("requests", "requests"), series("deliveries", "deliveries")];
  return (
    <div class="page">
      <header class="page-head">
        <h1>
          Cluster <span class="muted">{cluster}</span>
        </h1>
        <span class={`pill ${health.tone}`} role="status">
          {health.text}
        </span>
      </header>
      {error ? <Reconnecting>This is the last known state. {describe(error)}</Reconnecting> : null}
      <Diagram routers={routers} leader={leader} operator={operator} />
      <div class="charts">
        <Chart title="Throughput" unit="per second" times={times} series={throughput} />
        <Chart title="Commit latency" unit="ms" times={times} series={[series("99th percentile", "p99")]} />
        <Chart title="Backlog" unit="messages and receipts" times={times} series={[series("unconfirmed", "backlog")]} />
      </div>
      <section class="card stack">
        <h2 class="minor">
          Changes <span class="muted">since this page was opened</span>
        </h2>
        <ol class="changes" aria-label="Changes">
          {changes.map(({ time, tone, text }) => (
            <li>
              <time>{clockWithSeconds(time)}</time>
              <span class={`dot ${tone}`} />
              {text}
            </li>
          ))}
        </ol>
      </section>
    </div>
  );
}
