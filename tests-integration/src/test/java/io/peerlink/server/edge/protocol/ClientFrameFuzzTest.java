package io.peerlink.server.edge.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.google.protobuf.InvalidProtocolBufferException;
import io.peerlink.integration.fuzz.TwoReplicas;
import io.peerlink.log.v1.Batch;
import io.peerlink.log.v1.Command;
import io.peerlink.log.v1.SessionRequests;
import io.peerlink.protocol.v1.Attach;
import io.peerlink.protocol.v1.ClientFrame;
import io.peerlink.protocol.v1.ErrorCode;
import io.peerlink.protocol.v1.OutcomeRun;
import io.peerlink.protocol.v1.Requests;
import io.peerlink.server.config.ConfigLoader;
import io.peerlink.server.edge.auth.Principal;
import io.peerlink.statemachine.Outcome;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * For any sequence of length-prefixed client frames, either parsing fails or every router can apply the resulting commands. Every request
 * gets an outcome, and every refusal has an error code.
 */
final class ClientFrameFuzzTest {
    private static final long YEAR_MS = 366L * 24 * 3600 * 1000;

    private final FrameMapper mapper =
            new FrameMapper(ConfigLoader.load(Optional.empty(), Map.of()), () -> false, () -> 0);

    @FuzzTest
    void becomesCommandsThatCanBeApplied(byte[] input) throws IOException {
        List<ClientFrame> frames = frames(input);
        if (frames.isEmpty()) {
            return;
        }
        Batch.Builder entry = TwoReplicas.batch();
        for (ClientFrame frame : frames) {
            assertThat(ClientFrame.parseFrom(frame.toByteArray())).isEqualTo(frame);
            entry.addAllCommands(commands(frame));
        }
        try (TwoReplicas replicas = new TwoReplicas()) {
            List<Outcome> outcomes = replicas.apply(entry.build()).outcomes();
            assertThat(outcomes).hasSize(entry.getCommandsCount());
            for (int i = 0; i < outcomes.size(); i++) {
                isAnswered(entry.getCommands(i), outcomes.get(i));
            }
            replicas.age(YEAR_MS);
            replicas.trim();
        }
    }

    private static List<ClientFrame> frames(byte[] input) throws IOException {
        ByteArrayInputStream in = new ByteArrayInputStream(input);
        List<ClientFrame> frames = new ArrayList<>();
        try {
            while (in.available() > 0) {
                frames.add(ClientFrame.parseDelimitedFrom(in));
            }
        } catch (InvalidProtocolBufferException e) {
            // gRPC would end the stream at an unparsable frame.
        }
        return frames;
    }

    /** Maps a frame as the edge would for an attached session of alice. */
    private List<Command> commands(ClientFrame frame) {
        return switch (frame.getKindCase()) {
            case ATTACH -> {
                Attach attach = frame.getAttach();
                yield List.of(
                        mapper.registerPeer("alice", attach, false),
                        mapper.openSession(Principal.ofKey("alice"), attach));
            }
            case REQUESTS -> requests(frame.getRequests());
            case CURSOR_ACK ->
                List.of(mapper.advanceCursor(
                        Principal.ofKey("alice"), frame.getCursorAck().getInboxSequence(), false));
            case DETACH ->
                frame.getDetach().getForgetIncarnation() ? List.of(mapper.closeSession("alice", 1)) : List.of();
            case HELLO, SUBSCRIBE, CREDIT, PING, WATCH, KIND_NOT_SET -> List.of();
        };
    }

    private List<Command> requests(Requests frame) {
        List<Command> commands = mapper.requests(Principal.ofKey("alice").inSession(1), frame, Optional.empty());
        long next = frame.getFirstSequence();
        for (Command command : commands) {
            SessionRequests requests = command.getSessionRequests();
            assertThat(requests.getFirstSequence()).isEqualTo(next);
            next += CommandWriter.sequences(requests);
        }
        assertThat(next - frame.getFirstSequence())
                .as("a sequence for each request")
                .isEqualTo(frame.getRequestsList().stream()
                        .mapToLong(RequestMapper::sequences)
                        .sum());
        return commands;
    }

    private void isAnswered(Command command, Outcome outcome) {
        if (outcome instanceof Outcome.Refused refused) {
            assertThat(ErrorMapper.error(refused.rejection()).getCode()).isNotEqualTo(ErrorCode.ERROR_CODE_UNSPECIFIED);
        } else if (outcome instanceof Outcome.Settled settled) {
            long next = command.getSessionRequests().getFirstSequence();
            for (OutcomeRun run : mapper.outcomes(settled.runs()).getOutcomes().getRunsList()) {
                assertThat(run.getFirstSequence()).isEqualTo(next);
                assertThat(run.getResultCase()).isNotEqualTo(OutcomeRun.ResultCase.RESULT_NOT_SET);
                next += run.getCount();
            }
            assertThat(next - command.getSessionRequests().getFirstSequence())
                    .isEqualTo(CommandWriter.sequences(command.getSessionRequests()));
        }
    }
}
