import { firewalldCommands } from './firewalld.ts';
import { type ClusterNetwork, openingsOf, trustedNetworksOf } from './ports.ts';
import { ufwCommands } from './ufw.ts';

/** Text under lines `== NAME`, by name. */
const sectionsOf = (report: string): ReadonlyMap<string, string> =>
  new Map(
    report
      .split(/^== /m)
      .slice(1)
      .map(section => {
        const [name = '', ...lines] = section.split('\n');
        return [name, lines.join('\n').trim()];
      }),
  );

/** From the output of `ip -4 -o address show`. */
const deviceWith = (address: string | undefined, listing: string): string | undefined =>
  [...listing.matchAll(/^\d+: (\S+)\s+inet ([\d.]+)/gm)].find(match => match[2] === address)?.[1];

/** The shell commands that open a host's ports, given what role host's firewall.sh.j2 printed there. Empty: nothing to do. */
export const firewallCommands = (report: string, host: string, cluster: ClusterNetwork): readonly string[] => {
  const sections = sectionsOf(report);
  if (sections.size === 0) return [];
  const section = (name: string): string => sections.get(name) ?? '';
  const openings = openingsOf(host, cluster);
  const networks = trustedNetworksOf(host, cluster);
  const firewalld = {
    runtime: section('firewalld runtime'),
    permanent: section('firewalld permanent'),
    defaultZone: section('firewalld default zone'),
    device: deviceWith(cluster.addresses[host], section('addresses')),
  };
  return [
    ...(sections.has('ufw') ? ufwCommands(section('ufw'), section('ufw version'), openings, networks) : []),
    ...(sections.has('firewalld runtime') ? firewalldCommands(firewalld, openings, networks) : []),
  ];
};
