package io.peerlink.server.raft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class DiskReserveTest {
    private static final long MIB = 1 << 20;

    private static long floor(long configured, long tables) {
        DiskReserve floor = new DiskReserve(configured);
        floor.setTableBytes(tables);
        return floor.bytes();
    }

    @Test
    void leavesRoomForOneCompaction() {
        assertThat(floor(256 * MIB, 24_000 * MIB)).isEqualTo((256 + 640) * MIB);
    }

    @Test
    void reservesLittleForSmallTables() {
        assertThat(floor(256 * MIB, 10 * MIB)).isEqualTo(266 * MIB);
    }

    @Test
    void zeroDisablesTheFloor() {
        assertThat(floor(0, 24_000 * MIB)).isZero();
    }
}
