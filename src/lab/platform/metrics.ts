import type { Recipe } from '../images/recipe.ts';

export const METRICS: readonly Recipe[] = [];
