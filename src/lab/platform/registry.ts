import type { Recipe } from '../images/recipe.ts';

export const REGISTRY: readonly Recipe[] = [];
