import { useStore } from "@peerlink/ui/hooks.ts";
import type { Router } from "../model/cluster.ts";
import { type ClusterMonitor, healthOf } from "../model/monitor.ts";

/** The cluster's health in the navigation, so that a failover is visible from every view. */
export function ClusterPulse({ monitor }: { monitor: ClusterMonitor }) {
  const { routers, leader, error } = useStore(monitor);
  if (!routers) return null;
  const toneOf = (router: Router) => (error ? "" : router === leader ? "accent" : router.reachable ? "good" : "bad");
  return (
    <a class="pulse" href="#/cluster">
      <span class="dots">
        {routers.map((router) => (
          <span class={`dot ${toneOf(router)}`} title={router.router} />
        ))}
      </span>
      <span class="two-lines">
        <b>{healthOf(monitor).text}</b>
        {leader && !error && (
          <span>
            {leader.router} leads, term {leader.term}
          </span>
        )}
      </span>
    </a>
  );
}
