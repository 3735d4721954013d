package io.peerlink.server.edge.web.http;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.ByteString;
import io.peerlink.server.edge.protocol.ErrorMapper;
import io.peerlink.text.BodyCharset;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/** Checks JSON from a client before a parser builds a tree from it. */
public final class JsonInput {
    private static final int NESTING_MAX = 16;
    /** Bounds the tree, which for input such as {@code [{},{},...]} is far larger than the text. */
    private static final int VALUES_MAX = 100_000;

    private static final Pattern FORM_DATA = Pattern.compile("[\\w%.+-]+=|--");
    private static final String SEND_AN_OBJECT = "send a JSON object, such as {\"name\": \"alice\"}";

    private JsonInput() {}

    /**
     * Converts a body to UTF-8 from the charset that its content type declares. JSON is UTF-8 by definition, so a body
     * that is valid as such stays unchanged.
     */
    static ByteString toUtf8(ByteString body, String contentType) {
        if (body.isValidUtf8() && body.toStringUtf8().indexOf(0) < 0) {
            return body;
        }
        return BodyCharset.decodeStrictly(contentType, body.toByteArray())
                .map(ByteString::copyFromUtf8)
                .orElse(body);
    }

    /**
     * Returns the text of one well-formed JSON object, without a byte order mark.
     *
     * @throws Problem if the bytes are anything else, or exceed a limit
     */
    public static String requireObject(ByteString bytes) {
        if (!bytes.isValidUtf8()) {
            throw Problem.badRequest(
                    "the JSON is not valid UTF-8", "encode it as UTF-8, or declare its charset in Content-Type");
        }
        String decoded = bytes.toStringUtf8();
        String text = decoded.startsWith("\uFEFF") ? decoded.substring(1) : decoded;
        if (FORM_DATA.matcher(text).lookingAt()) {
            throw Problem.badRequest("the body is form data, not JSON", SEND_AN_OBJECT);
        }
        JsonReader reader = new JsonReader(new StringReader(text));
        reader.setStrictness(Strictness.STRICT);
        try {
            if (reader.peek() != JsonToken.BEGIN_OBJECT) {
                throw Problem.badRequest("the JSON must be an object", SEND_AN_OBJECT);
            }
            scan(reader);
        } catch (IOException e) {
            throw Problem.badRequest(
                    "the JSON is malformed at " + ErrorMapper.printable(reader.getPath()),
                    "put names and strings in double quotes, and remove comments and trailing commas; in a shell, quote the whole body");
        }
        return text;
    }

    private static void scan(JsonReader reader) throws IOException {
        Deque<Set<String>> open = new ArrayDeque<>();
        int values = 0;
        for (JsonToken token = reader.peek(); token != JsonToken.END_DOCUMENT; token = reader.peek()) {
            switch (token) {
                case BEGIN_OBJECT -> {
                    reader.beginObject();
                    open.push(new HashSet<>());
                }
                case BEGIN_ARRAY -> {
                    reader.beginArray();
                    open.push(Set.of());
                }
                case END_OBJECT -> {
                    reader.endObject();
                    open.pop();
                }
                case END_ARRAY -> {
                    reader.endArray();
                    open.pop();
                }
                case NAME -> {
                    String name = reader.nextName();
                    if (!open.element().add(name)) {
                        throw Problem.badRequest(
                                "the JSON repeats the field " + Problem.quote(name), "give each field once");
                    }
                }
                case STRING -> requireWholeCharacters(reader.nextString());
                default -> reader.skipValue();
            }
            if (open.size() > NESTING_MAX) {
                throw Problem.badRequest(
                        "the JSON is nested too deeply (limit " + NESTING_MAX + ")",
                        "flatten it, or pass it as a string");
            }
            if (++values > VALUES_MAX) {
                throw Problem.badRequest(
                        "the JSON has too many elements (limit 100,000)", "split it into several requests");
            }
        }
    }

    /** Rejects unpaired surrogates. UTF-8 cannot represent them, so they would silently become question marks. */
    private static void requireWholeCharacters(String text) {
        if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
            throw Problem.badRequest(
                    "a JSON string contains an unpaired surrogate",
                    "do not cut a string inside a character, such as an emoji");
        }
    }
}
