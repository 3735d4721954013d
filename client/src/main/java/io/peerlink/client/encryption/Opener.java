package io.peerlink.client.encryption;

import com.google.protobuf.ByteString;
import io.peerlink.client.Encryption;
import io.peerlink.protocol.v1.Messages;

/** Decrypts and verifies received messages. Thread-safe. */
public interface Opener {
    /** The content type of a sealed message. */
    String SEALED = "application/peerlink-e2ee";

    /** The origin of a message. */
    enum Source {
        /** A delivery from the inbox. */
        DELIVERY,
        /** A history query. */
        HISTORY
    }

    /** Returns the content of the message at offset {@code offset} in the run. Failures are reported in the result. */
    Opened open(Messages run, int offset, Source source);

    /** Returns the opener for a client without end-to-end encryption. */
    static Opener none() {
        return (run, offset, source) -> unopened(run, offset, Encryption.NOT_OPENED);
    }

    /** Returns the message as received. If it is sealed, the result carries the reason why it was not decrypted. */
    static Opened unopened(Messages run, int offset, Encryption why) {
        ByteString body = run.getBodies(offset);
        boolean sealed = run.getContentType().equals(SEALED);
        // Ignore a sealed message's outer metadata, because the sender did not sign it.
        ContentMetadata metadata =
                sealed ? ContentMetadata.NONE : new ContentMetadata(run.getHeadersList(), run.getInReplyTo());
        return new Opened(sealed ? why : Encryption.NONE, run.getContentType(), body, false, metadata);
    }
}
