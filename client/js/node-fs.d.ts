// The part of Node.js that src/file-store.js uses. With all of @types/node, tsc would accept Node.js globals in code for browsers.
declare module "node:fs" {
  export function appendFileSync(path: string, data: string): void;
  export function existsSync(path: string): boolean;
  export function readFileSync(path: string, encoding: "latin1"): string;
  export function renameSync(from: string, to: string): void;
  export function writeFileSync(path: string, data: string, options: { flush: boolean }): void;
}
