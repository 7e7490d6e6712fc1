import type { GoPrograms } from '../images/go.ts';
import { sourceOf } from '../kubernetes/programs.ts';
import { JAVA_ARCHITECTURE, kafkaJars, openSearchFiles } from '../platform/logs.ts';
import { alpineWith, type Base, type ImageRecipe } from './image-shape.ts';

const CORE = 'go.opentelemetry.io/collector';
const CONTRIB = 'github.com/open-telemetry/opentelemetry-collector-contrib';

/** The modules of the collector's release 0.146.1. It is the newest whose OpenSearch exporter the lab could get. */
export const collector = async (): Promise<GoPrograms> => {
  const main = await sourceOf('otelcol.go');
  const components = main.match(new RegExp(`${CONTRIB}/[\\w/]+`, 'g')) ?? [];
  return {
    module: `${CORE}/otelcol`,
    version: 'v0.146.1',
    siblings: ['service', 'exporter/otlpexporter', 'processor/batchprocessor', 'receiver/otlpreceiver'].map(path => `${CORE}/${path}`),
    directives: [
      ...components.map(path => `require ${path} v0.146.0`),
      ...['env', 'file'].map(name => `require ${CORE}/confmap/provider/${name}provider v1.52.0`),
    ],
    packages: { 'otelcol-contrib': '.' },
    main,
  };
};

const JAVA: Base = {
  ...alpineWith(['openjdk-21-jre-headless'], []),
  links: { '/usr/bin/java': `/usr/lib/jvm/java-21-openjdk-${JAVA_ARCHITECTURE}/bin/java` },
};

export const kafkaImage = (version: string): ImageRecipe => ({
  base: JAVA,
  jars: kafkaJars(version, [`org.apache.kafka:kafka-tools:${version}`]),
  config: { Cmd: ['/etc/kafka/docker/run'], User: '1000' },
});

/** Upstream's image also has every plugin of the project. */
export const openSearchImage = (version: string): ImageRecipe => {
  const { folders, ...files } = openSearchFiles(version, {
    'ingest-common': [`org.opensearch.plugin:ingest-common:${version}`, 'org.opensearch.ingest.common.IngestCommonPlugin'],
    'lang-mustache': [`org.opensearch.plugin:lang-mustache-client:${version}`, 'org.opensearch.script.mustache.MustachePlugin'],
  });
  return {
    base: JAVA,
    ...files,
    directories: folders,
    config: { Entrypoint: ['./opensearch-docker-entrypoint.sh'], Cmd: ['opensearch'], User: '1000', WorkingDir: '/usr/share/opensearch' },
  };
};
