package io.peerlink.client.admin;

import io.peerlink.client.ErrorCode;
import io.peerlink.client.Page;
import io.peerlink.client.PeerLinkException;
import io.peerlink.protocol.v1.CreateSignInLinksRequest;
import io.peerlink.protocol.v1.EndPeerSignInsRequest;
import io.peerlink.protocol.v1.EndSignInsRequest;
import io.peerlink.protocol.v1.FindUsersRequest;
import io.peerlink.protocol.v1.ListPeerSignInsRequest;
import io.peerlink.protocol.v1.ListSignInLinksRequest;
import io.peerlink.protocol.v1.ListSignInMethodsRequest;
import io.peerlink.protocol.v1.ListSignInMethodsResponse;
import io.peerlink.protocol.v1.MailSignInLinkRequest;
import io.peerlink.protocol.v1.MailSignInLinkResponse;
import io.peerlink.protocol.v1.RevokeSignInLinksRequest;
import io.peerlink.protocol.v1.SignInLinkPage;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Gatherers;

/**
 * An operator's calls for the sign-in links and the sign-ins of an issuer's users. Obtain an instance from {@link ClusterAdmin#signIns}, whose
 * rules apply.
 *
 * <p>The methods that create links repeat a call whose outcome is unknown, for up to the timeout. That can leave further links, whose secrets
 * nobody has. Their lifetime {@code ttl} must be from 1 minute to 365 days (BAD_TTL).
 */
public final class SignIns {
    /** The most subjects in one call. */
    public static final int LINKS_PER_CALL_MAX = 500;

    private static final int SUBJECTS_PER_CALL = 1_000;
    private static final Pattern SIGN_IN_ID = Pattern.compile("[0-9a-f]{16}");

    private final ClusterAdmin admin;

    SignIns(ClusterAdmin admin) {
        this.admin = admin;
    }

    /** Returns the names of the issuers that have the block {@code sign-in}. */
    public List<String> issuers() {
        return admin
                .readSignIns(router -> router.listSignInMethods(ListSignInMethodsRequest.getDefaultInstance()))
                .getIssuersList()
                .stream()
                .map(ListSignInMethodsResponse.Issuer::getName)
                .toList();
    }

    /**
     * Creates a link for each user, in this order. If one is unknown, erased or locked (UNKNOWN_NAME), or suspended (SUSPENDED), it creates
     * none.
     *
     * @param subjects 1 to {@link #LINKS_PER_CALL_MAX} users, each by the value of its name claim or by its peer name
     */
    public List<SignInLink.Created> createLinks(String issuer, List<String> subjects, Duration ttl) {
        return create(request(issuer, ttl).addAllSubjects(subjects)).items();
    }

    /** Like {@link #createLinks}, but first creates the users that do not exist. */
    public List<SignInLink.Created> createUsersAndLinks(String issuer, List<String> subjects, Duration ttl) {
        // Asking for the links first means that a wrong issuer or lifetime creates no user.
        try {
            return createLinks(issuer, subjects, ttl);
        } catch (PeerLinkException e) {
            if (e.code() != ErrorCode.UNKNOWN_NAME) {
                throw e;
            }
        }
        subjects.forEach(subject -> admin.repeat(() -> admin.governance().putUser(issuer, subject)));
        return createLinks(issuer, subjects, ttl);
    }

    /**
     * Creates a link for each of one page of the issuer's users. It omits the back end, and the users who cannot sign in.
     *
     * @param cursor empty for the first page, and otherwise {@link Page#cursor}
     */
    public Page<SignInLink.Created> createLinksForAll(String issuer, String cursor, Duration ttl) {
        return create(request(issuer, ttl).setAll(true).setAfter(cursor));
    }

    /**
     * Creates one link that makes a new user at each use. Fails with REGISTRATION_CLOSED or TOO_MANY_LINKS.
     *
     * @param uses 1 to 1,000
     */
    public SignInLink.Created createLinkForNewUsers(String issuer, int uses, Duration ttl) {
        return create(request(issuer, ttl).setNewUsers(uses)).items().get(0);
    }

    /** How {@link #mailLink} ended. */
    public enum MailResult {
        /** The relay has accepted the mail. */
        SENT,
        /** An earlier call has mailed this address, the user has an address of its own, or it cannot sign in. */
        SKIPPED,
        /** The address is not valid, another user has it, or the relay refused it. */
        REFUSED
    }

    /**
     * The outcome of {@link #mailLink}.
     *
     * @param result how it ended
     * @param reason why no mail was sent
     */
    public record Mailed(MailResult result, String reason) {}

    /**
     * Mails a user's first link through the routers' relay. Fails with MAIL_FAILED if the relay is not usable. It is safe to repeat.
     *
     * @param peer as {@link #peerNames} returns it
     */
    public Mailed mailLink(String issuer, String peer, String address, Duration ttl) {
        MailSignInLinkRequest request = MailSignInLinkRequest.newBuilder()
                .setIssuer(issuer)
                .setPeer(peer)
                .setAddress(address)
                .setTtlMs(Math.max(1, ttl.toMillis()))
                .build();
        MailSignInLinkResponse response = admin.repeat(() -> admin.mailSignInLink(request));
        return new Mailed(MailResult.valueOf(response.getResult().name()), response.getReason());
    }

    private static CreateSignInLinksRequest.Builder request(String issuer, Duration ttl) {
        // Zero would select the routers' default.
        return CreateSignInLinksRequest.newBuilder().setIssuer(issuer).setTtlMs(Math.max(1, ttl.toMillis()));
    }

