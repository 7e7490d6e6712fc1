import { fieldsOf, isSet, textOf } from '../variables/loose.ts';
import { missingFrom, problemIf, type Problems, settingProblems, type Settings } from './settings.ts';

export interface RegistryFacts {
  readonly hosts: readonly string[];
  readonly endpoint: string;
  /** Of the hosts and the other VIPs. */
  readonly usedAddresses: readonly string[];
  /** Those of `cert` and `key` in `registry_tls` that are absolute paths of files. */
  readonly tlsFiles: readonly string[];
}

const isCompleteBucket = (s3: unknown): boolean => {
  const fields = fieldsOf(s3);
  return /^https?:\/\//.test(textOf(fields['endpoint'])) && ['bucket', 'access_key', 'secret_key'].every(name => isSet(fields[name]));
};

export const registryProblems = (settings: Settings, facts: RegistryFacts): Problems => {
  const { registry_address: address, registry_volume: volume, registry_s3: s3, registry_tls: tls, registry_mirrors: mirrors } = settings;
  return [
    ...problemIf(facts.hosts.length === 0, 'Add hosts to [registries] in the inventory'),
    ...settingProblems(settings),
    ...problemIf(
      !isSet(address),
      "Set registry_address for all hosts to the registry VIP, an unused address in the registry hosts' network",
    ),
    ...problemIf(
      isSet(address) && facts.usedAddresses.includes(textOf(address)),
      `registry_address ${textOf(address)} is already used by a host or another VIP. Choose an unused address`,
    ),
    ...problemIf(isSet(volume) === isSet(s3), 'Set exactly one storage backend: registry_volume or registry_s3'),
    ...problemIf(isSet(s3) && !isCompleteBucket(s3), 'registry_s3 needs endpoint (a URL), bucket, access_key and secret_key'),
    ...problemIf(isSet(tls) && facts.tlsFiles.length < 2, 'registry_tls needs cert and key, as absolute paths of files on the controller'),
    ...problemIf(
      Object.hasOwn(fieldsOf(mirrors), facts.endpoint),
      `The registry cannot mirror itself. Remove ${facts.endpoint} from registry_mirrors`,
    ),
  ];
};

export interface RegistryHost {
  readonly memoryMb: number;
  readonly redisMb: number;
  readonly mirrors: number;
  /** Docker is missing, and kplay does not install it. */
  readonly lacksDocker: boolean;
  readonly lacksVolume: boolean;
  readonly volumeMarker: string;
  /** On any registry host. */
  readonly arePushesBlocked: boolean;
  readonly store: string;
  /** The storage backends that the registry hosts have used. */
  readonly existingStores: readonly string[];
  readonly isMoveConfirmed: boolean;
  readonly hasLimit: boolean;
}

const storeProblems = (host: RegistryHost): Problems => {
  if (host.isMoveConfirmed) return problemIf(host.hasLimit, 'All registries must move to new storage together. Run again without --limit');
  if (missingFrom([host.store], host.existingStores).length > 0)
    return [
      `The images are in ${host.existingStores.join(', ')}, not in ${host.store}. Copy them, then confirm with -e registry_moved=true`,
    ];
  return problemIf(
    host.lacksVolume,
    `${host.volumeMarker} is missing: mount the volume. To start with an empty one, pass -e registry_moved=true`,
  );
};

export const registryHostProblems = (host: RegistryHost): Problems => {
  const requiredMb = 256 + host.redisMb + 64 * host.mirrors;
  return [
    ...problemIf(
      host.memoryMb < requiredMb,
      `The host has too little memory: the registry, Redis and the mirrors need ${requiredMb} MB. Lower registry_redis_mb, or add memory`,
    ),
    ...problemIf(
      host.lacksDocker,
      'The registry needs Docker, which kplay does not install on the hosts of an adopted cluster. Install it',
    ),
    ...problemIf(
      host.arePushesBlocked,
      'The registry is read-only because registry-gc.yaml is running or was interrupted. Wait for it, or run it again',
    ),
    ...storeProblems(host),
  ];
};

/** Registry 2 has another Redis configuration than its successors. The version is an image tag, so it may be `2` or `latest`. */
export const isRegistryV2 = (version: string): boolean => version.startsWith('2');

export interface ImageCopy {
  readonly from: string;
  readonly to: string;
  readonly images: readonly string[];
}

const REGISTRY = /^(?:https?:\/\/)?(?:localhost|[\p{L}\p{N}_][\p{L}\p{N}_-]*[.:])[\p{L}\p{N}_.:/-]*$/u;
const isBundle = (location: string): boolean => /^\/./.test(location);

export const imageCopyProblems = ({ from, to, images }: ImageCopy): Problems => [
  ...problemIf(
    from === to || [from, to].every(isBundle) || ![from, to].every(location => isBundle(location) || REGISTRY.test(location)),
    'Pass -e from=SOURCE, -e to=DESTINATION or both: two different registries (HOST[:PORT][/PATH]), or a registry and a bundle ' +
      "(an absolute path). Each defaults to the platform's registry",
  ),
  ...problemIf(
    !images.every(image => /^[a-z0-9][\p{L}\p{N}_./:@-]*$/u.test(image)),
    'images must be image names separated by commas, such as -e images=shop/cart:7,shop/pay',
  ),
];
