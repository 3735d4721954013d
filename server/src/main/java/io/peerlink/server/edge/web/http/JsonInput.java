package io.peerlink.server.edge.web.http;

import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.protobuf.ByteString;
import io.peerlink.server.edge.protocol.ErrorMapper;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;

/** Checks JSON from a client before a parser builds a tree from it. */
public final class JsonInput {
    private static final int NESTING_MAX = 16;
    /** Bounds the tree, which for input such as {@code [{},{},...]} is far larger than the text. */
    private static final int VALUES_MAX = 100_000;

    private JsonInput() {}

    /**
     * Returns the text of one well-formed JSON object, without a byte order mark.
     *
     * @throws Problem if the bytes are anything else, or exceed a limit
     */
    public static String requireObject(ByteString bytes) {
        if (!bytes.isValidUtf8()) {
            throw Problem.badRequest("the JSON is not valid UTF-8", "encode it as UTF-8");
        }
        String decoded = bytes.toStringUtf8();
        String text = decoded.startsWith("\uFEFF") ? decoded.substring(1) : decoded;
        JsonReader reader = new JsonReader(new StringReader(text));
        reader.setStrictness(Strictness.STRICT);
        try {
            if (reader.peek() != JsonToken.BEGIN_OBJECT) {
                throw Problem.badRequest("the JSON must be an object", "");
            }
            scan(reader);
        } catch (IOException e) {
            throw Problem.badRequest("the JSON is malformed at " + ErrorMapper.printable(reader.getPath()), "");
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
                        throw Problem.badRequest("the JSON repeats the field " + Problem.quote(name), "");
                    }
                }
                case STRING -> requireWholeCharacters(reader.nextString());
                default -> reader.skipValue();
            }
            if (open.size() > NESTING_MAX) {
                throw Problem.badRequest("the JSON is nested too deeply (limit " + NESTING_MAX + ")", "");
            }
            if (++values > VALUES_MAX) {
                throw Problem.badRequest("the JSON has too many elements (limit 100,000)", "");
            }
        }
    }

    /** UTF-8 cannot represent half of a surrogate pair, so it would silently become a question mark. */
    private static void requireWholeCharacters(String text) {
        if (text.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
            throw Problem.badRequest("a JSON string contains an unpaired surrogate", "");
        }
    }
}
