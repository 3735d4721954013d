package io.peerlink.server.edge.notification;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.state.v1.NotificationKeysRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AddressesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "ann",
                "ann@localhost",
                "ann@example.com\r\nBcc: eve@example.com",
                "ann@example.com, eve@example.com",
                "Ann <ann@example.com>",
                "\"ann@example.com\"@example.org",
                "eve%example.org@example.com",
                "example.org!eve@example.com",
                "=?utf-8?q?eve=40example.org=3e?=@example.com",
                "\u212Aim@example.com"
            })
    void onlyOnePlainAddressIsAccepted(String text) {
        assertThat(Addresses.parse(text)).isEmpty();
    }

    @Test
    void caseAndSurroundingSpacesDoNotMatter() {
        assertThat(Addresses.parse(" Ann.O'Neil+chat@Example.co.uk ")).contains("ann.o'neil+chat@example.co.uk");
    }

    @Test
    void aCodeConfirmsOneAddressOfOneUserForUpToHalfAnHour() {
        NotificationKeysRecord keys = NotificationKeysRecord.newBuilder()
                .setSecret(ByteString.copyFromUtf8("secret"))
                .build();
        String code = MailCodes.confirmation(keys, "ann", "ann@example.com", 899_999);

        assertThat(MailCodes.confirms(keys, "ann", "ann@example.com", " " + code, 1_799_999))
                .isTrue();
        assertThat(MailCodes.confirms(keys, "ann", "ann@example.com", code, 1_800_000))
                .isFalse();
        assertThat(MailCodes.confirms(keys, "eve", "ann@example.com", code, 899_999))
                .isFalse();
        assertThat(MailCodes.confirms(keys, "ann", "ben@example.com", code, 899_999))
                .isFalse();
    }
}
