// Adds the bundled npm libraries to a CycloneDX bill of materials, as dependencies of the router. Usage: node
// scripts/sbom.ts FILE
import { execSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";

interface Bill {
  components: { "bom-ref": string; name: string; version: string; purl: string; licenses?: unknown }[];
  dependencies: { ref: string; dependsOn: string[] }[];
}

const file = process.argv[2];
const bill: Bill = JSON.parse(readFileSync(file, "utf8"));
const command = "npm sbom --sbom-format cyclonedx --package-lock-only --omit dev";
const npm: Bill = JSON.parse(execSync(command, { cwd: `${import.meta.dirname}/..`, encoding: "utf8" }));

const libraries = npm.components
  .filter(
    ({ purl }) => !purl.startsWith("pkg:npm/%40peerlink/") && !bill.components.some((listed) => listed.purl === purl),
  )
  .map(({ name, version, purl, licenses }) => ({ type: "library", "bom-ref": purl, name, version, purl, licenses }));
const router = bill.dependencies.find(({ ref }) => ref.includes("/peerlink-server@"));
if (!router) throw new Error(`${file} does not list the router`);

bill.components.push(...libraries);
router.dependsOn.push(...libraries.map(({ purl }) => purl));
writeFileSync(file, JSON.stringify(bill, null, 2));
