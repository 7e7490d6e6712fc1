import { type Case, cases } from './_cases.ts';
import { archiveCases } from './archives/_cases.ts';
import { assembleCases } from './edit/_assemble-cases.ts';
import { iniCases } from './edit/_ini-cases.ts';
import { fileCases } from './files/_cases.ts';
import { sshCases } from './ssh/_cases.ts';
import { systemCases } from './system/_cases.ts';

/** The cases that oracle.test.ts runs with both tools. */
export const moduleCases: readonly Case[] = [
  ...cases,
  ...systemCases,
  ...iniCases,
  ...sshCases,
  ...assembleCases,
  ...fileCases,
  ...archiveCases,
];
