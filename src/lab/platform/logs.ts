import type { Recipe } from '../images/recipe.ts';
import { BIN, BUSYBOX } from '../images/recipe.ts';

const JAVA: Recipe = {
  ...BUSYBOX,
  packages: [...BUSYBOX.packages, 'openjdk-17-jre-headless'],
  isWhole: true,
  links: { [`${BIN}/java`]: `/usr/lib/jvm/java-17-openjdk-${process.arch === 'x64' ? 'amd64' : process.arch}/bin/java` },
};

/** Its jars are where the makers' image has them. */
const kafka = (version: string): Recipe => ({
  ...JAVA,
  repository: 'root/kafka',
  alsoIn: ['other/kafka'],
  tag: version,
  jars: { '/opt/kafka/libs': [`org.apache.kafka:kafka_2.13:${version}`, 'org.apache.logging.log4j:log4j-slf4j-impl:2.25.5'] },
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

/** The server with the two modules that logs need. Maven Central has their jars, but not the files that a release puts beside them. */
const opensearch = (version: string): Recipe => {
  const descriptor = (name: string, classname: string): Recipe['scripts'] => ({
    [`${HOME}/modules/${name}/plugin-descriptor.properties`]: `name=${name}\ndescription=${name}\nclassname=${classname}\nversion=${version}\nopensearch.version=${version}\njava.version=11\n`,
  });
  return {
    ...JAVA,
    repository: 'root/opensearch',
    alsoIn: ['other/opensearch'],
    tag: version,
    jars: {
      [`${HOME}/lib`]: [
        `org.opensearch:opensearch:${version}`,
        `org.opensearch:opensearch-plugin-classloader:${version}`,
        'org.apache.logging.log4j:log4j-core:2.25.4',
      ],
      [`${HOME}/modules/transport-netty4`]: [`org.opensearch.plugin:transport-netty4-client:${version}`],
      [`${HOME}/modules/analysis-common`]: [`org.opensearch.plugin:analysis-common:${version}`],
    },
    folders: [`${HOME}/plugins`],
    scripts: {
      [`${HOME}/bin/opensearch`]: LAUNCHER,
      [`${HOME}/modules/transport-netty4/plugin-security.policy`]: NETWORK_POLICY,
      ...descriptor('transport-netty4', 'org.opensearch.transport.Netty4Plugin'),
      ...descriptor('analysis-common', 'org.opensearch.analysis.common.CommonAnalysisPlugin'),
    },
  };
};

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
export const LOGS: readonly Recipe[] = [SHIPPER, kafka('4.4.0'), opensearch('2.19.6')];
