// The rules for JavaScript: eslint's own recommendation, and what it is written for.
import js from '@eslint/js';
import globals from 'globals';

const strict = { 'eqeqeq': 'error', 'no-var': 'error', 'prefer-const': 'error', 'no-implied-eval': 'error' };

export default [
	js.configs.recommended,
	{ rules: strict, languageOptions: { globals: globals.node, sourceType: 'commonjs' } },
	{ files: ['**/*.mjs'], languageOptions: { sourceType: 'module' } },
	{ files: ['**/*.page.js'], languageOptions: { globals: globals.browser, sourceType: 'script' } },
	// a test script sees what the script of its page has made
	{ files: ['test/t/*/*.js'], languageOptions: { globals: globals.browser, sourceType: 'script' }, rules: { 'no-undef': 'off' } },
];
