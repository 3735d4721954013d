package io.peerlink.cli.command.admin;

import io.peerlink.cli.error.ExitCode;
import io.peerlink.cli.output.OutputFormat;
import io.peerlink.cli.output.Printer;
import io.peerlink.cli.output.Table;
import io.peerlink.cli.output.TerminalText;
import io.peerlink.cli.transfer.links.AddressBook;
import io.peerlink.client.admin.SignIns;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiFunction;

/** The form of {@code peerlink admin sign-in-link} with {@code --send}. It prints each result at once. */
final class LinkMailing {
    private final Printer printer;
    private final Map<SignIns.MailResult, Integer> counts = new EnumMap<>(SignIns.MailResult.class);

    LinkMailing(Printer printer) {
        this.printer = printer;
    }

    /**
     * Returns the exit status.
     *
     * @param mail takes a peer name and an address
     */
    int send(AddressBook book, BiFunction<String, String, SignIns.Mailed> mail) {
        book.unmatchedAddresses()
                .forEach(address ->
                        report(address, new SignIns.Mailed(SignIns.MailResult.SKIPPED, "no user has this address")));
        book.byPeer().forEach((peer, address) -> report(address, mail.apply(peer, address)));
        System.err.println("note: sent " + count(SignIns.MailResult.SENT) + ", skipped "
                + count(SignIns.MailResult.SKIPPED) + ", refused " + count(SignIns.MailResult.REFUSED));
        boolean failed = count(SignIns.MailResult.REFUSED) > 0 || book.byPeer().isEmpty();
        return (failed ? ExitCode.FAILED : ExitCode.OK).number();
    }

    private int count(SignIns.MailResult result) {
        return counts.getOrDefault(result, 0);
    }

    private void report(String address, SignIns.Mailed mailed) {
        counts.merge(mailed.result(), 1, Integer::sum);
        String result = mailed.result().name().toLowerCase(Locale.ROOT);
        if (printer.format() == OutputFormat.JSON) {
            printer.print(new Table(
                    List.of("result", "email", "reason"), List.of(List.of(result, address, mailed.reason()))));
        } else {
            printer.note(TerminalText.neutralise(
                    result + " " + address + (mailed.reason().isEmpty() ? "" : ": " + mailed.reason())));
        }
    }
}