    private Page<SignInLink.Created> create(CreateSignInLinksRequest.Builder request) {
        SignInLinkPage page =
                admin.repeat(() -> admin.changeSignIns(router -> router.createSignInLinks(request.build())));
        return new Page<>(
                page.getLinksList().stream()
                        .map(link -> new SignInLink.Created(link.getSecret(), SignInLink.of(link)))
                        .toList(),
                page.getCursor());
    }

    /**
     * Returns one page of the links that can still be used.
     *
     * @param issuer empty for all issuers
     * @param peer empty for all users
     * @param cursor empty for the first page, and otherwise {@link Page#cursor}
     */
    public Page<SignInLink> links(String issuer, String peer, String cursor, int limit) {
        ListSignInLinksRequest request = ListSignInLinksRequest.newBuilder()
                .setIssuer(issuer)
                .setPeer(peer)
                .setAfter(cursor)
                .setPageSize(limit)
                .build();
        SignInLinkPage page = admin.repeat(() -> admin.readSignIns(router -> router.listSignInLinks(request)));
        return new Page<>(page.getLinksList().stream().map(SignInLink::of).toList(), page.getCursor());
    }

    /**
     * Revokes a link, and returns false if it does not exist. The routers receive only its id.
     *
     * @param link as for {@link SignInLink#idOf}
     */
    public boolean revokeLink(String link) {
        RevokeSignInLinksRequest request = RevokeSignInLinksRequest.newBuilder()
                .addIds(SignInLink.idOf(link))
                .build();
        return admin.changeSignIns(router -> router.revokeSignInLinks(request)).getEnded() > 0;
    }

    /**
     * Revokes all links of an issuer, including those for other devices, and returns their number. It continues after a change of leader,
     * which can make that number too low. The sign-ins that the links have already given stay valid.
     *
     * @throws IllegalArgumentException if the issuer is empty
     */
    public long revokeAllLinks(String issuer) {
        if (issuer.isEmpty()) {
            throw new IllegalArgumentException("the issuer is empty");
        }
        long revoked = 0;
        String cursor = "";
        do {
            Page<SignInLink> page = links(issuer, "", cursor, LINKS_PER_CALL_MAX);
            if (!page.items().isEmpty()) {
                RevokeSignInLinksRequest request = RevokeSignInLinksRequest.newBuilder()
                        .addAllIds(page.items().stream().map(SignInLink::id).toList())
                        .build();
                revoked += admin.repeat(() -> admin.changeSignIns(router -> router.revokeSignInLinks(request)))
                        .getEnded();
            }
            cursor = page.cursor();
        } while (!cursor.isEmpty());
        return revoked;
    }

    /** Returns a user's sign-ins, oldest first. Fails with UNKNOWN_NAME. */
    public List<SignIn> list(String peer) {
        ListPeerSignInsRequest request =
                ListPeerSignInsRequest.newBuilder().setPeer(peer).build();
        return admin.readSignIns(router -> router.listPeerSignIns(request)).getSignInsList().stream()
                .map(SignIn::of)
                .toList();
    }

    /** Ends one sign-in. Fails with BAD_ID or UNKNOWN_SIGN_IN. */
    public void end(String peer, String id) {
        // The audit log records the request, and must not get a token that was passed by mistake.
        if (!SIGN_IN_ID.matcher(id).matches()) {
            throw new PeerLinkException(
                    ErrorCode.BAD_ID,
                    "expected the id of a sign-in, which has 16 hexadecimal digits",
                    "list the ids with: peerlink admin sign-ins PEER",
                    false);
        }
        end(peer, EndSignInsRequest.newBuilder().setId(id));
    }

    /** Ends all of a user's sign-ins, and returns their number. It also ends the user's links, and the API tokens that its sign-ins created. */
    public int endAll(String peer) {
        return end(peer, EndSignInsRequest.newBuilder().setAll(true));
    }

    private int end(String peer, EndSignInsRequest.Builder which) {
        EndPeerSignInsRequest request = EndPeerSignInsRequest.newBuilder()
                .setPeer(peer)
                .setSignIns(which)
                .build();
        return admin.changeSignIns(router -> router.endPeerSignIns(request)).getEnded();
    }

    /**
     * Returns the peer name of an existing user. Fails with UNKNOWN_NAME.
     *
     * @param subject the value of the user's name claim, or its peer name. The case of an email address does not matter, unless the user was
     *     created with capitals before the issuer had the block {@code sign-in}.
     */
    public String peerName(String issuer, String subject) {
        return Optional.ofNullable(peerNames(issuer, List.of(subject)).get(subject))
                .orElseThrow(() -> new PeerLinkException(
                        ErrorCode.UNKNOWN_NAME,
                        "issuer " + issuer + " has no user \"" + subject + "\"",
                        "check the spelling, or pass the peer name that peerlink peers shows",
                        false));
    }

    /** Like {@link #peerName}, for any number of subjects. The result omits those that name no user. */
    public Map<String, String> peerNames(String issuer, List<String> subjects) {
        Map<String, String> names = new HashMap<>();
        subjects.stream().gather(Gatherers.windowFixed(SUBJECTS_PER_CALL)).forEach(part -> {
            FindUsersRequest request = FindUsersRequest.newBuilder()
                    .setIssuer(issuer)
                    .addAllSubjects(part)
                    .build();
            List<String> found =
                    admin.readSignIns(router -> router.findUsers(request)).getNamesList();
            for (int i = 0; i < part.size(); i++) {
                if (!found.get(i).isEmpty()) {
                    names.put(part.get(i), found.get(i));
                }
            }
        });
        return names;
    }
}
