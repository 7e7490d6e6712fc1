import { DEFAULT_VERSIONS } from '../../../src/cluster/artifacts/table.ts';
import type { GoPrograms } from '../../../src/lab/images/go.ts';
import { kubernetesModule, versionStamps } from '../../../src/lab/mirror/programs.ts';

const MODULE = kubernetesModule(DEFAULT_VERSIONS.kubernetes);
const IMAGES = 'k8s.io/kubernetes/test/images';

/** Kubernetes' end-to-end suite and its runner. */
export const SUITE: GoPrograms = {
  ...MODULE,
  packages: { ginkgo: 'github.com/onsi/ginkgo/v2/ginkgo' },
  tests: { 'e2e.test': 'k8s.io/kubernetes/test/e2e' },
  variables: versionStamps(DEFAULT_VERSIONS.kubernetes),
};

/** The programs and files of the suite's images. */
export const IMAGE_CONTENTS: GoPrograms = {
  ...MODULE,
  packages: { agnhost: `${IMAGES}/agnhost`, nnp: `${IMAGES}/nonewprivs`, 'sample-apiserver': 'k8s.io/sample-apiserver' },
  texts: {
    'localhost.crt': ['test/images/agnhost/porter/localhost.crt'],
    'localhost.key': ['test/images/agnhost/porter/localhost.key'],
    'nautilus.json': ['test/images/nautilus/html/data.json'],
    'kitten.json': ['test/images/kitten/html/data.json'],
  },
};
