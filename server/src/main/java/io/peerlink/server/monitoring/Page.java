package io.peerlink.server.monitoring;

/** The handler of one path. It runs on an HTTP thread and may take a few milliseconds. */
@FunctionalInterface
interface Page {
    Content show();

    /** An HTTP response. */
    record Content(int status, String type, String body) {
        static Content json(int status, String body) {
            return new Content(status, "application/json", body + "\n");
        }
    }
}
