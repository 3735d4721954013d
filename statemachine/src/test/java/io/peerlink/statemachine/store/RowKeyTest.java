package io.peerlink.statemachine.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class RowKeyTest {
    private static final int KEYS = 1 << 12;

    /** Uses message keys. Varying the name length shifts the number across the eight-byte words of the hash function. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 30})
    void keysThatDifferInTheirLastNumberSpreadOverAHashTable(int nameLength) {
        Map<Integer, Integer> buckets = new HashMap<>();
        for (long number = 1; number <= KEYS; number++) {
            buckets.merge(bucket(KeyCodec.numbered("n".repeat(nameLength), number)), 1, Integer::sum);
        }
        assertThat(buckets).hasSizeGreaterThan(KEYS / 2);
        assertThat(buckets.values()).allMatch(keys -> keys < 12);
    }

    @Test
    void namesSpreadOverAHashTable() {
        Map<Integer, Integer> buckets = new HashMap<>();
        for (int number = 1; number <= KEYS; number++) {
            buckets.merge(bucket(("sender-" + number).getBytes(StandardCharsets.UTF_8)), 1, Integer::sum);
        }
        assertThat(buckets).hasSizeGreaterThan(KEYS / 2);
    }

    /** Returns the key's bucket in a {@link HashMap} with {@code KEYS} buckets. */
    private static int bucket(byte[] key) {
        int hash = new RowKey(key).hashCode();
        return (hash ^ (hash >>> 16)) & (KEYS - 1);
    }

    @Test
    void equalityAndOrderFollowTheBytes() {
        Random random = new Random(1);
        for (int i = 0; i < 10_000; i++) {
            byte[] one = key(random);
            byte[] other = key(random);
            int order = java.util.Arrays.compareUnsigned(one, other);

            assertThat(new RowKey(one).compareTo(new RowKey(other))).isEqualTo(order);
            assertThat(new RowKey(one).equals(new RowKey(other))).isEqualTo(order == 0);
            assertThat(new RowKey(one)).isEqualTo(new RowKey(one.clone())).hasSameHashCodeAs(new RowKey(one.clone()));
        }
    }

    private static byte[] key(Random random) {
        byte[] key = new byte[random.nextInt(3)];
        for (int i = 0; i < key.length; i++) {
            key[i] = (byte) (random.nextInt(3) - 1);
        }
        return key;
    }
}
