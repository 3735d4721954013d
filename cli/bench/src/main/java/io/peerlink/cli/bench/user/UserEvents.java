package io.peerlink.cli.bench.user;

/** What happens to one {@link User}. Messages are identified by the numbers given to {@link User#send}. */
public interface UserEvents {
    /** An attempt to attach has begun. */
    void connecting();

    void attached(String address);

    /** An attached session has ended. Failed attempts to attach are not reported. */
    void disconnected();

    void acknowledged(int message);

    /** A message has reached the application, after the usual deduplication by inbox sequence. */
    void received(int message);

    /** A send was refused or has an unknown outcome. */
    void sendFailed(String reason);

    /** The user has stopped, because reconnecting cannot help. */
    void gaveUp(String reason);
}
