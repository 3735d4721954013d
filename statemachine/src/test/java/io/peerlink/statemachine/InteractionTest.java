package io.peerlink.statemachine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Crosses everything that outlasts a request with every event that can affect it. The rules that decide the cells are in
 * statemachine/DESIGN.md. A new feature adds its column or its row to {@link InteractionFixture}, and the test fails until each new cell has a result.
 */
@ExtendWith(ScenarioExtension.class)
final class InteractionTest {
    // "=" means the same result as without an event.
    private static final String MESSAGES = """
            event                MESSAGE    GROUP_MESSAGE  OPEN_WAIT  JOB        LEASE     DEAD_LETTER  REASON  NOTICE  ORDER_KEY
            NONE                 SENT       SENT           waits      READY      LEASED    DEAD         stored  told    BLOCKED
            TOKEN_ROTATED        =          =              =          =          =         =            =       =       =
            TOKEN_EXPIRED        =          =              =          =          =         =            =       =       =
            TOKEN_COMPROMISED    =          =              =          =          =         =            =       =       =
            TOKEN_REVOKED        =          =              =          =          =         =            =       =       =
            NAME_LOCKED          =          =              =          =          =         =            =       =       =
            NAME_ASSIGNED        =          =              =          =          =         =            =       =       =
            NAME_FREED           =          =              =          =          =         =            =       =       =
            SENDER_LEAVES        =          =              =          =          =         =            =       =       =
            SENDER_BANNED        =          =              =          =          =         =            =       =       =
            RECIPIENT_LEAVES     =          LEFT           =          =          =         =            =       =       =
            RECIPIENT_BANNED     =          LEFT           =          =          =         =            =       =       =
            SENDER_BLOCKED       =          =              =          =          =         =            =       =       =
            GROUP_DELETED        =          =              =          FAILED     =         FAILED       =       =       FAILED
            HISTORY_DELETED      =          CANCELLED      =          FAILED     =         FAILED       =       =       FAILED
            CANCELLED            CANCELLED  CANCELLED      ends       CANCELLED  aborting  FAILED       =       =       READY
            RETRACTED            CANCELLED  CANCELLED      ends       CANCELLED  aborting  FAILED       =       =       READY
            EXPIRED              EXPIRED    EXPIRED        ends       EXPIRED    =         =            =       =       READY
            TRIMMED              =          =              =          =          =         =            =       =       =
            QUEUE_PURGED         =          =              =          CANCELLED  =         =            =       =       CANCELLED
            SENDER_ERASED        gone       CANCELLED      ends       CANCELLED  aborting  FAILED       gone    =       READY
            RECIPIENT_ERASED     FAILED     FAILED         ends       =          READY     =            gone    gone    =
            SENDER_SUSPENDED     =          =              =          =          =         =            =       =       =
            SENDER_RESTORED      =          =              =          =          =         =            =       =       =
            RECIPIENT_SUSPENDED  =          =              =          =          =         =            =       =       =
            GRANT_ENDED          =          =              =          =          =         =            =       =       =
            BACK_END_ERASED      =          =              =          =          =         =            =       =       =
            """;

