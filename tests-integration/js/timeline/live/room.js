/** What the test knows of a channel, a group or a direct conversation: its members, its messages and who may read them. */
export class Room {
  banned = new Set();
  /** Each has `id`, `sequence`, `sender`, `thread`, `audience`, `reactions` and `retracted`. */
  messages = [];
  /** The former members that have missed a change. The routers signal only to members. */
  uninformed = new Set();
  #former = new Set();
  #secrets;
  /** The markers of the texts and keys, each with the users that may read it while they are members. */
  #written = [];

  /** A direct conversation has no `name`. */
  constructor(secrets, { kind, name, members }) {
    this.#secrets = secrets;
    this.kind = kind;
    this.name = name;
    this.members = new Set(members);
  }

  /** The name under which a user finds the room. */
  nameFor(user) {
    return this.name ?? [...this.members].find((other) => other !== user).name;
  }

  /** The users that can read a message that is sent now. It is undefined in a channel, where later members can too. */
  get audience() {
    return this.kind === "channel" ? undefined : new Set(this.members);
  }

  /** Returns the marker for something that is about to be written into a message with this audience. */
  secret(audience) {
    const readers = [...this.members].filter((user) => includes(audience, user));
    const marker = this.#secrets.create(readers.map(({ name }) => name));
    this.#written.push({ marker, audience });
    return marker;
  }

  /** Call it before the join. */
  admit(user) {
    this.members.add(user);
    this.#former.delete(user);
    this.uninformed.delete(user);
    for (const { marker, audience } of this.#written) if (includes(audience, user)) this.#secrets.reveal(marker, user.name);
  }

  /** Call it after the removal. */
  dismiss(user) {
    this.members.delete(user);
    this.#former.add(user);
  }

  /** Records a change of the title or of an existing message. */
  changed() {
    for (const user of this.#former) this.uninformed.add(user);
  }

  messagesFor(user) {
    return this.messages.filter(({ audience }) => includes(audience, user));
  }
}

function includes(audience, user) {
  return audience?.has(user) ?? true;
}
