import { readFileSync } from '../../model/files/reads.ts';
import { KplayError } from '../../model/errors.ts';
import { int, path } from '../arguments/args.ts';
import { accessArgs } from '../kubernetes/arguments.ts';

export const helmArgs = () => ({
  helm: path.describe('The path of Helm 4 on the host.'),
  timeout: int.default(300).describe('Seconds that Helm waits, for a release without a `timeout` of its own.'),
  ...accessArgs,
});

export const readArchive = (file: string): Buffer => {
  try {
    return readFileSync(file);
  } catch (cause) {
    throw new KplayError('E_FILE', `cannot read the chart: ${(cause as Error).message}`, {
      hint: 'download it with artifact_chart',
      cause,
    });
  }
};
