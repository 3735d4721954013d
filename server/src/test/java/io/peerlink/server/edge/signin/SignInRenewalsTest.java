package io.peerlink.server.edge.signin;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.peerlink.server.config.SignInSettings;
import io.peerlink.state.v1.SignInOrigin;
import io.peerlink.statemachine.StateView;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SignInRenewalsTest {
    private static final Duration YEAR = Duration.ofDays(365);

    @ParameterizedTest
    @CsvSource({
        "ORIGIN_LINK, true, 24, true",
        "ORIGIN_LINK, false, 23, false",
        "ORIGIN_DEVICE_AFTER_LINK, true, 24, true",
        "ORIGIN_DEVICE, false, 24, true",
        "ORIGIN_DEVICE, true, 24, false",
        "ORIGIN_PROVIDER, true, 24, false"
    })
    void onlyASignInThatALinkStartedIsExtendedAndOnlyOnceADay(
            SignInOrigin origin, boolean hasProvider, int hours, boolean extended) {
        SignInSettings.Provider provider = new SignInSettings.Provider(
                "id", Optional.empty(), "", YEAR, new SignInSettings.Admit(false, List.of()));
        SignInSettings settings =
                new SignInSettings(YEAR, false, Optional.of(provider).filter(_ -> hasProvider));
        StateView.TokenView token =
                new StateView.TokenView(ByteString.EMPTY, 0, "", 0, YEAR.toMillis(), "club", origin);

        assertThat(SignInRenewals.dueLifetime(
                                settings, token, Duration.ofHours(hours).toMillis())
                        .isPresent())
                .isEqualTo(extended);
    }
}
