package io.peerlink.server.edge.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import io.peerlink.protocol.v1.Error;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.statemachine.Rejection;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

final class ErrorMapperTest {
    @ParameterizedTest
    @EnumSource
    void mapsEveryRejectionToACodeMessageAndHint(Rejection rejection) {
        Error error = ErrorMapper.error(rejection);

        assertThat(error.getCode().name())
                .isEqualTo(rejection
                        .name()
                        .replaceFirst("^(QUEUE|SHARE)_", "INBOX_")
                        .replaceFirst("^NAME_.*", "NAME_TAKEN")
                        .replaceFirst("^NOT_(THE_SENDER|A_BACK_END)$", "NOT_PERMITTED")
                        .replaceFirst("^SCHEDULE_(REVOKED|CANCELLED)$", "NOT_PERMITTED")
                        .replace("SCHEDULE_BYTES_FULL", "TOO_MANY_SCHEDULES")
                        .replaceFirst("^EDIT_(OF_SEALED|OF_IMPORTED|TOO_LATE)$", "NOT_EDITABLE")
                        .replaceFirst("^STREAM_(TO_QUEUE|WITHOUT_EDITS)$", "NOT_EDITABLE")
                        .replaceFirst("^(EDIT|RETRACT)_WINDOW_CLOSED$", "NOT_PERMITTED")
                        .replace("REACTION_NOT_LISTED", "BAD_REQUEST")
                        .replace("BAD_TOPIC", "BAD_REQUEST")
                        .replaceFirst("^(BEYOND_ROOM_RIGHTS|ACCOUNT_CLOSED|NOT_A_SIGN_IN)$", "NOT_PERMITTED")
                        .replaceFirst("^IMPORT_(AFTER_MEMBER|WITHOUT_SHARING)$", "NOT_IMPORTABLE")
                        .replace("IMPORT_SENDER_UNKNOWN", "UNKNOWN_NAME")
                        .replaceFirst("^(EDIT_BY_OTHER|CONFINED|INVITATION_NEEDED)$", "NOT_PERMITTED")
                        .replace("EDIT_TOO_LARGE", "BODY_TOO_LARGE")
                        .replaceFirst("^BAD_(TITLE|ORDER_KEY)$", "BAD_REQUEST")
                        .replace("ORDER_WITHOUT_QUEUE", "NOT_A_QUEUE")
                        .replaceFirst("^NOT_(AN_EMOJI|A_USER)$", "BAD_REQUEST")
                        .replaceFirst("^(PROFILE_FIXED|GRANT_NOT_TRANSFERABLE)$", "NOT_PERMITTED")
                        .replaceFirst("^(ALLOWANCE|BYTES|ROOMS)_USED$", "RATE_LIMITED")
                        .replace("GUEST_CANNOT_CREATE", "NOT_PERMITTED")
                        .replaceFirst("^(OUTSIDER|USER)_NOT_INVITED$", "NOT_INVITED")
                        .replace("TOO_MANY_NAME_SECRETS", "BAD_REQUEST")
                        .replace("MANAGED_GROUPS", "GROUPS")
                        .replace("NOT_MANAGED", "UNKNOWN_NAME")
                        .replaceFirst("^(CHANNEL|PAIR)_FULL$", "GROUP_FULL")
                        .replaceFirst("^(CHANNEL_SHARES_HISTORY|LABELS_ON_JOB)$", "BAD_REQUEST")
                        .replace("UNKNOWN_THREAD", "UNKNOWN_MESSAGE")
                        .replace("OTHER_KIND_OF_GROUP", "GROUP_EXISTS")
                        .replace("ERASED", "WRONG_KEY")
                        .replace("OTHER_SUBJECT", "BAD_TOKEN"));
        assertThat(error.getMessage()).isNotBlank();
        assertThat(error.getHint()).isNotBlank();
    }

    @Test
    void namesAnExceededLimitWithItsValueAndKey() {
        var config = ConfigLoader.load(Optional.empty(), Map.of("PEERLINK_LIMITS_MEMBERS_PER_GROUP", "1500"));

        assertThat(new FrameMapper(config, () -> false, () -> 0)
                        .error(Rejection.TOO_MANY_BANNED)
                        .getMessage())
                .isEqualTo("the ban list is full (limit 1,500; limits.members-per-group)");
    }
}