    private static final String AUTHORITY = """
            event                WEBHOOK  INVITATION  ROLE   SCHEDULE   GROUP_SCHEDULE  SCHEDULED_JOB  IDEMPOTENCY_KEY
            NONE                 active   open        ADMIN  SENT       SENT            SENT           SENT
            TOKEN_ROTATED        =        =           =      =          =               =              =
            TOKEN_EXPIRED        =        =           =      =          =               =              =
            TOKEN_COMPROMISED    paused   =           =      FAILED     FAILED          FAILED         FAILED
            TOKEN_REVOKED        paused   =           =      FAILED     FAILED          FAILED         FAILED
            NAME_LOCKED          gone     =           =      FAILED     FAILED          FAILED         refused
            NAME_ASSIGNED        gone     =           =      FAILED     FAILED          FAILED         refused
            NAME_FREED           =        gone        gone   =          FAILED          =              =
            SENDER_LEAVES        =        =           gone   =          FAILED          FAILED         =
            SENDER_BANNED        =        =           gone   =          FAILED          FAILED         =
            RECIPIENT_LEAVES     =        gone        =      =          =               =              =
            RECIPIENT_BANNED     =        gone        =      =          =               =              =
            SENDER_BLOCKED       =        gone        =      FAILED     =               =              FAILED
            GROUP_DELETED        =        gone        gone   =          FAILED          FAILED         =
            HISTORY_DELETED      =        gone        gone   =          FAILED          FAILED         =
            CANCELLED            =        =           =      CANCELLED  CANCELLED       CANCELLED      CANCELLED
            RETRACTED            =        =           =      =          =               =              =
            EXPIRED              =        =           =      =          =               =              =
            TRIMMED              =        =           =      =          =               =              =
            QUEUE_PURGED         =        =           =      =          =               CANCELLED      =
            SENDER_ERASED        gone     =           gone   gone       gone            gone           refused
            RECIPIENT_ERASED     =        gone        =      FAILED     =               =              FAILED
            SENDER_SUSPENDED     paused   =           =      FAILED     FAILED          FAILED         refused
            SENDER_RESTORED      =        =           =      FAILED     FAILED          FAILED         FAILED
            RECIPIENT_SUSPENDED  =        =           =      =          =               =              =
            GRANT_ENDED          =        =           =      =          =               =              =
            BACK_END_ERASED      =        =           =      =          =               =              =
            """;

    private static final String CHAT = """
            event                EDIT    REACTION  DIRECT_REACTION  MUTE   GROUP_MUTE
            NONE                 stored  stored    stored           muted  muted
            TOKEN_ROTATED        =       =         =                =      =
            TOKEN_EXPIRED        =       =         =                =      =
            TOKEN_COMPROMISED    =       =         =                =      =
            TOKEN_REVOKED        =       =         =                =      =
            NAME_LOCKED          =       =         =                =      =
            NAME_ASSIGNED        =       =         =                =      =
            NAME_FREED           =       =         =                =      =
            SENDER_LEAVES        =       =         =                =      =
            SENDER_BANNED        =       =         =                =      =
            RECIPIENT_LEAVES     =       =         =                =      gone
            RECIPIENT_BANNED     =       =         =                =      gone
            SENDER_BLOCKED       =       =         =                =      =
            GROUP_DELETED        =       =         =                =      gone
            HISTORY_DELETED      =       =         =                =      gone
            CANCELLED            =       =         =                =      =
            RETRACTED            gone    gone      gone             =      =
            EXPIRED              =       =         =                =      =
            TRIMMED              gone    gone      =                =      =
            QUEUE_PURGED         =       =         =                =      =
            SENDER_ERASED        gone    gone      gone             gone   =
            RECIPIENT_ERASED     =       gone      gone             gone   gone
            SENDER_SUSPENDED     =       =         =                =      =
            SENDER_RESTORED      =       =         =                =      =
            RECIPIENT_SUSPENDED  =       =         =                =      =
            GRANT_ENDED          =       =         =                =      =
            BACK_END_ERASED      =       =         =                =      =
            """;

    private static final String APPLICATION = """
            event                MANAGED_GROUP  MANAGED_MESSAGE  BACK_END_MESSAGE  BACK_END_SCHEDULE  MANAGER  SUSPENSION  IMPORTED_MESSAGE  FEED_CURSOR
            NONE                 2/0            SENT             stored            SENT               OWNER    holds       stored            none
            TOKEN_ROTATED        =              =                =                 =                  =        =           =                 =
            TOKEN_EXPIRED        =              =                =                 =                  =        =           =                 =
            TOKEN_COMPROMISED    =              =                =                 =                  =        =           =                 =
            TOKEN_REVOKED        =              =                =                 =                  =        =           =                 =
            NAME_LOCKED          =              =                =                 =                  =        =           =                 =
            NAME_ASSIGNED        =              =                =                 =                  =        =           =                 =
            NAME_FREED           =              =                =                 =                  =        =           =                 =
            SENDER_LEAVES        1/0            =                =                 =                  =        =           =                 order,past
            SENDER_BANNED        1/0            =                =                 =                  =        =           =                 order,past
            RECIPIENT_LEAVES     1/0            LEFT             =                 =                  =        =           =                 order,past
            RECIPIENT_BANNED     1/0            LEFT             =                 =                  =        =           =                 order,past
            SENDER_BLOCKED       =              =                =                 =                  =        =           =                 =
            GROUP_DELETED        gone           =                =                 FAILED             gone     =           =                 order,past
            HISTORY_DELETED      gone           CANCELLED        =                 FAILED             gone     =           hidden            order,past
            CANCELLED            =              CANCELLED        =                 =                  =        =           =                 =
            RETRACTED            =              CANCELLED        =                 =                  =        =           gone              order,past
            EXPIRED              =              EXPIRED          =                 =                  =        =           =                 =
            TRIMMED              =              =                =                 =                  =        =           gone              =
            QUEUE_PURGED         =              =                =                 =                  =        =           =                 =
            SENDER_ERASED        1/0            CANCELLED        =                 =                  =        =           gone              order,past
            RECIPIENT_ERASED     1/0            FAILED           =                 =                  =        =           =                 order,past
            SENDER_SUSPENDED     =              =                =                 =                  =        =           =                 =
            SENDER_RESTORED      =              =                =                 =                  =        =           =                 =
            RECIPIENT_SUSPENDED  =              =                =                 =                  =        =           =                 =
            GRANT_ENDED          =              =                =                 FAILED             gone     =           hidden            =
            BACK_END_ERASED      =              =                gone              gone               gone     =           hidden            order
            """;

