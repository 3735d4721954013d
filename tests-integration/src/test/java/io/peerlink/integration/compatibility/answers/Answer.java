package io.peerlink.integration.compatibility.answers;

/** @param code the error code; empty for a success */
record Answer(int status, String code, Probe request) {
    /** A wait that ends with 504 follows a request that the router has executed. */
    boolean isAccepted() {
        return status < 400 || status == 504;
    }
}
