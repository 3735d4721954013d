package io.peerlink.cli.command.cluster;

import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.Table;
import io.peerlink.client.admin.ClusterClient;
import io.peerlink.client.admin.RouterInfo;
import io.peerlink.client.admin.RouterInfo.RouterAddress;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code peerlink cluster members}. */
@Command(name = "members", header = "List the cluster's members, as reported by the leader.")
final class ClusterMembersCommand implements Callable<Integer> {
    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        CommonOptions options = CommonOptions.of(Objects.requireNonNull(spec));
        String leader = options.operators().admin().leaderRoute();
        try (ClusterClient cluster = options.operators().cluster()) {
            RouterInfo info = cluster.router(leader);
            options.printer().print(table(info.routers(), info.routerId()));
        }
        return ExitCode.OK.number();
    }

    private static Table table(List<RouterAddress> members, String leaderId) {
        return withRoles(
                members,
                List.of("router", "client", "raft", "leads"),
                members.stream()
                        .map(member -> List.<Object>of(
                                member.routerId(),
                                member.clientAddress(),
                                member.raftAddress(),
                                member.routerId().equals(leaderId)))
                        .toList());
    }

    /** Prints the members after a membership change. */
    static void print(CommonOptions options, List<RouterAddress> members) {
        options.printer()
                .print(withRoles(
                        members,
                        List.of("router", "client", "raft"),
                        members.stream()
                                .map(member -> List.<Object>of(
                                        member.routerId(), member.clientAddress(), member.raftAddress()))
                                .toList()));
    }

    /** Adds a last column only if the cluster has listeners, so that scripts for other clusters read the same lines. */
    private static Table withRoles(List<RouterAddress> members, List<String> columns, List<List<Object>> rows) {
        if (members.stream().noneMatch(RouterAddress::listener)) {
            return new Table(columns, rows);
        }
        return new Table(
                append(columns, "role"),
                IntStream.range(0, rows.size())
                        .mapToObj(i -> append(rows.get(i), members.get(i).listener() ? "listener" : "voter"))
                        .toList());
    }

    private static <T> List<T> append(List<T> list, T last) {
        return Stream.concat(list.stream(), Stream.of(last)).toList();
    }
}
