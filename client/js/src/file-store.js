// The entry `peerlink/file-store`. It is separate from the main entry, because it needs Node.js.
import { appendFileSync, existsSync, readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";

const HEADER = "peerlink follow 1";
const ENTRY = /^([!-~]+) ([ -~]*);$/;
const OUTDATED_LINES_MIN = 1_000;

/**
 * The position of `backEnd.follow` in a file, which the Java and Python clients can also use. One process at a time may use the file.
 *
 * Each write appends a line, and the file is rewritten once most of its lines are outdated. A power cut can lose the latest lines, which only
 * repeats events.
 */
export class FileStore {
  #path;
  /** @type {Map<string, string>} */
  #values = new Map();
  #lines = 0;

  /** @param {string} path the file is created if it is missing; a file of another kind is refused */
  constructor(path) {
    this.#path = path;
    const text = existsSync(path) ? readFileSync(path, "latin1") : "";
    const [header, ...lines] = text.split(/\r?\n/);
    if (text && header !== HEADER) throw new Error(`${path} is not the state of a follower`);
    for (const line of lines) {
      const entry = ENTRY.exec(line);
      // The lines after a damaged one could skip the events that it covered.
      if (!entry) break;
      this.#values.set(entry[1], entry[2]);
    }
    this.#rewrite();
  }

  /** @param {string} key */
  get(key) {
    return this.#values.get(key);
  }

  /**
   * @param {string} key
   * @param {string} value
   */
  set(key, value) {
    if (this.#lines > 2 * this.#values.size + OUTDATED_LINES_MIN) this.#rewrite();
    const lines = this.#lines;
    // If the append fails, the file may end with a part of the line, so the next write rewrites it.
    this.#lines = Infinity;
    try {
      appendFileSync(this.#path, `${key} ${value};\n`);
    } catch (error) {
      throw this.#named(error);
    }
    this.#lines = lines + 1;
    this.#values.set(key, value);
  }

  /** @returns {string[]} */
  keys() {
    return [...this.#values.keys()];
  }

  #rewrite() {
    const lines = [...this.#values].map(([key, value]) => `${key} ${value};\n`);
    const temporary = `${this.#path}.new`;
    try {
      writeFileSync(temporary, `${HEADER}\n${lines.join("")}`, { flush: true });
      renameSync(temporary, this.#path);
    } catch (error) {
      rmSync(temporary, { force: true });
      throw this.#named(error);
    }
    this.#lines = lines.length;
  }

  /**
   * Adds the path, which Node.js omits from the error of a write.
   * @param {unknown} error
   */
  #named(error) {
    if (error instanceof Error) error.message = `cannot write ${this.#path}: ${error.message}`;
    return error;
  }
}
