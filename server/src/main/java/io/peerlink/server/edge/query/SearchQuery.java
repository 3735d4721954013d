package io.peerlink.server.edge.query;

import com.google.protobuf.ByteString;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.server.edge.protocol.IgnorableCharacters;
import io.peerlink.server.edge.protocol.RouterException;
import io.peerlink.statemachine.SearchView;
import io.peerlink.text.BodyCharset;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** A parsed query, which selects the text messages that have all its terms. One thread at a time may use it. */
final class SearchQuery implements SearchView.Matcher {
    static final int LENGTH_MAX = 256;
    static final int TERMS_MAX = 16;

    /** A phrase, which may lack its closing quote, or the text up to a space. Phones replace straight quotes with curly ones. */
    private static final Pattern TERM =
            Pattern.compile("[\"“”„][^\"“”„]*+[\"“”„]?\\*?|[^\\s\"“”„]++", Pattern.UNICODE_CHARACTER_CLASS);

    private static final Pattern PREFIX = Pattern.compile("\\*[\"“”„]?$");
    private static final Pattern TEXT_TYPE = Pattern.compile(
            "\\s*(text/[^;]*|application/([^;]*\\+)?(json|xml))?\\s*(;.*)?", Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

    /** Substrings of {@link SearchWords#of}. */
    private final List<String> terms;

    private final String onlySender;
    /** The content type of the previous message, which the next one usually shares. */
    private String lastType = "";

    private Encoding lastEncoding = Encoding.UTF_8;

    private enum Encoding {
        UTF_8,
        OTHER,
        NOT_TEXT
    }

    private SearchQuery(List<String> terms, String onlySender) {
        this.terms = terms;
        this.onlySender = onlySender;
    }

    /**
     * @param sender a canonical name; empty for any
     * @throws RouterException if the query has no word or exceeds a limit
     */
    static SearchQuery parse(String query, String sender) {
        if (query.codePointCount(0, query.length()) > LENGTH_MAX) {
            throw bad("the query is longer than " + LENGTH_MAX + " characters", "search for a part of the text");
        }
        List<String> terms = TERM.matcher(IgnorableCharacters.removeFrom(query))
                .results()
                .map(MatchResult::group)
                .flatMap(term -> term(term).stream())
                .distinct()
                .toList();
        if (terms.isEmpty()) {
            throw bad("the query has no letter or digit", "search for a word; punctuation and emoji are ignored");
        }
        if (terms.size() > TERMS_MAX) {
            throw bad(
                    "the query has " + terms.size() + " terms (limit " + TERMS_MAX + ")",
                    "use fewer words, or put them in quotes as one phrase");
        }
        return new SearchQuery(terms, sender);
    }

    private static Optional<String> term(String typed) {
        String words = SearchWords.of(typed);
        if (words.equals(SearchWords.NONE)) {
            return Optional.empty();
        }
        return Optional.of(PREFIX.matcher(typed).find() ? words.stripTrailing() : words);
    }

    private static RouterException bad(String message, String hint) {
        return new RouterException(ErrorCode.BAD_QUERY, message, hint);
    }

    @Override
    public boolean matches(String sender, String contentType, ByteString body) {
        if (!onlySender.isEmpty() && !onlySender.equals(sender)) {
            return false;
        }
        String words = words(contentType, body);
        for (String term : terms) {
            if (!words.contains(term)) {
                return false;
            }
        }
        return true;
    }

    private String words(String contentType, ByteString body) {
        if (!contentType.equals(lastType)) {
            lastType = contentType;
            lastEncoding = encoding(contentType);
        }
        if (lastEncoding == Encoding.NOT_TEXT) {
            return SearchWords.NONE;
        }
        byte[] bytes = body.toByteArray();
        Optional<String> ascii = lastEncoding == Encoding.UTF_8 ? SearchWords.ofAscii(bytes) : Optional.empty();
        return ascii.or(() -> BodyCharset.decodeStrictly(contentType, bytes).map(SearchWords::of))
                .orElse(SearchWords.NONE);
    }

    private static Encoding encoding(String contentType) {
        String charset = BodyCharset.declared(contentType).orElse("utf-8");
        if (!TEXT_TYPE.matcher(contentType).matches() || charset.equals("binary")) {
            return Encoding.NOT_TEXT;
        }
        return charset.equals("utf-8") ? Encoding.UTF_8 : Encoding.OTHER;
    }
}