    private static final String USERS_ROOMS = """
            event                TOPIC   OWN_ROOM
            NONE                 stored  runs
            TOKEN_ROTATED        =       =
            TOKEN_EXPIRED        =       =
            TOKEN_COMPROMISED    =       =
            TOKEN_REVOKED        =       =
            NAME_LOCKED          =       refused
            NAME_ASSIGNED        =       refused
            NAME_FREED           gone    =
            SENDER_LEAVES        =       =
            SENDER_BANNED        =       =
            RECIPIENT_LEAVES     =       =
            RECIPIENT_BANNED     =       =
            SENDER_BLOCKED       =       =
            GROUP_DELETED        gone    =
            HISTORY_DELETED      gone    =
            CANCELLED            =       =
            RETRACTED            =       =
            EXPIRED              =       =
            TRIMMED              =       =
            QUEUE_PURGED         =       =
            SENDER_ERASED        =       refused
            RECIPIENT_ERASED     =       =
            SENDER_SUSPENDED     =       refused
            SENDER_RESTORED      =       =
            RECIPIENT_SUSPENDED  =       =
            GRANT_ENDED          =       =
            BACK_END_ERASED      =       =
            """;

    private static final String ROOMS = """
            event                CHANNEL_MESSAGE  WATCH      MENTION    FOLLOW  REPLY      PAIR_SEND
            NONE                 stored           holds      unread     unread  stored     SENT
            TOKEN_ROTATED        =                =          =          =       =          =
            TOKEN_EXPIRED        =                =          =          =       =          =
            TOKEN_COMPROMISED    =                =          =          =       =          =
            TOKEN_REVOKED        =                =          =          =       =          =
            NAME_LOCKED          =                =          =          =       =          refused
            NAME_ASSIGNED        =                =          =          =       =          refused
            NAME_FREED           =                =          =          =       =          =
            SENDER_LEAVES        =                =          =          =       =          refused
            SENDER_BANNED        =                =          =          =       =          refused
            RECIPIENT_LEAVES     =                ends       stored     gone    =          =
            RECIPIENT_BANNED     =                ends       stored     gone    =          =
            SENDER_BLOCKED       =                =          stored     listed  =          refused
            GROUP_DELETED        =                ends       stored     gone    =          refused
            HISTORY_DELETED      hidden           ends       gone       gone    gone       refused
            CANCELLED            =                =          =          =       =          =
            RETRACTED            gone             =          gone       listed  retracted  =
            EXPIRED              =                =          =          =       =          =
            TRIMMED              gone             =          gone       gone    gone       =
            QUEUE_PURGED         =                =          =          =       =          =
            SENDER_ERASED        gone             =          gone       listed  retracted  refused
            RECIPIENT_ERASED     =                ends       gone       gone    =          =
            SENDER_SUSPENDED     =                =          =          =       =          refused
            SENDER_RESTORED      =                =          =          =       =          =
            RECIPIENT_SUSPENDED  =                =          =          =       =          =
            GRANT_ENDED          =                =          =          =       =          =
            BACK_END_ERASED      =                =          =          =       =          =
            """;

