package io.peerlink.cli;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Has the help of each command tell what is its own. Picocli would repeat the texts and options of {@code peerlink} in each. */
final class HelpTexts {
    private static final String SEE_ALSO = "%n* Required. For global options and exit codes: peerlink help";

    private HelpTexts() {}

    /** Once all commands are there. */
    static void settle(CommandLine root) {
        root.setHelpFactory(OwnOptions::new);
        UsageMessageSpec usage = root.getCommandSpec().usageMessage();
        root.getSubcommands().values().forEach(command -> settle(command, usage));
        flow(usage);
    }

    private static void settle(CommandLine command, UsageMessageSpec inherited) {
        UsageMessageSpec usage = command.getCommandSpec().usageMessage();
        if (Arrays.equals(usage.description(), inherited.description())) {
            usage.description(new String[0]);
        }
        if (Arrays.equals(usage.footer(), inherited.footer())) {
            usage.footer(SEE_ALSO);
        }
        usage.requiredOptionMarker('*');
        command.getSubcommands().values().forEach(further -> settle(further, inherited));
        flow(usage);
    }

    private static void flow(UsageMessageSpec usage) {
        usage.abbreviateSynopsis(true);
        usage.description(paragraphs(usage.description()));
        usage.footer(paragraphs(usage.footer()));
    }

    /** Joins the lines of a paragraph, as picocli breaks them anew. Examples, which begin with a blank, stay lines. */
    static String[] paragraphs(String... lines) {
        List<String> paragraphs = new ArrayList<>();
        boolean goesOn = false;
        for (String line : lines) {
            boolean example = line.startsWith(" ");
            if (goesOn && !example) {
                int last = paragraphs.size() - 1;
                paragraphs.set(last, paragraphs.get(last) + " " + line);
            } else {
                paragraphs.add(line);
            }
            goesOn = !example && !line.endsWith("%n");
        }
        return paragraphs.toArray(String[]::new);
    }

    private static final class OwnOptions extends Help {
        OwnOptions(CommandSpec command, ColorScheme colours) {
            super(command, colours);
        }

        @Override
        public String optionList() {
            return optionListExcludingGroups(commandSpec().options().stream()
                    .filter(option -> !option.inherited())
                    .toList());
        }
    }
}
