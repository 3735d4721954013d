/** An error whose message the browser shows. */
export class Refusal extends Error {}