    private static final String SEARCH = """
            event                SEARCH_CURSOR
            NONE                 2/2/2/1
            TOKEN_ROTATED        =
            TOKEN_EXPIRED        =
            TOKEN_COMPROMISED    =
            TOKEN_REVOKED        =
            NAME_LOCKED          =
            NAME_ASSIGNED        =
            NAME_FREED           =
            SENDER_LEAVES        =
            SENDER_BANNED        =
            RECIPIENT_LEAVES     2/2/2/0
            RECIPIENT_BANNED     2/2/2/0
            SENDER_BLOCKED       =
            GROUP_DELETED        2/2/2/0
            HISTORY_DELETED      2/0/0/0
            CANCELLED            =
            RETRACTED            1/0/1/0
            EXPIRED              =
            TRIMMED              1/1/0/0
            QUEUE_PURGED         =
            SENDER_ERASED        0/0/1/0
            RECIPIENT_ERASED     0/2/2/0
            SENDER_SUSPENDED     =
            SENDER_RESTORED      =
            RECIPIENT_SUSPENDED  =
            GRANT_ENDED          =
            BACK_END_ERASED      =
            """;

    private static final String SIGN_INS = """
            event                SIGN_IN    SIGN_IN_LINK  PUSH    ADDRESS
            NONE                 works      works         used    used
            TOKEN_ROTATED        =          =             =       =
            TOKEN_EXPIRED        =          =             =       =
            TOKEN_COMPROMISED    =          =             =       =
            TOKEN_REVOKED        =          =             =       =
            NAME_LOCKED          BAD_TOKEN  BAD_SIGN_IN   gone    gone
            NAME_ASSIGNED        BAD_TOKEN  BAD_SIGN_IN   gone    gone
            NAME_FREED           =          =             =       =
            SENDER_LEAVES        =          =             =       =
            SENDER_BANNED        =          =             =       =
            RECIPIENT_LEAVES     =          =             =       =
            RECIPIENT_BANNED     =          =             =       =
            SENDER_BLOCKED       =          =             =       =
            GROUP_DELETED        =          =             =       =
            HISTORY_DELETED      =          =             =       =
            CANCELLED            =          =             =       =
            RETRACTED            =          =             =       =
            EXPIRED              =          =             =       =
            TRIMMED              =          =             =       =
            QUEUE_PURGED         =          =             =       =
            SENDER_ERASED        BAD_TOKEN  BAD_SIGN_IN   gone    gone
            RECIPIENT_ERASED     =          =             =       =
            SENDER_SUSPENDED     SUSPENDED  SUSPENDED     paused  paused
            SENDER_RESTORED      =          =             =       =
            RECIPIENT_SUSPENDED  =          =             =       =
            GRANT_ENDED          =          =             =       =
            BACK_END_ERASED      =          =             =       =
            """;

    @ParameterizedTest
    @EnumSource
    void everyCellHasItsResult(InteractionFixture.Event event, Scenario scenario) {
        Map<InteractionFixture.Subject, String> expected = row(InteractionFixture.Event.NONE);
        row(event)
                .forEach((subject, cell) -> expected.compute(subject, (any, usual) -> cell.equals("=") ? usual : cell));

        assertThat(new InteractionFixture(scenario).resultsAfter(event)).containsExactlyInAnyOrderEntriesOf(expected);
    }

    private static Map<InteractionFixture.Subject, String> row(InteractionFixture.Event event) {
        Map<InteractionFixture.Subject, String> cells = new EnumMap<>(InteractionFixture.Subject.class);
        for (String table : List.of(MESSAGES, AUTHORITY, CHAT, APPLICATION, SEARCH, USERS_ROOMS, ROOMS, SIGN_INS)) {
            List<String[]> lines =
                    table.lines().map(line -> line.split(" +", -1)).toList();
            lines.stream().filter(line -> line[0].equals(event.name())).forEach(line -> {
                for (int i = 1; i < line.length; i++) {
                    cells.put(InteractionFixture.Subject.valueOf(lines.get(0)[i]), line[i]);
                }
            });
        }
        assertThat(cells).as("the cells of %s", event).containsOnlyKeys(InteractionFixture.Subject.values());
        return cells;
    }
}
