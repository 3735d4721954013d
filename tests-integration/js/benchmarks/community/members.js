// The channel memberships, and the open channel of each member.

/** @import { Load, Member } from "./types.js" */

/** The channels that have events. Everyone is in the first. */
export const ACTIVE_CHANNELS = Array.from({ length: 10 }, (_, number) => `c${number}`);
export const [LARGE_CHANNEL, ...SMALL_CHANNELS] = ACTIVE_CHANNELS;

/** With this many members, each channel has a viewer, and one member in ten is focused. */
export const MEMBERS_MIN = 20;
/** The index of the member who can be in many channels. That member is not focused. */
export const WIDE_MEMBER = 2;

/**
 * Everyone is in the large channel and in three small ones, and half of the members look at the large one.
 * The wide member is in all active channels, and in further ones that have no events.
 * @param {Load} load
 * @returns {Member[]}
 */
export function membersOf({ members, wideMember }) {
  return Array.from({ length: members }, (_, index) => {
    const small = [0, 3, 6].map((step) => SMALL_CHANNELS[(index + step) % SMALL_CHANNELS.length]);
    const isWide = wideMember !== undefined && index === WIDE_MEMBER;
    return {
      index,
      channels: isWide ? Array.from({ length: wideMember }, (_, number) => `c${number}`) : [LARGE_CHANNEL, ...small],
      viewed: index % 2 === 0 ? LARGE_CHANNEL : small[0],
      isFocused: index % 20 < 2,
    };
  });
}
