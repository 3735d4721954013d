package io.peerlink.statemachine.store;

import org.jspecify.annotations.Nullable;

/** Changes that shadow older rows. A deletion is returned like any other change. */
interface Overlay {
    @Nullable Change get(ColumnFamily family, RowKey key);

    /** Returns the change with the smallest key at or above {@code key}. */
    @Nullable Change ceiling(ColumnFamily family, byte[] key);

    /** Returns the change with the greatest key below {@code key}. */
    @Nullable Change lower(ColumnFamily family, byte[] key);

    /** Two overlays, of which the first takes precedence. */
    record Stacked(Overlay newer, Overlay older) implements Overlay {
        @Override
        public @Nullable Change get(ColumnFamily family, RowKey key) {
            Change change = newer.get(family, key);
            return change != null ? change : older.get(family, key);
        }

        @Override
        public @Nullable Change ceiling(ColumnFamily family, byte[] key) {
            Change one = newer.ceiling(family, key);
            Change other = older.ceiling(family, key);
            return one == null || (other != null && other.key().compareTo(one.key()) < 0) ? other : one;
        }

        @Override
        public @Nullable Change lower(ColumnFamily family, byte[] key) {
            Change one = newer.lower(family, key);
            Change other = older.lower(family, key);
            return one == null || (other != null && other.key().compareTo(one.key()) > 0) ? other : one;
        }
    }
}
