// Adds the bundled npm libraries to a CycloneDX bill of materials, as dependencies of the router.
// Usage: node scripts/sbom.ts FILE
import { readFileSync, writeFileSync } from "node:fs";

interface Bill {
  components: { purl: string }[];
  dependencies: { ref: string; dependsOn: string[] }[];
}

interface LockFile {
  packages: Record<string, { version: string; license: string; dev?: boolean; devOptional?: boolean; link?: boolean }>;
}

const file = process.argv[2];
const bill: Bill = JSON.parse(readFileSync(file, "utf8"));
// `npm sbom --omit dev` would leave out Preact, because a development tool also depends on it.
const lock: LockFile = JSON.parse(readFileSync(`${import.meta.dirname}/../package-lock.json`, "utf8"));

const libraries = Object.entries(lock.packages)
  .filter(([path, { dev, devOptional, link }]) => path.includes("node_modules/") && !dev && !devOptional && !link)
  .map(([path, { version, license }]) => {
    const name = path.replace(/.*node_modules\//, "");
    const purl = `pkg:npm/${name.replace("@", "%40")}@${version}`;
    return { type: "library", "bom-ref": purl, name, version, purl, licenses: [{ license: { id: license } }] };
  })
  .filter(({ purl }) => !bill.components.some((listed) => listed.purl === purl));
const router = bill.dependencies.find(({ ref }) => ref.includes("/peerlink-server@"));
if (!router) throw new Error(`${file} does not list the router`);

bill.components.push(...libraries);
router.dependsOn.push(...libraries.map(({ purl }) => purl));
writeFileSync(file, JSON.stringify(bill, null, 2));
