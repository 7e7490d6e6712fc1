import type { Artifact, Jars } from '../images/maven.ts';
import type { Recipe } from '../images/recipe.ts';
import { BIN, BUSYBOX } from '../images/recipe.ts';

export const JAVA_ARCHITECTURE = process.arch === 'x64' ? 'amd64' : process.arch;
const JAVA: Recipe = {
  ...BUSYBOX,
  packages: [...BUSYBOX.packages, 'openjdk-17-jre-headless'],
  isWhole: true,
  links: { [`${BIN}/java`]: `/usr/lib/jvm/java-17-openjdk-${JAVA_ARCHITECTURE}/bin/java` },
};

/** Where upstream's image has them. */
export const kafkaJars = (version: string, more: readonly Artifact[] = []): Jars => ({
  '/opt/kafka/libs': [`org.apache.kafka:kafka_2.13:${version}`, 'org.apache.logging.log4j:log4j-slf4j-impl:2.25.5', ...more],
});

const HOME = '/usr/share/opensearch';
const LAUNCHER = `#!/bin/sh
exec java $OPENSEARCH_JAVA_OPTS -Djava.security.manager=allow -Dlog4j2.disable.jmx=true -Dio.netty.noUnsafe=true \\
  -Dopensearch.path.home=${HOME} -Dopensearch.path.conf="$OPENSEARCH_PATH_CONF" -Dopensearch.distribution.type=tar \\
  -cp '${HOME}/lib/*' org.opensearch.bootstrap.OpenSearch "$@"
`;
const NETWORK_POLICY = `grant {
  permission java.net.SocketPermission "*", "accept,connect";
  permission java.io.FilePermission "/proc/sys/net/core/somaxconn", "read";
};
`;

/** The artifact and the class of each module, by name. */
type Modules = Readonly<Record<string, readonly [Artifact, string]>>;

/** The server with the modules that logs need. Maven Central has their jars, but not the files that a release puts beside them. */
export const openSearchFiles = (version: string, more: Modules = {}): Required<Pick<Recipe, 'jars' | 'folders' | 'scripts'>> => {
  const modules = Object.entries<Modules[string]>({
    'transport-netty4': [`org.opensearch.plugin:transport-netty4-client:${version}`, 'org.opensearch.transport.Netty4Plugin'],
    'analysis-common': [`org.opensearch.plugin:analysis-common:${version}`, 'org.opensearch.analysis.common.CommonAnalysisPlugin'],
    ...more,
  });
  const descriptors = modules.map(([name, [, classname]]) => [
    `${HOME}/modules/${name}/plugin-descriptor.properties`,
    `name=${name}\ndescription=${name}\nclassname=${classname}\nversion=${version}\nopensearch.version=${version}\njava.version=11\n`,
  ]);
  return {
    jars: {
      [`${HOME}/lib`]: [
        `org.opensearch:opensearch:${version}`,
        `org.opensearch:opensearch-plugin-classloader:${version}`,
        'org.apache.logging.log4j:log4j-core:2.25.4',
      ],
      ...Object.fromEntries(modules.map(([name, [artifact]]) => [`${HOME}/modules/${name}`, [artifact]])),
    },
    folders: [`${HOME}/plugins`],
    scripts: {
      [`${HOME}/bin/opensearch`]: LAUNCHER,
      [`${HOME}/modules/transport-netty4/plugin-security.policy`]: NETWORK_POLICY,
      ...Object.fromEntries(descriptors),
    },
  };
};

const javaImage = (name: string, tag: string): Recipe => ({ ...JAVA, repository: `root/${name}`, alsoIn: [`other/${name}`], tag });

/** What collector and indexer run on. journalctl reads the journals of older systems, not always those of newer ones. */
const SHIPPER: Recipe = {
  ...BUSYBOX,
  repository: 'root/log-shipper',
  tag: '13',
  suite: 'trixie',
  packages: [...BUSYBOX.packages, 'python3-confluent-kafka', 'systemd'],
  isWhole: true,
};

/** Those in `other` are there to try an upgrade with. */
export const LOGS: readonly Recipe[] = [
  SHIPPER,
  { ...javaImage('kafka', '4.4.0'), jars: kafkaJars('4.4.0') },
  { ...javaImage('opensearch', '2.19.6'), ...openSearchFiles('2.19.6') },
];
