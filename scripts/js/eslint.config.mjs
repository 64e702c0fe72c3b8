// The rules of scripts/check-js. Patterns are relative to the root of the repository.
import js from "@eslint/js";
import typescript from "@typescript-eslint/parser";
import globals from "globals";

export default [
  js.configs.recommended,
  {
    linterOptions: { reportUnusedDisableDirectives: "error" },
    languageOptions: { globals: globals.browser },
    rules: {
      "eqeqeq": "error",
      "no-var": "error",
      "prefer-const": "error",
      // The limits that TidyTest sets for Java.
      "max-len": ["error", 120],
      "max-lines": ["error", 400],
      "max-lines-per-function": ["error", 40],
      "max-params": ["error", 5]
    }
  },
  {
    // AssemblyScript, whose compiler checks names and types.
    files: ["**/*.ts"],
    languageOptions: { parser: typescript },
    rules: { "no-undef": "off" }
  },
  {
    // Tests run in Node, but pass functions to the browser, so they see the globals of both.
    files: ["**/src/test/**"],
    languageOptions: { globals: globals.node },
    rules: { "max-lines-per-function": ["error", 60] }
  }
];
