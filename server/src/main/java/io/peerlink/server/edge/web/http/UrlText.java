package io.peerlink.server.edge.web.http;

import com.google.protobuf.ByteString;
import io.vertx.core.MultiMap;
import io.vertx.ext.web.RoutingContext;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;

/** Decodes the text in a URL as UTF-8, or throws {@link Problem}. */
final class UrlText {
    private UrlText() {}

    /**
     * Returns the query's parameters. Their bytes need not be percent-encoded, because curl sends a query as it was typed. Invalid bytes
     * become U+FFFD. That can merge two order keys, which only orders more jobs.
     */
    static MultiMap query(RoutingContext routing) {
        MultiMap bytes;
        try {
            bytes = routing.queryParams(StandardCharsets.ISO_8859_1);
        } catch (RuntimeException e) {
            throw Problem.badRequest("the query string has an invalid percent-encoding", "write a percent sign as %25");
        }
        MultiMap text = MultiMap.caseInsensitiveMultiMap();
        bytes.forEach((name, value) -> text.add(name, bytesOf(value).toStringUtf8()));
        return text;
    }

    /**
     * Checks a path that the router has matched, so that its percent-encoding is well-formed. Vert.x would change the text that this refuses,
     * and the request would then act on another user or reaction.
     */
    static void requireValidPath(String path) {
        if (path.chars().anyMatch(c -> c > '~')) {
            throw Problem.badRequest(
                    "the path has characters outside ASCII", "percent-encode their UTF-8 bytes, such as %C3%A9");
        }
        if (path.indexOf('%') >= 0
                && !bytesOf(URLDecoder.decode(path, StandardCharsets.ISO_8859_1))
                        .isValidUtf8()) {
            throw Problem.badRequest(
                    "the path has bytes that are not UTF-8", "encode the text as UTF-8, such as %C3%A9 instead of %E9");
        }
    }

    private static ByteString bytesOf(String latin1) {
        return ByteString.copyFrom(latin1, StandardCharsets.ISO_8859_1);
    }
}
