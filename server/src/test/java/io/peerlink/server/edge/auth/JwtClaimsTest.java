package io.peerlink.server.edge.auth;

import static org.assertj.core.api.Assertions.assertThat;

import com.nimbusds.jwt.JWTClaimsSet;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.config.Issuer;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What claims prove about an address, and whom they admit. No test contacts a URL. */
final class JwtClaimsTest {
    private static final String GOOGLE = "iss = \"https://accounts.google.com\", sign-in.client-id = app";
    private static final String OTHER = "iss = \"https://id.invalid\", sign-in.client-id = app";
    private static final String BEARER = "iss = shop, audience = peerlink, ";
    private static final String KEY_SET = BEARER + "algorithms = [RS256], jwks-url = \"https://shop.invalid/keys\"";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            'email':'ann@Gmail.com'                      | false
            'email':'ann@example.com','hd':'example.com' | false
            'email':'ann@example.com'                    | true
            'email':'ann@notgmail.com'                   | true
            """, quoteCharacter = '"')
    void googleProvesOnlyTheAddressesThatItHosts(String claims, boolean unverified) throws ParseException {
        assertThat(user(GOOGLE, claims + ",'email_verified':true").unverified()).isEqualTo(unverified);
        assertThat(user(OTHER, claims + ",'email_verified':true").unverified()).isFalse();
    }

    @Test
    void anAddressWithoutAFlagCountsOnlyIfTheApplicationSignsIt() throws ParseException {
        String address = "'email':'ann@example.com'";
        String byAddress = ", name-claim = email";

        assertThat(user(KEY_SET + byAddress, address).unverified()).isTrue();
        assertThat(user(KEY_SET + byAddress, address + ",'email_verified':'true'")
                        .unverified())
                .isFalse();
        assertThat(user(KEY_SET + byAddress + ", accept-unverified = true", address)
                        .unverified())
                .isFalse();
        assertThat(user(KEY_SET, address).unverified()).isFalse();
        assertThat(user(BEARER + "algorithms = [HS256], secret-file = s" + byAddress, address)
                        .unverified())
                .isFalse();
    }

    @Test
    void aJwtGetsManageOnlyIfItsIssuerListsIt() throws ParseException {
        assertThat(user(KEY_SET, "'scope':'send manage'").holder().has(Scope.MANAGE))
                .isFalse();
        assertThat(user(KEY_SET + ", scopes = [send, manage]", "'scope':'send manage'")
                        .holder()
                        .has(Scope.MANAGE))
                .isTrue();
    }

    @Test
    void aDomainAdmitsOnlyAVerifiedAddressWhateverNamesTheUser() throws ParseException {
        String domains = ", name-claim = sub, sign-in.admit = [example.com]";
        String address = "'email':'ann@example.com'";

        assertThat(user(OTHER + domains, address + ",'email_verified':true").needsInvitation())
                .isFalse();
        assertThat(user(OTHER + domains, address + ",'email_verified':false").needsInvitation())
                .isTrue();
        assertThat(user(OTHER + domains, address).needsInvitation()).isTrue();
        assertThat(user(GOOGLE + domains, address + ",'email_verified':true").needsInvitation())
                .isTrue();
    }

    private static VerifiedJwt user(String settings, String claims) throws ParseException {
        List<Issuer> issuers = ConfigLoader.load(
                        Optional.empty(), Map.of("PEERLINK_ACCESS_ISSUERS", "[{ name = club, " + settings + " }]"))
                .access()
                .issuers();
        JWTClaimsSet parsed = JWTClaimsSet.parse(("{'sub':'s1'," + claims + "}").replace('\'', '"'));
        return new JwtClaims(issuers.getFirst(), parsed).named(issuers, 0);
    }
}
