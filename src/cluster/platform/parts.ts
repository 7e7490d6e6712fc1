import { PLATFORM_PARTS } from '../variables/platform.ts';
import { missingFrom, problemIf, type Problems, settingProblems, type Settings } from './settings.ts';

/** `removed` is what `-e remove=` lists. */
export const platformProblems = (settings: Settings, { removed }: { readonly removed: readonly string[] }): Problems => {
  const parts = settings['platform_parts'];
  const unknown = missingFrom(PLATFORM_PARTS, removed);
  const kept = removed.filter(part => Array.isArray(parts) && parts.includes(part));
  return [
    ...settingProblems(settings),
    ...problemIf(unknown.length > 0, `Cannot remove ${unknown.join(', ')}: the components are ${PLATFORM_PARTS.join(', ')}`),
    ...problemIf(
      kept.length > 0,
      `Take ${kept.join(', ')} out of platform_parts in the inventory first, or the next run would reinstall it`,
    ),
  ];
};
