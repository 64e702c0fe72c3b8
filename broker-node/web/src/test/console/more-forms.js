// Collects the forms of all files named *-cases.js for commands.js.
import { readdirSync } from "node:fs";

export async function moreForms() {
  const files = readdirSync(".").filter((name) => name.endsWith("-cases.js")).sort();
  return (await Promise.all(files.map((name) => import(`./${name}`)))).flatMap(({ FORMS = [] }) => FORMS);
}
