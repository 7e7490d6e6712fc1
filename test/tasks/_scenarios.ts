import type { Scenario } from './_scenario.ts';
import { gitScenarios } from './git/_scenarios.ts';
import { networkScenarios } from './network/_scenarios.ts';
import { packageScenarios } from './packages/_scenarios.ts';
import { systemScenarios } from './system/_scenarios.ts';

export const scenarios: readonly Scenario[] = [...systemScenarios, ...networkScenarios, ...packageScenarios, ...gitScenarios];
