import { fieldsOf, isSet, textOf } from '../variables/loose.ts';
import { missingFrom, problemIf, type Problems, settingProblems, type Settings } from './settings.ts';

const weightProblems = (clusters: Settings, given: unknown): Problems => {
  const declared = Object.entries(clusters).map(([name, cluster]) => `${name}:${textOf({ weight: 0, ...fieldsOf(cluster) }.weight)}`);
  const text = given === null ? declared.join(',') : textOf(given);
  const invalid = settingProblems({ weights: text });
  if (invalid.length > 0) return given === null ? ['Each weight in traffic_clusters must be an integer, 0 or more'] : invalid;

  const weights = new Map(text.split(',').map(pair => [pair.slice(0, pair.indexOf(':')), Number(pair.slice(pair.indexOf(':') + 1))]));
  const names = Object.keys(clusters);
  const unknown = missingFrom(names, [...weights.keys()]);
  if (unknown.length > 0) return [`traffic_clusters does not declare ${unknown.join(', ')}. The clusters are ${names.join(', ')}`];
  return problemIf(
    weights.values().every(weight => weight === 0),
    'All weights are 0, so no cluster would get traffic. Give at least one cluster a weight',
  );
};

/** `weights` is null without `-e weights`. */
export const trafficProblems = (settings: Settings, { weights }: { readonly weights: unknown }): Problems => {
  const { traffic_ports: ports, traffic_clusters: clusters } = settings;
  const problems = [
    ...settingProblems(settings),
    ...problemIf(!isSet(ports), 'Set traffic_ports to the ports to forward, such as {80: 30080}'),
    ...problemIf(!isSet(clusters), 'Set traffic_clusters to the clusters, such as {blue: {hosts: [10.0.0.14], weight: 100}}'),
  ];
  return problems.length > 0 ? problems : weightProblems(fieldsOf(clusters), weights);
};
