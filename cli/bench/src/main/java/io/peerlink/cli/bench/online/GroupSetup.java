package io.peerlink.cli.bench.online;

import io.peerlink.cli.bench.user.User;
import io.peerlink.protocol.v1.CreateGroup;
import io.peerlink.protocol.v1.JoinGroup;
import io.peerlink.protocol.v1.Request;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.stream.IntStream;

/** Lets consecutive users create and join groups, with few requests in flight. Call it only on the users' thread. */
final class GroupSetup {
    private static final int IN_FLIGHT_MAX = 500;

    private final List<User> users;
    private final Queue<Runnable> waiting = new ArrayDeque<>();
    private int inFlight;
    private int missing;

    GroupSetup(List<User> users) {
        this.users = users;
    }

    /** The first member becomes the owner. */
    void add(CreateGroup.Builder group, int firstMember, int members) {
        missing += members;
        Request join = Request.newBuilder()
                .setJoinGroup(JoinGroup.newBuilder().setGroup(group.getGroup()))
                .build();
        enqueue(
                firstMember,
                Request.newBuilder().setCreateGroup(group).build(),
                () -> IntStream.range(1, members).forEach(i -> enqueue(firstMember + i, join, () -> {})));
        startWaiting();
    }

    /** Returns the number of memberships that do not exist yet. */
    int missing() {
        return missing;
    }

    private void enqueue(int user, Request request, Runnable then) {
        waiting.add(() -> users.get(user).request(request, () -> {
            inFlight--;
            missing--;
            then.run();
            startWaiting();
        }));
    }

    private void startWaiting() {
        while (inFlight < IN_FLIGHT_MAX && !waiting.isEmpty()) {
            inFlight++;
            waiting.remove().run();
        }
    }
}
