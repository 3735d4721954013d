import { capitalized, counted } from "@peerlink/ui/format.ts";
import { Icon } from "@peerlink/ui/icon.tsx";
import type { ComponentChildren } from "preact";
import { type Router, takeCheckpoint, transferLeadership } from "../model/cluster.ts";
import { bytes, duration, number } from "../model/format.ts";
import type { Operator } from "../model/operator.ts";
import { ActionButton } from "../ui/toasts.tsx";

const MIB = 1 << 20;
const DISK_LOW = 0.9;

/** The routers in a row. Clients connect to them from above, and replication runs from the leader below. */
export function Diagram({ routers, leader, operator }: { routers: Router[]; leader?: Router; operator: Operator }) {
  const x = (router: Router) => ((routers.indexOf(router) + 0.5) * 100) / routers.length;
  const replication = (from: Router, to: Router) => {
    const depth = 24 + (Math.abs(x(to) - x(from)) * 40) / 100;
    return (
      <path
        class={to.reachable ? "wire" : "wire broken"}
        d={`M${x(from)} 0C${x(from)} ${depth} ${x(to)} ${depth} ${x(to)} 0`}
      />
    );
  };
  const wires = (paths: ComponentChildren) => (
    <svg class="wires" viewBox="0 0 100 44" preserveAspectRatio="none" aria-hidden="true">
      {paths}
    </svg>
  );
  const reachable = routers.filter((router) => router.reachable);
  const sessions = reachable.reduce((sum, router) => sum + router.sessions, 0);
  const clients = (to: Router) => (
    <path key={to.router} class={to.sessions > 0 ? "wire" : "wire idle"} d={`M50 0C50 34 ${x(to)} 10 ${x(to)} 44`} />
  );
  return (
    <section class="diagram" aria-label="Routers">
      <div class="diagram-content" style={{ "--routers": String(routers.length) }}>
        <p class="clients">
          <Icon name="peers" />
          {leader ? counted(sessions, "session") : "Clients wait for a leader"}
        </p>
        {wires(reachable.map(clients))}
        <div class="routers">{routers.map((router) => card(router, leader, operator))}</div>
        {routers.length > 1 &&
          wires(leader && routers.filter((router) => router !== leader).map((router) => replication(leader, router)))}
      </div>
    </section>
  );
}

function card(router: Router, leader: Router | undefined, operator: Operator) {
  const id = router.router;
  const tone =
    router === leader
      ? "accent"
      : !router.reachable
        ? "bad"
        : ["follower", "listener"].includes(router.role)
          ? "good"
          : "warn";
  const transfer = async () => `${(await transferLeadership(operator, id)).leader} is the leader.`;
  const checkpoint = async () => {
    const { checkpoint: index } = await takeCheckpoint(operator, id);
    return `${id} has a checkpoint at index ${number(index)}.`;
  };
  return (
    <article class={`card router ${tone}`} key={id} aria-label={id}>
      <header>
        <div class="two-lines">
          <h2>{id}</h2>
          <span>{router.client}</span>
        </div>
        <span class={`pill ${tone}`}>{router.reachable ? capitalized(router.role) : "Unreachable"}</span>
      </header>
      {router.reachable ? (
        <>
          {facts(router, leader)}
          <div class="row wrap">
            <ActionButton action={checkpoint}>Take checkpoint</ActionButton>
            {leader && router.role === "follower" && <ActionButton action={transfer}>Make leader</ActionButton>}
          </div>
        </>
      ) : (
        <p class="unreachable" title={router.error}>
          <Icon name="alert" />
          {router.listener ? `Listener ${id}` : id} does not respond
        </p>
      )}
    </article>
  );
}

function facts(router: Router, leader: Router | undefined) {
  const used = router.disk_total_mb > 0 ? 1 - router.disk_free_mb / router.disk_total_mb : 0;
  const values = {
    Sessions: number(router.sessions),
    Term: number(router.term),
    Applied: number(router.applied),
    Lag: leader ? number(Math.max(0, leader.committed - router.applied)) : "–",
    Checkpoint: router.checkpoint ? number(router.checkpoint) : "None",
    Memory: router.memory_mb ? bytes(router.memory_mb * MIB) : "–",
    Uptime: duration(router.uptime_ms),
  };
  return (
    <>
      <dl class="facts">
        {Object.entries(values).map(([name, value]) => (
          <div>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <div class="disk">
        <span>Disk</span>
        <span class={used > DISK_LOW ? "gauge bad" : "gauge"}>
          <span style={{ width: `${used * 100}%` }} />
        </span>
        <span>{bytes(router.disk_free_mb * MIB)} free</span>
      </div>
    </>
  );
}
