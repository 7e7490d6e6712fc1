import type { Recipe } from '../images/recipe.ts';

export const ADDONS: readonly Recipe[] = [];
