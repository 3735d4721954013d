package io.peerlink.cli.transfer.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.peerlink.cli.transfer.apply.FieldMerge.Field;
import io.peerlink.cli.transfer.file.ImportFile;
import io.peerlink.cli.transfer.file.Progress;
import io.peerlink.client.GroupRole;
import io.peerlink.client.UserRole;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Pins the hashes that the routers store for an import. If one changed, a repeated import would undo later changes. Each is the start of
 * {@code printf '%s\n' TEXT | sha256sum}, and a field's hash has its lowest bit set.
 */
final class StoredHashesTest {
    static Stream<Arguments> values() {
        return Stream.of(
                arguments(Field.DISPLAY_NAME, 0, "Zoë", 0x8015e173542c937bL),
                arguments(Field.DESCRIPTION, 1, "Zoë", 0x8015e173542c937bL),
                arguments(Field.TAGS, 2, List.of(), 0x37517e5f3dc66819L),
                arguments(Field.LISTED, 3, true, 0xa17fcf0a2f50e2d5L),
                arguments(Field.SUSPENDED, 4, false, 0x2ed27c1421e6928dL),
                arguments(Field.BLOCKS, 5, List.of("a", "b"), 0xdcfbeab6101fa3ffL),
                arguments(Field.USER_ROLE, 6, UserRole.MEMBER, 0xe824e001c24520c7L),
                arguments(Field.USER_ROLE, 6, UserRole.GUEST, 0x424149bcd9feaf3dL),
                arguments(Field.PRESENCE_HIDDEN, 7, true, 0xa17fcf0a2f50e2d5L),
                arguments(Field.TITLE, 0, "Zoë", 0x8015e173542c937bL),
                arguments(Field.RETENTION, 1, Duration.ofDays(365), 0xf083e851a68b8f35L),
                arguments(Field.RETENTION, 1, Duration.ofMillis(5_400_500), 0x66ed6cd5f89283bbL),
                arguments(Field.HISTORY, 2, true, 0xa17fcf0a2f50e2d5L),
                arguments(Field.ANNOUNCEMENTS, 3, true, 0xa17fcf0a2f50e2d5L),
                arguments(Field.PRIVATE, 4, true, 0xa17fcf0a2f50e2d5L),
                arguments(Field.TOPIC, 5, "Zoë", 0x8015e173542c937bL),
                arguments(Field.FORMER_READERS, 6, List.of("a", "b"), 0xdcfbeab6101fa3ffL),
                arguments(Field.MEMBERSHIP, 0, GroupPlan.MEMBER, 0x9a630df58958568fL),
                arguments(Field.MEMBERSHIP, 0, GroupPlan.BANNED, 0x73c138e7e20395a7L),
                arguments(Field.ROLE, 1, GroupRole.READER, 0x7e1b62d20de8fac7L),
                arguments(Field.ROLE, 1, GroupRole.MEMBER, 0xe824e001c24520c7L),
                arguments(Field.ROLE, 1, GroupRole.ADMIN, 0x71bb026a78e0eb67L),
                arguments(Field.ROLE, 1, GroupRole.OWNER, 0x61f5589a69a596bfL));
    }

    @ParameterizedTest
    @MethodSource("values")
    void aValueKeepsItsPositionAndItsHash(Field field, int position, Object value, long hash) {
        FieldMerge merge = new FieldMerge(AppliedLines.UNMARKED);
        merge.toApply(field, Optional.of(value), Optional.empty());

        assertThat(merge.mark(AppliedLines.of("any")).fields())
                .hasSize(position + 1)
                .endsWith(hash);
    }

    @Test
    void everyFieldIsPinned() {
        assertThat(values().map(pinned -> pinned.get()[0])).contains((Object[]) Field.values());
    }

    @Test
    void theHashOfAFileCoversItsLinesThatAreNotBlank() {
        String lines = "{\"type\":\"user\",\"subject\":\"a\"}\r\n\n{\"type\":\"group\",\"group\":\"b\"}";
        try (ImportFile file = new ImportFile(new Progress(note -> {}, Duration.ofHours(1)))) {
            file.read(new ByteArrayInputStream(lines.getBytes(StandardCharsets.UTF_8)));

            assertThat(file.hash()).isEqualTo(0x92ecb6a36df53375L);
        }
    }
}
