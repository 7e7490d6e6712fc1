import type { Recipe } from '../images/recipe.ts';

export const STORAGE: readonly Recipe[] = [];
