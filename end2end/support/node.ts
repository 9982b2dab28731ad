// Commands on the demo's clusters that bypass Menagerie.
import { execFileSync } from 'node:child_process';

export type Cluster = 'alpha' | 'beta';

function run(verb: string, cluster: Cluster, args: string[], input?: string): string {
  const node = process.env[`MENAGERIE_NODE_${cluster.toUpperCase()}`]!;
  return execFileSync(process.env.MENAGERIE_NODE_SH!, [verb, node, ...args], { encoding: 'utf8', input });
}

export function kubectl(cluster: Cluster, args: string[], input?: string): string {
  return run('kubectl', cluster, args, input);
}

/** Fills the volume of zk-inventory's third member, as the demo does at its start. */
export function fillInventoryVolume(): void {
  execFileSync(process.env.MENAGERIE_DEMO_SH!, ['fill_volume']);
}
