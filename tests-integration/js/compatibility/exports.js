// Prints the public API of the JavaScript client in the given directory, as lines of "type<TAB>member".
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

const source = join(process.argv[2], "src");
const load = (file) => import(pathToFileURL(join(source, file)).href);
const print = (type, member) => console.log(`${type}\t${member}`);

function printClass(name, type) {
  for (const [member, descriptor] of Object.entries(Object.getOwnPropertyDescriptors(type.prototype))) {
    print(`class ${name}`, descriptor.get ? member : `${member}()`);
  }
}

for (const [name, value] of Object.entries(await load("index.js"))) {
  print("exports", name);
  if (/^[A-Z]/.test(name)) printClass(name, value);
}
// Not exported, but client.queue() returns it.
printClass("Queue", (await load("queue.js")).Queue);

// The fields of the exported JSDoc types, and of every type of options.
const index = await readFile(join(source, "index.js"), "utf8");
const exported = [...index.matchAll(/@typedef .* (\w+) \*\//g)].map((match) => match[1]);
exported.forEach((name) => print("exports", `type ${name}`));
for (const file of (await readdir(source)).filter((name) => name.endsWith(".js"))) {
  const text = await readFile(join(source, file), "utf8");
  for (const [, name, fields] of text.matchAll(/@typedef \{object\} (\w+)(.*?)\*\//gs)) {
    if (!exported.includes(name) && !/(Options|Controls|Settings)$/.test(name)) continue;
    for (const [, field] of fields.matchAll(/@property \{.*\} \[?(\w+)/g)) print(`type ${name}`, field);
  }
}
