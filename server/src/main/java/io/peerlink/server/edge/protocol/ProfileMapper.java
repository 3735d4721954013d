package io.peerlink.server.edge.protocol;

import static io.peerlink.text.FieldLimits.DESCRIPTION_MAX;
import static io.peerlink.text.FieldLimits.DISPLAY_NAME_MAX;
import static io.peerlink.text.FieldLimits.TAGS_MAX;

import io.peerlink.log.v1.Request;
import io.peerlink.log.v1.SetProfile;
import io.peerlink.protocol.v1.Profile;
import io.peerlink.statemachine.ChatView;
import io.peerlink.statemachine.Rejection;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Validates profiles, and derives the terms by which the directory finds them. */
public final class ProfileMapper {
    /** Normalization can turn one character into 18. */
    private static final int TERM_LENGTH_MAX = 64;

    private static final int TERMS_MAX = 34;

    private static final Pattern ACCENTS = Pattern.compile("[\\u0300-\\u036f]");
    private static final Pattern SPACE = Pattern.compile("[\\p{Z}\\p{Cc}]+");
    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{M}\\p{N}]+");

    private ProfileMapper() {}

    static void write(io.peerlink.protocol.v1.Request request, CommandWriter to) {
        Profile profile = request.getSetProfile().getProfile();
        if (!isValid(profile)) {
            to.refuse(Rejection.BAD_PROFILE, RequestMapper.checksum(request));
            return;
        }
        SetProfile command =
                request.getSetProfile().hasProfile() ? command(to.peer(), profile) : SetProfile.getDefaultInstance();
        to.other(Request.newBuilder().setSetProfile(command), RequestMapper.checksum(request));
    }

    /** Translates a valid profile. */
    static SetProfile command(String peer, Profile profile) {
        SetProfile.Builder command = SetProfile.newBuilder();
        if (profile.hasListed()) {
            command.setListed(profile.getListed());
        }
        return command.setDisplayName(profile.getDisplayName())
                .setDescription(profile.getDescription())
                .addAllTags(profile.getTagsList().stream()
                        .flatMap(tag -> Names.canonical(tag).stream())
                        .distinct()
                        .toList())
                .addAllTerms(terms(peer, profile.getDisplayName()))
                .build();
    }

    static boolean isValid(Profile profile) {
        return fits(profile.getDisplayName(), DISPLAY_NAME_MAX)
                && fits(profile.getDescription().replace('\n', ' '), DESCRIPTION_MAX)
                && profile.getTagsCount() <= TAGS_MAX
                && profile.getTagsList().stream()
                        .allMatch(tag -> Names.canonical(tag).isPresent());
    }

    static boolean fits(String text, int charactersMax) {
        return text.codePointCount(0, text.length()) <= charactersMax
                && text.chars().noneMatch(Character::isISOControl);
    }

    /**
     * Returns the search terms: the name, the display name, and each suffix of the display name that starts at a word. A display name with
     * {@link IgnorableCharacters} has its terms both without and with them.
     */
    public static List<String> terms(String peer, String displayName) {
        Stream<String> fromDisplayName = Stream.of(IgnorableCharacters.removeFrom(displayName), displayName)
                .map(ProfileMapper::normalize)
                .flatMap(ProfileMapper::suffixes);
        return Stream.concat(Stream.of(peer), fromDisplayName)
                .filter(term -> !term.isEmpty())
                .map(ProfileMapper::cut)
                .distinct()
                .limit(TERMS_MAX)
                .toList();
    }

    private static Stream<String> suffixes(String name) {
        return Stream.concat(Stream.of(name), WORD.matcher(name).results().map(word -> name.substring(word.start())));
    }

    /** Returns the form of a search prefix that is compared with the terms. */
    public static String searchPrefix(String text) {
        return cut(normalize(cut(text)));
    }

    private static String normalize(String text) {
        String folded = Normalizer.normalize(text, Normalizer.Form.NFKD).toUpperCase(Locale.ROOT);
        // Character by character, because the lower case of a Greek sigma otherwise depends on its position in the
        // word.
        String lower = folded.codePoints()
                .map(Character::toLowerCase)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
        return SPACE.matcher(ACCENTS.matcher(lower).replaceAll(""))
                .replaceAll(" ")
                .strip();
    }

    private static String cut(String text) {
        return text.codePointCount(0, text.length()) <= TERM_LENGTH_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, TERM_LENGTH_MAX));
    }

    public static Profile profile(ChatView.Profile view) {
        return Profile.newBuilder()
                .setDisplayName(view.displayName())
                .setDescription(view.description())
                .addAllTags(view.tags())
                .setListed(view.listed())
                .build();
    }
}
