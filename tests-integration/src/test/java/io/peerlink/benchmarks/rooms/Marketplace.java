package io.peerlink.benchmarks.rooms;

import static io.peerlink.benchmarks.rooms.Calls.as;
import static io.peerlink.benchmarks.rooms.Calls.inParallel;

import com.google.protobuf.ByteString;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.peerlink.cli.local.LocalCluster;
import io.peerlink.cli.local.LocalRouter;
import io.peerlink.cli.local.RouterPlacement;
import io.peerlink.integration.support.TestIssuer;
import io.peerlink.integration.support.web.WebClient;
import io.peerlink.integration.support.web.WebSocketClient;
import io.peerlink.protocol.v1.BackEndsGrpc;
import io.peerlink.protocol.v1.ChatGrpc;
import io.peerlink.protocol.v1.ListConversationsRequest;
import io.peerlink.protocol.v1.PutGroupRequest;
import io.peerlink.protocol.v1.PutGroupResponse;
import io.peerlink.protocol.v1.PutUserRequest;
import io.peerlink.protocol.v1.RouterGrpc;
import io.peerlink.protocol.v1.SubmitRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutionException;

/** One router with a managed group for each order. Every group has two users and one message. One seller is in 10,000 of them. */
final class Marketplace implements AutoCloseable {
    static final int SELLER_GROUPS = 10_000;

    private static final int GROUPS_PER_USER = 20;
    private static final int PAGE = 20;
    private static final String SELLER = "seller";

    private final TestIssuer issuer = new TestIssuer("shop");
    private final Random random = new Random(1);
    private final int groups;
    private final LocalCluster cluster;
    private final ManagedChannel channel;
    private final WebClient operator;
    private final String backEnd;
    private final String seller = issuer.valid(SELLER, Duration.ofDays(1));
    private final String bystander = issuer.valid("bystander", Duration.ofDays(1));
    private int created;

    /** @param memory the router's {@code PEERLINK_MEMORY} */
    Marketplace(Path directory, int groups, String memory) {
        this.groups = groups;
        this.created = groups;
        RouterPlacement place =
                new RouterPlacement(RouterPlacement.LOOPBACK.host(), List.of(), Map.of("PEERLINK_MEMORY", memory));
        this.cluster = LocalCluster.prepare(
                        LocalCluster.home(),
                        directory,
                        place.times(1, 0),
                        "development = true\nlimits { sends-per-second = 0, deliveries-per-second = 0, sessions-per-second = 0 }\n"
                                + issuer.config())
                .withWeb();
        Runtime.getRuntime().addShutdownHook(new Thread(cluster::close));
        cluster.start();
        LocalRouter router = cluster.awaitLeader(Duration.ofMinutes(1));
        this.channel = Grpc.newChannelBuilder(router.clientAddress(), InsecureChannelCredentials.create())
                .directExecutor()
                .build();
        this.operator = WebClient.of(router);
        this.backEnd = operator.register("api").token();
        operator.put("/v1/peers/api/grant", "{'issuer':'shop'}").expect(204);
    }

    int groups() {
        return groups;
    }

    void fill() throws InterruptedException, ExecutionException {
        putUser(SELLER);
        inParallel(users(), user -> putUser(user(user)));
        inParallel(groups, order -> {
            put(order);
            send(backEnd, group(order));
        });
    }

    private int users() {
        return 2 * groups / GROUPS_PER_USER;
    }

    /** Scatters the names, as ids from a hash or a UUID are. */
    private static String group(int order) {
        return "order-" + Integer.toHexString(order * 0x9e3779b1);
    }

    private String user(int number) {
        return "user-" + number % users();
    }

    private void putUser(String name) {
        as(backEnd, BackEndsGrpc.newBlockingStub(channel))
                .putUser(PutUserRequest.newBuilder()
                        .setIssuer("shop")
                        .setSubject(name)
                        .build());
    }

    private void put(int order) {
        boolean ofSeller = order < groups && order % (groups / SELLER_GROUPS) == 0;
        PutGroupResponse response = as(backEnd, BackEndsGrpc.newBlockingStub(channel))
                .putGroup(PutGroupRequest.newBuilder()
                        .setIssuer("shop")
                        .setGroup(group(order))
                        .setTitle("Order " + order)
                        .addMembers(user(order))
                        .addMembers(ofSeller ? SELLER : user(order + 1 + order / users()))
                        .build());
        if (response.getAdded() != 2) {
            throw new IllegalStateException("the group lacks a member: " + response);
        }
    }

    private void send(String token, String to) {
        SubmitRequest.Builder request = SubmitRequest.newBuilder();
        request.getRequestBuilder()
                .getSendBuilder()
                .setTo(to)
                .setNoReceipts(true)
                .addBodies(ByteString.copyFromUtf8("x".repeat(100)));
        as(token, RouterGrpc.newBlockingStub(channel)).submit(request.build());
    }

    void createGroup() {
        put(created++);
    }

    void sendAsSeller() {
        send(seller, group(random.nextInt(SELLER_GROUPS) * (groups / SELLER_GROUPS)));
    }

    void sendAsBystander() {
        send(bystander, "bystander");
    }

    void logInAsSeller() {
        try (WebSocketClient session = operator.as(seller).attach(SELLER)) {
            session.expect("attached");
            session.send("{'subscribe':{'credit':" + PAGE + "}}");
            session.expect("deliveries");
        }
    }

    void readFirstPage() {
        int listed = as(seller, ChatGrpc.newBlockingStub(channel))
                .listConversations(
                        ListConversationsRequest.newBuilder().setPageSize(PAGE).build())
                .getConversationsCount();
        if (listed != PAGE) {
            throw new IllegalStateException("the page has " + listed + " conversations");
        }
    }

    void eraseSeller() {
        operator.as(backEnd).delete("/v1/issuers/shop/users/" + SELLER).expect(202);
    }

    boolean isErasingSeller() {
        return operator.get("/v1/cluster/erasures/" + SELLER).text("state").equals("HIDDEN");
    }

    long peakResidentMib() throws IOException {
        return Files.readAllLines(
                        Path.of("/proc", String.valueOf(cluster.routers().get(0).pid()), "status"))
                .stream()
                .filter(line -> line.startsWith("VmHWM:"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) / 1_024)
                .sum();
    }

    @Override
    public void close() {
        channel.shutdownNow();
        cluster.close();
        cluster.delete();
    }
}
