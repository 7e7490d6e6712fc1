import { KplayError } from '../../model/errors.ts';
import { didYouMean } from '../../model/text/nearest.ts';
import { PLATFORM_PARTS } from '../variables/platform.ts';

/** A variable that only the user can fill in. */
export interface Blank {
  readonly name: string;
  readonly comment: string;
  readonly isRequired: boolean;
}

interface Part {
  readonly hasPasswords: boolean;
  readonly blanks: readonly Blank[];
}

/** The parts that run on upstream's images. */
const PARTS: Readonly<Record<string, Part>> = {
  ingress: {
    hasPasswords: false,
    blanks: [
      { name: 'ingress_address', comment: "An unused address in the hosts' network, or one of metallb_addresses.", isRequired: true },
      {
        name: 'ingress_domain',
        comment: 'The domain whose wildcard DNS record points to that address: apps.example.org',
        isRequired: true,
      },
    ],
  },
  addons: { hasPasswords: false, blanks: [] },
  metrics: {
    hasPasswords: true,
    blanks: [{ name: 'metrics_webhook', comment: 'The URL that receives alerts. Without one, nobody is notified.', isRequired: false }],
  },
};

/** What a new inventory has about the platform. */
export interface Platform {
  readonly parts: readonly string[];
  readonly blanks: readonly Blank[];
  /** The group whose group_vars hold `platform_secret`, if a part needs it. Clusters share a directory, so each has its own group. */
  readonly secretGroup: string | undefined;
}

/** For `--platform`. Fails with E_USAGE. */
export const planPlatform = (cluster: string, typed: readonly string[] = []): Platform => {
  const known = Object.keys(PARTS);
  const wrong = typed.find(name => !known.includes(name));
  if (wrong !== undefined && PLATFORM_PARTS.includes(wrong))
    throw new KplayError('E_USAGE', `--platform ${wrong}: this part needs images of your own`, {
      hint: 'add it to platform_parts later, as docs/guides/platform/README.md describes',
    });
  if (wrong !== undefined)
    throw new KplayError('E_USAGE', `--platform ${wrong}: unknown part`, { hint: didYouMean(wrong, known) ?? `use ${known.join(', ')}` });
  const chosen = Object.entries(PARTS).filter(([name]) => typed.includes(name));
  return {
    parts: chosen.map(([name]) => name),
    blanks: chosen.flatMap(([, { blanks }]) => blanks),
    secretGroup: chosen.some(([, { hasPasswords }]) => hasPasswords) ? `platform_${cluster.replaceAll('-', '_')}` : undefined,
  };
};
