import type { Recipe } from '../images/recipe.ts';

export const LOGS: readonly Recipe[] = [];
