// The parts of Node.js and React that two entries use, so that the package builds without their types. With all of @types/node,
// tsc would also accept Node.js globals in code for browsers.
declare module "node:fs" {
  export function appendFileSync(path: string, data: string): void;
  export function existsSync(path: string): boolean;
  export function readFileSync(path: string, encoding: "latin1"): string;
  export function renameSync(from: string, to: string): void;
  export function rmSync(path: string, options: { force: boolean }): void;
  export function writeFileSync(path: string, data: string, options: { flush: boolean }): void;
}

declare module "react" {
  export function useEffect(effect: () => void | (() => void), dependencies?: readonly unknown[]): void;
  export function useInsertionEffect(effect: () => void): void;
  export function useRef<T>(initial: T): { current: T };
  export function useState<T>(initial: T): [T, (value: T) => void];
  export function useSyncExternalStore<T>(subscribe: (listener: () => void) => () => void, current: () => T, onServer: () => T): T;
}
