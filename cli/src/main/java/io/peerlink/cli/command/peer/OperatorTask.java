package io.peerlink.cli.command.peer;

import io.peerlink.cli.connect.ConversationName;
import io.peerlink.cli.error.CliException;
import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.options.CommonOptions;
import io.peerlink.cli.output.Printer;
import io.peerlink.client.MessageId;
import io.peerlink.client.admin.ClusterAdmin;
import io.peerlink.client.admin.Governance;
import io.peerlink.client.admin.Inspection;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Runs a command of peers with an operator's requests. */
record OperatorTask(ClusterAdmin admin, Printer printer) {
    /** The body of a command. */
    interface Action {
        void run(OperatorTask task) throws Exception;
    }

    /** Runs a command as the peer if one is named, and otherwise as the operator if one is named. */
    static int runEither(CommandSpec spec, Action asOperator, PeerTask.Action asPeer) throws Exception {
        CommonOptions options = CommonOptions.of(spec);
        if (!options.namesOnlyAnOperator()) {
            return PeerTask.run(spec, asPeer);
        }
        asOperator.run(new OperatorTask(options.operators().admin(), options.printer()));
        return ExitCode.OK.number();
    }

    Inspection inspection() {
        return admin.inspection();
    }

    Governance governance() {
        return admin.governance();
    }

    /** Parses a complete message id. A peer's short forms need its name or its history. */
    static MessageId message(String typed) {
        if (typed.indexOf('/') < 0) {
            throw usage("an operator must give a complete message id", "for example alice~bob/17 or summaries/1");
        }
        return ConversationName.exactMessage(typed.toLowerCase(Locale.ROOT));
    }

    /** Returns the argument PEER, for which an operator has no default. */
    static String requirePeer(@Nullable String peer) {
        if (peer == null) {
            throw usage("an operator must name the peer", "add the peer's name after the command");
        }
        return peer;
    }

    /** Refuses the argument PEER in a command that a peer runs. */
    static void requireNoPeer(@Nullable String peer) {
        if (peer != null) {
            throw usage("only an operator can name a peer here", "omit the name, or use --operator without --id");
        }
    }

    /** Returns the error for an option that no request of operators supports. */
    static CliException needsPeer(String option) {
        return usage(option + " needs a peer", "add --id NAME, or set PEERLINK_ID");
    }

    private static CliException usage(String message, String hint) {
        return new CliException(ExitCode.USAGE, "USAGE", message, hint);
    }
}
